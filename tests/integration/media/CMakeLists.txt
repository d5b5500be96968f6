# SPDX-License-Identifier: Apache-2.0
# Video and sound as streams. tests/bench/bench_media.js has files of 2 GiB.
foreach(name copying drawing failing frames saving serving syncing)
  assay_script_test(NAME media_${name}
    COMMAND "${ASSAY_PYTHON3}" ${name}.py)
endforeach()
assay_preloaded(assay_many_cores many_cores.c)
set_property(TEST media_failing APPEND PROPERTY ENVIRONMENT
  "ASSAY_MANY_CORES=$<TARGET_FILE:assay_many_cores>")
assay_script_test(NAME media_uploading LABELS extra
  COMMAND sh ../../browser/run.sh uploading.js)
assay_test_beside_release(NAME media_released
  COMMAND "${ASSAY_PYTHON3}" released.py)
assay_label(extra media_drawing media_frames media_saving media_serving media_syncing)
assay_needs(ffmpeg media_uploading)
assay_label(asan media_drawing media_saving media_uploading)
