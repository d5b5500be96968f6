# SPDX-License-Identifier: Apache-2.0
# Receipts, time-stamps and second opinions, with real nodes on the loopback.
set(story sh ../browser/run.sh)
foreach(name witnesses stamps opinions histories)
  assay_script_test(NAME time_${name} LABELS slow TIMEOUT 600
    COMMAND ${story} ${name}.js)
endforeach()
assay_released_test(NAME time_released LABELS slow TIMEOUT 600
  COMMAND ${story} released.js)
