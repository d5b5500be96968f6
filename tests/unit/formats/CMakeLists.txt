# SPDX-License-Identifier: Apache-2.0
assay_test(NAME http_exchange SOURCES test_http_exchange.c LIBS assay_formats)
assay_test(NAME json_dump SOURCES test_json_dump.c LIBS assay_formats)
assay_test(NAME media_type SOURCES test_media_type.c LIBS assay_formats)
assay_test(NAME xml SOURCES test_xml.c LIBS assay_formats)
assay_test(NAME feed_repair SOURCES test_feed_repair.c LIBS assay_formats)
assay_test(NAME encoding SOURCES test_encoding.c LIBS assay_formats)
assay_test(NAME typed_value SOURCES test_typed_value.c LIBS assay_formats)
assay_test(NAME post_origin SOURCES test_post_origin.c LIBS assay_formats)
assay_test(NAME tables SOURCES test_tables.c LIBS assay_formats)
assay_test(NAME workbook_transfer SOURCES test_workbook_transfer.c
  LIBS assay_formats)

add_executable(draw_picture draw_picture.c)
target_include_directories(draw_picture PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(draw_picture PRIVATE assay_options assay_formats)
assay_script_test(NAME picture
  COMMAND "${ASSAY_PYTHON3}" -B test_picture.py $<TARGET_FILE:draw_picture>
  LABELS asan)
assay_needs(heif-enc picture)
assay_needs(libheif-dev picture)
