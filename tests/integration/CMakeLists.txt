# SPDX-License-Identifier: Apache-2.0
# Scripts that use the program as people do, in alphabetical order.
assay_script_test(NAME building COMMAND "${ASSAY_PYTHON3}" building.py LABELS slow)
assay_script_test(NAME cli_capture_archives
  COMMAND "${ASSAY_PYTHON3}" cli_capture_archives.py LABELS slow)
assay_script_test(NAME cli_capture_archives_real
  COMMAND "${ASSAY_PYTHON3}" cli_capture_archives.py --real)
assay_script_test(NAME cli_capture_browser
  COMMAND "${ASSAY_PYTHON3}" cli_capture_browser.py LABELS slow)
assay_script_test(NAME cli_capture_open
  COMMAND "${ASSAY_PYTHON3}" cli_capture_open.py)
assay_script_test(NAME cli_capture_reach
  COMMAND "${ASSAY_PYTHON3}" cli_capture_reach.py)
assay_script_test(NAME cli_capture_web
  COMMAND "${ASSAY_PYTHON3}" cli_capture_web.py)
assay_script_test(NAME cli_colours
  COMMAND "${ASSAY_PYTHON3}" cli_colours.py LABELS slow)
assay_script_test(NAME cli_completion
  COMMAND "${ASSAY_PYTHON3}" cli_completion.py LABELS slow TIMEOUT 300)
assay_script_test(NAME cli_examples
  COMMAND "${ASSAY_PYTHON3}" cli_examples.py LABELS slow TIMEOUT 600)
assay_script_test(NAME cli_forks
  COMMAND "${ASSAY_PYTHON3}" cli_forks.py LABELS slow TIMEOUT 600)
assay_script_test(NAME cli_guide
  COMMAND "${ASSAY_PYTHON3}" cli_guide.py LABELS slow TIMEOUT 300)
assay_script_test(NAME cli_host_setup
  COMMAND "${ASSAY_PYTHON3}" cli_host_setup.py)
assay_script_test(NAME cli_hostile
  COMMAND "${ASSAY_PYTHON3}" cli_hostile.py LABELS slow TIMEOUT 600)
assay_script_test(NAME cli_interrupt
  COMMAND "${ASSAY_PYTHON3}" cli_interrupt.py LABELS slow TIMEOUT 600)
assay_script_test(NAME cli_keys_teams COMMAND sh cli_keys_teams.sh
  LABELS slow TIMEOUT 300)
assay_script_test(NAME cli_mistakes
  COMMAND "${ASSAY_PYTHON3}" cli_mistakes.py)
assay_script_test(NAME cli_naming COMMAND "${ASSAY_PYTHON3}" cli_naming.py)
assay_script_test(NAME cli_options
  COMMAND "${ASSAY_PYTHON3}" cli_options.py LABELS slow TIMEOUT 300)
assay_script_test(NAME cli_output
  COMMAND "${ASSAY_PYTHON3}" cli_output.py LABELS slow TIMEOUT 300)
assay_script_test(NAME cli_proof COMMAND "${ASSAY_PYTHON3}" cli_proof.py)
assay_script_test(NAME cli_reading COMMAND sh cli_reading.sh
  LABELS slow TIMEOUT 300)
assay_script_test(NAME cli_records COMMAND sh cli_records.sh
  LABELS slow TIMEOUT 300)
assay_script_test(NAME cli_rotate_kill
  COMMAND "${ASSAY_PYTHON3}" cli_rotate_kill.py LABELS slow TIMEOUT 600)
assay_script_test(NAME cli_secrets
  COMMAND "${ASSAY_PYTHON3}" cli_secrets.py LABELS slow TIMEOUT 300)
assay_script_test(NAME cli_short_ways
  COMMAND "${ASSAY_PYTHON3}" cli_short_ways.py)
assay_script_test(NAME cli_team_option
  COMMAND "${ASSAY_PYTHON3}" cli_team_option.py)
assay_script_test(NAME cli_terminal
  COMMAND "${ASSAY_PYTHON3}" cli_terminal.py LABELS slow TIMEOUT 300)
assay_script_test(NAME from_cpp
  COMMAND "${ASSAY_PYTHON3}" from_cpp.py "${ASSAY_SANITIZE}" LABELS slow)
assay_script_test(NAME install
  COMMAND sh install.sh "${CMAKE_C_COMPILER}" "${ASSAY_SANITIZE}"
  LABELS slow)
assay_script_test(NAME lints COMMAND sh lints.sh LABELS slow)
assay_script_test(NAME log_events COMMAND "${ASSAY_PYTHON3}" log_events.py)
assay_script_test(NAME node_captures
  COMMAND "${ASSAY_PYTHON3}" node_captures.py LABELS tsan TIMEOUT 600)

# Preloaded into a node. Without sanitizers: these come before theirs.
add_library(assay_fail_disk MODULE fail_disk.c)
add_library(assay_set_clock MODULE set_clock.c)
add_dependencies(tsan_tests assay_set_clock)
foreach(library IN ITEMS assay_fail_disk assay_set_clock)
  target_compile_definitions(${library} PRIVATE _GNU_SOURCE)
  target_compile_options(${library} PRIVATE -Wall -Wextra -Wconversion)
endforeach()
assay_script_test(NAME node_clock COMMAND "${ASSAY_PYTHON3}" node_clock.py)
assay_script_test(NAME node_disk COMMAND "${ASSAY_PYTHON3}" node_disk.py)
set_property(TEST node_disk APPEND PROPERTY ENVIRONMENT
  "ASSAY_FAIL_DISK=$<TARGET_FILE:assay_fail_disk>")

assay_script_test(NAME node_follows
  COMMAND "${ASSAY_PYTHON3}" node_follows.py)
assay_script_test(NAME node_foreign
  COMMAND "${ASSAY_PYTHON3}" -B node_foreign.py)
assay_script_test(NAME node_hostile
  COMMAND "${ASSAY_PYTHON3}" node_hostile.py TIMEOUT 600)
foreach(group IN ITEMS crowds floods silence)
  assay_script_test(NAME node_hostile_${group}
    COMMAND "${ASSAY_PYTHON3}" node_hostile.py ${group} TIMEOUT 900 LABELS slow)
endforeach()
assay_script_test(NAME node_names
  COMMAND "${ASSAY_PYTHON3}" node_names.py)
assay_script_test(NAME node_start
  COMMAND "${ASSAY_PYTHON3}" node_start.py)
assay_script_test(NAME node_sync
  COMMAND "${ASSAY_PYTHON3}" node_sync.py TIMEOUT 600)
assay_script_test(NAME node_websocket
  COMMAND "${ASSAY_PYTHON3}" node_websocket.py TIMEOUT 300)
assay_script_test(NAME layers COMMAND "${ASSAY_PYTHON3}"
  "${PROJECT_SOURCE_DIR}/tools/check_layers.py" "${PROJECT_BINARY_DIR}")
assay_script_test(NAME outgoing_http
  COMMAND "${ASSAY_PYTHON3}" outgoing_http.py LABELS slow tsan TIMEOUT 600)
assay_script_test(NAME purity COMMAND sh purity.sh $<TARGET_FILE:assay_protocol>)
# Skipped where container.sh can start no container.
assay_script_test(NAME systemd COMMAND sh systemd.sh systemd_steps.sh
  LABELS slow)
# Installing writes the unit into the build's folder first.
set_tests_properties(install systemd PROPERTIES RESOURCE_LOCK install)
assay_test(NAME writers SOURCES test_writers.c
  LIBS assay_children assay_test_ledgers LABELS slow TIMEOUT 300)

if(TARGET assay)
  assay_test(NAME damage SOURCES test_damage.c LIBS assay_test_ledgers
    LABELS slow)
  set_property(TEST damage APPEND PROPERTY ENVIRONMENT
    "ASSAY_BIN=$<TARGET_FILE:assay>")
  assay_script_test(NAME cli_typed
  COMMAND "${ASSAY_PYTHON3}" cli_typed.py LABELS slow TIMEOUT 300)
assay_script_test(NAME demo COMMAND sh demo.sh LABELS slow TIMEOUT 300)
  assay_script_test(NAME demo_ends
    COMMAND "${ASSAY_PYTHON3}" demo_ends.py LABELS slow TIMEOUT 900)
  assay_script_test(NAME environment COMMAND sh environment.sh
    LABELS slow TIMEOUT 600)
  assay_test(NAME kill SOURCES test_kill.c LIBS assay_store TIMEOUT 600)
  set_property(TEST kill APPEND PROPERTY ENVIRONMENT
    "ASSAY_BIN=$<TARGET_FILE:assay>")
endif()
