/* SPDX-License-Identifier: Apache-2.0 */
#include "../interrupt.h"
#include "../query/search_options.h"
#include "../query/vectors.h"
#include "../render/hits.h"
#include "../render/json.h"
#include "../render/paging.h"
#include "../report.h"
#include "../team_option.h"
#include "../terminal/key.h"
#include "../terminal/lines.h"
#include "../write/act.h"
#include "present/json/hits.h"
#include "search/similar/matches.h"
#include "store/lists.h"

#include <inttypes.h>
#include <stdlib.h>
#include <time.h>

#define LIMIT_DEFAULT 20

static const struct cli_option options[] = {
    {"list", NULL, "only list the pairs, without asking", false, false},
    {"limit", "N", "pairs to show (default in a list: 20)", false, false},
    {"after", "N", "go on where an earlier run stopped; its last line gives N",
     false, false},
    {0},
};

struct session {
    struct cli_context *context;
    struct store_view *view; /* NULL while a person is asked. */
    struct search_asker asker;
    struct cli_signer signer;
    struct cli_team_filter filter;
    bool asks;
    uint64_t limit;
    uint64_t lsn; /* The claims from here up are done; 0: none, or all. */
    uint64_t compared_count;
    uint64_t pair_count;
    uint64_t link_count;
    struct fmt_doc doc;
    json_t *list; /* NULL: for people. */
};

/* ASSAY_E_NOT_FOUND, with the pair cleared, if neither claim is the team's. */
static enum assay_err keep_if_wanted(const struct session *session,
                                     struct search_match *match)
{
    const struct search_hit *hits[] = {&match->claim, match->other};
    enum assay_err err = ASSAY_OK;
    bool passes = false;

    for (size_t i = 0; i < 2 && err == ASSAY_OK && !passes; i++) {
        err =
            cli_team_filter_passes(&session->filter, session->view,
                                   &hits[i]->check->item->row->record, &passes);
    }
    if (passes) {
        return ASSAY_OK;
    }
    search_match_clear(match);
    return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
}

static enum assay_err find_next(struct session *session,
                                struct search_match *match_out)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_CLAIM,
                                           .newest_first = true};
    struct cli_watch watch;
    struct cli_watch indexing;
    struct store_row row;
    enum assay_err err;

    cli_watch_begin(&watch, "claims compared");
    cli_watch_begin(&indexing, "records indexed");
    store_ledger_watch(session->context->ledger, &indexing.store);
    while ((err = store_list_next(session->view, &query, &session->lsn,
                                  &row)) == ASSAY_OK) {
        err = store_watch_tell(&watch.store, session->compared_count++, 0);
        if (err == ASSAY_OK) {
            err = search_match_find(session->view, &session->asker,
                                    &row.record.id, match_out);
        }
        if (err == ASSAY_OK) {
            err = keep_if_wanted(session, match_out);
        }
        if (err != ASSAY_E_NOT_FOUND) {
            break;
        }
    }
    store_ledger_watch(session->context->ledger, NULL);
    cli_watch_end(&indexing);
    cli_watch_end(&watch);
    cli_interrupt_release();
    return err;
}

static void write_pair(const struct session *session,
                       const struct search_match *match)
{
    struct search_hit hits[] = {match->claim, *match->other};
    struct cli_term term;

    cli_term_open(&term, stdout, NULL);
    if (session->pair_count > 1) {
        cli_gap_line(&term);
    }
    cli_putf(&term, CLI_BOLD, "Pair %" PRIu64 ": %s", session->pair_count,
             match->other->closeness > SEARCH_CLOSE ? "related in meaning"
             : match->hits->is_similar ? "similar words"
                                       : "seen at the same address");
    cli_end(&term);
    for (size_t i = 0; i < 2; i++) {
        hits[i].is_likely = false;
        hits[i].closeness = SEARCH_EXACT;
        hits[i].asked.mark_count = 0;
        cli_node_begin(&term, i == 1);
        cli_hit_write(&term, &hits[i]);
        cli_put(&term, CLI_DIM, "Entered by: ");
        cli_put_text(&term, CLI_PLAIN, hits[i].check->item->team_name,
                     CLI_LINE);
        cli_node_end(&term);
    }
    cli_term_close(&term);
}

static void add_pair(struct session *session, const struct search_match *match)
{
    struct fmt_doc *doc = &session->doc;
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put(doc, object, "newer",
                present_json_hit(doc, session->view, &match->claim, false));
    fmt_doc_put(doc, object, "older",
                present_json_hit(doc, session->view, match->other,
                                 match->hits->is_similar));
    fmt_doc_add(doc, session->list, object);
}

static enum cli_exit write_link(struct session *session,
                                const struct assay_id claims[2],
                                enum assay_relation relation)
{
    struct cli_context *context = session->context;
    struct store_batch *batch = NULL;
    struct store_act act;
    enum cli_exit code = cli_signer_unlock(context, &session->signer);

    context->now_s = (uint64_t)time(NULL);
    if (code == CLI_DONE) {
        code = cli_context_batch(context, &batch);
    }
    if (code != CLI_DONE) {
        return code;
    }
    cli_act_begin(context, batch, &session->signer, &act);
    store_act_link(&act, &claims[0], relation, &claims[1], ASSAY_BYTES_NONE);
    code = cli_act_end(context, &act, cli_act_check(context, &act, NULL));
    if (code == CLI_DONE) {
        cli_print_id(ASSAY_ID_RECORD, act.outcome.id.hash);
        (void)fflush(stdout);
    }
    session->link_count += code == CLI_DONE;
    return code;
}

static enum cli_exit ask(struct session *session,
                         const struct assay_id claims[2])
{
    struct cli_watch watch;

    cli_watch_begin(&watch, NULL);
    const char key =
        cli_key_ask("The same claim? [j]oin, set [a]part, [s]kip, [q]uit: ",
                    watch.store.stop_fd, "jasq");
    cli_watch_end(&watch);
    cli_interrupt_release();
    session->lsn += key != 's'; /* The claim may have another match. */
    if (key == 'j' || key == 'a') {
        return write_link(session, claims,
                          key == 'j' ? ASSAY_REL_SAME_AS : ASSAY_REL_APART);
    }
    if (key != 's') {
        session->limit = 0;
    }
    return CLI_DONE;
}

static enum cli_exit begin_view(struct session *session,
                                struct assay_id **own_out)
{
    enum cli_exit code =
        cli_context_view(session->context, STORE_NOW, &session->view);

    if (code == CLI_DONE) {
        code = cli_context_counted(session->context, session->view, own_out,
                                   &session->asker.own_team_count);
    }
    /* Where the command asks, --team says who signs the answers. */
    if (code == CLI_DONE && !session->asks) {
        code = cli_team_filter_read(session->context, session->view,
                                    &session->filter);
    }
    session->asker.own_teams = *own_out;
    session->asker.desk = cli_context_desk(session->context);
    return code;
}

/* Shows the next pair and gives its claims. At the end, sets lsn to 0. */
static enum cli_exit show_next(struct session *session,
                               struct assay_id claims_out[2])
{
    struct search_match match;
    enum assay_err err = find_next(session, &match);

    if (err == ASSAY_E_NOT_FOUND) {
        session->lsn = 0;
        return CLI_DONE;
    }
    if (err == ASSAY_E_STOPPED) {
        session->lsn++;
        return CLI_INTERRUPTED;
    }
    if (err != ASSAY_OK) {
        return cli_search_report(
            &(struct cli_search){.context = session->context}, err);
    }
    session->pair_count++;
    if (session->list != NULL) {
        add_pair(session, &match);
    } else {
        write_pair(session, &match);
    }
    claims_out[0] = match.claim.check->item->id;
    claims_out[1] = match.other->check->item->id;
    search_match_clear(&match);
    return CLI_DONE;
}

/* Each pair has a view of its own, which shows the answers before it. */
static enum cli_exit take_next(struct session *session)
{
    struct assay_id claims[2];
    struct assay_id *own = NULL;
    enum cli_exit code = begin_view(session, &own);

    if (code == CLI_DONE) {
        code = show_next(session, claims);
    }
    store_view_end(session->view);
    session->view = NULL;
    free(own);
    if (code == CLI_DONE) {
        code = cli_report_output();
    }
    if (code == CLI_DONE && session->asks && session->lsn != 0) {
        code = ask(session, claims);
    }
    return cli_interrupt_has_come() ? CLI_INTERRUPTED : code;
}

static enum cli_exit print_json(struct session *session)
{
    struct fmt_doc *doc = &session->doc;
    json_t *document = fmt_doc_begin(doc, "assay-matches/1");

    fmt_doc_put(doc, document, "matches", json_incref(session->list));
    fmt_doc_put(doc, document, "next",
                session->lsn == 0 ? json_null()
                                  : json_integer((json_int_t)session->lsn));
    return cli_doc_print(doc, document);
}

static void sum_up(const struct session *session)
{
    if (session->link_count > 0) {
        cli_note("Saved %" PRIu64
                 " answer%s. To take one back: assay retract RECORD",
                 session->link_count, session->link_count == 1 ? "" : "s");
    } else if (!session->asks && session->pair_count > 0) {
        cli_note("To decide with one key each, run \"assay matches\" on a "
                 "terminal. Or: assay link CLAIM same-as|apart CLAIM");
    }
    if (session->lsn != 0) {
        cli_note("There may be more. To go on, add --after %" PRIu64,
                 session->lsn);
    } else if (session->asks || session->pair_count == 0) {
        cli_note("No %slikely pairs between desks.",
                 session->pair_count > 0 ? "more " : "");
    }
}

static enum cli_exit take_all(struct session *session)
{
    enum cli_exit code;

    do {
        code = take_next(session);
    } while (code == CLI_DONE && session->lsn != 0 &&
             session->pair_count < session->limit);
    if (code == CLI_DONE && session->list != NULL) {
        code = print_json(session);
    } else if (session->list == NULL &&
               (code == CLI_DONE || code == CLI_INTERRUPTED)) {
        sum_up(session);
    }
    return code == CLI_DONE && session->pair_count == 0 ? CLI_NO : code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct session session = {.context = context};
    enum cli_exit code = CLI_DONE;

    session.asks = !context->json && !cli_args_has(args, "list") &&
                   cli_is_terminal(stdin) && cli_is_terminal(stdout);
    session.limit = session.asks ? UINT64_MAX : LIMIT_DEFAULT;
    if (!cli_args_number(args, "limit", 1, CLI_PAGE_MAX, &session.limit) ||
        !cli_args_number(args, "after", 0, INT64_MAX, &session.lsn)) {
        return CLI_USAGE;
    }
    if (session.asks) {
        code = cli_signer_choose(context, false, &session.signer);
    }
    if (code != CLI_DONE) {
        cli_note("To see the pairs without signing: assay matches --list");
        return code;
    }
    code = cli_vectors_make_if_on(context);
    if (code != CLI_DONE) {
        cli_signer_clear(&session.signer);
        return code;
    }
    session.list = context->json ? fmt_doc_list(&session.doc) : NULL;
    code = take_all(&session);
    json_decref(session.list);
    cli_signer_clear(&session.signer);
    return code;
}

const struct cli_command cli_cmd_matches = {
    .name = "matches",
    .lists_texts = true,
    .team = CLI_TEAM_HEEDED,
    .summary = "Join claims that several desks have checked.",
    .arguments = "",
    .options = options,
    .details =
        "Shows pairs of claims from different desks that have similar words or "
        "meanings, or "
        "appeared at the same address, the newest first. Run it after an "
        "import.\n\nOn a terminal, one key answers each pair: j joins the "
        "claims, so that each shows the verdicts of both; a sets them apart; s "
        "skips the claim; q quits. Each answer is signed and saved at once as "
        "a link, and that pair is not shown again.",
    .example = "assay matches --list",
    .run = run,
};
