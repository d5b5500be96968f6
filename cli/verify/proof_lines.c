/* SPDX-License-Identifier: Apache-2.0 */
#include "proof_lines.h"

#include "../render/chain_words.h"
#include "../render/claim_words.h"
#include "../render/post_notes.h"
#include "../render/render_tree.h"
#include "folder.h"
#include "protocol/kinds/capture.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/team.h"
#include "protocol/rules/decisions.h"

void cli_tell_team(struct cli_term *term, enum cli_style style,
                   const struct assay_proof_item *item)
{
    if (item->team_name.data != NULL) {
        cli_put_text(term, style, item->team_name, CLI_LINE);
    } else if (item->validity.authority != NULL) {
        cli_put_id(term, style, ASSAY_ID_TEAM,
                   item->validity.authority->team.hash, 0);
    } else {
        cli_put(term, style, "an unknown team");
    }
}

void cli_tell_signer(struct cli_term *term, const struct assay_proof_item *item)
{
    const struct assay_authority *authority = item->validity.authority;

    cli_put(term, CLI_GOOD, "\u2713 ");
    cli_put(term, CLI_PLAIN, "signed for ");
    cli_tell_team(term, CLI_PLAIN, item);
    if (authority != NULL && authority->is_root) {
        cli_put(term, CLI_PLAIN, " with its root key");
    } else if (authority != NULL && item->member_name.data == NULL) {
        cli_putf(term, CLI_PLAIN, " by %s %s",
                 authority->role == ASSAY_ROLE_CHECKER ? "a" : "an",
                 assay_role_name(authority->role));
    } else if (authority != NULL) {
        cli_put(term, CLI_PLAIN, " by ");
        cli_put_text(term, CLI_PLAIN, item->member_name, CLI_LINE);
        cli_putf(term, CLI_PLAIN, ", %s", assay_role_name(authority->role));
    }
    cli_dot(term);
    cli_put_time(term, CLI_PLAIN, item->record->payload.time_s);
    cli_end(term);
}

void cli_tell_trouble(struct cli_term *term,
                      const struct assay_proof_item *item)
{
    const char *why = NULL;

    if (item->validity.state != ASSAY_STANDS) {
        why = assay_validity_phrase(item->validity.state);
    } else if (item->is_retracted) {
        why = item->is_blacked_out ? "its desk has blacked out words"
                                   : "retracted";
    } else if (item->is_malformed) {
        why = "its text breaks a rule of the format";
    } else if (item->record->body.data == NULL) {
        why = "its text is not in this file";
    }
    if (why != NULL) {
        cli_put(term, CLI_BAD, "\u2717 ");
        cli_putf(term, CLI_PLAIN, "does not count: %s", why);
        cli_end(term);
    }
}

void cli_tell_takedown(const struct cli_telling *telling,
                       const struct assay_id *id)
{
    struct assay_decision takedown = {.kind = ASSAY_KIND_TAKEDOWN, .on = *id};
    struct assay_proof_item item;

    if (assay_decision_next(telling->view, assay_proof_validity(telling->proof),
                            &takedown) == ASSAY_OK &&
        assay_proof_judge(telling->proof, &takedown.record, &item) ==
            ASSAY_OK) {
        cli_put(telling->term, CLI_WARN, "! ");
        cli_put(telling->term, CLI_PLAIN, "taken down by ");
        cli_tell_team(telling->term, CLI_PLAIN, &item);
        cli_end(telling->term);
    }
}

bool cli_tell_can_read(const struct assay_proof_item *item)
{
    return item->record->body.data != NULL && !item->is_malformed;
}

void cli_tell_says(struct cli_term *term, const char *label,
                   struct assay_bytes text)
{
    if (text.data != NULL) {
        cli_put(term, CLI_DIM, label);
        cli_put_text(term, CLI_PLAIN, text, CLI_PROSE);
        cli_end(term);
    }
}

/* A passage of rule 1 would give struck-out words as standing. */
static void write_quote(const struct cli_telling *telling,
                        const struct assay_place *place,
                        const struct assay_passage *passage)
{
    struct assay_buffer words = {0};

    if (telling->folder >= 0 && place->has_capture) {
        cli_folder_add_page_words(telling->folder, telling->proof, place,
                                  &words);
    }
    cli_passage_write(telling->term, place, words.len > 0 ? NULL : passage);
    cli_page_words_write(telling->term, assay_buffer_bytes(&words));
    assay_buffer_clear(&words);
}

void cli_tell_place(struct cli_telling *telling,
                    const struct assay_place *place,
                    const struct assay_id *quoting, size_t index)
{
    struct cli_term *term = telling->term;
    struct assay_capture capture = {.size = 0};
    struct assay_record record;
    struct assay_bytes url = place->url;

    if (place->has_capture &&
        telling->view->load(telling->view->context, &place->capture, &record) ==
            ASSAY_OK &&
        record.body.data != NULL &&
        assay_capture_read(record.body, &capture, NULL) == ASSAY_OK) {
        cli_tell_says(term, "Page: ", capture.title);
        url = url.data == NULL ? capture.url : url;
    }
    cli_tell_says(term, "Address: ", url);
    (void)cli_post_notes_line(term, "The post", &capture, url);
    cli_place_details(term, place);
    write_quote(telling, place,
                assay_passages_find(telling->passages, quoting, index));
}

static enum assay_err write_source(struct cli_telling *telling,
                                   const struct assay_record *record)
{
    struct cli_term *term = telling->term;
    struct assay_proof_item item;
    struct assay_source source;
    enum assay_err err = assay_proof_judge(telling->proof, record, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    if (cli_tell_can_read(&item) &&
        assay_source_read(record->body, &source, NULL) == ASSAY_OK) {
        cli_putf(term, CLI_BOLD, "a source that %s",
                 source.stance == ASSAY_STANCE_CONTEXT ? "gives context"
                 : source.stance == ASSAY_STANCE_REFUTES
                     ? "refutes the claim"
                     : "supports the claim");
        cli_end(term);
        cli_check_words(term, &source.check);
        cli_tell_says(term, "Title: ", source.title);
        cli_tell_place(telling, &source.place, &record->id, 0);
        cli_tell_says(term, "Note: ", source.note);
    } else {
        cli_put(term, CLI_WARN, "a source");
        cli_end(term);
    }
    cli_tell_trouble(term, &item);
    return ASSAY_OK;
}

void cli_tell_linker(const struct cli_telling *telling,
                     const struct assay_record *link)
{
    struct assay_proof_item item;

    if (link != NULL &&
        assay_proof_judge(telling->proof, link, &item) == ASSAY_OK) {
        cli_put(telling->term, CLI_DIM, "Linked by: ");
        cli_tell_team(telling->term, CLI_PLAIN, &item);
        cli_end(telling->term);
    }
}

enum assay_err cli_tell_traced(struct cli_telling *telling,
                               const struct assay_record *record,
                               struct cli_proof_roots *reached)
{
    struct cli_term *term = telling->term;
    struct cli_proof_roots bases = {.count = 0};
    enum assay_err err = write_source(telling, record);

    cli_proof_bases(telling->proof, record, &bases);
    for (size_t i = 1; err == ASSAY_OK && i < bases.count; i++) {
        cli_node_begin(term, i + 1 == bases.count);
        cli_put(term, CLI_PLAIN, "rests on ");
        err = write_source(telling, bases.list[i]);
        cli_tell_linker(telling, bases.by[i]);
        if (cli_proof_roots_have(reached, bases.list[i])) {
            cli_put(term, CLI_WARN, "! ");
            cli_put(term, CLI_PLAIN, "a source above has the same origin");
            cli_end(term);
        }
        cli_node_end(term);
    }
    cli_proof_bases(telling->proof, record, reached);
    return err;
}

enum assay_err cli_tell_cites(struct cli_telling *telling,
                              const struct assay_payload *payload)
{
    const struct assay_record *sources[ASSAY_LIST_MAX];
    struct cli_proof_roots reached = {.count = 0};
    size_t count = 0;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < payload->about_count; i++) {
        const struct assay_record *source =
            payload->about[i].relation == ASSAY_REL_CITES
                ? assay_proof_find(telling->proof, &payload->about[i].id)
                : NULL;

        if (source != NULL && source->payload.kind == ASSAY_KIND_SOURCE) {
            sources[count++] = source;
        }
    }
    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        cli_node_begin(telling->term, i + 1 == count);
        err = cli_tell_traced(telling, sources[i], &reached);
        cli_node_end(telling->term);
    }
    return err;
}
