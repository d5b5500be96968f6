# SPDX-License-Identifier: Apache-2.0
# Visits to websites on the loopback.
add_executable(website_pending pending.c)
target_include_directories(website_pending PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(website_pending PRIVATE assay_options assay_workflow)
set(python env "ASSAY_PENDING=$<TARGET_FILE:website_pending>"
  "${ASSAY_PYTHON3}" -B)
assay_script_test(NAME website_visits COMMAND ${python} visits.py)
assay_script_test(NAME website_faults COMMAND ${python} faults.py)
assay_script_test(NAME website_signing COMMAND ${python} signing.py)
assay_script_test(NAME website_articles COMMAND ${python} articles.py)
assay_script_test(NAME website_differences COMMAND ${python} differences.py)
assay_script_test(NAME website_outages COMMAND ${python} outages.py)
assay_script_test(NAME website_memory COMMAND ${python} memory.py)
assay_script_test(NAME website_large LABELS slow extra
  COMMAND ${python} large.py)
assay_script_test(NAME website_desk LABELS slow
  COMMAND sh ../browser/run.sh desk.js)
assay_script_test(NAME website_year LABELS slow extra COMMAND ${python} year.py)
assay_script_test(NAME website_proposals LABELS slow extra
  COMMAND sh ../browser/run.sh proposals.js)
assay_test(NAME website_sheet SOURCES test_sheet.c LIBS assay_workflow)
