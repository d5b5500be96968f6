# SPDX-License-Identifier: Apache-2.0
assay_stories(drafts_few TIMEOUT 600 PLAY --set few --quick)
assay_stories(drafts LABELS extra TIMEOUT 3000)
