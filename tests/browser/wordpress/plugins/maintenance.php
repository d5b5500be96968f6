<?php
// SPDX-License-Identifier: Apache-2.0
//
// Answers as WordPress does during an update. Its own switch, the file
// .maintenance, would be in the folder that all tests share.
if (is_file(getenv('WORDPRESS_MAINTENANCE'))) {
    header('Retry-After: 600');
    wp_die('Down for maintenance.', 'Maintenance', 503);
}
