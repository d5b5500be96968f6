# SPDX-License-Identifier: Apache-2.0
# Adds to the installed files what Debian's policy asks of a package, before
# CPack packs them. Each component has a folder of its own.
find_program(gzip gzip REQUIRED)
find_program(strip strip REQUIRED)
find_program(readelf readelf REQUIRED)

# Leave only today's packages in the build folder, so that assay_*.deb names one.
file(GLOB earlier "${CPACK_PACKAGE_DIRECTORY}/assay_*.deb"
  "${CPACK_PACKAGE_DIRECTORY}/libassay-dev_*.deb")
if(earlier AND EXISTS "${CPACK_PACKAGE_DIRECTORY}/CMakeCache.txt")
  file(REMOVE ${earlier})
endif()

# The date is that of $SOURCE_DATE_EPOCH where it is set.
string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)

foreach(component IN LISTS CPACK_COMPONENTS_ALL)
  string(TOUPPER "${component}" upper)
  set(folder "${CPACK_TEMPORARY_DIRECTORY}/${component}/usr")
  set(documents
    "${folder}/share/doc/${CPACK_DEBIAN_${upper}_PACKAGE_NAME}")
  configure_file("${CMAKE_CURRENT_LIST_DIR}/copyright" "${documents}/copyright"
    COPYONLY)
  file(WRITE "${documents}/changelog"
    "assay (${CPACK_PACKAGE_VERSION}) unstable; urgency=medium\n\n"
    "  * See CHANGELOG.md in the documents of the package assay.\n\n"
    " -- ${CPACK_PACKAGE_CONTACT}  ${date}\n")

  file(GLOB pages "${folder}/share/man/*/*")
  execute_process(COMMAND "${gzip}" -9n "${documents}/changelog" ${pages}
    COMMAND_ERROR_IS_FATAL ANY)

  # A compiler that is not Debian's may tie the programs to its own folder.
  file(GLOB programs "${folder}/bin/*" "${folder}/sbin/*")
  foreach(program IN LISTS programs)
    execute_process(COMMAND "${readelf}" --dynamic "${program}"
      OUTPUT_VARIABLE dynamic ERROR_QUIET)
    if(dynamic MATCHES "\\(R(UN)?PATH\\)[^\n]*|libgcc_s[^]]*|libatomic[^]]*")
      message(FATAL_ERROR "${program} depends on its compiler's libraries: "
        "${CMAKE_MATCH_0}\nBuild with a compiler as tools/conda_tools.sh sets it up.")
    endif()
  endforeach()

  # CPack strips the programs alone.
  file(GLOB_RECURSE archives "${folder}/lib/*.a")
  if(archives)
    execute_process(
      COMMAND "${strip}" --strip-debug --remove-section=.comment ${archives}
      COMMAND_ERROR_IS_FATAL ANY)
  endif()
endforeach()
