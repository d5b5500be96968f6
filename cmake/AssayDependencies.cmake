# SPDX-License-Identifier: Apache-2.0
# Everything we build on comes from the distribution; nothing is downloaded.
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)

pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium>=1.0.18)
pkg_check_modules(NETTLE REQUIRED IMPORTED_TARGET nettle>=3.4)
pkg_check_modules(CBOR REQUIRED IMPORTED_TARGET libcbor>=0.8.0)
pkg_check_modules(LMDB REQUIRED IMPORTED_TARGET lmdb>=0.9.24)
if(NOT ASSAY_PROGRAMS)
  return()
endif()

pkg_check_modules(JANSSON REQUIRED IMPORTED_TARGET jansson>=2.14)
# Not linked: system/library.h loads them when a command needs them.
pkg_check_modules(ON_DEMAND REQUIRED libcurl>=7.87 zlib libbrotlidec libzstd
  libzip>=1.7 expat>=2.4 libseccomp>=2.5 gdlib libheif>=1.13 pangocairo>=1.44)
# The name of its file changes with most releases.
find_library(ASSAY_XLSXWRITER xlsxwriter REQUIRED)
file(REAL_PATH "${ASSAY_XLSXWRITER}" xlsxwriter)
string(REGEX MATCH "libxlsxwriter\\.so\\.([0-9]+)" ASSAY_XLSXWRITER_FILE
  "${xlsxwriter}")
set(ASSAY_XLSXWRITER_ABI "${CMAKE_MATCH_1}")
pkg_check_modules(SQLITE REQUIRED sqlite3>=3.40)
pkg_check_modules(ICU REQUIRED icu-i18n)
find_path(ASSAY_STEMMER_INCLUDE libstemmer.h REQUIRED)
pkg_check_modules(CMARK REQUIRED IMPORTED_TARGET libcmark>=0.30)
pkg_check_modules(IDN2 REQUIRED IMPORTED_TARGET libidn2>=2.3)
pkg_check_modules(UV REQUIRED IMPORTED_TARGET libuv>=1.44)
pkg_check_modules(INIH REQUIRED IMPORTED_TARGET inih>=53)
pkg_check_modules(MICROHTTPD REQUIRED IMPORTED_TARGET libmicrohttpd>=0.9.71)
pkg_check_modules(OPENSSL REQUIRED IMPORTED_TARGET openssl>=3.0)
find_library(ASSAY_WSLAY wslay REQUIRED)
find_library(ASSAY_UNISTRING unistring REQUIRED)
find_program(ASSAY_ESBUILD esbuild REQUIRED)

if(ASSAY_TESTS)
  pkg_check_modules(CMOCKA REQUIRED IMPORTED_TARGET cmocka>=1.1.5)
endif()
