# SPDX-License-Identifier: Apache-2.0
# Partners, alliances and hosted desks, with real nodes on the loopback.
foreach(name partners roster links hosting restores crowded renamed leaving
    large)
  assay_script_test(NAME alliance_${name} TIMEOUT 600
    COMMAND sh ../../browser/run.sh ${name}.js)
endforeach()
assay_label(extra alliance_hosting alliance_large alliance_leaving
  alliance_links alliance_partners alliance_renamed alliance_restores)
assay_label(asan alliance_links)
