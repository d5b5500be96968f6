# SPDX-License-Identifier: Apache-2.0
# Finds claims by words, addresses and pictures.
assay_library(assay_search)
assay_use_features(assay_search ICU SQLITE STEMMER)
target_link_libraries(assay_search PUBLIC assay_formats)
set_source_files_properties(model/server.c PROPERTIES
  COMPILE_DEFINITIONS _DEFAULT_SOURCE)
