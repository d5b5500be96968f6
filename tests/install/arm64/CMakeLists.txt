# SPDX-License-Identifier: Apache-2.0
# For the preset "arm64".
assay_script_test(NAME arm64_sync TIMEOUT 600
  COMMAND "${ASSAY_PYTHON3}" sync.py "${PROJECT_SOURCE_DIR}/build/release"
    ${CMAKE_CROSSCOMPILING_EMULATOR})
