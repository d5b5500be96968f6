# SPDX-License-Identifier: Apache-2.0
# What both programs show to readers: JSON, feeds, pages.

# The files of assets/ are built in, so that a program needs nothing beside it.
file(GLOB_RECURSE assets CONFIGURE_DEPENDS assets/*)
set(embed "${PROJECT_SOURCE_DIR}/cmake/AssayEmbed.cmake")
add_custom_command(OUTPUT asset_bytes.c
  COMMAND "${CMAKE_COMMAND}" -D "FOLDER=${CMAKE_CURRENT_SOURCE_DIR}/assets"
    -D "FILES=${assets}" -D OUTPUT=asset_bytes.c -P "${embed}"
  DEPENDS ${assets} "${embed}" VERBATIM)
add_library(assay_assets STATIC asset_bytes.c)
target_include_directories(assay_assets PRIVATE "${PROJECT_SOURCE_DIR}")
set_target_properties(assay_assets PROPERTIES
  EXPORT_COMPILE_COMMANDS OFF C_CLANG_TIDY "")

assay_library(assay_web)
target_link_libraries(assay_web
  PRIVATE assay_assets
  PUBLIC assay_workflow)
