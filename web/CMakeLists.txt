# SPDX-License-Identifier: Apache-2.0
# What both programs show to browsers: pages, feeds, the API and the desk app.

# The files of assets/ are built in, so that a program needs nothing beside it.
file(GLOB_RECURSE assets CONFIGURE_DEPENDS assets/*)

# These scripts are built in with all that they import: a page on a disk can't
# import modules, and a request for each module is slow on a phone.
# The reader of saved pages stays apart, since few proofs need it.
set(entries verify/browser.js verify/view/file.js desk/app.js
  pages/address.js)
set(bundled "${CMAKE_CURRENT_BINARY_DIR}/bundled")
list(TRANSFORM entries PREPEND "${bundled}/" OUTPUT_VARIABLE bundles)
add_custom_command(OUTPUT ${bundles}
  COMMAND "${ASSAY_ESBUILD}" ${entries} --bundle --format=esm
    --external:*/sighting.js --legal-comments=inline --log-level=warning
    "--banner:js=// SPDX-License-Identifier: Apache-2.0 AND MIT AND BSD-2-Clause"
    --outbase=. "--outdir=${bundled}"
  # The reader of CommonMark has this in its patterns, but a script within a
  # page must not.
  COMMAND sed -i "s/<!--/\\\\x3C!--/g" ${bundles}
  WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}/assets"
  DEPENDS ${assets} VERBATIM)

set(embed "${PROJECT_SOURCE_DIR}/cmake/AssayEmbed.cmake")
add_custom_command(OUTPUT asset_bytes.c
  COMMAND "${CMAKE_COMMAND}" -D "FOLDER=${CMAKE_CURRENT_SOURCE_DIR}/assets"
    -D "FILES=${assets}" -D "BUNDLED=${bundled}" -D "ENTRIES=${entries}"
    -D OUTPUT=asset_bytes.c -P "${embed}"
  DEPENDS ${assets} ${bundles} "${embed}" VERBATIM)
add_library(assay_assets STATIC asset_bytes.c)
target_include_directories(assay_assets PRIVATE "${PROJECT_SOURCE_DIR}")
set_target_properties(assay_assets PROPERTIES
  EXPORT_COMPILE_COMMANDS OFF C_CLANG_TIDY "")

assay_library(assay_web)
assay_use_features(assay_web ICU)
target_link_libraries(assay_web
  PRIVATE assay_assets m
  PUBLIC assay_present)
