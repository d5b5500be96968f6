# SPDX-License-Identifier: Apache-2.0
# One claim at several desks.
foreach(name IN ITEMS claims matches pictures picture_text)
  assay_script_test(NAME joining_${name} COMMAND "${ASSAY_PYTHON3}" ${name}.py
    TIMEOUT 300)
endforeach()
assay_label(extra joining_picture_text joining_pictures)
assay_needs(heif-enc joining_pictures)
assay_needs(libheif-dev joining_pictures)
assay_label(asan joining_pictures)
