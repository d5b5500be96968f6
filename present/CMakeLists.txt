# SPDX-License-Identifier: Apache-2.0
# What the terminal, the room and the desk app share.
assay_library(assay_present)
target_link_libraries(assay_present PUBLIC assay_workflow)
