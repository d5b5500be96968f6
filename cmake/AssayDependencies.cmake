# SPDX-License-Identifier: Apache-2.0
# Everything we build on comes from the distribution; nothing is downloaded.
# Whatever is missing is named in one message, at the end of this file.
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)

set(assay_missing)

# assay_need_modules(PREFIX MODULE...) makes the target PkgConfig::PREFIX.
macro(assay_need_modules prefix)
  pkg_check_modules(${prefix} QUIET IMPORTED_TARGET ${ARGN})
  if(NOT ${prefix}_FOUND)
    foreach(module IN ITEMS ${ARGN})
      pkg_check_modules(ASSAY_MODULE QUIET ${module})
      if(NOT ASSAY_MODULE_FOUND)
        list(APPEND assay_missing ${module})
      endif()
    endforeach()
  endif()
endmacro()

# assay_need(library|path|program VARIABLE FILE PROJECT) is for what pkg-config
# doesn't know.
macro(assay_need kind variable file project)
  cmake_language(CALL find_${kind} ${variable} ${file})
  if(NOT ${variable})
    list(APPEND assay_missing ${project})
  endif()
endmacro()

assay_need_modules(SODIUM libsodium>=1.0.18)
assay_need_modules(NETTLE nettle>=3.4)
assay_need_modules(CBOR libcbor>=0.8.0)
assay_need_modules(LMDB lmdb>=0.9.24)
# The previews of 1.0 call themselves 0.9.90.
if(LMDB_FOUND AND LMDB_VERSION VERSION_GREATER_EQUAL 0.9.90)
  message(FATAL_ERROR "Assay needs LMDB 0.9, but found ${LMDB_VERSION}, whose "
    "files differ: such a build could not open other ledgers or backups. "
    "Install LMDB 0.9, name the folder of its lmdb.pc in PKG_CONFIG_PATH, and "
    "try again with an empty build folder.")
endif()
assay_need(path ASSAY_UTHASH_INCLUDE uthash.h uthash)

if(ASSAY_PROGRAMS)
  assay_need_modules(JANSSON jansson>=2.14)
  assay_need_modules(CMARK libcmark>=0.30)
  assay_need_modules(IDN2 libidn2>=2.3)
  assay_need_modules(UV libuv>=1.44)
  assay_need_modules(MICROHTTPD libmicrohttpd>=0.9.71)
  assay_need_modules(OPENSSL openssl>=3.0)
  assay_need(library ASSAY_WSLAY wslay wslay)
  assay_need(library ASSAY_UNISTRING unistring libunistring)
  assay_need(program ASSAY_ESBUILD esbuild esbuild)

  include(AssayFeatures)
endif()

if(ASSAY_TESTS)
  assay_need_modules(CMOCKA cmocka>=1.1.5)
endif()

if(assay_missing)
  list(JOIN assay_missing "\n  " names)
  message(FATAL_ERROR "Assay needs these, which are missing or too old:\n"
    "  ${names}\n"
    "Install them with their development files, then try again. "
    "On Debian, run: tools/install_deps.sh build test")
endif()
