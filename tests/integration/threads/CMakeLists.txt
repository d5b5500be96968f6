# SPDX-License-Identifier: Apache-2.0
# Posts: reading, fetching and quoting them. The threads are the fuzzer's seeds.
foreach(name working entering)
  assay_script_test(NAME thread_${name} COMMAND "${ASSAY_PYTHON3}" ${name}.py)
endforeach()
foreach(name reading fetching quoting turns private_files leaks origins
    signed_in frozen finishing)
  assay_script_test(NAME posts_${name} COMMAND "${ASSAY_PYTHON3}" ${name}.py)
endforeach()
set_property(TEST posts_leaks APPEND PROPERTY ENVIRONMENT
  "ASSAY_FAIL_CALL=$<TARGET_FILE:assay_fail_call>")
assay_label(asan posts_reading posts_turns)
