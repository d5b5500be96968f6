/* SPDX-License-Identifier: Apache-2.0 */
#include "entries.h"

#include "../report.h"
#include "store/chain/item.h"
#include "store/teams/ties.h"

#include <strings.h>

/* "team1" and eight characters. */
#define SHORT_ID_MIN 13

static bool is_name(struct assay_bytes name, const char *text)
{
    return name.len > 0 && name.len == strlen(text) &&
           strncasecmp((const char *)name.data, text, name.len) == 0;
}

static bool is_meant(struct store_view *view, const struct store_partner *entry,
                     const char *text)
{
    struct assay_alliance alliance;
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, entry->team.hash, id);
    return (strlen(text) >= SHORT_ID_MIN &&
            strncasecmp(id, text, strlen(text)) == 0) ||
           is_name(entry->name, text) ||
           is_name(store_team_name(view, &entry->team), text) ||
           (entry->sort == STORE_ALLIANCE &&
            store_alliance_find(view, &entry->team, &alliance) == ASSAY_OK &&
            is_name(alliance.roster.name, text));
}

enum cli_exit cli_entries_find(struct cli_context *context,
                               struct store_view *view, const char *text,
                               struct store_partner *entry)
{
    struct store_partner next = {.desk = entry->desk, .sort = entry->sort};
    size_t count = 0;
    enum assay_err err;

    while ((err = store_partner_next(view, context->now_s, &next)) ==
           ASSAY_OK) {
        if (is_meant(view, &next, text)) {
            *entry = next;
            count++;
        }
    }
    if (err != ASSAY_E_NOT_FOUND) {
        return cli_context_err(context, err);
    }
    if (count > 1) {
        cli_report("%zu desks are called \"%s\". Ask the right one for its id, "
                   "and give that. See: assay partner list",
                   count, text);
        return CLI_USAGE;
    }
    return count == 1 ? CLI_DONE : CLI_NO;
}
