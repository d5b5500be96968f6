/* SPDX-License-Identifier: Apache-2.0 */
#include "same_file.h"

#include "present/desk/same_bytes.h"
#include "store/desk/stage.h"
#include "store/refs.h"
#include "workflow/capture/file_kind.h"

static bool says_the_same(const struct assay_capture *a,
                          const struct assay_capture *b)
{
    return assay_bytes_equal(a->url, b->url) &&
           assay_bytes_equal(a->title, b->title) &&
           assay_bytes_equal(a->author, b->author) &&
           assay_bytes_equal(a->published, b->published) &&
           a->captured_at_s == b->captured_at_s;
}

/* Whether a draft capture is kept as an original, or is to go out itself. One
 * that is both must serve neither: it would tie an excerpt to the whole text.
 */
static bool has_use(struct store_view *view, const struct assay_id *id,
                    bool is_original)
{
    struct store_row row;
    uint64_t lsn = 0;
    bool has_copy = false;
    bool goes_out = store_refs_next(view, id, ASSAY_KIND_CLAIM, &(uint64_t){0},
                                    &row) == ASSAY_OK ||
                    store_refs_next(view, id, ASSAY_KIND_SOURCE, &(uint64_t){0},
                                    &row) == ASSAY_OK;

    while (store_refs_next(view, id, ASSAY_KIND_CAPTURE, &lsn, &row) ==
           ASSAY_OK) {
        has_copy |= assay_record_names(&row.record, ASSAY_REL_EDITED_FROM, id);
        goes_out |= assay_record_names(&row.record, ASSAY_REL_POST_OF, id);
    }
    return is_original ? !goes_out : !has_copy;
}

static bool fits(struct store_view *view, const struct cli_signer *signer,
                 struct cli_same_file file, const struct store_row *row)
{
    const bool would_wait =
        file.is_original || signer->does_team_hold || signer->holds_unfinished;
    struct assay_capture earlier;
    struct store_stage stage;

    return capture_file_is(&row->record, &earlier) && earlier.tool.len == 0 &&
           assay_bytes_equal(earlier.media_type, file.capture->media_type) &&
           (file.is_for_excerpt || says_the_same(&earlier, file.capture)) &&
           store_stage_of(view, row, &stage) == ASSAY_OK && !stage.is_dropped &&
           (stage.waits ? would_wait : !file.is_original) &&
           has_use(view, &row->record.id, file.is_original);
}

enum cli_exit cli_same_file_find(struct cli_context *context,
                                 const struct cli_signer *signer,
                                 struct cli_same_file file,
                                 struct assay_id *id_out)
{
    struct present_desk desk = {.team = signer->team};
    struct store_row row = {};
    enum assay_err err = ASSAY_OK;

    if (!capture_file_may_have_posts(file.capture)) {
        return CLI_NO;
    }
    const enum cli_exit code = cli_context_view(context, STORE_NOW, &desk.view);

    if (code != CLI_DONE) {
        return code;
    }
    desk.unmasked = desk.view;
    do {
        err = present_same_bytes_next(&desk, file.capture->sha256, &row);
    } while (err == ASSAY_OK && !fits(desk.view, signer, file, &row));
    *id_out = row.record.id;
    store_view_end(desk.view);
    return err == ASSAY_E_NOT_FOUND ? CLI_NO : cli_context_err(context, err);
}
