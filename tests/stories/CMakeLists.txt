# SPDX-License-Identifier: Apache-2.0
# Long runs through many features.

# A test that plays stories of the calling folder. PLAY has the options of play.py.
function(assay_stories name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "PLAY")
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME area)
  assay_script_test(NAME ${name} ${arg_UNPARSED_ARGUMENTS}
    COMMAND "${ASSAY_PYTHON3}" ../play.py ${area} ${arg_PLAY})
endfunction()

foreach(folder alliance bad_hour demo drafts history importing life manual newsroom
    runner three_desks website)
  add_subdirectory(${folder})
endforeach()
