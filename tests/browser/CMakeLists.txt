# SPDX-License-Identifier: Apache-2.0
# Tests in a real Chromium. Each NAME_test.js runs as browser_NAME; harness.js
# has what they share.
file(GLOB scripts CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}"
  *_test.js)
list(REMOVE_ITEM scripts desk_test.js)
foreach(script IN LISTS scripts)
  string(REPLACE _test.js "" name "browser_${script}")
  assay_script_test(NAME ${name} LABELS slow TIMEOUT 600
    COMMAND sh run.sh ${script})
endforeach()
assay_script_test(NAME browser_guide LABELS slow TIMEOUT 600
  COMMAND sh run.sh guide_pictures.js)

# The core flow also runs under the thread sanitizer.
assay_script_test(NAME browser_desk LABELS slow tsan TIMEOUT 600
  COMMAND sh run.sh desk_test.js)
assay_script_test(NAME browser_desk_full LABELS slow TIMEOUT 1500
  COMMAND sh run.sh desk_test.js --full)
assay_script_test(NAME browser_desk_firefox LABELS slow TIMEOUT 900
  COMMAND sh in_firefox.sh desk_test.js)
assay_script_test(NAME browser_webkit LABELS slow
  COMMAND python3 -B ../integration/island.py node webkit.js)
set_tests_properties(browser_desk_full browser_desk_firefox
  PROPERTIES PROCESSORS 2)
