# SPDX-License-Identifier: Apache-2.0
# The desk's client against real nodes, in Node without a browser.
foreach(name work copies threads effects guards hostile laptop moving
    own_nodes desk_file importing saving takedowns inbox notices people quota
    edit_again invitations whole_checks leaving waiting team_parity finishing)
  assay_script_test(NAME desk_${name} LABELS tsan TIMEOUT 600
    COMMAND sh ../../browser/run.sh ${name}.js)
endforeach()
add_executable(parity_library parity/library.c parity/command.c)
target_link_libraries(parity_library PRIVATE assay_options assay_store)
assay_script_test(NAME desk_parity
  COMMAND sh ../../browser/run.sh parity.js 200 1)
set_property(TEST desk_parity APPEND PROPERTY ENVIRONMENT
  "PARITY_LIBRARY=$<TARGET_FILE:parity_library>")
assay_script_test(NAME desk_reserve
  COMMAND sh ../../browser/run.sh reserve.js)
assay_script_test(NAME desk_damaged_lists
  COMMAND sh ../../browser/run.sh damaged_lists.js)
assay_script_test(NAME desk_all_work LABELS extra
  COMMAND sh ../../browser/run.sh all_work.js)
assay_label(extra desk_effects desk_guards desk_hostile desk_moving desk_notices
  desk_own_nodes desk_people desk_saving desk_takedowns desk_work)
assay_needs(heif-enc desk_saving)
assay_needs(libheif-dev desk_saving)
assay_label(asan desk_desk_file desk_guards desk_hostile)
