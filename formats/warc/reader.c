/* SPDX-License-Identifier: Apache-2.0 */
#include "reader.h"

#include "system/temporary.h"

#include "system/files.h"

#include <stdio.h>
#include <unistd.h>

/* Enough of a name to recognise it. */
#define NAME_SHOWN_MAX 200

void fmt_reader_init(struct fmt_reader *reader, struct fmt_span file,
                     fmt_damage_fn tell, void *context)
{
    uint64_t budget = file.len < FMT_READER_BUDGET_MAX / FMT_READER_FACTOR
                          ? file.len * FMT_READER_FACTOR
                          : FMT_READER_BUDGET_MAX;

    *reader = (struct fmt_reader){
        .tell = tell,
        .context = context,
        .watch = file.watch,
        .spool = {.fd = -1, .watch = file.watch},
        .budget =
            budget > FMT_READER_BUDGET_MIN ? budget : FMT_READER_BUDGET_MIN,
    };
}

void fmt_reader_clear(struct fmt_reader *reader)
{
    system_files_close(reader->spool.fd);
    reader->spool.fd = -1;
}

void fmt_reader_set_refusal(struct fmt_reader *reader, const char *why)
{
    (void)snprintf(reader->refusal, sizeof(reader->refusal), "%s", why);
}

enum assay_err fmt_reader_refuse(struct fmt_reader *reader, const char *why)
{
    fmt_reader_set_refusal(reader, why);
    return ASSAY_E_LIMIT;
}

enum assay_err fmt_reader_spend(struct fmt_reader *reader, uint64_t len)
{
    if (len > reader->budget) {
        return fmt_reader_refuse(
            reader, "unpacks to more than 100 times its size, or to more than "
                    "32 GiB. Make an archive of only the pages that you need");
    }
    reader->budget -= len;
    return ASSAY_OK;
}

enum assay_err fmt_reader_spool(void *context, struct assay_bytes bytes)
{
    struct fmt_reader *reader = context;
    struct fmt_span *spool = &reader->spool;
    enum assay_err err = fmt_reader_spend(reader, bytes.len);

    if (err != ASSAY_OK) {
        return err;
    }
    if (spool->fd < 0) {
        err = system_temporary_file(&spool->fd);
    }
    if (err == ASSAY_OK) {
        err = lseek(spool->fd, (off_t)spool->len, SEEK_SET) < 0
                  ? ASSAY_E_IO
                  : system_files_write(spool->fd, bytes);
    }
    if (err != ASSAY_OK) {
        fmt_reader_set_refusal(
            reader, "could not be unpacked into a temporary file. Set "
                    "TMPDIR to a folder with enough room");
        return err;
    }
    spool->len += bytes.len;
    return ASSAY_OK;
}

enum assay_err fmt_reader_damage(struct fmt_reader *reader, const char *part,
                                 struct assay_bytes url, const char *why)
{
    char address[NAME_SHOWN_MAX + sizeof(" ()")] = "";
    char sentence[FMT_READER_SENTENCE_SIZE];
    bool is_in_zip = reader->member != NULL;

    if (++reader->damage_count > FMT_READER_DAMAGE_MAX) {
        return fmt_reader_refuse(
            reader,
            "has more than 1,000 damaged parts. Get another copy of it");
    }
    if (url.len > 0) {
        char shown[NAME_SHOWN_MAX + 1] = "";

        memcpy(shown, url.data,
               url.len < NAME_SHOWN_MAX ? url.len : NAME_SHOWN_MAX);
        (void)snprintf(address, sizeof(address), " (%s)", shown);
    }
    (void)snprintf(sentence, sizeof(sentence), "Skipped %.*s%s%.*s%s: %s.",
                   NAME_SHOWN_MAX, part, is_in_zip ? " of " : "",
                   NAME_SHOWN_MAX, is_in_zip ? reader->member : "", address,
                   why);
    reader->tell(reader->context, sentence);
    return ASSAY_OK;
}
