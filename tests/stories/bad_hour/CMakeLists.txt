# SPDX-License-Identifier: Apache-2.0
# Two minutes of the bad hour, and the proof that its checks can fail.
assay_test_beside_release(NAME bad_hour TIMEOUT 1500
  COMMAND "${ASSAY_PYTHON3}" run.py --seed 1 --nodes 6 --minutes 2)
assay_test_beside_release(NAME bad_hour_sabotage
  COMMAND "${ASSAY_PYTHON3}" sabotage.py)
