<?php
// SPDX-License-Identifier: Apache-2.0
//
// The site's wp-config.php. It can reach nothing but the loopback.
$address = getenv('WORDPRESS_URL') ?: "http://127.0.0.1:{$_SERVER['SERVER_PORT']}";

define('WP_HOME', $address);
define('WP_SITEURL', $address);
define('DB_HOST', 'localhost:' . getenv('WORDPRESS_SOCKET'));
define('DB_NAME', 'wordpress');
define('DB_USER', 'wordpress');
define('DB_PASSWORD', '');
define('DB_CHARSET', 'utf8mb4');
define('WPMU_PLUGIN_DIR', __DIR__ . '/plugins');
define('WP_HTTP_BLOCK_EXTERNAL', true);
define('WP_ACCESSIBLE_HOSTS', '127.0.0.1');
define('DISABLE_WP_CRON', true);
define('DISALLOW_FILE_MODS', true);

$table_prefix = 'wp_';
require_once ABSPATH . 'wp-settings.php';
