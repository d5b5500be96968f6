# SPDX-License-Identifier: Apache-2.0
# What released versions offered and stored still works.
foreach(release IN LISTS ASSAY_RELEASES)
  assay_script_test(NAME release_build_${release}
    COMMAND sh build.sh ${release} TIMEOUT 900)
  assay_release_environment(release_build_${release} ${release})
  set_tests_properties(release_build_${release} PROPERTIES
    FIXTURES_SETUP ${release})

  assay_script_test(NAME release_api_${release}
    COMMAND sh api.sh ${release}/api.c "${CMAKE_C_COMPILER}"
      "${ASSAY_RUNTIME_FLAG}")
  # Installing writes the unit into the build's folder first.
  set_tests_properties(release_api_${release} PROPERTIES RESOURCE_LOCK install)
  assay_script_test(NAME release_stored_${release}
    COMMAND "${ASSAY_PYTHON3}" stored.py ${release})
  assay_script_test(NAME release_words_${release}
    COMMAND "${ASSAY_PYTHON3}" words.py ${release}/words.txt)
endforeach()
assay_label(extra release_stored_d3d3196 release_stored_48cc4dc
  release_stored_9f9045c)

assay_released_test(NAME release_added_keys
  COMMAND "${ASSAY_PYTHON3}" added_keys.py $<TARGET_FILE:make_added>
    "${PROJECT_SOURCE_DIR}/tests/vectors/bodies/added_keys.json")
assay_released_test(NAME release_exchange
  COMMAND "${ASSAY_PYTHON3}" exchange.py)
assay_released_test(NAME release_peers COMMAND "${ASSAY_PYTHON3}" peers.py)
assay_released_test(NAME release_records
  COMMAND "${ASSAY_PYTHON3}" story.py)

# That release had no desk app, and no import of checks.
list(REMOVE_ITEM ASSAY_RELEASES d3d3196)
assay_released_test(NAME release_desk_calls TIMEOUT 600
  COMMAND sh desk_calls.sh)
assay_released_test(NAME release_browser_profile TIMEOUT 600
  COMMAND sh ../browser/run.sh browser_profile.mjs)
assay_released_test(NAME release_import_marks
  COMMAND "${ASSAY_PYTHON3}" import_marks.py)
assay_released_test(NAME release_checks COMMAND "${ASSAY_PYTHON3}" checks.py)
assay_released_test(NAME release_moving TIMEOUT 600
  COMMAND env ASSAY_ONLY=peers sh ../browser/run.sh ../integration/desk/moving.js)

# That release had no partners, mirrors, buckets, websites or whole backups.
list(REMOVE_ITEM ASSAY_RELEASES 48cc4dc)
foreach(release IN LISTS ASSAY_RELEASES)
  assay_script_test(NAME release_stored_servers_${release}
    COMMAND "${ASSAY_PYTHON3}" stored_servers.py ${release}/servers)
endforeach()
assay_released_test(NAME release_upgraded_servers TIMEOUT 600
  COMMAND sh ../browser/run.sh upgraded_servers.js)
foreach(name bucket imports mirrors)
  assay_released_test(NAME release_upgraded_${name} TIMEOUT 600
    COMMAND "${ASSAY_PYTHON3}" upgraded_${name}.py)
endforeach()
assay_released_test(NAME release_older_room
  COMMAND "${ASSAY_PYTHON3}" ../integration/cli/cli_short_ways.py --released)
assay_released_test(NAME release_older_mirror TIMEOUT 600
  COMMAND sh ../browser/run.sh older_mirror.js)

# That release had no takedowns, black-outs, private chats or notices.
list(REMOVE_ITEM ASSAY_RELEASES 9f9045c)
foreach(release IN LISTS ASSAY_RELEASES)
  assay_script_test(NAME release_stored_private_${release}
    COMMAND "${ASSAY_PYTHON3}" stored_private.py ${release}/desk)
  assay_script_test(NAME release_stored_desk_${release} LABELS extra
    COMMAND sh ../browser/run.sh stored_desk.js ${release}/desk)
endforeach()
