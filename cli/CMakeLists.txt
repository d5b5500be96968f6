# SPDX-License-Identifier: Apache-2.0
# The command line: everything but main() is a library, so that tests reach it.
assay_library(assay_cli)
target_link_libraries(assay_cli PUBLIC assay_web)
set_source_files_properties(archives/files.c archives/inputs.c
  archives/waiting_changes.c
  backup/upload.c commands/cmd_backup.c output_file.c setup/machine.c spool.c
  PROPERTIES COMPILE_DEFINITIONS _GNU_SOURCE)

add_executable(assay main.c)
target_compile_definitions(assay PRIVATE ASSAY_VERSION="${PROJECT_VERSION}")
target_link_libraries(assay PRIVATE assay_options assay_cli)

# What man and the shells read comes from the program's own table of commands.
set(generated "${CMAKE_CURRENT_BINARY_DIR}")
set(ASSAY_CLI_BASH_COMPLETIONS "${generated}/completion/bash/assay")
set(ASSAY_CLI_ZSH_COMPLETIONS "${generated}/completion/zsh/_assay")
file(MAKE_DIRECTORY "${generated}/completion/bash"
  "${generated}/completion/zsh")
add_custom_command(
  OUTPUT "${ASSAY_CLI_BASH_COMPLETIONS}" "${ASSAY_CLI_ZSH_COMPLETIONS}"
  COMMAND sh -c "\"$1\" completion bash >\"$2\"" sh $<TARGET_FILE:assay>
    "${ASSAY_CLI_BASH_COMPLETIONS}"
  COMMAND sh -c "\"$1\" completion zsh >\"$2\"" sh $<TARGET_FILE:assay>
    "${ASSAY_CLI_ZSH_COMPLETIONS}"
  DEPENDS assay VERBATIM)
find_program(ASSAY_SCDOC scdoc)
mark_as_advanced(ASSAY_SCDOC)
if(ASSAY_SCDOC)
  set(ASSAY_CLI_MAN_PAGES "${generated}/assay.1")
  add_custom_command(
    OUTPUT "${ASSAY_CLI_MAN_PAGES}"
    COMMAND sh -c "\"$1\" help --scdoc >\"$2\"" sh $<TARGET_FILE:assay>
      "${generated}/assay.1.scd"
    COMMAND sh -c "\"$1\" <\"$2\" >\"$3\"" sh "${ASSAY_SCDOC}"
      "${generated}/assay.1.scd" "${ASSAY_CLI_MAN_PAGES}"
    BYPRODUCTS "${generated}/assay.1.scd"
    DEPENDS assay VERBATIM)
else()
  message(STATUS "scdoc was not found: no manual page is made")
endif()
add_custom_target(assay_documents ALL DEPENDS ${ASSAY_CLI_MAN_PAGES}
  "${ASSAY_CLI_BASH_COMPLETIONS}" "${ASSAY_CLI_ZSH_COMPLETIONS}")

install(TARGETS assay
  RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}" COMPONENT programs)
install(FILES ${ASSAY_CLI_MAN_PAGES}
  DESTINATION "${CMAKE_INSTALL_MANDIR}/man1" COMPONENT programs)
install(FILES ${ASSAY_CLI_BASH_COMPLETIONS}
  DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions"
  COMPONENT programs)
# Debian's zsh does not look for site-functions below /usr.
install(CODE [[
  set(ASSAY_ZSH_FOLDER site-functions)
  if(CMAKE_INSTALL_PREFIX STREQUAL "/usr" AND EXISTS /etc/debian_version)
    set(ASSAY_ZSH_FOLDER vendor-completions)
  endif()]] COMPONENT programs)
install(FILES ${ASSAY_CLI_ZSH_COMPLETIONS}
  DESTINATION "${CMAKE_INSTALL_DATADIR}/zsh/\${ASSAY_ZSH_FOLDER}"
  COMPONENT programs)
