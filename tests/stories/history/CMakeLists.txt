# SPDX-License-Identifier: Apache-2.0
add_executable(history_library library.c)
target_link_libraries(history_library PRIVATE assay_options assay_store)

assay_stories(history_few PLAY --set few --quick)
assay_stories(history LABELS extra TIMEOUT 1200)
assay_needs(node history_few history)
