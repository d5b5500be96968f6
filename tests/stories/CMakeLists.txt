# SPDX-License-Identifier: Apache-2.0
# Long runs through many features.
add_subdirectory(alliance)
add_subdirectory(bad_hour)
add_subdirectory(demo)
add_subdirectory(drafts)
add_subdirectory(history)
add_subdirectory(importing)
add_subdirectory(life)
add_subdirectory(manual)
add_subdirectory(newsroom)
