/* SPDX-License-Identifier: Apache-2.0 */
#include "domain.h"

#include "protocol/reading/ascii.h"
#include "store/teams/choices.h"
#include "store/teams/profile.h"

static struct assay_bytes url_of(struct store_view *view,
                                 const struct assay_id *team)
{
    struct assay_profile profile;

    if (store_team_profile(view, team, &profile) != ASSAY_OK) {
        return ASSAY_BYTES_NONE;
    }
    return profile.url;
}

/* Accepts a plain host only: "https://famous.example@other.example" must not
 * read as famous.example. */
static struct web_domain split(struct assay_bytes url)
{
    const char *scheme =
        assay_ascii_has(url, 0, "https://") ? "https://" : "http://";
    struct web_domain domain = {0};
    size_t begin = strlen(scheme);
    size_t end = begin;

    if (url.data == NULL || !assay_ascii_has(url, 0, scheme)) {
        return domain;
    }
    for (; end < url.len && strchr("/?#", url.data[end]) == NULL; end++) {
        if (url.data[end] > 'z' || strchr("@\\%", url.data[end]) != NULL) {
            return domain;
        }
    }
    domain.origin = (struct assay_bytes){url.data, end};
    domain.host = (struct assay_bytes){url.data + begin, end - begin};
    return domain;
}

struct web_domain web_domain_of(struct store_view *view,
                                const struct assay_id *team)
{
    struct web_domain domain = split(url_of(view, team));
    struct store_choice choice;

    if (domain.origin.len > 0 &&
        store_choice_get(view, STORE_CHOICE_DOMAIN, team, &choice) ==
            ASSAY_OK &&
        assay_bytes_equal(choice.value, domain.origin)) {
        domain.confirmed_s = choice.since_s;
    }
    return domain;
}
