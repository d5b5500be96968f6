# SPDX-License-Identifier: Apache-2.0
# assay_library(NAME) makes a static library of every C file in and below the
# current folder, but for main.c.
function(assay_library name)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
  list(FILTER sources EXCLUDE REGEX "/main\\.c$")
  add_library(${name} STATIC ${sources})
  target_link_libraries(${name} PRIVATE $<BUILD_INTERFACE:assay_options>)
endfunction()
