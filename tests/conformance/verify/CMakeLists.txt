# SPDX-License-Identifier: Apache-2.0
# @assay/verify in Node. tests/browser has its view.
add_executable(judge_proofs judge_proofs.c)
target_include_directories(judge_proofs PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(judge_proofs PRIVATE
  assay_options assay_protocol PkgConfig::JANSSON)

assay_script_test(NAME verify_js_agreement LABELS asan extra
  COMMAND node agreement.js $<TARGET_FILE:make_proofs>
    $<TARGET_FILE:judge_proofs>)
assay_script_test(NAME verify_js_vectors COMMAND node vectors.js)
assay_script_test(NAME verify_js_package LABELS extra COMMAND node installing.js)
assay_script_test(NAME verify_crowds LABELS extra COMMAND node crowds.js)
