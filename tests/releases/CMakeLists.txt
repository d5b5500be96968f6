# SPDX-License-Identifier: Apache-2.0
# What every release has stored opens, and programs for the last one keep working.

# The commits that users have, oldest first. Each has a folder here.
set(releases d3d3196 48cc4dc 9f9045c 81f50ab 88bb042 3eb75266 ea1367b3)

# stored_test(NAME PART EXTRA COMMAND…) runs a command on the folder of each
# release that has this part. EXTRA says which of these tests ./test leaves out:
# NONE, OLDER or ALL.
function(stored_test name part extra)
  foreach(release IN LISTS releases)
    if(NOT EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${release}/${part}")
      continue()
    endif()
    assay_script_test(NAME ${name}_${release} COMMAND ${ARGN} ${release})
    if(extra STREQUAL "ALL" OR
        (extra STREQUAL "OLDER" AND NOT release STREQUAL ASSAY_LAST_RELEASE))
      assay_label(extra ${name}_${release})
    endif()
  endforeach()
endfunction()

stored_test(release_stored ledger.tar.gz NONE "${ASSAY_PYTHON3}" stored.py)
foreach(part servers edits work changes)
  stored_test(release_stored_${part} ${part} OLDER
    "${ASSAY_PYTHON3}" stored_${part}.py)
endforeach()
stored_test(release_stored_private desk OLDER
  "${ASSAY_PYTHON3}" stored_private.py)
stored_test(release_stored_desk desk OLDER sh ../browser/run.sh stored_desk.js)
stored_test(release_stored_browser browser ALL
  sh ../browser/run.sh stored_browser.mjs)
stored_test(release_stored_bucket bucket.tar.gz ALL
  "${ASSAY_PYTHON3}" stored_bucket.py)

assay_script_test(NAME release_stored_scenes
  COMMAND "${ASSAY_PYTHON3}" stored_scenes.py)
assay_script_test(NAME release_changed_lines
  COMMAND "${ASSAY_PYTHON3}" changed_lines.py ea1367b3)

set(build release_build_${ASSAY_LAST_RELEASE})
assay_script_test(NAME ${build} TIMEOUT 900
  COMMAND sh build.sh ${ASSAY_LAST_RELEASE})
assay_release_environment(${build} ${ASSAY_LAST_RELEASE})
set_tests_properties(${build} PROPERTIES FIXTURES_SETUP ${ASSAY_LAST_RELEASE})

assay_test_beside_release(NAME release_manual TIMEOUT 600
  COMMAND "${ASSAY_PYTHON3}" manual.py "${CMAKE_C_COMPILER}" ${ASSAY_RUNTIME_FLAG})
assay_needs(libxlsxwriter-dev release_manual)
assay_test_beside_release(NAME release_new_records
  COMMAND "${ASSAY_PYTHON3}" new_records.py $<TARGET_FILE:make_added>
    "${PROJECT_SOURCE_DIR}/tests/vectors/bodies/added_keys.json")
foreach(name exchange joining quotes upgraded_mirrors)
  assay_test_beside_release(NAME release_${name} TIMEOUT 600
    COMMAND "${ASSAY_PYTHON3}" ${name}.py)
endforeach()
assay_test_beside_release(NAME release_upgraded_servers TIMEOUT 600
  COMMAND sh ../browser/run.sh upgraded_servers.js)
