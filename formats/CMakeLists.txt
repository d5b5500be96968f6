# SPDX-License-Identifier: Apache-2.0
# File formats: bytes in, values out. Opens no ledger and prints nothing.
assay_library(assay_formats)
assay_use_features(assay_formats BROTLI EXPAT GD HEIF PANGO ZIP ZLIB ZSTD)
if(NOT (ASSAY_HAS_GD AND ASSAY_HAS_PANGO))
  # Only the painter uses these, so they are not compiled.
  set_source_files_properties(image/finding.c image/lettering.c image/raster.c
    PROPERTIES HEADER_FILE_ONLY ON)
endif()
target_link_libraries(assay_formats
  PRIVATE PkgConfig::CMARK PkgConfig::IDN2 Threads::Threads
  PUBLIC assay_system PkgConfig::JANSSON ${ASSAY_UNISTRING})
