# SPDX-License-Identifier: Apache-2.0
# Short stories of a check that cron imports from a sheet and from a website,
# against a model of who had the last word.
set(stories "${ASSAY_PYTHON3}" -B stories.py)
assay_script_test(NAME import_stories_few TIMEOUT 600 COMMAND ${stories} --few)
assay_script_test(NAME import_stories LABELS extra TIMEOUT 3000 COMMAND ${stories})
assay_script_test(NAME import_cases COMMAND "${ASSAY_PYTHON3}" -B cases.py)
