# SPDX-License-Identifier: Apache-2.0
assay_stories(newsroom LABELS extra gate TIMEOUT 1200 PLAY --set guards)
assay_stories(newsroom_rare LABELS extra TIMEOUT 1200 PLAY --set rare)
assay_stories(newsroom_found LABELS extra gate TIMEOUT 1200 PLAY --set found)
assay_stories(newsroom_random LABELS extra TIMEOUT 1200)
assay_needs(ffmpeg newsroom newsroom_rare newsroom_found newsroom_random)
