# SPDX-License-Identifier: Apache-2.0
# With Debian's WordPress and a real Chromium. Each NAME_test.js runs as
# wordpress_NAME; wordpress.js starts the site.
file(GLOB scripts CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}"
  *_test.js)
foreach(script IN LISTS scripts)
  string(REPLACE _test.js "" name "wordpress_${script}")
  assay_script_test(NAME ${name} LABELS extra TIMEOUT 600
    COMMAND sh ../run.sh ${script})
endforeach()
