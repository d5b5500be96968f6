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

# The commits that users have, oldest first. tests/releases/<commit>/ is what each
# version left on their disks.
set(ASSAY_RELEASES d3d3196 48cc4dc 9f9045c 81f50ab 88bb042 3eb75266)

function(assay_releases_since oldest releases_out)
  list(FIND ASSAY_RELEASES ${oldest} index)
  if(index LESS 0)
    message(FATAL_ERROR "${oldest} is not in ASSAY_RELEASES.")
  endif()
  list(SUBLIST ASSAY_RELEASES ${index} -1 releases)
  set(${releases_out} ${releases} PARENT_SCOPE)
endfunction()

# What a test needs to find the programs of a released version.
function(assay_release_environment name release)
  set(folder "${PROJECT_SOURCE_DIR}/build/released/${release}")
  set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT
    "RELEASED_DIR=${folder}" "RELEASED_ASSAY=${folder}/assay"
    "RELEASED_ASSAYD=${folder}/assayd")
  set_property(TEST ${name} APPEND PROPERTY LABELS extra releases)
endfunction()

function(assay_test_with_releases releases)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "NAME;TIMEOUT" "COMMAND;LABELS")
  foreach(release IN LISTS releases)
    set(name ${arg_NAME}_${release})
    assay_script_test(NAME ${name} TIMEOUT ${arg_TIMEOUT}
      COMMAND sh "${PROJECT_SOURCE_DIR}/tests/releases/with_release.sh"
        ${arg_COMMAND}
      LABELS ${arg_LABELS})
    assay_release_environment(${name} ${release})
    set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED ${release})
  endforeach()
endfunction()

function(assay_released_test)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "SINCE" "")
  set(releases ${ASSAY_RELEASES})
  if(arg_SINCE)
    assay_releases_since(${arg_SINCE} releases)
  endif()
  assay_test_with_releases("${releases}" ${arg_UNPARSED_ARGUMENTS})
endfunction()

function(assay_released_story)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "NAME;TIMEOUT"
    "OLDEST;COMMAND;LABELS")
  if(NOT arg_OLDEST)
    message(FATAL_ERROR "${arg_NAME} needs OLDEST: a commit in ASSAY_RELEASES.")
  endif()
  set(releases ${arg_OLDEST})
  foreach(oldest IN LISTS arg_OLDEST)
    assay_releases_since(${oldest} later)
    list(REVERSE later)
    list(SUBLIST later 0 2 newest)
    list(APPEND releases ${newest})
  endforeach()
  list(REMOVE_DUPLICATES releases)
  assay_test_with_releases("${releases}" NAME ${arg_NAME}
    TIMEOUT ${arg_TIMEOUT} COMMAND ${arg_COMMAND} LABELS ${arg_LABELS})
endfunction()
