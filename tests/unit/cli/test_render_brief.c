/* SPDX-License-Identifier: Apache-2.0 */
/* The short chain of records that no ledger would take in. */
#include "cli/chain/chain.h"

#include "sample_chain.h"
#include "testing.h"

#include <stdlib.h>

static enum assay_err write_brief(const struct store_check *check, FILE *out)
{
    struct cli_term term;

    cli_term_open(&term, out, &(struct cli_look){.width = 80, .is_utf8 = true});
    cli_chain_write(&term, check, &(struct cli_chain_form){.is_brief = true});
    cli_term_close(&term);
    return ASSAY_OK;
}

static void a_bad_signature_and_a_missing_record_are_told(void **state)
{
    (void)state;
    struct sample *sample = sample_new();
    char *text = sample_text(write_brief, sample);

    assert_non_null(strstr(text, " is BAD"));
    assert_non_null(strstr(text, "A record is missing here (and 1 more)"));
    assert_null(strstr(text, "All signatures hold"));
    free(text);
    sample_free(sample);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_bad_signature_and_a_missing_record_are_told),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
