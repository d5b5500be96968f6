# SPDX-License-Identifier: Apache-2.0
# What find_package(assay) finds: the targets assay::protocol and assay::store.
include(CMakePackageConfigHelpers)

set(folder "${CMAKE_INSTALL_LIBDIR}/cmake/assay")
configure_package_config_file("${PROJECT_SOURCE_DIR}/cmake/assayConfig.cmake.in"
  "${PROJECT_BINARY_DIR}/assayConfig.cmake" INSTALL_DESTINATION "${folder}")
write_basic_package_version_file(
  "${PROJECT_BINARY_DIR}/assayConfigVersion.cmake" COMPATIBILITY SameMajorVersion)
install(EXPORT assay NAMESPACE assay:: FILE assayTargets.cmake
  DESTINATION "${folder}" COMPONENT library)
install(FILES "${PROJECT_BINARY_DIR}/assayConfig.cmake"
  "${PROJECT_BINARY_DIR}/assayConfigVersion.cmake"
  DESTINATION "${folder}" COMPONENT library)
