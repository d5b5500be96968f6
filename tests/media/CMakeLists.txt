# SPDX-License-Identifier: Apache-2.0
# Video and sound as streams. tests/bench/bench_media.js has files of 2 GiB.
foreach(name copying drawing saving serving syncing)
  assay_script_test(NAME media_${name} LABELS slow
    COMMAND "${ASSAY_PYTHON3}" ${name}.py)
endforeach()
assay_script_test(NAME media_uploading LABELS slow
  COMMAND sh ../browser/run.sh uploading.js)
assay_released_test(NAME media_released LABELS slow
  COMMAND "${ASSAY_PYTHON3}" released.py)
