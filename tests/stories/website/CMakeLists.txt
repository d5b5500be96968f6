# SPDX-License-Identifier: Apache-2.0
assay_stories(website_year LABELS extra)
