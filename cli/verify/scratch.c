/* SPDX-License-Identifier: Apache-2.0 */
#include "scratch.h"

#include "../interrupt.h"
#include "system/files.h"
#include "system/temporary.h"

#include <stdlib.h>
#include <unistd.h>

#define COPY_SIZE ((size_t)64 * 1024)

enum assay_err cli_scratch_open(struct cli_scratch *scratch_out)
{
    struct cli_scratch scratch = {.dir = NULL};
    struct store_ledger *ledger = NULL;
    enum assay_err err = system_temporary_folder("verify", &scratch.dir);

    if (err != ASSAY_OK) {
        return err;
    }
    err = store_ledger_init(scratch.dir, NULL);
    if (err == ASSAY_OK) {
        err = store_ledger_open(scratch.dir, STORE_WRITE, &ledger, NULL);
    }
    scratch.ledger = ledger;
    if (err != ASSAY_OK) {
        return cli_scratch_close(&scratch) == ASSAY_OK ? err : ASSAY_E_IO;
    }
    *scratch_out = scratch;
    return ASSAY_OK;
}

enum assay_err cli_scratch_close(struct cli_scratch *scratch)
{
    enum assay_err err = ASSAY_OK;

    store_ledger_close(scratch->ledger);
    if (scratch->dir != NULL) {
        err = system_temporary_remove(scratch->dir);
    }
    free(scratch->dir);
    *scratch = (struct cli_scratch){0};
    return err;
}

/* Copies all that can still be read, until somebody interrupts. */
static enum assay_err copy_rest(int from, int to)
{
    uint8_t buffer[COPY_SIZE];
    struct cli_watch watch;
    size_t len = 1;
    enum assay_err err = ASSAY_OK;

    cli_watch_begin(&watch, NULL);
    const int stop_fds[] = {store_watch_stop_fd(&watch.store), -1};
    while (err == ASSAY_OK && len > 0) {
        err = system_files_read_some(from, stop_fds, buffer, sizeof(buffer),
                                     &len);
        if (err == ASSAY_OK) {
            err = system_files_write(to, (struct assay_bytes){buffer, len});
        }
    }
    cli_watch_end(&watch);
    if (err == ASSAY_OK && lseek(to, 0, SEEK_SET) != 0) {
        err = ASSAY_E_IO;
    }
    return err;
}

enum assay_err cli_scratch_copy(int fd, int *copy_out)
{
    int copy = -1;
    enum assay_err err = system_temporary_file(&copy);

    if (err == ASSAY_OK) {
        err = copy_rest(fd, copy);
    }
    if (err == ASSAY_OK) {
        *copy_out = copy;
    } else if (copy >= 0) {
        (void)close(copy);
    }
    return err;
}
