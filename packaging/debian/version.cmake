# SPDX-License-Identifier: Apache-2.0
# Adds the commit to the packages' version: VERSION+COMMITTED.WRITTEN.gHASH.
# CPack reads this file each time it packs, so a new commit compiles nothing.
#
# A shallow clone can't count commits, so their times give the order. A rebase
# commits many in one second; the time of writing then decides.

# git archive fills this in (.gitattributes).
set(commit "$Format:%ct.%at.g%H$")
if(commit MATCHES "Format:(.*).$")
  # With --git-dir, git takes no repository further up, and any owner's.
  execute_process(
    COMMAND git "--git-dir=${CMAKE_CURRENT_LIST_DIR}/../../.git"
      log -1 --no-show-signature "--format=${CMAKE_MATCH_1}"
    OUTPUT_VARIABLE commit ERROR_QUIET)
  execute_process(
    COMMAND git "--git-dir=${CMAKE_CURRENT_LIST_DIR}/../../.git"
      "--work-tree=${CMAKE_CURRENT_LIST_DIR}/../.." --no-optional-locks
      status --porcelain
    OUTPUT_VARIABLE changes ERROR_QUIET)
endif()

if(commit MATCHES "^[0-9.]+g.......")
  string(APPEND CPACK_PACKAGE_VERSION "+${CMAKE_MATCH_0}")
  # Changes that are not committed have no time but that of packing.
  if(changes)
    string(TIMESTAMP now "%s" UTC)
    string(APPEND CPACK_PACKAGE_VERSION "+changed${now}")
  endif()
else()
  message(WARNING "The commit of these sources is unknown, so the packages "
    "won't upgrade others of ${CPACK_PACKAGE_VERSION}. Install git, and build "
    "from a clone or from the output of git archive.")
endif()
