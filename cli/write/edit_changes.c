/* SPDX-License-Identifier: Apache-2.0 */
/* Shows what an edit changes, field by field. */
#include "edit_request.h"

#include "../report.h"
#include "../terminal/term.h"
#include "confirm.h"
#include "store/acts/merge.h"

#include <string.h>

void cli_edit_list_texts(
    struct cli_edit_fields *fields,
    struct cli_field_option list_out[CLI_EDIT_TEXT_COUNT + 1])
{
    const struct cli_field_option list[CLI_EDIT_TEXT_COUNT + 1] = {
        {"text", FMT_TEXT_LONG, &fields->claim.text},
        {"rationale", FMT_TEXT_LONG, &fields->verdict.rationale},
        {"url", FMT_TEXT_URL, &fields->source.place.url},
        {"speaker", FMT_TEXT_NAME, &fields->claim.speaker},
        {"said", FMT_TEXT_DATE, &fields->claim.said},
        {"label", FMT_TEXT_NAME, &fields->verdict.label},
        {"headline", FMT_TEXT_TITLE, &fields->verdict.headline},
        {"lang", FMT_TEXT_LANG, &fields->verdict.lang},
        {"published", FMT_TEXT_DATE, &fields->verdict.published},
        {"review-url", FMT_TEXT_URL, &fields->verdict.review_url},
        {"title", FMT_TEXT_TITLE, &fields->source.title},
        {"note", FMT_TEXT_LONG, &fields->source.note},
        {0}};

    memcpy(list_out, list, sizeof(list));
}

static void show_change(const char *name, struct assay_bytes before,
                        struct assay_bytes after)
{
    if (!assay_bytes_equal(before, after)) {
        cli_note("%s, before: %.*s", name, (int)before.len,
                 before.len > 0 ? (const char *)before.data : "");
        after = after.len > 0 ? after : assay_bytes_of("(none)");
        cli_note("%s, after:  %.*s", name, (int)after.len,
                 (const char *)after.data);
    }
}

static void join_topics(const struct assay_text_list *topics,
                        struct assay_buffer *out)
{
    for (size_t i = 0; i < topics->count; i++) {
        assay_buffer_add(out, assay_bytes_of(i > 0 ? ", " : ""));
        assay_buffer_add(out, topics->items[i]);
    }
}

static void show_topics(const struct cli_edit_request *request)
{
    struct assay_buffer before = {0};
    struct assay_buffer after = {0};

    join_topics(&request->before.claim.topics, &before);
    join_topics(&request->after.claim.topics, &after);
    show_change("topics", assay_buffer_bytes(&before),
                assay_buffer_bytes(&after));
    assay_buffer_clear(&before);
    assay_buffer_clear(&after);
}

/* If the edit begins from a draft, that draft's changes are new to readers,
 * too. */
static void compare_with_public(struct cli_edit_request *request)
{
    const struct store_edited_claim *claims = request->versions.claims;
    const struct store_edited_verdict *verdicts = request->versions.verdicts;

    if (claims[STORE_PUBLIC].is_there &&
        assay_id_equal(&claims[STORE_FROM].id, &claims[STORE_NEWEST].id)) {
        request->before.claim = claims[STORE_PUBLIC].fields;
    }
    if (verdicts[STORE_PUBLIC].is_there &&
        assay_id_equal(&verdicts[STORE_FROM].id, &verdicts[STORE_NEWEST].id)) {
        request->before.verdict = verdicts[STORE_PUBLIC].fields;
    }
}

/* Whoever calls an edit minor has seen both versions. With --publish, the
 * command asks by itself. */
enum cli_exit cli_edit_show_changes(const struct cli_statement *statement,
                                    struct cli_edit_request *request)
{
    const struct cli_effect *effect = &statement->context->effect;
    struct cli_field_option before[CLI_EDIT_TEXT_COUNT + 1];
    struct cli_field_option after[CLI_EDIT_TEXT_COUNT + 1];

    if (effect->agreed != NULL ||
        (!effect->is_dry_run && !cli_is_terminal(stderr))) {
        return CLI_DONE;
    }
    compare_with_public(request);
    cli_edit_list_texts(&request->before, before);
    cli_edit_list_texts(&request->after, after);
    for (size_t i = 0; i < CLI_EDIT_TEXT_COUNT; i++) {
        show_change(before[i].option, *before[i].text, *after[i].text);
    }
    show_topics(request);
    for (size_t i = 0; i < cli_args_count(statement->args, "drop"); i++) {
        cli_note("no longer cited: %s",
                 cli_args_value_at(statement->args, "drop", i));
    }
    show_change(
        "rating",
        assay_bytes_of(assay_rating_name(request->before.verdict.rating)),
        assay_bytes_of(assay_rating_name(request->after.verdict.rating)));
    show_change(
        "stance",
        assay_bytes_of(assay_stance_name(request->before.source.stance)),
        assay_bytes_of(assay_stance_name(request->after.source.stance)));
    return !statement->signer.does_team_hold && !effect->is_wanted &&
                   cli_confirm_asks(statement->args)
               ? cli_confirm_ask()
               : CLI_DONE;
}
