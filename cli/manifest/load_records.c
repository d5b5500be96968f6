/* SPDX-License-Identifier: Apache-2.0 */
#include "load.h"

#include "../report.h"
#include "../write/sign_post.h"

#include "protocol/kinds/capture.h"
#include "protocol/kinds/claim.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/team.h"
#include "protocol/kinds/verdict.h"

/* What an entry says about a place, with the id of its capture. */
static enum cli_exit fill_place(const struct cli_load *load,
                                struct store_batch *batch, const char *team,
                                const struct cli_manifest_place *from,
                                struct assay_place *place_out)
{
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

/* Signs the draft for a team and puts it into the batch. where names its entry
 * in the manifest where it fails. */
static enum cli_exit put(const struct cli_load *load, struct store_batch *batch,
                         const struct cli_signer *signer,
                         struct cli_builder *builder, struct assay_id *id_out)
{
    enum cli_exit exit_code = cli_builder_end(builder);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    return cli_signer_put(load->context, batch, signer, &builder->store,
                          id_out);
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
    struct cli_builder builder;

    cli_builder_begin(&builder, ASSAY_KIND_CAPTURE);
    assay_capture_write(&capture, builder.salt, &builder.writer);
    if (found->stays_in_desk && cli_builder_end(&builder) == CLI_DONE) {
        return cli_chat_put(load->context, batch,
                            cli_load_signer(load, NULL, NULL), &builder.store,
                            &load->capture_ids[index]);
    }
    return put(load, batch, cli_load_signer(load, NULL, NULL), &builder,
               &load->capture_ids[index]);
}

static enum cli_exit put_claim(struct cli_load *load, struct store_batch *batch,
                               size_t index)
{
    const struct cli_manifest_claim *from = &load->manifest->claims[index];
    struct assay_claim claim;
    struct cli_builder builder;
    enum cli_exit exit_code = CLI_DONE;

    cli_manifest_claim_body(from, &claim);
    cli_builder_begin(&builder, ASSAY_KIND_CLAIM);
    claim.place_count = from->place_count;
    for (size_t i = 0; exit_code == CLI_DONE && i < from->place_count; i++) {
        exit_code = fill_place(load, batch, from->team, &from->places[i],
                               &claim.places[i]);
        if (exit_code == CLI_DONE && claim.places[i].has_capture) {
            exit_code = cli_builder_about(&builder, ASSAY_REL_CAPTURE,
                                          &claim.places[i].capture);
        }
    }
    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    if (from->place_count > 0 && from->places[0].post != NULL) {
        cli_post_attribute(from->places[0].post, &claim);
    }
    assay_claim_write(&claim, builder.salt, &builder.writer);
    return put(load, batch, cli_load_signer(load, from->team, NULL), &builder,
               &load->claim_ids[index]);
}

static enum cli_exit put_source(struct cli_load *load,
                                struct store_batch *batch, size_t index)
{
    const struct cli_manifest_source *from = &load->manifest->sources[index];
    struct assay_source source = from->body;
    struct cli_builder builder;

    cli_builder_begin(&builder, ASSAY_KIND_SOURCE);
    enum cli_exit exit_code =
        fill_place(load, batch, from->team, &from->place, &source.place);
    if (exit_code == CLI_DONE) {
        exit_code = cli_builder_about(&builder, ASSAY_REL_ON,
                                      &load->claim_ids[from->claim]);
    }
    if (exit_code == CLI_DONE && source.place.has_capture) {
        exit_code = cli_builder_about(&builder, ASSAY_REL_CAPTURE,
                                      &source.place.capture);
    }
    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    assay_source_write(&source, builder.salt, &builder.writer);
    return put(load, batch, cli_load_signer(load, from->team, NULL), &builder,
               &load->source_ids[index]);
}

static enum cli_exit about_list(struct cli_builder *builder,
                                enum assay_relation relation,
                                const struct cli_manifest_list *list,
                                const struct assay_id *ids)
{
    enum cli_exit exit_code = CLI_DONE;

    for (size_t i = 0; exit_code == CLI_DONE && i < list->count; i++) {
        exit_code =
            cli_builder_about(builder, relation, &ids[list->items[i].index]);
    }
    return exit_code;
}

static enum cli_exit put_verdict(struct cli_load *load,
                                 struct store_batch *batch, size_t index)
{
    const struct cli_manifest_verdict *from = &load->manifest->verdicts[index];
    const struct cli_signer *signer = cli_load_signer(load, from->team, NULL);
    struct assay_verdict verdict = from->body;
    struct cli_builder builder;

    verdict.label = cli_signer_label(signer, verdict.rating, verdict.label);
    cli_builder_begin(&builder, ASSAY_KIND_VERDICT);
    enum cli_exit exit_code = cli_builder_about(&builder, ASSAY_REL_ON,
                                                &load->claim_ids[from->claim]);
    if (exit_code == CLI_DONE) {
        exit_code = about_list(&builder, ASSAY_REL_CITES, &from->cites,
                               load->source_ids);
    }
    if (exit_code == CLI_DONE) {
        exit_code = about_list(&builder, ASSAY_REL_SUPERSEDES,
                               &from->supersedes, load->verdict_ids);
    }
    if (exit_code == CLI_DONE && from->rests_on.key != NULL) {
        exit_code = cli_builder_about(&builder, ASSAY_REL_RESTS_ON,
                                      &load->verdict_ids[from->rests_on.index]);
    }
    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    assay_verdict_write(&verdict, builder.salt, &builder.writer);
    return put(load, batch, signer, &builder, &load->verdict_ids[index]);
}

/* Ends a record whose body is a note, and puts it. */
static enum cli_exit put_note(const struct cli_load *load,
                              struct store_batch *batch,
                              const struct cli_signer *signer,
                              struct cli_builder *builder, const char *text)
{
    const struct assay_note note = {.text = assay_bytes_of(text)};
    struct assay_id id;

    assay_note_write(&note, builder->salt, &builder->writer);
    return put(load, batch, signer, builder, &id);
}

static enum cli_exit put_link(struct cli_load *load, struct store_batch *batch,
                              size_t index)
{
    const struct cli_manifest_link *from = &load->manifest->links[index];
    const bool is_trace = from->relation == ASSAY_REL_RESTS_ON;
    const struct assay_id *ids = is_trace ? load->source_ids : load->claim_ids;
    struct cli_builder builder;

    cli_builder_begin(&builder, is_trace ? ASSAY_KIND_CARRY : ASSAY_KIND_LINK);
    enum cli_exit exit_code =
        cli_builder_about(&builder, ASSAY_REL_ON, &ids[from->from.index]);
    if (exit_code == CLI_DONE) {
        exit_code =
            cli_builder_about(&builder, (enum assay_relation)from->relation,
                              &ids[from->to.index]);
    }
    return exit_code != CLI_DONE
               ? exit_code
               : put_note(load, batch, cli_load_signer(load, from->team, NULL),
                          &builder, from->note);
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
    struct cli_builder builder;

    cli_builder_begin(&builder, ASSAY_KIND_CHALLENGE);
    enum cli_exit exit_code =
        cli_builder_about(&builder, ASSAY_REL_ON, &ids[from->on.index]);
    if (exit_code == CLI_DONE) {
        exit_code = about_list(&builder, ASSAY_REL_CITES, &from->cites,
                               load->source_ids);
    }
    return exit_code != CLI_DONE
               ? exit_code
               : put_note(load, batch, cli_load_signer(load, from->team, NULL),
                          &builder, from->reason);
}

static enum cli_exit put_endorsement(struct cli_load *load,
                                     struct store_batch *batch, size_t index)
{
    const struct cli_manifest_endorsement *from =
        &load->manifest->endorsements[index];
    struct cli_builder builder;

    cli_builder_begin(&builder, ASSAY_KIND_ENDORSE);
    enum cli_exit exit_code = cli_builder_about(
        &builder, ASSAY_REL_ON, &load->verdict_ids[from->on.index]);
    return exit_code != CLI_DONE
               ? exit_code
               : put_note(load, batch,
                          cli_load_signer(load, from->team, from->as), &builder,
                          from->note);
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
    code = put_all(load, batch);
    cli_progress_end(&load->watch.progress);
    return cli_context_batch_end(load->context, batch, code);
}
