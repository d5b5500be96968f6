/* SPDX-License-Identifier: Apache-2.0 */
#include "intake.h"

#include "../temporary.h"

#include "store/files.h"

#include <stdio.h>
#include <unistd.h>

/* Enough of a name to recognise it. */
#define NAME_SHOWN_MAX 200
#define SENTENCE_MAX 1024

void cli_intake_init(struct cli_intake *intake, uint64_t size,
                     cli_damage_fn tell)
{
    uint64_t budget = size < CLI_INTAKE_BUDGET_MAX / CLI_INTAKE_FACTOR
                          ? size * CLI_INTAKE_FACTOR
                          : CLI_INTAKE_BUDGET_MAX;

    *intake = (struct cli_intake){
        .tell = tell,
        .spool = {.fd = -1},
        .budget =
            budget > CLI_INTAKE_BUDGET_MIN ? budget : CLI_INTAKE_BUDGET_MIN,
    };
}

void cli_intake_clear(struct cli_intake *intake)
{
    store_files_close(intake->spool.fd);
    intake->spool.fd = -1;
}

enum assay_err cli_intake_refuse(struct cli_intake *intake, const char *why)
{
    intake->refusal = why;
    return ASSAY_E_LIMIT;
}

enum assay_err cli_intake_spend(struct cli_intake *intake, uint64_t len)
{
    if (len > intake->budget) {
        return cli_intake_refuse(
            intake, "unpacks to more than 100 times its size, or to more than "
                    "32 GiB. Make an archive of only the pages that you need");
    }
    intake->budget -= len;
    return ASSAY_OK;
}

enum assay_err cli_intake_spool(void *context, struct assay_bytes bytes)
{
    struct cli_intake *intake = context;
    struct cli_span *spool = &intake->spool;
    enum assay_err err = cli_intake_spend(intake, bytes.len);

    if (err != ASSAY_OK) {
        return err;
    }
    if (spool->fd < 0) {
        err = cli_temporary_file(&spool->fd);
    }
    if (err == ASSAY_OK) {
        err = lseek(spool->fd, (off_t)spool->len, SEEK_SET) < 0
                  ? ASSAY_E_IO
                  : store_files_write(spool->fd, bytes);
    }
    if (err != ASSAY_OK) {
        intake->refusal = "could not be unpacked into a temporary file. Set "
                          "TMPDIR to a folder with enough room";
        return err;
    }
    spool->len += bytes.len;
    return ASSAY_OK;
}

enum assay_err cli_intake_damage(struct cli_intake *intake, const char *part,
                                 struct assay_bytes url, const char *why)
{
    char address[NAME_SHOWN_MAX + sizeof(" ()")] = "";
    char sentence[SENTENCE_MAX];
    bool is_in_zip = intake->member != NULL;

    if (++intake->damage_count > CLI_INTAKE_DAMAGE_MAX) {
        return cli_intake_refuse(
            intake,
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
                   NAME_SHOWN_MAX, is_in_zip ? intake->member : "", address,
                   why);
    intake->tell(sentence);
    return ASSAY_OK;
}
