# SPDX-License-Identifier: Apache-2.0
# Stops CPack unless the programs have every feature.
if(CPACK_ASSAY_LEFT_OUT)
  message(FATAL_ERROR "The packages need every optional library, but this "
    "build lacks: ${CPACK_ASSAY_LEFT_OUT}\n"
    "Build again with -D ASSAY_OPTIONAL_LIBRARIES=ON")
endif()
