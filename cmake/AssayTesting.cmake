# SPDX-License-Identifier: Apache-2.0
# How tests, fuzzers and benchmarks are declared.
#
#   assay_test(NAME n SOURCES … LIBS … [LABELS …] [TIMEOUT s])
#     builds test_<n> from a cmocka source and runs it as the test <n>
#   assay_script_test(NAME n COMMAND … [LABELS …] [TIMEOUT s])
#     runs a command from the folder of its CMakeLists.txt; it finds the program
#     in $ASSAY_BIN, the node in $ASSAYD_BIN and Python with the pinned
#     packages as python3 and in $PYTHON3. Exit code 77 reports a skip
#   assay_fuzzer(NAME n SOURCES … LIBS … [LABELS …] [TIMEOUT s])
#     builds fuzz_<n>; the seeds in corpus/<n>/ are an ordinary test
#   assay_bench(NAME n SOURCES … LIBS …)
#     builds bench_<n>, which only people start
#   assay_label(LABEL TEST…)
#     labels some of the tests that a loop has declared
#   assay_needs(NAME TEST…)
#     skips script tests where an optional program, or an optional library's
#     -dev package, is missing
#   assay_preloaded(NAME SOURCE)
#     builds a library for LD_PRELOAD, without sanitizers
#
# tests/README.md explains the LABELS. TIMEOUT is in seconds, and far from what a
# slow machine needs. It is doubled because tests share the cores, and is sixfold
# under the address sanitizer and tenfold under an emulator. Tests with a high one
# begin first, so that none of them is left running alone at the end.

# Builds what the tests with the label "tsan" need.
add_custom_target(tsan_tests)
add_dependencies(tsan_tests assay assayd)

# tests/driver/launch.sh makes this environment, so that the build downloads nothing.
set(ASSAY_PYTHON3 "${PROJECT_SOURCE_DIR}/build/python/bin/python3")

string(JOIN ":" ASSAY_ASAN_OPTIONS
  detect_stack_use_after_return=1
  strict_string_checks=1
  handle_sigill=1)

# No test sees the user's home, ledger or keys.
function(assay_test_environment name labels timeout)
  set(home "${PROJECT_BINARY_DIR}/test-home/${name}")
  file(MAKE_DIRECTORY "${home}")
  file(RELATIVE_PATH folder "${PROJECT_SOURCE_DIR}/tests"
    "${CMAKE_CURRENT_SOURCE_DIR}")
  list(APPEND labels ${folder})
  if(CMAKE_CROSSCOMPILING_EMULATOR)
    math(EXPR timeout "${timeout} * 10")
  elseif(ASSAY_SANITIZE MATCHES "address")
    math(EXPR timeout "${timeout} * 6")
  else()
    math(EXPR timeout "${timeout} * 2")
  endif()
  set_tests_properties(${name} PROPERTIES
    LABELS "${labels}"
    TIMEOUT "${timeout}"
    COST "${timeout}"
    ENVIRONMENT "HOME=${home};LC_ALL=C.UTF-8;TERM=xterm;TZ=UTC;ASAN_OPTIONS=${ASSAY_ASAN_OPTIONS};UBSAN_OPTIONS=halt_on_error=1:print_stacktrace=1;TSAN_OPTIONS=halt_on_error=1:second_deadlock_stack=1"
    ENVIRONMENT_MODIFICATION "XDG_DATA_HOME=unset:;XDG_CONFIG_HOME=unset:;ASSAY_LEDGER=unset:;ASSAY_PASSPHRASE_FILE=unset:;EDITOR=unset:;VISUAL=unset:")
endfunction()

function(assay_label label)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS ${label})
endfunction()

function(assay_needs name)
  if(name IN_LIST assay_left_out OR NOT name MATCHES "-dev$")
    set_property(TEST ${ARGN} APPEND PROPERTY ENVIRONMENT_MODIFICATION
      "ASSAY_NEEDS=string_append: ${name}")
  endif()
endfunction()

function(assay_preloaded name source)
  add_library(${name} MODULE ${source})
  target_compile_definitions(${name} PRIVATE _GNU_SOURCE)
  target_compile_options(${name} PRIVATE -Wall -Wextra -Wconversion)
endfunction()

function(assay_test)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "NAME;TIMEOUT"
    "SOURCES;LIBS;LABELS")
  if(NOT arg_TIMEOUT)
    set(arg_TIMEOUT 180)
  endif()
  add_executable(test_${arg_NAME} ${arg_SOURCES})
  target_compile_definitions(test_${arg_NAME} PRIVATE
    "ASSAY_TEST_VECTORS=\"${PROJECT_SOURCE_DIR}/tests/vectors\"")
  target_include_directories(test_${arg_NAME} PRIVATE
    "${PROJECT_SOURCE_DIR}" "${PROJECT_SOURCE_DIR}/tests/support")
  target_link_libraries(test_${arg_NAME} PRIVATE
    assay_options ${arg_LIBS} PkgConfig::CMOCKA)
  if("tsan" IN_LIST arg_LABELS)
    add_dependencies(tsan_tests test_${arg_NAME})
  endif()
  list(APPEND arg_LABELS asan)
  add_test(NAME ${arg_NAME} COMMAND test_${arg_NAME})
  # A test with a skipped case counts as skipped. A failure or a sanitizer's
  # report would come after this line of cmocka.
  set_tests_properties(${arg_NAME} PROPERTIES
    SKIP_REGULAR_EXPRESSION "SKIPPED TEST\\(S\\)\n$")
  assay_test_environment(${arg_NAME} "${arg_LABELS}" ${arg_TIMEOUT})
endfunction()

function(assay_script_test)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "NAME;TIMEOUT" "COMMAND;LABELS")
  if(NOT arg_TIMEOUT)
    set(arg_TIMEOUT 240)
  endif()
  if(arg_COMMAND MATCHES "\\.m?js(;|$)")
    list(APPEND arg_LABELS javascript)
  endif()
  add_test(NAME ${arg_NAME}
    COMMAND sh "${PROJECT_SOURCE_DIR}/tests/driver/launch.sh" ${arg_COMMAND}
    WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}")
  set_tests_properties(${arg_NAME} PROPERTIES SKIP_RETURN_CODE 77)
  assay_test_environment(${arg_NAME} "${arg_LABELS}" ${arg_TIMEOUT})
  set_property(TEST ${arg_NAME} APPEND PROPERTY ENVIRONMENT
    "PYTHON3=${ASSAY_PYTHON3}" "PYTHONDONTWRITEBYTECODE=1"
    "PYTHONPATH=${PROJECT_SOURCE_DIR}/tests:${PROJECT_SOURCE_DIR}/tests/conformance/interop"
    "ASSAY_COUNT_ROWS=$<TARGET_FILE:assay_count_rows>"
    "ASSAY_SET_CLOCK=$<TARGET_FILE:assay_set_clock>"
    "ASSAY_SOURCE_DIR=${PROJECT_SOURCE_DIR}"
    "ASSAY_BINARY_DIR=${PROJECT_BINARY_DIR}")
  if(TARGET assay)
    set_property(TEST ${arg_NAME} APPEND PROPERTY ENVIRONMENT
      "ASSAY_BIN=$<TARGET_FILE:assay>")
  endif()
  if(TARGET assayd)
    set_property(TEST ${arg_NAME} APPEND PROPERTY ENVIRONMENT
      "ASSAYD_BIN=$<TARGET_FILE:assayd>")
  endif()
endfunction()

include(AssayReleases)

function(assay_fuzzer)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "NAME;TIMEOUT"
    "SOURCES;LIBS;LABELS")
  if(NOT arg_TIMEOUT)
    set(arg_TIMEOUT 60)
  endif()
  add_executable(fuzz_${arg_NAME} ${arg_SOURCES})
  target_include_directories(fuzz_${arg_NAME} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_link_libraries(fuzz_${arg_NAME} PRIVATE assay_options ${arg_LIBS})
  if(ASSAY_FUZZ)
    target_link_options(fuzz_${arg_NAME} PRIVATE -fsanitize=fuzzer)
    set(run -runs=0)
  else()
    target_link_libraries(fuzz_${arg_NAME} PRIVATE assay_replay)
    set(run)
  endif()
  if(ASSAY_TESTS)
    add_test(NAME fuzz_${arg_NAME} COMMAND fuzz_${arg_NAME} ${run}
      "${PROJECT_SOURCE_DIR}/tests/fuzz/corpus/${arg_NAME}")
    list(PREPEND arg_LABELS asan)
    assay_test_environment(fuzz_${arg_NAME} "${arg_LABELS}" ${arg_TIMEOUT})
  endif()
endfunction()

function(assay_bench)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "NAME" "SOURCES;LIBS")
  add_executable(bench_${arg_NAME} ${arg_SOURCES})
  target_include_directories(bench_${arg_NAME} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_link_libraries(bench_${arg_NAME} PRIVATE assay_options ${arg_LIBS})
endfunction()
