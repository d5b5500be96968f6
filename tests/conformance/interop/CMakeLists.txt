# SPDX-License-Identifier: Apache-2.0
# Our bytes against implementations that share no code with ours.
add_executable(channel_peer channel_peer.c)
target_include_directories(channel_peer PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(channel_peer PRIVATE assay_options assay_protocol)
assay_script_test(NAME channel_client
  COMMAND "${ASSAY_PYTHON3}" -B channel_client.py $<TARGET_FILE:channel_peer>
    "${PROJECT_SOURCE_DIR}/tests/vectors/channel/channel.json" LABELS asan)
assay_script_test(NAME noise_npm
  COMMAND "${PROJECT_SOURCE_DIR}/tools/npm_run.sh"
    "${CMAKE_CURRENT_BINARY_DIR}/noise" noise/test.js
    $<TARGET_FILE:channel_peer>)
assay_script_test(NAME noise_npm_node
  COMMAND "${PROJECT_SOURCE_DIR}/tools/npm_run.sh"
    "${CMAKE_CURRENT_BINARY_DIR}/noise" noise/node_test.js
    $<TARGET_FILE:assay> $<TARGET_FILE:assayd>
    "${CMAKE_CURRENT_BINARY_DIR}/noise_npm_node")
set_tests_properties(noise_npm noise_npm_node PROPERTIES
  RESOURCE_LOCK noise_npm)

add_executable(make_added make_added.c)
target_link_libraries(make_added PRIVATE
  assay_options assay_record_files assay_samples)
assay_script_test(NAME read_added
  COMMAND "${ASSAY_PYTHON3}" -B read_added.py $<TARGET_FILE:make_added>
  LABELS asan)

add_executable(make_records make_records.c)
target_link_libraries(make_records PRIVATE assay_options assay_samples)
assay_script_test(NAME verify_records
  COMMAND "${ASSAY_PYTHON3}" -B verify_records.py $<TARGET_FILE:make_records>)

add_executable(read_messages read_messages.c)
target_include_directories(read_messages PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(read_messages PRIVATE assay_options assay_protocol)
assay_script_test(NAME verify_messages
  COMMAND "${ASSAY_PYTHON3}" -B verify_messages.py
    $<TARGET_FILE:read_messages> LABELS asan)

add_executable(make_proofs make_proofs.c)
target_link_libraries(make_proofs
  PRIVATE assay_options assay_test_ledgers PkgConfig::JANSSON)
assay_script_test(NAME verify_proofs
  COMMAND "${ASSAY_PYTHON3}" -B verify_proofs.py $<TARGET_FILE:make_proofs>
  LABELS asan extra)
