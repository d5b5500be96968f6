/* SPDX-License-Identifier: Apache-2.0 */
#include "warc_gzip.h"

#include "decoder.h"
#include "exchange.h"

#include "protocol/reading/ascii.h"

#include <inttypes.h>
#include <stdio.h>

/* How a member begins: RFC 1952 section 2.3.1. */
#define MAGIC "\x1f\x8b\x08"

/* Enough of a member to unpack its first line, and of a record to find its
 * address. */
#define PROBE_SIZE 1024

struct gunzip {
    struct cli_intake *intake;
    struct cli_window *file;
    struct cli_decoder *decoder;
    uint64_t pos;
};

/* Unpacks the member at pos into the spool. */
static enum assay_err unpack_member(struct gunzip *gunzip)
{
    struct cli_window *file = gunzip->file;
    enum assay_err err = ASSAY_E_TRUNCATED;

    cli_decoder_reset(gunzip->decoder);
    while (err == ASSAY_E_TRUNCATED && gunzip->pos < file->span.len) {
        struct assay_bytes input =
            cli_window_at(file, gunzip->pos, CLI_WINDOW_WANT_MAX);
        size_t len = input.len;

        err = file->err != ASSAY_OK
                  ? file->err
                  : store_watch_tell(gunzip->intake->watch, gunzip->pos,
                                     file->span.len);
        if (err == ASSAY_OK) {
            err = cli_decoder_run(gunzip->decoder, &input, cli_intake_spool,
                                  gunzip->intake);
        }
        gunzip->pos += len - input.len;
    }
    return err;
}

static enum assay_err probe(void *context, struct assay_bytes bytes)
{
    *(bool *)context = assay_ascii_has(bytes, 0, "warc/");
    return ASSAY_E_STOPPED;
}

/* Moves pos to the next member that begins a record, or to the end. */
static enum assay_err find_member(struct gunzip *gunzip)
{
    struct cli_window *file = gunzip->file;
    bool is_record = false;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && !is_record && gunzip->pos < file->span.len) {
        gunzip->pos = cli_window_find(file, gunzip->pos + 1, MAGIC);
        struct assay_bytes input = cli_window_at(file, gunzip->pos, PROBE_SIZE);

        cli_decoder_reset(gunzip->decoder);
        err = cli_decoder_run(gunzip->decoder, &input, probe, &is_record);
        if (err != ASSAY_E_NOMEM) {
            err = cli_intake_spend(gunzip->intake, CLI_WINDOW_WANT_MAX);
        }
    }
    return err != ASSAY_OK ? err : file->err;
}

/* Names the member at start, whose bytes are in the spool from kept on. */
static enum assay_err name_member(struct cli_intake *intake, uint64_t start,
                                  uint64_t kept, const char *why)
{
    struct assay_buffer head = {0};
    char part[64];
    enum assay_err err =
        cli_span_load(cli_span_part(intake->spool, kept, PROBE_SIZE), &head);

    (void)snprintf(part, sizeof(part), "the gzip member at byte %" PRIu64,
                   start);
    if (err == ASSAY_OK) {
        err = cli_intake_damage(
            intake, part,
            cli_http_field(assay_buffer_bytes(&head), "warc-target-uri"), why);
    }
    assay_buffer_clear(&head);
    return err;
}

static enum assay_err take_member(struct gunzip *gunzip)
{
    struct cli_intake *intake = gunzip->intake;
    uint64_t start = gunzip->pos;
    uint64_t kept = intake->spool.len;
    enum assay_err state = unpack_member(gunzip);

    if (state != ASSAY_E_TRUNCATED && state != ASSAY_E_MALFORMED) {
        return state;
    }
    /* The decoder may have run on into sound members, which are read again. */
    enum assay_err err = cli_intake_spend(intake, gunzip->pos - start);
    gunzip->pos = start;
    if (err == ASSAY_OK) {
        err = find_member(gunzip);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (state == ASSAY_E_TRUNCATED && start == 0 &&
        gunzip->pos == gunzip->file->span.len) {
        /* The file was packed as a whole: records before the cut are sound. */
        return cli_intake_damage(intake, "the end", ASSAY_BYTES_NONE,
                                 "the file is cut off");
    }
    err = name_member(intake, start, kept,
                      state == ASSAY_E_TRUNCATED ? "it is cut off"
                                                 : "it is damaged");
    intake->spool.len = kept;
    return err;
}

enum assay_err cli_warc_gunzip(struct cli_intake *intake,
                               struct cli_window *file)
{
    struct gunzip gunzip = {.intake = intake, .file = file};
    enum assay_err err = cli_decoder_new(CLI_CODING_GZIP, &gunzip.decoder);

    while (err == ASSAY_OK && gunzip.pos < file->span.len) {
        err = take_member(&gunzip);
    }
    cli_decoder_free(gunzip.decoder);
    return err;
}
