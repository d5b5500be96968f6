# SPDX-License-Identifier: Apache-2.0
# Every short story of one check, on every surface, against a model of what the
# desk last meant.
add_executable(history_library library.c)
target_link_libraries(history_library PRIVATE assay_options assay_store)

set(stories "${ASSAY_PYTHON3}" -B stories.py
  --library $<TARGET_FILE:history_library>)
assay_script_test(NAME history_few COMMAND ${stories} --few)
assay_script_test(NAME history LABELS extra TIMEOUT 1200 COMMAND ${stories})
assay_needs(node history_few history)

# The short stories of three desks: a rating stays with its desk and its statement.
set(desks "${ASSAY_PYTHON3}" -B three_desks.py)
assay_script_test(NAME three_desks_few COMMAND ${desks} --few)
assay_script_test(NAME three_desks LABELS extra TIMEOUT 1800 COMMAND ${desks})
