/* SPDX-License-Identifier: Apache-2.0 */
#include "load.h"

#include "../capture/messages.h"
#include "../report.h"
#include "../write/place_checks.h"
#include "../write/sign_post.h"
#include "workflow/capture/sender.h"

#include <stdio.h>
#include <stdlib.h>

/* The places in one capture. The first failure sticks. */
struct checking {
    struct cli_load *load;
    size_t index;
    bool is_whole;
    struct capture_quotable page; /* Opened for the first quote. */
    struct cli_posts posts;
    enum cli_exit exit_code;
};

/* Where the manifest has a place, and who signs it. */
struct owner {
    const char *team;
    size_t claim;
    const char *list;
    size_t position;
};

static enum cli_exit settle_quote(struct checking *checking,
                                  struct cli_manifest_place *place,
                                  const char *where)
{
    const struct cli_quoter quoter = {
        .where = where, .is_manifest = true, .is_in_source = place->in_source};

    if (checking->page.text == NULL) {
        const enum cli_exit code =
            cli_quotable_open(&checking->page, checking->load->context->ledger,
                              &checking->posts.file);

        if (code != CLI_DONE) {
            return code;
        }
    }
    if (cli_interrupt_has_come()) {
        return CLI_INTERRUPTED;
    }
    return cli_posts_settle(&checking->posts, &checking->page, &quoter,
                            &place->body, &place->words, place->post);
}

static void check_place(struct checking *checking,
                        struct cli_manifest_place *place,
                        const struct owner *owner)
{
    const struct cli_load *load = checking->load;
    char where[96];
    char prefix[sizeof(where) + 1];

    if (checking->exit_code != CLI_DONE ||
        place->capture.index != checking->index) {
        return;
    }
    (void)snprintf(where, sizeof(where), "claims[%zu].%s[%zu]", owner->claim,
                   owner->list, owner->position);
    (void)snprintf(prefix, sizeof(prefix), "%s.", where);
    const struct cli_place_file file = {
        .ledger = load->context->ledger,
        .capture = checking->posts.file,
        .is_own =
            assay_id_equal(&cli_load_signer(load, NULL, NULL)->team,
                           &cli_load_signer(load, owner->team, NULL)->team),
        .stays = !checking->is_whole,
        .is_whole = checking->is_whole,
        .is_dry_run = load->context->effect.is_dry_run,
        .prefix = prefix};

    place->body.has_capture = true;
    /* A file that is shown gets its copy later. */
    checking->posts.is_original =
        file.stays && place->body.show == ASSAY_SHOW_NOTHING;
    place->post = calloc(1, sizeof(*place->post));
    if (place->post == NULL) {
        checking->exit_code = cli_report_err(where, ASSAY_E_NOMEM, NULL);
        return;
    }
    if (place->body.exact.data != NULL) {
        checking->exit_code = settle_quote(checking, place, where);
    } else if (cli_posts_are_private(&checking->posts)) {
        checking->exit_code =
            cli_post_of_private(&checking->posts, place->post);
    }
    if (checking->exit_code == CLI_DONE) {
        cli_post_tell(place->post, &place->body);
        checking->exit_code = cli_place_check(&file, &place->body, place->post);
    }
}

enum cli_exit cli_load_places(struct cli_load *load, size_t index)
{
    const struct cli_manifest *manifest = load->manifest;
    struct checking checking = {.load = load,
                                .index = index,
                                .is_whole = manifest->captures[index].whole,
                                .posts.file =
                                    cli_load_capture_body(load, index)};
    const struct assay_capture *file = &checking.posts.file;

    checking.exit_code = cli_context_err(
        load->context, capture_file_read(load->context->ledger, file, NULL,
                                         &checking.posts.thread));
    cli_thread_tell(&checking.posts.thread);
    if (checking.is_whole &&
        capture_sender_is_in_file(load->context->ledger, file)) {
        cli_capture_note(CAPTURE_NOTE_SENDER_IN_PAGE,
                         manifest->captures[index].url, 0);
    }
    for (size_t i = 0; i < manifest->claim_count; i++) {
        const struct cli_manifest_claim *claim = &manifest->claims[i];

        for (size_t j = 0; j < claim->place_count; j++) {
            check_place(&checking, &claim->places[j],
                        &(struct owner){claim->team, i, "places", j});
        }
    }
    for (size_t i = 0; i < manifest->source_count; i++) {
        struct cli_manifest_source *source = &manifest->sources[i];

        check_place(&checking, &source->place,
                    &(struct owner){source->team, source->claim, "sources",
                                    source->position});
    }
    load->captures[index].stays_in_desk =
        !checking.is_whole || checking.posts.thread.is_chat;
    capture_quotable_close(&checking.page);
    cli_posts_clear(&checking.posts);
    return checking.exit_code;
}

static void clear_place(struct cli_manifest_place *place)
{
    assay_buffer_clear(&place->words);
    if (place->post != NULL) {
        cli_post_clear(place->post);
    }
    free(place->post);
    place->post = NULL;
}

void cli_load_places_clear(struct cli_load *load)
{
    const struct cli_manifest *manifest = load->manifest;

    for (size_t i = 0; i < manifest->claim_count; i++) {
        for (size_t j = 0; j < manifest->claims[i].place_count; j++) {
            clear_place(&manifest->claims[i].places[j]);
        }
    }
    for (size_t i = 0; i < manifest->source_count; i++) {
        clear_place(&manifest->sources[i].place);
    }
}
