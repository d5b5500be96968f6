# SPDX-License-Identifier: Apache-2.0
# Checks of the source, the message files and the manual.
assay_script_test(NAME gate COMMAND "${ASSAY_PYTHON3}" gate.py LABELS extra gate)
assay_script_test(NAME all_tests_run COMMAND "${ASSAY_PYTHON3}" all_tests_run.py
  LABELS extra gate)
assay_script_test(NAME tidy_cache COMMAND "${ASSAY_PYTHON3}" tidy_cache.py
  LABELS extra gate)
assay_script_test(NAME layers COMMAND "${ASSAY_PYTHON3}"
  "${PROJECT_SOURCE_DIR}/tools/check_layers.py" "${PROJECT_BINARY_DIR}")
assay_script_test(NAME lints COMMAND sh lints.sh LABELS extra gate)
assay_script_test(NAME belonging COMMAND "${ASSAY_PYTHON3}" belonging.py)
assay_script_test(NAME log_events COMMAND "${ASSAY_PYTHON3}" log_events.py)
assay_script_test(NAME purity COMMAND sh purity.sh $<TARGET_FILE:assay_protocol>)
assay_script_test(NAME page_messages COMMAND "${ASSAY_PYTHON3}" -B messages.py)
assay_script_test(NAME translations COMMAND node translations.mjs)
assay_script_test(NAME manual_references
  COMMAND "${ASSAY_PYTHON3}" references.py)
assay_script_test(NAME http_openapi_current COMMAND "${ASSAY_PYTHON3}" -B
  "${PROJECT_SOURCE_DIR}/tools/openapi/make.py" --check)
assay_script_test(NAME http_openapi_valid LABELS extra gate
  COMMAND "${PROJECT_SOURCE_DIR}/tools/npm_run.sh"
    "${CMAKE_CURRENT_BINARY_DIR}/openapi" openapi/validate.js
    "${PROJECT_SOURCE_DIR}/web/assets/api/openapi.json")

# The linter for all JavaScript, and the types of what browsers run.
assay_script_test(NAME eslint LABELS extra gate
  COMMAND "${PROJECT_SOURCE_DIR}/tools/npm_run.sh"
    "${PROJECT_BINARY_DIR}/eslint" tools/eslint/lint.js tests tools web)
assay_script_test(NAME tsc LABELS extra gate
  COMMAND "${PROJECT_SOURCE_DIR}/tools/npm_run.sh"
    "${PROJECT_BINARY_DIR}/eslint" tools/eslint/types.js web/assets)
set_tests_properties(eslint tsc PROPERTIES RESOURCE_LOCK eslint
  WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")

add_subdirectory(vendored)
