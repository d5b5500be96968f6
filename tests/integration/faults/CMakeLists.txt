# SPDX-License-Identifier: Apache-2.0
# Damage, failing system calls and kills. Each script takes a count for longer
# runs; see CONTRIBUTING.md.

# Preloaded into the programs, before the sanitizers.
add_library(assay_fail_call MODULE fail_call.c)
target_compile_definitions(assay_fail_call PRIVATE _GNU_SOURCE)
target_compile_options(assay_fail_call PRIVATE -Wall -Wextra -U_FORTIFY_SOURCE)
target_link_libraries(assay_fail_call PRIVATE ${CMAKE_DL_LIBS})

foreach(name IN ITEMS flips orders repair static_site surroundings sweep)
  assay_script_test(NAME faults_${name}
    COMMAND "${ASSAY_PYTHON3}" -B ${name}.py TIMEOUT 600)
  set_property(TEST faults_${name} APPEND PROPERTY ENVIRONMENT
    "ASSAY_FAIL_CALL=$<TARGET_FILE:assay_fail_call>")
endforeach()

assay_script_test(NAME environment COMMAND sh environment.sh
  LABELS extra TIMEOUT 600)
assay_test(NAME damage SOURCES test_damage.c LIBS assay_test_ledgers)
assay_test(NAME kill SOURCES test_kill.c LIBS assay_store TIMEOUT 600)
set_property(TEST damage kill APPEND PROPERTY ENVIRONMENT
  "ASSAY_BIN=$<TARGET_FILE:assay>")
assay_label(extra faults_flips faults_sweep)
assay_label(asan faults_flips faults_sweep)
