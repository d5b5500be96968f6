# SPDX-License-Identifier: Apache-2.0
# What a reading room shows, from a node and as static files.
foreach(name choices desk_texts evidence following lived_in own_site owner
    pictures static_files)
  assay_script_test(NAME room_${name}
    COMMAND "${ASSAY_PYTHON3}" -B ${name}.py)
endforeach()
assay_script_test(NAME room_mirrors LABELS extra tsan TIMEOUT 600
  COMMAND "${ASSAY_PYTHON3}" -B mirrors.py)
assay_label(extra room_choices room_evidence room_following room_lived_in
  room_own_site)
assay_needs(chromium room_pictures)
assay_needs(ffmpeg room_evidence)
assay_needs(haproxy room_mirrors)
assay_script_test(NAME room_viral LABELS extra TIMEOUT 900
  COMMAND env ASSAY_TEST_TIMEOUT=480 "${ASSAY_PYTHON3}" -B viral.py)
