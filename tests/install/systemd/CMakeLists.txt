# SPDX-License-Identifier: Apache-2.0
# Skipped where no container can start.
assay_script_test(NAME systemd COMMAND sh systemd.sh systemd_steps.sh
  LABELS extra)
# Installing writes the unit into the build's folder first.
set_tests_properties(systemd PROPERTIES RESOURCE_LOCK install)
