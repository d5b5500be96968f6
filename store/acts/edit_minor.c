/* SPDX-License-Identifier: Apache-2.0 */
/* What a writer may call minor. That is less than what readers accept
 * (protocol/rules/minor_edit.h), since their rule has to know every language
 * alike, and can never change. */
#include "edit.h"

#include "merge.h"
#include "protocol/rules/minor_edit.h"
#include "protocol/rules/trace.h"

/* So many versions fit on a check's page, however they are spread over its
 * wordings. The first of them has the note and the objections. */
#define MINOR_EDITS_MAX 30

/* A text that was not there, or is gone, denies nothing. */
static bool changes_sense(const struct store_edit *edit,
                          struct store_edited_text text)
{
    return edit->changes_sense != NULL && text.now.len > 0 &&
           text.then.len > 0 && !assay_bytes_equal(text.now, text.then) &&
           edit->changes_sense(&text);
}

const char *store_edit_claim_obstacle(const struct store_edit *edit,
                                      const struct assay_claim *now,
                                      const struct assay_claim *then)
{
    const char *field = assay_minor_claim_obstacle(now, then);
    const struct store_edited_text text = {now->text, then->text, now->lang};

    return field == NULL && changes_sense(edit, text) ? "text" : field;
}

const char *store_edit_verdict_obstacle(const struct store_edit *edit,
                                        const struct assay_verdict *now,
                                        const struct assay_verdict *then)
{
    const char *field = assay_minor_verdict_obstacle(now, then);
    const struct store_edited_text headline = {now->headline, then->headline,
                                               now->lang};
    const struct store_edited_text reasons = {now->rationale, then->rationale,
                                              now->lang};

    if (field != NULL) {
        return field;
    }
    if (changes_sense(edit, headline)) {
        return "headline";
    }
    return changes_sense(edit, reasons) ? "rationale" : NULL;
}

const char *store_edit_source_obstacle(const struct store_editing *editing,
                                       const struct assay_source *now,
                                       const struct assay_source *then)
{
    const char *field = assay_minor_source_obstacle(now, then);
    const struct assay_bytes lang = editing->verdicts[STORE_NEWEST].fields.lang;
    const struct store_edited_text title = {now->title, then->title, lang};
    const struct store_edited_text note = {now->note, then->note, lang};
    const struct store_edited_text quote = {
        assay_trace_quote(&now->place), assay_trace_quote(&then->place), lang};

    if (field != NULL) {
        return field;
    }
    if (changes_sense(editing->edit, title)) {
        return "title";
    }
    if (changes_sense(editing->edit, note)) {
        return "note";
    }
    return changes_sense(editing->edit, quote) ? "place" : NULL;
}

bool store_edit_adds_only_details(const struct assay_claim *now,
                                  const struct assay_claim *then)
{
    struct assay_claim rest = *now;

    rest.topics = then->topics;
    rest.place_count = then->place_count;
    return now->place_count >= then->place_count &&
           store_claims_differ(now, then) && !store_claims_differ(&rest, then);
}

bool store_act_has_room_for_minor(struct store_act *act,
                                  struct assay_id verdict)
{
    struct store_target version;
    size_t count = 0;

    while (count < MINOR_EDITS_MAX &&
           store_act_find(act, &verdict, 0, &version) &&
           version.item.publication.is_moved) {
        verdict = version.item.publication.moved_from;
        count++;
    }
    return count < MINOR_EDITS_MAX;
}
