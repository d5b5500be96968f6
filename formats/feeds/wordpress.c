/* SPDX-License-Identifier: Apache-2.0 */
#include "wordpress.h"

#include "../text/json_writer.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"

#define ROUTE_SIZE 128
#define ROUTE_LETTERS "abcdefghijklmnopqrstuvwxyz0123456789-_/"

static json_t *load(struct assay_bytes json)
{
    (void)store_url_skip(&json, "\xef\xbb\xbf");
    return json_loadb((const char *)json.data, json.len, 0, NULL);
}

enum assay_err fmt_wordpress_posts(const struct fmt_listing *listing,
                                   struct assay_bytes json)
{
    json_t *posts = load(json);
    enum assay_err err = json_is_array(posts) ? ASSAY_OK : ASSAY_E_MALFORMED;

    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(posts); i++) {
        const json_t *post = json_array_get(posts, i);
        struct fmt_listed listed = {
            .url = json_string_value(json_object_get(post, "link")),
            .published_s = fmt_listing_time(fmt_doc_text(post, "date_gmt")),
            .modified_s = fmt_listing_time(fmt_doc_text(post, "modified_gmt"))};

        if (listed.url != NULL) {
            err = listing->take(listing->context, &listed);
        }
    }
    json_decref(posts);
    return err;
}

static bool is_built_in(struct assay_bytes name)
{
    return assay_ascii_is(name, "post") || assay_ascii_is(name, "page") ||
           assay_ascii_is(name, "attachment") ||
           assay_ascii_is(name, "nav_menu_item") ||
           assay_ascii_has(name, 0, "wp_");
}

enum assay_err fmt_wordpress_types(const struct fmt_listing *listing,
                                   struct assay_bytes json)
{
    json_t *types = load(json);
    enum assay_err err = json_is_object(types) ? ASSAY_OK : ASSAY_E_MALFORMED;

    for (void *at = json_object_iter(types); err == ASSAY_OK && at != NULL;
         at = json_object_iter_next(types, at)) {
        const json_t *type = json_object_iter_value(at);
        const char *base =
            json_string_value(json_object_get(type, "rest_base"));
        const char *space =
            json_string_value(json_object_get(type, "rest_namespace"));
        char route[ROUTE_SIZE];

        if (base != NULL &&
            !is_built_in(assay_bytes_of(json_object_iter_key(at))) &&
            snprintf(route, sizeof(route), "%s/%s",
                     space != NULL ? space : "wp/v2", base) < ROUTE_SIZE &&
            route[strspn(route, ROUTE_LETTERS)] == '\0') {
            err = listing->take(listing->context,
                                &(struct fmt_listed){.url = route});
        }
    }
    json_decref(types);
    return err;
}
