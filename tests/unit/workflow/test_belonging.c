/* SPDX-License-Identifier: Apache-2.0 */
/* Each cell of the table of what belongs to a check, against what the acts do.
 * For each bond, a few records are written in which one leads to another by
 * that bond. */
#include "desk.h"

#include "cli/write/record_builder.h"
#include "store/chain/wordings.h"
#include "store/fact_check/parts.h"
#include "store/public/cover.h"
#include "store/public/file_cover.h"
#include "store/public/removal.h"
#include "store/publish/bundle.h"
#include "store/rows.h"
#include "store/transfer/evidence.h"
#include "workflow/blackout/parts.h"

#include <stdio.h>

struct writing {
    struct desk *desk;
    struct cli_signer signer;
    struct store_batch *batch;
    struct cli_builder builder;
    bool makes_drafts;
    unsigned file; /* Stands for the next capture's bytes, */
    unsigned page; /* and for its address. */
};

struct pair {
    struct assay_id from;
    struct assay_id to;
};

#define ABOUT(...) ((const struct assay_about[]){__VA_ARGS__, {0, {{0}}}})
#define NOTHING ((const struct assay_about[]){{0, {{0}}}})

static void write_body(struct writing *w, enum assay_kind kind,
                       const struct assay_about *about)
{
    static struct assay_claim claim;
    struct cli_builder *builder = &w->builder;
    const struct assay_bytes text = assay_bytes_of("Words.");
    char url[64];

    (void)snprintf(url, sizeof(url), "https://a.example/%u", w->page);
    struct assay_capture file = {.url = assay_bytes_of(url),
                                 .media_type = assay_bytes_of("image/png"),
                                 .size = 1};
    struct assay_source source = {.place.url = file.url,
                                  .stance = ASSAY_STANCE_CONTEXT};

    if (kind == ASSAY_KIND_CAPTURE) {
        memcpy(file.sha256, &w->file, sizeof(w->file));
        file.derived = about->relation == ASSAY_REL_EDITED_FROM
                           ? ASSAY_DERIVED_STILL
                           : ASSAY_DERIVED_NONE;
        w->file++;
        w->page++;
        assay_capture_write(&file, builder->salt, &builder->writer);
    } else if (kind == ASSAY_KIND_CLAIM) {
        claim.text = text;
        assay_claim_write(&claim, builder->salt, &builder->writer);
    } else if (kind == ASSAY_KIND_SOURCE) {
        source.place.has_capture = about[1].relation == ASSAY_REL_CAPTURE;
        source.place.capture = about[1].id;
        assay_source_write(&source, builder->salt, &builder->writer);
    } else if (kind == ASSAY_KIND_VERDICT) {
        assay_verdict_write(
            &(struct assay_verdict){.rating = ASSAY_RATING_FALSE,
                                    .rationale = text},
            builder->salt, &builder->writer);
    } else {
        assay_note_write(&(struct assay_note){text}, builder->salt,
                         &builder->writer);
    }
}

static struct assay_id put(struct writing *w, enum assay_kind kind,
                           const struct assay_about *about)
{
    struct store_draft *draft = &w->builder.store;
    struct assay_id id;

    cli_builder_begin(&w->builder, kind);
    write_body(w, kind, about);
    for (; about->relation != 0; about++) {
        draft->about[draft->about_count++] = *about;
    }
    if (w->makes_drafts) {
        draft->about[draft->about_count++] =
            (struct assay_about){ASSAY_REL_HELD_FOR, w->desk->team.id};
    }
    assert_int_equal(cli_builder_end(&w->builder), CLI_DONE);
    draft->grant_id = w->signer.grant;
    draft->time_s = w->desk->now_s;
    assert_int_equal(
        store_author_write(w->batch, draft, w->signer.secret->bytes, &id, NULL),
        ASSAY_OK);
    return id;
}

static struct assay_id put_on(struct writing *w, enum assay_kind kind,
                              struct assay_id on)
{
    return put(w, kind, ABOUT({ASSAY_REL_ON, on}));
}

static struct assay_id put_published(struct writing *w, enum assay_kind kind,
                                     const struct assay_about *about)
{
    const bool made_drafts = w->makes_drafts;

    w->makes_drafts = false;
    const struct assay_id id = put(w, kind, about);

    w->makes_drafts = made_drafts;
    return id;
}

static struct assay_id put_link(struct writing *w, struct assay_id on,
                                uint64_t relation, struct assay_id other)
{
    return put(w, ASSAY_KIND_LINK,
               ABOUT({ASSAY_REL_ON, on}, {relation, other}));
}

static struct pair reversed(struct pair pair)
{
    return (struct pair){pair.to, pair.from};
}

static struct pair files(struct writing *w, uint64_t relation)
{
    const struct assay_id first = put(w, ASSAY_KIND_CAPTURE, NOTHING);

    return (struct pair){first,
                         put(w, ASSAY_KIND_CAPTURE, ABOUT({relation, first}))};
}

static struct pair reply(struct writing *w, struct assay_id on,
                         enum assay_kind kind)
{
    return (struct pair){on, put_on(w, kind, on)};
}

/* A relation of 0 makes the second verdict a correction. */
static struct pair versions(struct writing *w, struct assay_id claim,
                            uint64_t relation)
{
    const struct assay_id first = put_on(w, ASSAY_KIND_VERDICT, claim);

    return (struct pair){
        first, put(w, ASSAY_KIND_VERDICT,
                   ABOUT({ASSAY_REL_ON, claim}, {ASSAY_REL_SUPERSEDES, first},
                         {relation, first}))};
}

static struct pair quote(struct writing *w, struct assay_id claim)
{
    const struct assay_id file = put(w, ASSAY_KIND_CAPTURE, NOTHING);

    return (struct pair){
        put(w, ASSAY_KIND_SOURCE,
            ABOUT({ASSAY_REL_ON, claim}, {ASSAY_REL_CAPTURE, file})),
        file};
}

/* other is a published claim. */
static struct pair write_namer(struct writing *w, enum store_bond bond,
                               struct assay_id claim, struct assay_id other)
{
    struct pair pair;

    switch ((unsigned)bond) {
    case STORE_BOND_PAGE_PARTS:
        return files(w, ASSAY_REL_BELONGS_TO);
    case STORE_BOND_POSTS:
        return files(w, ASSAY_REL_POST_OF);
    case STORE_BOND_COPIES:
        return files(w, ASSAY_REL_EDITED_FROM);
    case STORE_BOND_SOURCES:
        return reply(w, claim, ASSAY_KIND_SOURCE);
    case STORE_BOND_VERDICTS:
        return reply(w, claim, ASSAY_KIND_VERDICT);
    case STORE_BOND_SIGNOFFS:
        return reply(w, put_on(w, ASSAY_KIND_VERDICT, claim),
                     ASSAY_KIND_ENDORSE);
    case STORE_BOND_LINKS:
        return (struct pair){claim,
                             put_link(w, claim, ASSAY_REL_REPEATS, other)};
    case STORE_BOND_OBJECTIONS:
        return reply(w, claim, ASSAY_KIND_CHALLENGE);
    case STORE_BOND_CARRIES:
        pair.from = put_on(w, ASSAY_KIND_SOURCE, claim);
        pair.to =
            put_published(w, ASSAY_KIND_SOURCE, ABOUT({ASSAY_REL_ON, other}));
        pair.to = put(
            w, ASSAY_KIND_CARRY,
            ABOUT({ASSAY_REL_ON, pair.from}, {ASSAY_REL_RESTS_ON, pair.to}));
        return pair;
    case STORE_BOND_RETRACTIONS:
        return reply(w, claim, ASSAY_KIND_RETRACT);
    case STORE_BOND_SCHEDULES:
        return reply(w, claim, ASSAY_KIND_SCHEDULE);
    case STORE_BOND_NEXT_VERDICTS:
        return versions(w, claim, 0);
    default:
        return reply(w, claim, ASSAY_KIND_NOTE);
    }
}

static struct pair write_other(struct writing *w, enum store_bond bond,
                               struct assay_id claim, struct assay_id other)
{
    struct pair pair = {claim, claim};

    switch ((unsigned)bond) {
    case STORE_BOND_SUBJECT:
        return reversed(reply(w, claim, ASSAY_KIND_VERDICT));
    case STORE_BOND_QUOTED:
        return quote(w, claim);
    case STORE_BOND_CITED:
        pair.to = put_on(w, ASSAY_KIND_SOURCE, claim);
        pair.from =
            put(w, ASSAY_KIND_CHALLENGE,
                ABOUT({ASSAY_REL_ON, claim}, {ASSAY_REL_CITES, pair.to}));
        return pair;
    case STORE_BOND_SUPERSEDED:
        return reversed(versions(w, claim, 0));
    case STORE_BOND_ORIGINAL:
        return reversed(files(w, ASSAY_REL_EDITED_FROM));
    case STORE_BOND_THREAD:
        return reversed(files(w, ASSAY_REL_POST_OF));
    case STORE_BOND_OTHER_NAMED:
        return (struct pair){put_link(w, other, ASSAY_REL_REPEATS, claim),
                             claim};
    case STORE_BOND_WORDINGS:
        (void)put_link(w, claim, ASSAY_REL_REPLACES, other);
        /* A rewording publishes no source, but its first verdict does. */
        pair.from =
            w->makes_drafts ? put_on(w, ASSAY_KIND_VERDICT, claim) : claim;
        pair.to = put_on(w, ASSAY_KIND_SOURCE, other);
        return pair;
    case STORE_BOND_EARLIER_EDITS:
        return reversed(versions(w, claim, ASSAY_REL_MINOR_EDIT_OF));
    case STORE_BOND_LATER_EDITS:
        return versions(w, claim, ASSAY_REL_MINOR_EDIT_OF);
    case STORE_BOND_PARTS:
        (void)put_link(w, claim, ASSAY_REL_PART_OF, other);
        return (struct pair){other, put_on(w, ASSAY_KIND_SOURCE, claim)};
    case STORE_BOND_SAME_BYTES:
    case STORE_BOND_SAME_ADDRESS:
        pair.from = quote(w, claim).to;
        w->file -= bond == STORE_BOND_SAME_BYTES;
        w->page -= bond == STORE_BOND_SAME_ADDRESS;
        pair.to = put(w, ASSAY_KIND_CAPTURE, NOTHING);
        return pair;
    default:
        return write_namer(w, bond, claim, other);
    }
}

static void begin(struct writing *w)
{
    struct cli_context *context = desk_context(w->desk);

    w->signer = (struct cli_signer){.secret = NULL};
    assert_int_equal(cli_signer_choose(context, false, &w->signer), CLI_DONE);
    assert_int_equal(cli_signer_unlock(context, &w->signer), CLI_DONE);
    assert_int_equal(cli_context_batch(context, &w->batch), CLI_DONE);
}

static void end(struct writing *w)
{
    assert_int_equal(store_batch_commit(w->batch), ASSAY_OK);
    cli_signer_clear(&w->signer);
}

static struct pair write_pair(struct writing *w, enum store_bond bond)
{
    begin(w);
    const struct assay_id other = put_published(w, ASSAY_KIND_CLAIM, NOTHING);
    const struct pair pair =
        write_other(w, bond, put(w, ASSAY_KIND_CLAIM, NOTHING), other);

    end(w);
    return pair;
}

static struct desk_id named(struct desk *desk, struct assay_id id)
{
    struct desk_id result = {.id = id};
    struct store_row row;

    assert_int_equal(store_view_by_id(desk_view(desk), &id, &row), ASSAY_OK);
    assay_id_format(assay_id_type_of_kind(row.record.payload.kind), id.hash,
                    result.text);
    return result;
}

/* In another desk's room, since the desk's own also hides earlier wordings. */
static bool is_covered(struct desk *desk, struct assay_id id)
{
    const struct assay_id elsewhere = {{1}};
    struct store_visibility room =
        store_cover_visibility(desk_view(desk), &elsewhere);
    struct store_row row;

    assert_int_equal(store_view_by_id(room.view, &id, &row), ASSAY_OK);
    const bool is_found = store_cover_find(&room, &row.record, NULL) ||
                          (row.record.payload.kind == ASSAY_KIND_CAPTURE &&
                           store_file_is_covered(&room, &row.record));

    assert_int_equal(room.err, ASSAY_OK);
    store_visibility_clear(&room);
    return is_found;
}

static bool is_blacked_out_along(struct desk *desk, struct pair pair)
{
    struct store_view *view = desk_view(desk);
    struct store_item item;
    struct store_row row;

    assert_int_equal(store_item_find(view, &pair.from, &row, &item), ASSAY_OK);
    struct blackout blackout = {.ledger = desk->ledger,
                                .by = *item.validity.authority,
                                .claim = pair.from};

    blackout_gather(&blackout, view);
    const bool is_found = blackout_part_of(&blackout, &pair.to) != NULL;

    assert_int_equal(blackout.err, ASSAY_OK);
    blackout_clear(&blackout);
    return is_found;
}

static bool is_listed(struct desk *desk, enum store_purpose purpose,
                      bool takes_all, struct pair pair)
{
    struct store_view *view = desk_view(desk);
    struct store_lineage wordings = {NULL, 0};
    struct store_parts parts = {0};
    struct store_row row;
    enum assay_err err = store_view_by_id(view, &pair.from, &row);

    assert_int_equal(err, ASSAY_OK);
    if (purpose == STORE_TO_PUBLISH || purpose == STORE_TO_EXPORT) {
        assert_int_equal(
            store_lsn_set_init(&parts.own, store_view_last_lsn(view)),
            ASSAY_OK);
        err = purpose == STORE_TO_PUBLISH
                  ? store_bundle_gather(view, &desk->team.id, &row.record,
                                        &parts.own)
                  : store_evidence_gather(
                        view, &pair.from,
                        &(struct store_evidence_choice){.desk = NULL},
                        &parts.own);
    } else if (purpose == STORE_TO_FIND_LATE) {
        assert_int_equal(
            store_wordings_list(view, &pair.from, STORE_EVER_PUBLIC, &wordings),
            ASSAY_OK);
        err = store_removal_gather(view, &wordings, &desk->team.id, &parts.own);
    } else {
        err = store_parts_gather(view, &pair.from, purpose, takes_all, &parts);
    }
    assert_int_equal(err, ASSAY_OK);
    assert_int_equal(store_view_by_id(view, &pair.to, &row), ASSAY_OK);
    const bool is_found = store_lsn_set_has(&parts.own, row.lsn);

    store_lineage_clear(&wordings);
    store_parts_clear(&parts);
    return is_found;
}

static bool goes_along(struct desk *desk, enum store_purpose purpose,
                       bool takes_all, struct pair pair)
{
    const struct desk_id from = named(desk, pair.from);

    if (purpose == STORE_TO_BLACK_OUT) {
        return is_blacked_out_along(desk, pair);
    }
    if (purpose == STORE_TO_TAKE_DOWN) {
        DESK_RUN(desk, "takedown", from.text);
    } else if (purpose == STORE_TO_HIDE) {
        /* Only a claim can be hidden with --all. */
        takes_all &= strncmp(from.text, "claim", strlen("claim")) == 0;
        DESK_RUN(desk, "hide", from.text, takes_all ? "--all" : NULL);
    } else {
        return is_listed(desk, purpose, takes_all, pair);
    }
    return is_covered(desk, pair.to);
}

static void each_act_does_what_its_row_says(void **state)
{
    static struct writing w;
    size_t wrong_count = 0;

    w = (struct writing){.desk = *state};
    for (enum store_bond bond = 0; bond < STORE_BOND_COUNT; bond++) {
        for (unsigned i = 0;
             bond != STORE_BOND_NEW_WORDINGS && i < 2 * STORE_PURPOSE_COUNT;
             i++) {
            const enum store_purpose purpose = (enum store_purpose)(i / 2);
            const bool takes_all = i % 2 == 1;

            w.makes_drafts = purpose == STORE_TO_PUBLISH;
            if (goes_along(w.desk, purpose, takes_all, write_pair(&w, bond)) !=
                store_belongs(purpose, bond, takes_all)) {
                print_error("bond %u, purpose %u, all %d\n", bond, purpose,
                            takes_all);
                wrong_count++;
            }
        }
    }
    assert_int_equal(wrong_count, 0);
}

/* The other acts list records, and can't list what isn't there. */
static void decisions_pass_to_new_wordings_as_their_rows_say(void **state)
{
    static const struct {
        enum store_purpose purpose;
        const char *command;
    } acts[] = {{STORE_TO_WITHDRAW, "retract"},
                {STORE_TO_ERASE, "erase"},
                {STORE_TO_HIDE, "hide"},
                {STORE_TO_TAKE_DOWN, "takedown"}};
    struct desk *desk = *state;

    for (size_t i = 0; i < sizeof(acts) / sizeof(*acts); i++) {
        const struct desk_id old =
            DESK_RUN(desk, "claim", "add", "--text", acts[i].command);
        const struct desk_id next =
            DESK_RUN(desk, "claim", "add", "--text", old.text);

        DESK_RUN(desk, acts[i].command, old.text, "--reason", "No.");
        DESK_RUN(desk, "link", next.text, "replaces", old.text);
        assert_int_equal(
            is_covered(desk, next.id),
            store_belongs(acts[i].purpose, STORE_BOND_NEW_WORDINGS, false));
    }
}

static void a_cover_tells_that_it_reaches_a_record_only_as_an_edit(void **state)
{
    static struct writing w;
    struct desk *desk = *state;

    w = (struct writing){.desk = desk};
    const struct pair pair = write_pair(&w, STORE_BOND_LATER_EDITS);

    begin(&w);
    (void)put_on(&w, ASSAY_KIND_TAKEDOWN, pair.from);
    end(&w);
    assert_false(
        store_cover_of(desk_view(desk), NULL, &pair.from).is_down_only_as_edit);
    assert_true(
        store_cover_of(desk_view(desk), NULL, &pair.to).is_down_only_as_edit);
    DESK_RUN(desk, "hide", named(desk, pair.to).text);
    assert_false(
        store_cover_of(desk_view(desk), NULL, &pair.to).is_down_only_as_edit);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESK_TEST(each_act_does_what_its_row_says),
        DESK_TEST(decisions_pass_to_new_wordings_as_their_rows_say),
        DESK_TEST(a_cover_tells_that_it_reaches_a_record_only_as_an_edit),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
