/* SPDX-License-Identifier: Apache-2.0 */
/* The short chain of records that no ledger would take in. */
#include "cli/render/brief.h"

#include "sample_chain.h"
#include "testing.h"

#include <stdlib.h>

static enum assay_err write_brief(const struct store_chain *chain, FILE *out)
{
    struct cli_term term;

    cli_term_open(&term, out, &(struct cli_look){.width = 80, .is_utf8 = true});
    const enum assay_err err = cli_brief_write(&term, chain, ASSAY_BYTES_NONE);

    cli_term_close(&term);
    return err;
}

static void a_bad_signature_and_a_missing_record_are_told(void **state)
{
    (void)state;
    struct sample *sample = sample_new();
    char *text = sample_text(write_brief, &sample->chain);

    assert_non_null(strstr(text, " is BAD"));
    assert_non_null(strstr(text, "A record is missing here (and 1 more)"));
    assert_null(strstr(text, "All signatures hold"));
    free(text);
    free(sample);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_bad_signature_and_a_missing_record_are_told),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
