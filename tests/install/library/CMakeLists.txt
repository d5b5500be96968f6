# SPDX-License-Identifier: Apache-2.0
# Programs that use the installed library.
assay_script_test(NAME from_cpp
  COMMAND "${ASSAY_PYTHON3}" from_cpp.py "${ASSAY_RUNTIME_FLAG}" LABELS extra)
assay_script_test(NAME library_example
  COMMAND sh example.sh "${CMAKE_C_COMPILER}" "${ASSAY_RUNTIME_FLAG}")
assay_script_test(NAME install
  COMMAND sh install.sh "${CMAKE_C_COMPILER}" "${ASSAY_RUNTIME_FLAG}"
  LABELS extra)
# Installing writes the unit into the build's folder first.
set_tests_properties(install PROPERTIES RESOURCE_LOCK install)
