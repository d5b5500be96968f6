# SPDX-License-Identifier: Apache-2.0
# The HTTP server of a real node, its API, and assay open.
assay_test(NAME http_parts SOURCES test_parts.c LIBS assay_node)
assay_script_test(NAME http_server COMMAND "${ASSAY_PYTHON3}" -B server.py)
assay_script_test(NAME http_limits COMMAND "${ASSAY_PYTHON3}" -B limits.py)
assay_script_test(NAME http_life COMMAND "${ASSAY_PYTHON3}" -B life.py)
assay_script_test(NAME http_api COMMAND "${ASSAY_PYTHON3}" -B api.py)
assay_script_test(NAME http_lists COMMAND "${ASSAY_PYTHON3}" -B lists.py)
assay_script_test(NAME http_openapi_current COMMAND "${ASSAY_PYTHON3}" -B
  "${PROJECT_SOURCE_DIR}/tools/openapi/make.py" --check)
assay_script_test(NAME http_openapi_valid LABELS slow
  COMMAND "${PROJECT_SOURCE_DIR}/tools/npm_run.sh"
    "${CMAKE_CURRENT_BINARY_DIR}/openapi" openapi/validate.js
    "${PROJECT_SOURCE_DIR}/web/assets/api/openapi.json")
set_tests_properties(http_openapi_valid PROPERTIES SKIP_RETURN_CODE 77)
