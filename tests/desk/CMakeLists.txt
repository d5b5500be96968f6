# SPDX-License-Identifier: Apache-2.0
# The desk's client against real nodes, in Node without a browser.
foreach(name work copies effects guards hostile laptop moving
    own_nodes desk_file importing saving takedowns inbox notices people quota)
  assay_script_test(NAME desk_${name} LABELS slow tsan TIMEOUT 600
    COMMAND sh ../browser/run.sh ${name}.js)
endforeach()
assay_script_test(NAME desk_reserve LABELS slow
  COMMAND sh ../browser/run.sh reserve.js)
assay_script_test(NAME desk_all_work LABELS slow
  COMMAND sh ../browser/run.sh all_work.js)
