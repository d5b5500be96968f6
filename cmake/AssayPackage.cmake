# SPDX-License-Identifier: Apache-2.0
# `cpack` makes two Debian packages of the installed components: "programs" is
# the package assay, "library" is libassay-dev.
set(CPACK_GENERATOR DEB)
set(CPACK_COMPONENTS_ALL programs library)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_VERBATIM_VARIABLES ON)

# Files name the places where they will be, whatever the build's prefix.
set(CPACK_SET_DESTDIR ON)
set(CPACK_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
  OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE
  WORLD_READ WORLD_EXECUTE)

set(debian "${PROJECT_SOURCE_DIR}/packaging/debian")
set(CPACK_PROJECT_CONFIG_FILE "${debian}/version.cmake")
set(CPACK_PRE_BUILD_SCRIPTS "${debian}/finish.cmake")
set(CPACK_INSTALL_SCRIPTS "${debian}/complete.cmake")
list(JOIN assay_left_out " " CPACK_ASSAY_LEFT_OUT)
set(CPACK_PACKAGE_CONTACT "The Assay maintainers <maintainers@assay.example>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY
  "ledger of fact-checks that no single organisation owns")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)

set(CPACK_DEBIAN_PROGRAMS_PACKAGE_NAME assay)
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_SHLIBDEPS ON)
# dpkg-shlibdeps doesn't see the libraries that are loaded on demand.
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_DEPENDS
  "adduser, libbrotli1, libcurl4 (>= 7.87), libzstd1, zlib1g")
string(APPEND CPACK_DEBIAN_PROGRAMS_PACKAGE_DEPENDS
  ", libexpat1, libsqlite3-0 (>= 3.40), libstemmer0d (>= 2.2)"
  ", libicu${ASSAY_ICU_ABI}, libseccomp2, libzip4 | libzip5"
  ", libxlsxwriter${ASSAY_XLSXWRITER_ABI}")
# What the desk app and assay host setup need. A machine that has a web server
# gets no second one.
string(APPEND CPACK_DEBIAN_PROGRAMS_PACKAGE_DEPENDS
  ", ca-certificates, libgd3, poppler-utils, caddy | httpd, curl, restic")
# What draws the pictures for readers.
string(APPEND CPACK_DEBIAN_PROGRAMS_PACKAGE_DEPENDS
  ", libheif1, libpangocairo-1.0-0")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_RECOMMENDS
  "ffmpeg, fonts-noto-core, libheif-plugin-libde265, tesseract-ocr")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_SUGGESTS
  "chromium, openssh-client, xdg-utils")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_CONTROL_EXTRA
  "${debian}/conffiles" "${debian}/preinst" "${debian}/postinst"
  "${debian}/prerm" "${debian}/postrm")
set(CPACK_COMPONENT_PROGRAMS_DESCRIPTION
  "Fact-check teams sign what they find: the claim, where it was made, the
sources, the verdict. Anyone can ask for a claim's evidence chain and check it
down to the bytes, without trusting whoever keeps the ledger.
.
This package has the command assay and the node assayd.")

set(CPACK_DEBIAN_LIBRARY_PACKAGE_NAME libassay-dev)
set(CPACK_DEBIAN_LIBRARY_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_LIBRARY_PACKAGE_DEPENDS
  "libsodium-dev, nettle-dev, libcbor-dev, liblmdb-dev, pkg-config")
set(CPACK_COMPONENT_LIBRARY_DESCRIPTION
  "This package has headers, static libraries, and files for pkg-config and
CMake, for programs that read and write the records and ledgers themselves.")

include(CPack)
