/* SPDX-License-Identifier: Apache-2.0 */
#include "advice.h"

#include "model.h"
#include "protocol/kinds/claim.h"
#include "protocol/reading/ascii.h"
#include "store/damaged.h"
#include "store/handle.h"
#include "system/files.h"

#include <fcntl.h>

#define SAMPLE_COUNT 256

/* An empty file in the model's folder. */
#define ADVISED "advised"

/* Of "pt-BR", that is "pt". Empty if the claim names none. */
static struct assay_bytes language_of(const struct store_row *row)
{
    struct assay_claim claim;

    return row->record.body.data != nullptr &&
                   assay_claim_read_into(row->record.body, &claim, nullptr) ==
                       ASSAY_OK &&
                   !assay_ascii_is(claim.lang, "und")
               ? assay_ascii_slice(claim.lang, 0,
                                   assay_ascii_until(claim.lang, 0, "-"))
               : ASSAY_BYTES_NONE;
}

bool search_model_would_help(struct store_view *view)
{
    const struct store_list_query claims = {.list = STORE_LIST_KIND,
                                            .kind = ASSAY_KIND_CLAIM};
    const uint64_t stride = store_view_last_lsn(view) / SAMPLE_COUNT;
    struct assay_bytes first = ASSAY_BYTES_NONE;
    struct store_row row;

    if (search_model_chosen(store_view_ledger(view)) != 0) {
        return false;
    }
    for (uint64_t lsn = 0;
         store_readable_list_next(view, &claims, &lsn, &row) == ASSAY_OK;
         lsn += stride) {
        const struct assay_bytes language = language_of(&row);

        first = first.len > 0 ? first : language;
        if (language.len > 0 && !assay_bytes_equal(first, language)) {
            return true;
        }
    }
    return false;
}

bool search_model_take_advice(struct store_view *view)
{
    struct search_model model = {.folder = -1};
    int fd = -1;

    if (search_model_would_help(view) &&
        search_model_open(store_view_ledger(view), true, &model) != ASSAY_OK) {
        fd = openat(model.folder, ADVISED,
                    O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    }
    system_files_close(fd);
    search_model_close(&model);
    return fd >= 0;
}
