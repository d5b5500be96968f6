# SPDX-License-Identifier: Apache-2.0
assay_stories(import_stories_few TIMEOUT 600 PLAY --set few)
assay_stories(import_stories LABELS extra TIMEOUT 3000)
