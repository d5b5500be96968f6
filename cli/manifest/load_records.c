/* SPDX-License-Identifier: Apache-2.0 */
#include "load.h"

#include "../report.h"
#include "../write/act.h"
#include "../write/choices.h"
#include "../write/sign_post.h"

#include "protocol/kinds/capture.h"
#include "protocol/kinds/claim.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/team.h"
#include "protocol/kinds/verdict.h"
#include "workflow/capture/sender.h"

static enum cli_exit refuse_short_link(struct assay_bytes url)
{
    cli_report("%.*s " CAPTURE_SHORT_LINK_REFUSED, (int)url.len, url.data);
    return CLI_REFUSED;
}

/* What an entry says about a place, with the id of its capture. */
static enum cli_exit fill_place(const struct cli_load *load,
                                struct store_batch *batch, const char *team,
                                const struct cli_manifest_place *from,
                                struct assay_place *place_out)
{
    if (capture_is_short_link(load->context->ledger, from->body.url)) {
        return refuse_short_link(from->body.url);
    }
    *place_out = from->body;
    if (from->capture.key != NULL) {
        place_out->has_capture = true;
        place_out->capture = load->capture_ids[from->capture.index];
    }
    if (from->post == NULL || !from->post->is_found) {
        return CLI_DONE;
    }
    return cli_post_put(load->context, batch, cli_load_signer(load, team, NULL),
                        from->post, &place_out->capture);
}

struct assay_capture cli_load_capture_body(const struct cli_load *load,
                                           size_t index)
{
    const struct cli_manifest_capture *from = &load->manifest->captures[index];
    const struct cli_load_capture *found = &load->captures[index];
    struct assay_capture capture;

    memset(&capture, 0, sizeof(capture));
    capture.url = assay_bytes_of(from->url);
    capture.media_type = assay_bytes_of(found->media_type);
    capture.size = found->size;
    memcpy(capture.sha256, found->sha256, sizeof(capture.sha256));
    capture.has_captured_at = from->captured_at != NULL;
    capture.captured_at_s = found->captured_at_s;
    capture.title = assay_bytes_of(from->title);
    capture.author = assay_bytes_of(from->author);
    capture.published = assay_bytes_of(from->published);
    return capture;
}

static enum cli_exit put_capture(struct cli_load *load,
                                 struct store_batch *batch, size_t index)
{
    const struct cli_load_capture *found = &load->captures[index];
    const struct assay_capture capture = cli_load_capture_body(load, index);
    const struct cli_signer *signer = cli_load_signer(load, NULL, NULL);
    struct assay_id *id = &load->capture_ids[index];
    struct cli_builder builder;

    if (capture_is_short_link(load->context->ledger, capture.url)) {
        return refuse_short_link(capture.url);
    }
    cli_builder_begin(&builder, ASSAY_KIND_CAPTURE);
    assay_capture_write(&capture, builder.salt, &builder.writer);
    const enum cli_exit code = cli_builder_end(&builder);

    if (code != CLI_DONE) {
        return code;
    }
    if (found->stays_in_desk) {
        return cli_original_put(load->context, batch, signer, &builder.store,
                                id);
    }
    return cli_signer_put(load->context, batch, signer, &builder.store, id);
}

static struct store_act begin(const struct cli_load *load,
                              struct store_batch *batch, const char *team,
                              const char *key)
{
    struct store_act act;

    cli_act_begin(load->context, batch, cli_load_signer(load, team, key), &act);
    return act;
}

static enum cli_exit put_claim(struct cli_load *load, struct store_batch *batch,
                               size_t index)
{
    const struct cli_manifest_claim *from = &load->manifest->claims[index];
    struct assay_claim claim;
    enum cli_exit exit_code = CLI_DONE;

    cli_manifest_claim_body(from, &claim);
    claim.place_count = from->place_count;
    for (size_t i = 0; exit_code == CLI_DONE && i < from->place_count; i++) {
        exit_code = fill_place(load, batch, from->team, &from->places[i],
                               &claim.places[i]);
    }
    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    if (from->place_count > 0 && from->places[0].post != NULL) {
        cli_post_attribute(from->places[0].post, &claim);
    }
    struct store_act act = begin(load, batch, from->team, NULL);

    store_act_claim(&act, &claim);
    load->claim_ids[index] = act.outcome.id;
    return cli_act_check(load->context, &act, NULL);
}

static enum cli_exit put_source(struct cli_load *load,
                                struct store_batch *batch, size_t index)
{
    const struct cli_manifest_source *from = &load->manifest->sources[index];
    struct assay_source source = from->body;
    const enum cli_exit exit_code =
        fill_place(load, batch, from->team, &from->place, &source.place);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    struct store_act act = begin(load, batch, from->team, NULL);

    store_act_source(&act, &load->claim_ids[from->claim], &source);
    load->source_ids[index] = act.outcome.id;
    return cli_act_check(load->context, &act, NULL);
}

/* A manifest's list has at most ASSAY_LIST_MAX entries. */
static struct store_ids ids_of(const struct cli_manifest_list *list,
                               const struct assay_id *all,
                               struct assay_id *room)
{
    for (size_t i = 0; i < list->count; i++) {
        room[i] = all[list->items[i].index];
    }
    return (struct store_ids){room, list->count};
}

static enum cli_exit put_verdict(struct cli_load *load,
                                 struct store_batch *batch, size_t index)
{
    const struct cli_manifest_verdict *from = &load->manifest->verdicts[index];
    struct assay_id cited[ASSAY_LIST_MAX];
    struct assay_id replaced[ASSAY_LIST_MAX];
    const struct store_ids supersedes =
        ids_of(&from->supersedes, load->verdict_ids, replaced);
    struct store_judgement judgement = {
        .claim = load->claim_ids[from->claim],
        .verdict = from->body,
        .evidence.cites = ids_of(&from->cites, load->source_ids, cited),
        .supersedes = &supersedes,
        .is_history = true};
    struct store_act act = begin(load, batch, from->team, NULL);

    if (from->rests_on.key != NULL) {
        judgement.evidence.basis = &load->verdict_ids[from->rests_on.index];
    }
    store_act_judge(&act, &judgement);
    load->verdict_ids[index] = act.outcome.id;
    return cli_act_check(load->context, &act, NULL);
}

static enum cli_exit put_link(struct cli_load *load, struct store_batch *batch,
                              size_t index)
{
    const struct cli_manifest_link *from = &load->manifest->links[index];
    const struct assay_id *ids = from->relation == ASSAY_REL_RESTS_ON
                                     ? load->source_ids
                                     : load->claim_ids;
    struct store_act act = begin(load, batch, from->team, NULL);

    store_act_link(&act, &ids[from->from.index],
                   (enum assay_relation)from->relation, &ids[from->to.index],
                   assay_bytes_of(from->note));
    return cli_act_check(load->context, &act, NULL);
}

static enum cli_exit put_challenge(struct cli_load *load,
                                   struct store_batch *batch, size_t index)
{
    const struct cli_manifest_challenge *from =
        &load->manifest->challenges[index];
    const struct assay_id *ids =
        from->on_kind == ASSAY_KIND_CLAIM    ? load->claim_ids
        : from->on_kind == ASSAY_KIND_SOURCE ? load->source_ids
                                             : load->verdict_ids;
    struct assay_id cited[ASSAY_LIST_MAX];
    struct store_act act = begin(load, batch, from->team, NULL);

    store_act_challenge(&act, &ids[from->on.index],
                        assay_bytes_of(from->reason),
                        ids_of(&from->cites, load->source_ids, cited));
    return cli_act_check(load->context, &act, NULL);
}

static enum cli_exit put_endorsement(struct cli_load *load,
                                     struct store_batch *batch, size_t index)
{
    const struct cli_manifest_endorsement *from =
        &load->manifest->endorsements[index];
    struct store_act act = begin(load, batch, from->team, from->as);

    store_act_approve(&act, &load->verdict_ids[from->on.index],
                      assay_bytes_of(from->note));
    return cli_act_check(load->context, &act, "endorse");
}

/* Each list before those that name its entries. */
static enum cli_exit put_all(struct cli_load *load, struct store_batch *batch)
{
    const struct cli_manifest *manifest = load->manifest;
    const struct {
        const char *name;
        size_t count;
        enum cli_exit (*put)(struct cli_load *load, struct store_batch *batch,
                             size_t index);
    } lists[] = {
        {"captures", manifest->capture_count, put_capture},
        {"claims", manifest->claim_count, put_claim},
        {"sources", manifest->source_count, put_source},
        {"verdicts", manifest->verdict_count, put_verdict},
        {"links", manifest->link_count, put_link},
        {"challenges", manifest->challenge_count, put_challenge},
        {"endorsements", manifest->endorsement_count, put_endorsement}};
    uint64_t total = 0;
    uint64_t done = 0;

    for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++) {
        total += lists[i].count;
    }
    for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++) {
        for (size_t index = 0; index < lists[i].count; index++) {
            enum cli_exit exit_code = lists[i].put(load, batch, index);

            cli_progress_show(&load->watch.progress, ++done, total,
                              "records signed");
            if (exit_code == CLI_DONE && cli_interrupt_has_come()) {
                cli_progress_end(&load->watch.progress);
                return cli_load_stopped();
            }
            if (exit_code != CLI_DONE) {
                cli_progress_end(&load->watch.progress);
                cli_report("nothing was loaded. The problem is in number %zu "
                           "of the %s",
                           index + 1, lists[i].name);
                return exit_code;
            }
        }
    }
    return CLI_DONE;
}

enum cli_exit cli_load_records(struct cli_load *load)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(load->context, &batch);

    if (code != CLI_DONE) {
        return code;
    }
    const uint64_t before_lsn = store_view_last_lsn(store_batch_view(batch));

    code = put_all(load, batch);
    cli_progress_end(&load->watch.progress);
    if (code == CLI_DONE) {
        code = cli_choices_guard(
            load->context, &(struct store_act){.batch = batch}, before_lsn);
    }
    return cli_context_batch_end(load->context, batch, code);
}
