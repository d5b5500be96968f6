<?php
// SPDX-License-Identifier: Apache-2.0
//
// Prints ClaimReview from an article's fields claim, rating, speaker and correction.
add_action('wp_head', function () {
    $field = fn ($name) => get_post_meta(get_queried_object_id(), $name, true);
    if (!is_single() || !$field('claim')) {
        return;
    }
    $review = [
        '@context' => 'https://schema.org',
        '@type' => 'ClaimReview',
        'url' => get_permalink(),
        'datePublished' => get_the_date('Y-m-d'),
        'author' => [
            '@type' => 'Organization',
            'name' => get_bloginfo('name'),
            'url' => home_url('/'),
        ],
        'claimReviewed' => $field('claim'),
        'reviewRating' => ['@type' => 'Rating', 'alternateName' => $field('rating')],
    ];
    if ($field('speaker')) {
        $review['itemReviewed'] = [
            '@type' => 'Claim',
            'author' => ['@type' => 'Person', 'name' => $field('speaker')],
        ];
    }
    if ($field('correction')) {
        $review['correction'] = $field('correction');
    }
    echo '<script type="application/ld+json">', json_encode($review, JSON_HEX_TAG), "</script>\n";
});
