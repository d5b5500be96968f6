# SPDX-License-Identifier: Apache-2.0
# The HTTP server of a real node, its API, and assay open.
foreach(name IN ITEMS api following following_mirrors life limits lists server
    whose_rating)
  assay_script_test(NAME http_${name} COMMAND "${ASSAY_PYTHON3}" -B ${name}.py
    LABELS tsan)
endforeach()
foreach(name IN ITEMS changed_checks filtered_feeds google_client subscribers)
  assay_script_test(NAME http_${name} COMMAND "${ASSAY_PYTHON3}" -B ${name}.py)
endforeach()
assay_label(extra http_google_client)
assay_label(asan http_limits http_lists http_server)
