# SPDX-License-Identifier: Apache-2.0
# Receipts, time-stamps and second opinions, with real nodes on the loopback.
set(story sh ../../browser/run.sh)
foreach(name witnesses stamps opinions histories)
  assay_script_test(NAME time_${name} TIMEOUT 600
    COMMAND ${story} ${name}.js)
endforeach()
assay_script_test(NAME time_stamps_real LABELS extra
  COMMAND "${ASSAY_PYTHON3}" ../../driver/real_data.py rfc3161/digicert.tsr
    env ASSAY_ONLY=forged ${story} stamps.js)
assay_label(extra time_histories time_opinions)
assay_label(asan time_stamps time_stamps_real)
