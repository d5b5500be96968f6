# SPDX-License-Identifier: Apache-2.0
# Tests in real browsers. Each NAME_test.js runs as browser_NAME; harness.js has
# what they share.
file(GLOB scripts CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}"
  desk/*_test.js pages/*_test.js verify/*_test.js)
list(REMOVE_ITEM scripts desk/desk_test.js)
foreach(script IN LISTS scripts)
  string(REGEX REPLACE ".*/(.*)_test.js" "browser_\\1" name ${script})
  assay_script_test(NAME ${name} LABELS extra TIMEOUT 600
    COMMAND sh run.sh ${script})
endforeach()
assay_script_test(NAME browser_guide LABELS extra TIMEOUT 600
  COMMAND sh run.sh desk/guide_pictures.js)

# The core flow also runs under the thread sanitizer.
assay_script_test(NAME browser_desk LABELS tsan TIMEOUT 600
  COMMAND sh run.sh desk/desk_test.js)
assay_script_test(NAME browser_desk_full LABELS extra TIMEOUT 1500
  COMMAND sh run.sh desk/desk_test.js --full)
assay_script_test(NAME browser_desk_firefox LABELS extra TIMEOUT 900
  COMMAND sh in_firefox.sh desk/desk_test.js)
assay_script_test(NAME browser_webkit LABELS extra
  COMMAND python3 -B ../driver/island.py node desk/webkit.js)
set_tests_properties(browser_desk_full browser_desk_firefox
  PROPERTIES PROCESSORS 2)
assay_needs(ffmpeg browser_evidence browser_markers)
assay_needs(heif-enc browser_evidence)
assay_needs(libheif-dev browser_evidence)

add_subdirectory(wordpress)
