/* SPDX-License-Identifier: Apache-2.0 */
#include "erased_rows.h"

#include "change.h"
#include "formats/quote/phrases.h"
#include "protocol/reading/ascii.h"
#include "reasons.h"
#include "store/fact_check/verdicts.h"

static bool has_bar(struct assay_bytes text)
{
    return assay_ascii_find(text, 0, FMT_BAR) < text.len;
}

static bool has_at(struct assay_bytes text, size_t pos,
                   struct assay_bytes piece)
{
    return assay_bytes_equal(assay_ascii_slice(text, pos, pos + piece.len),
                             piece);
}

/* Whether a text is what a blacked-out one may have been. */
static bool fits_bars(struct assay_bytes text, struct assay_bytes barred)
{
    size_t pos = 0;

    for (size_t begin = 0; begin <= barred.len;) {
        const size_t end = assay_ascii_find(barred, begin, FMT_BAR);
        const struct assay_bytes piece = assay_ascii_slice(barred, begin, end);

        if (end >= barred.len) {
            return pos + piece.len <= text.len &&
                   has_at(text, text.len - piece.len, piece);
        }
        while (begin > 0 && pos < text.len && !has_at(text, pos, piece)) {
            pos++;
        }
        if (!has_at(text, pos, piece)) {
            return false;
        }
        pos += piece.len;
        begin = end + strlen(FMT_BAR);
    }
    return true;
}

static bool is_blacked_out_row(struct import_job *job, struct store_view *view,
                               const struct import_entry *entry)
{
    const struct fmt_check *held = &job->held.check;
    const struct assay_bytes reasons = import_reasons_words(job, held);
    const struct assay_bytes speaker = held->texts[FMT_CHECK_SPEAKER];
    unsigned contents = import_change_of(job, view, entry, false).contents;

    if (has_bar(reasons) &&
        fits_bars(import_reasons_words(job, &entry->check), reasons)) {
        contents &= ~(unsigned)IMPORT_CONTENT_REASONS;
    }
    if (has_bar(speaker) &&
        fits_bars(entry->check.texts[FMT_CHECK_SPEAKER], speaker)) {
        contents &= ~(unsigned)IMPORT_CONTENT_SPEAKER;
    }
    return contents == 0;
}

bool import_erased_row_is_old(struct import_job *job, struct store_view *view,
                              const struct import_entry *entry)
{
    struct store_row erased = job->held.row;
    struct store_item item;
    uint64_t cursor = 0;

    if (store_item_fill(view, &erased, false, &item) != ASSAY_OK ||
        item.validity.authority == NULL) {
        return true;
    }
    while (store_verdicts_newer(view, &item, &cursor, &job->held.row) ==
           ASSAY_OK) {
        if (workflow_check_read(view, &job->held) == ASSAY_OK) {
            return is_blacked_out_row(job, view, entry);
        }
    }
    return true;
}
