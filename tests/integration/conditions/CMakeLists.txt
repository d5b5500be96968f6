# SPDX-License-Identifier: Apache-2.0
# The node's conditions, caused for real. Those of the bucket, the model, mail,
# time-stamps and a blocked ledger are tested with these parts.
assay_script_test(NAME conditions_machine
  COMMAND "${ASSAY_PYTHON3}" machine.py)
assay_script_test(NAME conditions_damage
  COMMAND "${ASSAY_PYTHON3}" damage.py TIMEOUT 300)
assay_script_test(NAME conditions_damaged_lists
  COMMAND "${ASSAY_PYTHON3}" damaged_lists.py TIMEOUT 300)
assay_needs(libxlsxwriter-dev conditions_damaged_lists)
assay_script_test(NAME conditions_wrong_clock
  COMMAND "${ASSAY_PYTHON3}" wrong_clock.py)
assay_script_test(NAME conditions_network LABELS tsan TIMEOUT 600
  COMMAND sh ../../browser/run.sh network.js)
set(promtool "../../../build/prometheus/usr/bin/promtool")
assay_script_test(NAME conditions_prometheus LABELS extra
  COMMAND "${ASSAY_PYTHON3}" prometheus.py "${promtool}")
assay_needs("${promtool}" conditions_prometheus)
