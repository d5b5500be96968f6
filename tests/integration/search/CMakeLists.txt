# SPDX-License-Identifier: Apache-2.0
# Lists, search and similar claims.
foreach(name IN ITEMS cited finding index marks public)
  assay_script_test(NAME search_${name}
    COMMAND "${ASSAY_PYTHON3}" ${name}.py TIMEOUT 300)
endforeach()
assay_script_test(NAME search_forms
  COMMAND "${ASSAY_PYTHON3}" forms.py TIMEOUT 300)
add_executable(table_tool table_tool.c)
target_include_directories(table_tool PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(table_tool PRIVATE assay_options assay_search)
foreach(name IN ITEMS table standard_model)
  assay_script_test(NAME search_${name} TIMEOUT 900
    COMMAND "${ASSAY_PYTHON3}" ${name}.py $<TARGET_FILE:table_tool>)
endforeach()
foreach(name IN ITEMS differences meaning)
  assay_script_test(NAME search_${name}
    COMMAND "${ASSAY_PYTHON3}" ${name}.py TIMEOUT 900)
endforeach()
# Sanitizers would take minutes for so many records.
if(NOT ASSAY_SANITIZE)
  assay_script_test(NAME search_catching_up
    COMMAND "${ASSAY_PYTHON3}" catching_up.py TIMEOUT 300 LABELS extra)
endif()
# The download is large.
set_property(TEST search_standard_model APPEND PROPERTY ENVIRONMENT
  ASSAY_TEST_TIMEOUT=500)
assay_label(extra search_index search_standard_model)
assay_label(asan search_index search_table)
