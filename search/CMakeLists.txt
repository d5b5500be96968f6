# SPDX-License-Identifier: Apache-2.0
# Finds claims by words, addresses and pictures.
assay_library(assay_search)
target_include_directories(assay_search SYSTEM PRIVATE
  ${SQLITE_INCLUDE_DIRS} ${ASSAY_STEMMER_INCLUDE} ${ICU_INCLUDE_DIRS})
target_link_libraries(assay_search PUBLIC assay_formats)
set_source_files_properties(model/server.c PROPERTIES
  COMPILE_DEFINITIONS _DEFAULT_SOURCE)
