# SPDX-License-Identifier: Apache-2.0
# assay_test_beside_release(NAME n COMMAND … [LABELS …] [TIMEOUT s])
#   declares a script test that also finds the last release's programs, in
#   $RELEASED_ASSAY and $RELEASED_ASSAYD, and its source in $RELEASED_DIR/source.
#   Without that commit (in a tarball, in a shallow clone) the test is skipped.
set(ASSAY_LAST_RELEASE ea1367b3)

function(assay_test_beside_release)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "NAME;TIMEOUT" "COMMAND;LABELS")
  assay_script_test(NAME ${arg_NAME} TIMEOUT ${arg_TIMEOUT} LABELS ${arg_LABELS}
    COMMAND sh "${PROJECT_SOURCE_DIR}/tests/releases/with_release.sh"
      ${arg_COMMAND})
  assay_release_environment(${arg_NAME} ${ASSAY_LAST_RELEASE})
  set_tests_properties(${arg_NAME} PROPERTIES
    FIXTURES_REQUIRED ${ASSAY_LAST_RELEASE})
endfunction()

# What a test needs to find the programs of a released version.
function(assay_release_environment name release)
  set(folder "${PROJECT_SOURCE_DIR}/build/released/${release}")
  set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT
    "RELEASED_DIR=${folder}" "RELEASED_ASSAY=${folder}/assay"
    "RELEASED_ASSAYD=${folder}/assayd")
  set_property(TEST ${name} APPEND PROPERTY LABELS extra releases)
endfunction()
