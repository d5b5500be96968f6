# SPDX-License-Identifier: Apache-2.0
# tests/install/package/ sets up servers with the optimised programs.
assay_script_test(NAME manual_recipes LABELS extra TIMEOUT 2400
  COMMAND sh server.sh $<TARGET_FILE:assay_set_clock>)
set_tests_properties(manual_recipes PROPERTIES RESOURCE_LOCK install)
