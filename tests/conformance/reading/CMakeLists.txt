# SPDX-License-Identifier: Apache-2.0
# The text of a capture, and quotes of it.
add_executable(read_text read_text.c)
add_executable(tokenize tokenize.c)
foreach(program read_text tokenize)
  target_include_directories(${program} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_link_libraries(${program} PRIVATE
    assay_options assay_protocol PkgConfig::JANSSON)
endforeach()

assay_script_test(NAME reading_rule
  COMMAND "${ASSAY_PYTHON3}" -B rule.py $<TARGET_FILE:read_text> LABELS asan)
assay_script_test(NAME reading_html5lib
  COMMAND "${ASSAY_PYTHON3}" -B html5lib_tests.py $<TARGET_FILE:tokenize>
    $<TARGET_FILE:read_text> LABELS asan)
assay_script_test(NAME reading_js LABELS asan extra
  COMMAND "${PROJECT_SOURCE_DIR}/tools/npm_run.sh"
    "${CMAKE_CURRENT_BINARY_DIR}/js" js/main.js $<TARGET_FILE:read_text>
    "${PROJECT_SOURCE_DIR}")
assay_script_test(NAME reading_quotes LABELS extra
  COMMAND "${ASSAY_PYTHON3}" -B quotes.py)
assay_needs(chromium reading_quotes)
