<?php
// SPDX-License-Identifier: Apache-2.0
//
// Makes the database and an empty site. Run it in the folder of WordPress.
(new mysqli('localhost', 'wordpress', '', '', 0, getenv('WORDPRESS_SOCKET')))
    ->query('CREATE DATABASE wordpress');

// This takes the place of the function that writes sample articles.
function wp_install_defaults()
{
}

define('WP_INSTALLING', true);
require 'wp-load.php';
require 'wp-admin/includes/upgrade.php';

// The installer would ask the site which permalinks work.
add_filter('pre_http_request', fn () => new WP_Error());
wp_install($argv[1], 'editor', 'editor@harbor.example', true);
$wp_rewrite->set_permalink_structure('/%year%/%monthnum%/%postname%/');
delete_option('rewrite_rules');
