# SPDX-License-Identifier: Apache-2.0
# What scripts need to run the programs.
assay_preloaded(assay_set_clock set_clock.c)
add_dependencies(tsan_tests assay_set_clock)

assay_preloaded(assay_count_rows count_rows.c)
target_link_libraries(assay_count_rows PRIVATE PkgConfig::LMDB)
