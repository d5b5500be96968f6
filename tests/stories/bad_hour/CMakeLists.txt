# SPDX-License-Identifier: Apache-2.0
# Two minutes of the bad hour, and the proof that its checks can fail.
assay_released_story(NAME bad_hour OLDEST 9f9045c TIMEOUT 1500
  COMMAND "${ASSAY_PYTHON3}" run.py --seed 1 --nodes 6 --minutes 2)
assay_released_story(NAME bad_hour_sabotage OLDEST 9f9045c
  COMMAND "${ASSAY_PYTHON3}" sabotage.py)
