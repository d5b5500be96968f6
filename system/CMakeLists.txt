# SPDX-License-Identifier: Apache-2.0
# What the store uses is built into the store's library, so that programs which
# use the store have nothing more to link.
add_library(assay_files OBJECT
  arena.c array.c aside.c files.c listing.c lock.c message.c temporary.c
  tree.c user.c)
set_source_files_properties(temporary.c user.c
  PROPERTIES COMPILE_DEFINITIONS _GNU_SOURCE)
target_link_libraries(assay_files PRIVATE assay_options assay_protocol)
if(NOT ASSAY_PROGRAMS)
  return()
endif()

add_library(assay_system STATIC
  confinement.c environment.c failure.c helper.c http.c launcher.c library.c
  lookup_helper.c process.c program.c proxy.c reason.c sandbox.c smtp.c)
if(ASSAY_HAS_CURL)
  target_sources(assay_system PRIVATE http_transfer.c libcurl.c)
endif()
assay_use_features(assay_system CURL SECCOMP)
target_compile_definitions(assay_system PRIVATE _GNU_SOURCE)
target_link_libraries(assay_system PRIVATE assay_options PUBLIC assay_store)
