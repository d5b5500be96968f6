# SPDX-License-Identifier: Apache-2.0
# Visits to websites on the loopback.
add_executable(website_pending pending.c)
target_include_directories(website_pending PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(website_pending PRIVATE assay_options assay_workflow)
set(python env "ASSAY_PENDING=$<TARGET_FILE:website_pending>"
  "${ASSAY_PYTHON3}" -B)
assay_script_test(NAME website_visits COMMAND ${python} visits.py LABELS extra)
assay_script_test(NAME website_faults COMMAND ${python} faults.py LABELS asan extra)
assay_script_test(NAME website_signing COMMAND ${python} signing.py)
assay_script_test(NAME website_approving COMMAND ${python} approving.py)
assay_script_test(NAME website_articles COMMAND ${python} articles.py)
assay_script_test(NAME website_copies COMMAND ${python} copies.py)
assay_script_test(NAME website_revisit COMMAND ${python} revisit.py)
# Through a proxy, a visit pauses for a second between requests.
assay_script_test(NAME website_frozen COMMAND ${python} frozen.py LABELS extra)
assay_script_test(NAME website_differences COMMAND ${python} differences.py
  LABELS extra)
assay_script_test(NAME website_outages COMMAND ${python} outages.py
  LABELS extra)
assay_script_test(NAME website_memory COMMAND ${python} memory.py LABELS extra)
# With sanitizers, one visit can take minutes.
assay_script_test(NAME website_large LABELS extra TIMEOUT 600
  COMMAND env ASSAY_TEST_TIMEOUT=480 ${python} large.py)
assay_script_test(NAME website_desk
  COMMAND sh ../../browser/run.sh desk.js)
assay_script_test(NAME website_proposals LABELS extra
  COMMAND sh ../../browser/run.sh proposals.js)
