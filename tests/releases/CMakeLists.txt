# SPDX-License-Identifier: Apache-2.0
# What released versions offered and stored still works.
foreach(release IN LISTS ASSAY_RELEASES ASSAY_LAST_RELEASE)
  assay_script_test(NAME release_build_${release}
    COMMAND sh build.sh ${release} TIMEOUT 900)
  assay_release_environment(release_build_${release} ${release})
  set_tests_properties(release_build_${release} PROPERTIES
    FIXTURES_SETUP ${release})
endforeach()

# stored_test(NAME SINCE COMMAND…) runs a command on the folder of each release
# since that one. Only the newest release's data is opened for every change.
function(stored_test name since)
  assay_releases_since(${since} releases)
  list(GET releases -1 newest)
  foreach(release IN LISTS releases)
    assay_script_test(NAME ${name}_${release} COMMAND ${ARGN} ${release})
    if(NOT release STREQUAL newest)
      assay_label(extra ${name}_${release})
    endif()
  endforeach()
endfunction()

stored_test(release_stored d3d3196 "${ASSAY_PYTHON3}" stored.py)
stored_test(release_stored_servers 9f9045c "${ASSAY_PYTHON3}" stored_servers.py)
stored_test(release_stored_private 81f50ab "${ASSAY_PYTHON3}" stored_private.py)
stored_test(release_stored_desk 81f50ab sh ../browser/run.sh stored_desk.js)
stored_test(release_stored_edits 88bb042 "${ASSAY_PYTHON3}" stored_edits.py)
stored_test(release_stored_work 3eb75266 "${ASSAY_PYTHON3}" stored_work.py)

assay_released_test(NAME release_added_keys
  COMMAND "${ASSAY_PYTHON3}" added_keys.py $<TARGET_FILE:make_added>
    "${PROJECT_SOURCE_DIR}/tests/vectors/bodies/added_keys.json")
assay_released_test(NAME release_exchange
  COMMAND "${ASSAY_PYTHON3}" exchange.py)
assay_released_test(NAME release_joining SINCE 88bb042
  COMMAND "${ASSAY_PYTHON3}" joining.py)
assay_released_test(NAME release_peers COMMAND "${ASSAY_PYTHON3}" peers.py)
assay_released_test(NAME release_records
  COMMAND "${ASSAY_PYTHON3}" story.py)

# The first release had no desk app, and no import of checks.
assay_released_test(NAME release_browser_profile SINCE 48cc4dc TIMEOUT 600
  COMMAND sh ../browser/run.sh browser_profile.mjs)
assay_released_test(NAME release_import_marks SINCE 48cc4dc
  COMMAND "${ASSAY_PYTHON3}" import_marks.py)
assay_released_test(NAME release_checks SINCE 48cc4dc
  COMMAND "${ASSAY_PYTHON3}" checks.py)
assay_released_story(NAME release_moving OLDEST 48cc4dc TIMEOUT 600
  COMMAND env ASSAY_ONLY=peers sh ../browser/run.sh ../integration/desk/moving.js)

# The second had no partners, mirrors, buckets or websites.
foreach(name bucket imports)
  assay_released_test(NAME release_upgraded_${name} SINCE 9f9045c TIMEOUT 600
    COMMAND "${ASSAY_PYTHON3}" upgraded_${name}.py)
endforeach()
assay_released_story(NAME release_upgraded_mirrors OLDEST 9f9045c TIMEOUT 600
  COMMAND "${ASSAY_PYTHON3}" upgraded_mirrors.py)
assay_released_story(NAME release_upgraded_servers OLDEST 9f9045c TIMEOUT 600
  COMMAND sh ../browser/run.sh upgraded_servers.js)
assay_released_test(NAME release_older_room SINCE 9f9045c
  COMMAND "${ASSAY_PYTHON3}" ../integration/cli/cli_short_ways.py --released)
assay_released_story(NAME release_older_mirror OLDEST 9f9045c 81f50ab TIMEOUT 600
  COMMAND sh ../browser/run.sh older_mirror.js)
