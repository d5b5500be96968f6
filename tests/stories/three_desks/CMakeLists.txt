# SPDX-License-Identifier: Apache-2.0
assay_stories(three_desks_few PLAY --set few --quick)
assay_stories(three_desks LABELS extra TIMEOUT 1800)
