/* SPDX-License-Identifier: Apache-2.0 */
/* Rates a claim if a rating is given, and prints the check as readers get it:
 * rate LEDGER TEAM CLAIM [KEY RATING REASONS] */
#include "store/acts/acts.h"
#include "store/public/check.h"

#include <stdio.h>
#include <time.h>

static bool parse_id(const char *text, struct assay_id *id_out)
{
    struct assay_id_prefix id = {0};
    const enum assay_err err = assay_id_parse(assay_bytes_of(text), &id, NULL);

    memcpy(id_out->hash, id.bytes, sizeof(id.bytes));
    return err == ASSAY_OK;
}

static enum assay_err rate(struct store_ledger *ledger,
                           const struct assay_id *team,
                           const struct assay_id *claim, char **words)
{
    const struct store_judgement judgement = {
        .claim = *claim,
        .verdict.rating = assay_rating_by_name(assay_bytes_of(words[1])),
        .verdict.rationale = assay_bytes_of(words[2])};
    struct store_secret *key = NULL;
    struct store_act act;
    enum assay_err err =
        store_keyring_unlock(ledger, words[0], ASSAY_BYTES_NONE, &key);

    if (err == ASSAY_OK) {
        err = store_act_begin_as(&act, ledger, key, team, (uint64_t)time(NULL));
    }
    if (err == ASSAY_OK) {
        store_act_judge(&act, &judgement);
        err = store_act_end(&act);
        if (err == ASSAY_E_REFUSED) {
            puts(store_refusal_sentence(act.outcome.refusal));
        }
    }
    store_secret_free(key);
    return err;
}

int main(int argc, char **argv)
{
    struct store_ledger *ledger = NULL;
    struct store_public_check *check = NULL;
    struct assay_id team;
    struct assay_id claim;

    if (argc < 4 || !parse_id(argv[2], &team) || !parse_id(argv[3], &claim)) {
        return 2;
    }
    enum assay_err err = store_ledger_open(argv[1], STORE_WRITE, &ledger, NULL);

    if (err == ASSAY_OK && argc == 7) {
        err = rate(ledger, &team, &claim, argv + 4);
    }
    if (err == ASSAY_OK) {
        err = store_public_check_read(ledger, &team, &claim, &check);
    }
    store_ledger_close(ledger);
    if (err != ASSAY_OK) {
        puts(assay_err_phrase(err));
        return 1;
    }
    printf("%s|%s|%s|%s|%s\n", store_public_check_status(check), check->text,
           check->rating != 0 ? assay_rating_name(check->rating) : "",
           check->reasons, check->notice_text);
    store_public_check_free(check);
    return 0;
}
