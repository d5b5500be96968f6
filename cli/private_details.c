/* SPDX-License-Identifier: Apache-2.0 */
#include "private_details.h"

#include "formats/text/json_writer.h"
#include "protocol/reading/ascii.h"
#include "report.h"
#include "workflow/blackout/warnings.h"

static void tell(const json_t *warning)
{
    const struct assay_bytes sort = fmt_doc_text(warning, "sort");
    const char *kind = json_string_value(json_object_get(warning, "kind"));
    const char *words = json_string_value(json_object_get(warning, "words"));

    if (assay_ascii_is(sort, "phone")) {
        cli_note("Warning: the %s has \"%s\", which looks like a phone number. "
                 "If it is private, see: assay help blackout",
                 kind, words);
    } else if (assay_ascii_is(sort, "taken-down")) {
        cli_note("Warning: %s is the article of a check that is taken down. "
                 "See: assay room list",
                 words);
    } else if (assay_ascii_is(sort, "page-retracted")) {
        cli_note("Warning: the verdict rests on %s, which its publisher has "
                 "retracted. If it should not, stop citing that source. See: "
                 "assay help edit",
                 words);
    } else if (assay_ascii_is(sort, "not-found")) {
        cli_note("Warning: \"%s\" is nowhere in this check. Is it spelt right?",
                 words);
    } else if (assay_ascii_is(sort, "new-author")) {
        cli_note(
            "Warning: a colleague's draft verdict becomes yours. It then needs "
            "as many sign-offs as your own work, which may be none.");
    }
}

void cli_private_details_tell(const json_t *warnings)
{
    for (size_t i = 0; i < json_array_size(warnings); i++) {
        tell(json_array_get(warnings, i));
    }
}

enum assay_err cli_private_details_warn(struct store_ledger *ledger,
                                        struct store_view *view,
                                        uint64_t after_lsn)
{
    json_t *warnings = json_array();
    const enum assay_err err =
        blackout_warnings(ledger, view, after_lsn, warnings);

    cli_private_details_tell(warnings);
    json_decref(warnings);
    return err;
}
