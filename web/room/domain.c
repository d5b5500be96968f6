/* SPDX-License-Identifier: Apache-2.0 */
#include "domain.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/chain/names.h"
#include "store/teams/choices.h"
#include "store/url/split.h"

static struct assay_bytes url_of(struct store_view *view,
                                 const struct assay_id *team)
{
    struct store_team_names names;

    return store_names_of_team(view, team, &names) == ASSAY_OK
               ? names.url
               : ASSAY_BYTES_NONE;
}

/* Accepts a plain host only: "https://famous.example@other.example" must not
 * read as famous.example. */
struct web_domain web_domain_split(struct assay_bytes url)
{
    const struct assay_bytes host = store_url_host(url);

    if (!assay_text_is_url(url) || host.len == 0 ||
        assay_ascii_until(host, 0, "%~") < host.len) {
        return (struct web_domain){0};
    }
    return (struct web_domain){
        .origin = {url.data, url.len - store_url_split(url).rest.len},
        .host = host};
}

struct web_domain web_domain_of(struct store_view *view,
                                const struct assay_id *team)
{
    struct web_domain domain = web_domain_split(url_of(view, team));
    struct store_choice choice;

    if (domain.origin.data != NULL &&
        store_choice_get(view, STORE_CHOICE_DOMAIN, team, &choice) ==
            ASSAY_OK &&
        assay_bytes_equal(choice.value, domain.origin)) {
        domain.confirmed_s = choice.since_s;
    }
    return domain;
}
