# SPDX-License-Identifier: Apache-2.0
add_subdirectory(protocol)
add_subdirectory(system)
add_subdirectory(store)
add_subdirectory(formats)
add_subdirectory(workflow)
add_subdirectory(cli)
add_subdirectory(node)
