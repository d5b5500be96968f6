# SPDX-License-Identifier: Apache-2.0
# tests/install/package/ sets up servers with the optimised programs.
assay_script_test(NAME manual_recipes LABELS extra TIMEOUT 2400
  COMMAND sh server.sh $<TARGET_FILE:assay_set_clock>)
set_tests_properties(manual_recipes PROPERTIES RESOURCE_LOCK install)

# A script for each guide of docs/fact-checkers/ that has examples.
file(GLOB guides CONFIGURE_DEPENDS guides/*.py)
foreach(script IN LISTS guides)
  cmake_path(GET script STEM name)
  assay_script_test(NAME manual_${name} TIMEOUT 300
    COMMAND "${ASSAY_PYTHON3}" "${script}")
endforeach()
assay_needs(libxlsxwriter-dev manual_importing)
