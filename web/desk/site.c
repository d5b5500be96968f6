/* SPDX-License-Identifier: Apache-2.0 */
#include "site.h"

#include "store/teams/profile.h"

#include <sodium.h>
#include <stdio.h>

#define BASE64 sodium_base64_VARIANT_ORIGINAL

enum assay_err web_desk_site(struct web_desk_call *call)
{
    char logo[sodium_base64_ENCODED_LEN(ASSAY_LOGO_MAX, BASE64)];
    char colour[sizeof("#ffffffff")];
    struct assay_profile profile;
    const struct assay_site *site = &profile.site;
    const enum assay_err err =
        store_team_profile(call->view, &call->me.team, &profile);

    if (err != ASSAY_OK) {
        return err;
    }
    (void)snprintf(colour, sizeof(colour), "#%06x", (unsigned)site->colour);
    fmt_doc_put_text(&call->doc, call->out, "name", site->name);
    fmt_doc_put_text(&call->doc, call->out, "colour",
                     assay_bytes_of(site->has_colour ? colour : NULL));
    fmt_doc_put_text(
        &call->doc, call->out, "logo",
        assay_bytes_of(site->logo.len == 0
                           ? NULL
                           : sodium_bin2base64(logo, sizeof(logo),
                                               site->logo.data, site->logo.len,
                                               BASE64)));
    return ASSAY_OK;
}
