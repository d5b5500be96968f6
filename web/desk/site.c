/* SPDX-License-Identifier: Apache-2.0 */
#include "site.h"

#include "store/teams/site.h"

#include <sodium.h>
#include <stdio.h>

#define BASE64 sodium_base64_VARIANT_ORIGINAL

enum assay_err web_desk_site(struct web_desk_call *call)
{
    char logo[sodium_base64_ENCODED_LEN(ASSAY_LOGO_MAX, BASE64)];
    char colour[sizeof("#ffffffff")];
    struct store_site now;
    const struct assay_site *site = &now.look;
    const enum assay_err err =
        store_team_site(call->view, &call->me.team, &now);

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
    json_t *from = web_desk_list(call, call->out, "from");

    for (size_t i = 0; i < now.from_count; i++) {
        json_t *entry = fmt_doc_object(&call->doc);

        fmt_doc_put_id(&call->doc, entry, "id", ASSAY_ID_RECORD,
                       now.from[i].hash);
        fmt_doc_add(&call->doc, from, entry);
    }
    return ASSAY_OK;
}
