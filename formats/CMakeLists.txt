# SPDX-License-Identifier: Apache-2.0
# File formats: bytes in, values out. Opens no ledger and prints nothing.
assay_library(assay_formats)
target_include_directories(assay_formats SYSTEM PUBLIC ${ON_DEMAND_INCLUDE_DIRS})
target_link_libraries(assay_formats
  PRIVATE PkgConfig::CMARK PkgConfig::IDN2 Threads::Threads
  PUBLIC assay_system PkgConfig::JANSSON ${ASSAY_UNISTRING})
