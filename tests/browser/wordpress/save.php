<?php
// SPDX-License-Identifier: Apache-2.0
//
// Saves an article as its editor would, and prints its id and address. The
// argument is JSON, with the fields of wp_insert_post.
require 'wp-load.php';

wp_set_current_user(1);
$fields = wp_slash(json_decode($argv[1], true));
$id = isset($fields['ID']) ? wp_update_post($fields, true) : wp_insert_post($fields, true);
if (is_wp_error($id)) {
    fwrite(STDERR, $id->get_error_message());
    exit(1);
}
echo json_encode(['id' => $id, 'url' => get_permalink($id)]);
