# SPDX-License-Identifier: Apache-2.0
# Short stories of one check with drafts and schedules, against a model of what
# the desk last approved.
set(stories "${ASSAY_PYTHON3}" -B stories.py)
assay_script_test(NAME drafts_few TIMEOUT 600 COMMAND ${stories} --few)
assay_script_test(NAME drafts LABELS extra TIMEOUT 3000 COMMAND ${stories})
