<?php
// SPDX-License-Identifier: Apache-2.0
//
// WordPress embeds only from public addresses and the usual ports. The tests'
// nodes are on the loopback. Nothing sends mail.
add_filter('http_request_host_is_external', fn ($_, $host) => $host === '127.0.0.1', 10, 2);
add_filter('http_allowed_safe_ports', fn ($_, $host, $url) => [parse_url($url, PHP_URL_PORT)], 10, 3);
add_filter('pre_wp_mail', '__return_false');
