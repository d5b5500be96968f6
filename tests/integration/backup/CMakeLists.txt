# SPDX-License-Identifier: Apache-2.0
# Nothing stays behind: backups, saved files, and a desk's own file.
foreach(name IN ITEMS one_desk one_file saved_files volumes whole)
  assay_script_test(NAME backup_${name}
    COMMAND "${ASSAY_PYTHON3}" ${name}.py TIMEOUT 300)
endforeach()
assay_script_test(NAME backup_restic
  COMMAND "${ASSAY_PYTHON3}" restic.py TIMEOUT 600 LABELS extra)
assay_label(extra backup_volumes)
assay_label(asan backup_whole)
