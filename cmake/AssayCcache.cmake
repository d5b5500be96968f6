# SPDX-License-Identifier: Apache-2.0
# Uses ccache where there is one, unless the caller chose a launcher or has
# turned it off.
if(NOT DEFINED CMAKE_C_COMPILER_LAUNCHER AND NOT DEFINED ENV{CCACHE_DISABLE})
  find_program(assay_ccache ccache NO_CACHE)
  if(assay_ccache)
    set(CMAKE_C_COMPILER_LAUNCHER "${assay_ccache}")
  endif()
endif()
