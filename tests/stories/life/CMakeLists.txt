# SPDX-License-Identifier: Apache-2.0
assay_stories(life_few TIMEOUT 600 PLAY --set few)
assay_stories(life LABELS extra TIMEOUT 3000)
