# SPDX-License-Identifier: Apache-2.0
# What a desk does. Has no key, prints nothing, and returns reason codes.
assay_library(assay_workflow)
assay_use_features(assay_workflow XLSXWRITER)
target_link_libraries(assay_workflow PUBLIC assay_search)
set_source_files_properties(capture/fetch.c PROPERTIES
  COMPILE_DEFINITIONS "ASSAY_VERSION=\"${PROJECT_VERSION}\"")
