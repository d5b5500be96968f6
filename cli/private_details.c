/* SPDX-License-Identifier: Apache-2.0 */
#include "private_details.h"

#include "formats/text/json_writer.h"
#include "protocol/reading/ascii.h"
#include "report.h"
#include "workflow/blackout/warnings.h"

static const char *explanation_of(struct assay_bytes sort)
{
    if (assay_ascii_is(sort, "phone")) {
        return "looks like a phone number. If it is private, see: assay help "
               "blackout";
    }
    if (assay_ascii_is(sort, "taken-down")) {
        return "is the article of a check that is taken down. See: assay room "
               "list";
    }
    return "was blacked out elsewhere in this check. See: assay help blackout";
}

void cli_private_details_tell(const json_t *warnings)
{
    for (size_t i = 0; i < json_array_size(warnings); i++) {
        const json_t *warning = json_array_get(warnings, i);

        cli_note("Warning: the %s has \"%s\", which %s",
                 json_string_value(json_object_get(warning, "kind")),
                 json_string_value(json_object_get(warning, "words")),
                 explanation_of(fmt_doc_text(warning, "sort")));
    }
}

enum assay_err cli_private_details_warn(struct store_ledger *ledger,
                                        struct store_batch *batch)
{
    struct store_view *before = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &before);

    if (err != ASSAY_OK) {
        return err;
    }
    const uint64_t last_lsn = store_view_last_lsn(before);
    json_t *warnings = json_array();

    store_view_end(before);
    err =
        blackout_warnings(ledger, store_batch_view(batch), last_lsn, warnings);
    cli_private_details_tell(warnings);
    json_decref(warnings);
    return err;
}
