/* SPDX-License-Identifier: Apache-2.0 */
#include "team.h"

#include "store/chain/item.h"
#include "store/teams/grants.h"
#include "store/teams/profile.h"
#include "store/teams/texts.h"
#include "store/teams/trust.h"

static const char *state_of(const struct assay_authority *authority)
{
    if (!authority->is_in_force) {
        return assay_validity_name(authority->state);
    }
    return authority->is_ended ? "ended" : "in-force";
}

static const uint8_t *predecessor_of(struct store_view *view,
                                     const struct assay_id *grant,
                                     struct store_row *row)
{
    const struct assay_id *old =
        store_view_by_id(view, grant, row) == ASSAY_OK
            ? assay_record_about(&row->record, ASSAY_REL_SUCCEEDS)
            : NULL;

    return old != NULL ? old->hash : NULL;
}

static void add_grant(struct fmt_doc *doc, struct store_view *view,
                      json_t *grants, const struct store_team_grant *seat)
{
    const struct assay_authority *authority = seat->authority;
    bool is_first = assay_id_equal(&authority->grant, &authority->team);
    json_t *object = fmt_doc_object(doc);
    struct store_row row;

    fmt_doc_put_id(doc, object, "grant",
                   is_first ? ASSAY_ID_TEAM : ASSAY_ID_RECORD,
                   authority->grant.hash);
    fmt_doc_put_id(doc, object, "key", ASSAY_ID_KEY, authority->key.bytes);
    fmt_doc_put_text(doc, object, "name", seat->name);
    fmt_doc_put_word(doc, object, "role", assay_role_name(authority->role));
    fmt_doc_put_bool(doc, object, "is_root", authority->is_root);
    fmt_doc_put_number(doc, object, "signoffs", authority->signoffs);
    fmt_doc_put_word(doc, object, "state", state_of(authority));
    fmt_doc_put_id(doc, object, "succeeds", ASSAY_ID_RECORD,
                   predecessor_of(view, &authority->grant, &row));
    fmt_doc_put_number(doc, object, "record_count", seat->log.record_count);
    fmt_doc_put_bool(doc, object, "is_log_forked", seat->log.head_count > 1);
    fmt_doc_add(doc, grants, object);
}

static void put_profile(struct fmt_doc *doc, json_t *document,
                        const struct assay_profile *profile)
{
    json_t *langs = fmt_doc_list(doc);
    json_t *words = fmt_doc_list(doc);

    fmt_doc_put_text(doc, document, "name", profile->name);
    fmt_doc_put_text(doc, document, "url", profile->url);
    fmt_doc_put_text(doc, document, "contact", profile->contact);
    if (profile->has_signoffs) {
        fmt_doc_put_number(doc, document, "signoffs", profile->signoffs);
    } else {
        fmt_doc_put_null(doc, document, "signoffs");
    }
    for (size_t i = 0; i < profile->langs.count; i++) {
        fmt_doc_add_text(doc, langs, profile->langs.items[i]);
    }
    fmt_doc_put(doc, document, "langs", langs);
    for (int i = 1; i <= ASSAY_RATING_COUNT; i++) {
        json_t *word;

        if (profile->words[i].data == NULL) {
            continue;
        }
        word = fmt_doc_object(doc);
        fmt_doc_put_word(doc, word, "rating",
                         assay_rating_name((enum assay_rating)i));
        fmt_doc_put_text(doc, word, "word", profile->words[i]);
        fmt_doc_add(doc, words, word);
    }
    fmt_doc_put(doc, document, "words", words);
}

void present_team_put_texts(struct fmt_doc *doc, json_t *object,
                            const struct assay_team_texts *texts)
{
    for (enum assay_team_text i = 0; i < ASSAY_TEAM_TEXT_COUNT; i++) {
        const struct assay_bytes text = texts->items[i];

        fmt_doc_put_text(doc, object, assay_team_text_name(i),
                         text.len > 0 ? text : ASSAY_BYTES_NONE);
    }
}

json_t *present_team_brief(struct fmt_doc *doc, struct store_view *view,
                           const struct assay_id *team, const char *counts_as)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_id(doc, object, "id", ASSAY_ID_TEAM, team->hash);
    fmt_doc_put_text(doc, object, "name", store_team_name(view, team));
    fmt_doc_put_word(doc, object, "counts_as", counts_as);
    return object;
}

enum assay_err present_team_json(struct fmt_doc *doc, struct store_view *view,
                                 const struct assay_id *team,
                                 const char *counts_as, json_t **document_out)
{
    const struct assay_authority *root = NULL;
    struct assay_profile profile;
    struct assay_team_texts texts;
    struct store_team_grant seat;
    size_t rotation_count = 0;
    uint64_t after = 0;
    enum assay_err err = store_team_profile(view, team, &profile);

    if (err == ASSAY_OK) {
        err = store_team_texts(view, team, &texts);
    }
    if (err == ASSAY_OK) {
        err = store_team_grants_root(view, team, &root, &rotation_count);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    json_t *document = fmt_doc_begin(doc, "assay-team/1");
    json_t *grants = fmt_doc_list(doc);

    fmt_doc_put_id(doc, document, "id", ASSAY_ID_TEAM, team->hash);
    put_profile(doc, document, &profile);
    present_team_put_texts(doc, document, &texts);
    fmt_doc_put_word(doc, document, "counts_as", counts_as);
    fmt_doc_put_id(doc, document, "root_key", ASSAY_ID_KEY, root->key.bytes);
    fmt_doc_put_number(doc, document, "rotation_count", rotation_count);
    fmt_doc_put_bool(doc, document, "has_root_fork", root->has_root_fork);
    while ((err = store_team_grants_next(view, team, &after, &seat)) ==
           ASSAY_OK) {
        add_grant(doc, view, grants, &seat);
    }
    fmt_doc_put(doc, document, "grants", grants);
    if (err != ASSAY_E_NOT_FOUND) {
        json_decref(document);
        return err;
    }
    *document_out = document;
    return ASSAY_OK;
}

const char *present_team_counts_as(struct store_view *view,
                                   const struct store_teams *own,
                                   const struct store_teams *counted,
                                   const struct assay_id *team)
{
    if (store_teams_have(own, team)) {
        return "own";
    }
    return store_teams_have(counted, team) || store_trust_has(view, team)
               ? "trusted"
               : "other";
}
