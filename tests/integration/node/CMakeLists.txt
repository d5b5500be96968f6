# SPDX-License-Identifier: Apache-2.0
# Nodes that start, stop and sync, with good peers and bad ones.
assay_script_test(NAME node_captures LABELS asan extra tsan TIMEOUT 600
  COMMAND "${ASSAY_PYTHON3}" node_captures.py)
assay_script_test(NAME node_clock COMMAND "${ASSAY_PYTHON3}" node_clock.py)
assay_script_test(NAME node_confined COMMAND "${ASSAY_PYTHON3}" node_confined.py)
assay_script_test(NAME node_disk COMMAND "${ASSAY_PYTHON3}" node_disk.py)
assay_script_test(NAME node_follows
  COMMAND "${ASSAY_PYTHON3}" node_follows.py LABELS extra)
assay_script_test(NAME node_foreign
  COMMAND "${ASSAY_PYTHON3}" -B node_foreign.py LABELS asan)
assay_script_test(NAME node_hostile
  COMMAND "${ASSAY_PYTHON3}" node_hostile.py TIMEOUT 600 LABELS asan extra)
assay_script_test(NAME node_names
  COMMAND "${ASSAY_PYTHON3}" node_names.py LABELS extra)
assay_script_test(NAME node_new_resolver
  COMMAND "${ASSAY_PYTHON3}" node_new_resolver.py LABELS asan extra tsan)
assay_script_test(NAME node_outdated COMMAND "${ASSAY_PYTHON3}" node_outdated.py)
assay_script_test(NAME node_start
  COMMAND "${ASSAY_PYTHON3}" node_start.py LABELS asan)
assay_script_test(NAME node_sync
  COMMAND "${ASSAY_PYTHON3}" node_sync.py TIMEOUT 600 LABELS extra)
assay_script_test(NAME node_catch_up
  COMMAND "${ASSAY_PYTHON3}" node_catch_up.py TIMEOUT 600 LABELS tsan)
assay_script_test(NAME node_corrections
  COMMAND "${ASSAY_PYTHON3}" node_corrections.py TIMEOUT 600 LABELS asan tsan)
assay_script_test(NAME node_delivery
  COMMAND "${ASSAY_PYTHON3}" node_delivery.py TIMEOUT 600 LABELS asan)
assay_test_beside_release(NAME node_delivery_released
  COMMAND "${ASSAY_PYTHON3}" node_delivery.py)
assay_script_test(NAME node_websocket
  COMMAND "${ASSAY_PYTHON3}" node_websocket.py TIMEOUT 300 LABELS asan)
assay_script_test(NAME outgoing_http
  COMMAND "${ASSAY_PYTHON3}" outgoing_http.py LABELS tsan TIMEOUT 600)
foreach(group IN ITEMS crowds floods silence)
  assay_script_test(NAME node_hostile_${group} LABELS asan extra TIMEOUT 900
    COMMAND "${ASSAY_PYTHON3}" node_hostile.py ${group})
endforeach()

assay_preloaded(assay_fail_disk fail_disk.c)
set_property(TEST node_disk APPEND PROPERTY ENVIRONMENT
  "ASSAY_FAIL_DISK=$<TARGET_FILE:assay_fail_disk>")
assay_preloaded(assay_no_landlock no_landlock.c)
assay_preloaded(assay_no_rules no_rules.c)
assay_preloaded(assay_probe probe.c)
set_property(TEST node_confined APPEND PROPERTY ENVIRONMENT
  "ASSAY_NO_LANDLOCK=$<TARGET_FILE:assay_no_landlock>"
  "ASSAY_NO_RULES=$<TARGET_FILE:assay_no_rules>"
  "ASSAY_PROBE=$<TARGET_FILE:assay_probe>")
