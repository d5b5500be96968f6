/* SPDX-License-Identifier: Apache-2.0 */
/* Who signs the entries of a manifest. */
#include "load.h"

#include "../report.h"

static bool is_same(const char *a, const char *b)
{
    return a == b || (a != NULL && b != NULL && strcmp(a, b) == 0);
}

static const struct cli_load_signer *
find_signer(const struct cli_load *load, const char *team, const char *as)
{
    for (size_t index = 0; index < load->signer_count; index++) {
        const struct cli_load_signer *signer = &load->signers[index];

        if (is_same(signer->team, team) && is_same(signer->as, as)) {
            return signer;
        }
    }
    return NULL;
}

const struct cli_signer *cli_load_signer(const struct cli_load *load,
                                         const char *team, const char *as)
{
    const struct cli_load_signer *found =
        find_signer(load, team == NULL ? load->manifest->team : team, as);

    return found == NULL ? NULL : &load->signers[found->same].signer;
}

/* The same grant may be meant by a team's name and as the only one there is:
 * nobody is asked twice for one passphrase. */
static size_t first_like(const struct cli_load *load,
                         const struct cli_signer *signer)
{
    size_t index = 0;

    while (
        index < load->signer_count &&
        !assay_id_equal(&load->signers[index].signer.grant, &signer->grant)) {
        index++;
    }
    return index;
}

/* Chooses who signs for a team, once. */
static enum cli_exit add_signer(struct cli_load *load, const char *team,
                                const char *as)
{
    struct cli_load_signer *added = &load->signers[load->signer_count];

    team = team == NULL ? load->manifest->team : team;
    if (find_signer(load, team, as) != NULL) {
        return CLI_DONE;
    }
    if (load->signer_count == CLI_LOAD_SIGNERS_MAX) {
        cli_report("a manifest can have at most %d different signers",
                   CLI_LOAD_SIGNERS_MAX);
        return CLI_REFUSED;
    }
    enum cli_exit exit_code =
        cli_signer_choose_for(load->context, team, as, &added->signer);
    if (exit_code == CLI_DONE) {
        /* A manifest is finished work. */
        added->signer.holds_unfinished = false;
        added->team = team;
        added->as = as;
        added->same = first_like(load, &added->signer);
        load->signer_count++;
    }
    return exit_code;
}

/* Everyone who signs. */
static enum cli_exit add_signers(struct cli_load *load)
{
    const struct cli_manifest *manifest = load->manifest;
    enum cli_exit code = CLI_DONE;

    if (manifest->capture_count > 0) {
        code = add_signer(load, NULL, NULL);
    }
    for (size_t i = 0; code == CLI_DONE && i < manifest->claim_count; i++) {
        code = add_signer(load, manifest->claims[i].team, NULL);
    }
    for (size_t i = 0; code == CLI_DONE && i < manifest->source_count; i++) {
        code = add_signer(load, manifest->sources[i].team, NULL);
    }
    for (size_t i = 0; code == CLI_DONE && i < manifest->verdict_count; i++) {
        code = add_signer(load, manifest->verdicts[i].team, NULL);
    }
    for (size_t i = 0; code == CLI_DONE && i < manifest->link_count; i++) {
        code = add_signer(load, manifest->links[i].team, NULL);
    }
    for (size_t i = 0; code == CLI_DONE && i < manifest->challenge_count; i++) {
        code = add_signer(load, manifest->challenges[i].team, NULL);
    }
    for (size_t i = 0; code == CLI_DONE && i < manifest->endorsement_count;
         i++) {
        code = add_signer(load, manifest->endorsements[i].team,
                          manifest->endorsements[i].as);
    }
    return code;
}

/* An endorsement is by another person of the verdict's team. */
static enum cli_exit check_endorsement(const struct cli_load *load,
                                       struct store_view *view, size_t index)
{
    const struct cli_manifest_endorsement *endorsement =
        &load->manifest->endorsements[index];
    const struct cli_manifest_verdict *verdict =
        &load->manifest->verdicts[endorsement->on.index];
    const struct assay_authority *author = NULL;
    const struct assay_authority *by = NULL;
    enum cli_exit exit_code = cli_builder_signer(
        view, cli_load_signer(load, verdict->team, NULL), &author);

    if (exit_code == CLI_DONE) {
        exit_code = cli_builder_signer(
            view, cli_load_signer(load, endorsement->team, endorsement->as),
            &by);
    }
    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    if (!assay_id_equal(&author->team, &by->team) ||
        assay_key_equal(&author->key, &by->key) ||
        assay_validity_same_person(author, by)) {
        cli_report("endorsements[%zu]: a verdict must be endorsed by another "
                   "member of its own team",
                   index);
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

static enum cli_exit check_endorsements(const struct cli_load *load)
{
    struct store_view *view = NULL;

    if (load->manifest->endorsement_count == 0) {
        return CLI_DONE;
    }
    enum cli_exit exit_code = cli_context_view(load->context, STORE_NOW, &view);
    for (size_t i = 0;
         exit_code == CLI_DONE && i < load->manifest->endorsement_count; i++) {
        exit_code = check_endorsement(load, view, i);
    }
    store_view_end(view);
    return exit_code;
}

/* Before anything is stored, and once what can be checked is. */
static enum cli_exit unlock_signers(struct cli_load *load)
{
    enum cli_exit code = CLI_DONE;

    for (size_t i = 0; code == CLI_DONE && i < load->signer_count; i++) {
        if (load->signers[i].same != i) {
            continue;
        }
        code = cli_signer_unlock(load->context, &load->signers[i].signer);
    }
    return code;
}

enum cli_exit cli_load_signers(struct cli_load *load)
{
    enum cli_exit exit_code = add_signers(load);

    if (exit_code == CLI_DONE) {
        exit_code = check_endorsements(load);
    }
    return exit_code == CLI_DONE ? unlock_signers(load) : exit_code;
}

void cli_load_signers_clear(struct cli_load *load)
{
    for (size_t i = 0; i < load->signer_count; i++) {
        cli_signer_clear(&load->signers[i].signer);
    }
}
