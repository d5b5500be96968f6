# SPDX-License-Identifier: Apache-2.0
# Tests in a real Chromium. Each NAME_test.js runs as browser_NAME; harness.js
# has what they share.
file(GLOB scripts CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}"
  *_test.js)
foreach(script IN LISTS scripts)
  string(REPLACE _test.js "" name "browser_${script}")
  assay_script_test(NAME ${name} LABELS slow TIMEOUT 600
    COMMAND sh run.sh ${script})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77)
endforeach()
