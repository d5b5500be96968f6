/* SPDX-License-Identifier: Apache-2.0 */
#include "verify_team.h"

#include "../render/json.h"
#include "../render/team_texts.h"
#include "../report.h"
#include "bodiless.h"
#include "present/json/team.h"
#include "verify_proof.h"

#include <stdio.h>

static void write_desk(struct cli_term *term,
                       const struct assay_team_proof *proof)
{
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, proof->team.hash, id);
    if (proof->name.data != NULL) {
        cli_put_text(term, CLI_BOLD, proof->name, CLI_LINE);
        cli_end(term);
    }
    cli_put(term, CLI_PLAIN, id);
    cli_end(term);
    if (proof->has_root_fork) {
        cli_put(term, CLI_BAD,
                "The desk's root key was replaced in two conflicting ways. It "
                "may have been stolen.");
        cli_end(term);
    }
}

static enum cli_exit tell_people(const struct assay_team_proof *proof)
{
    struct cli_term term;

    cli_term_open(&term, stdout, NULL);
    cli_verify_mark(&term, CLI_STEP_GOOD);
    cli_put(&term, CLI_PLAIN,
            "This is the proof of a desk's name and texts. Every record in it "
            "is signed by its author.");
    cli_end(&term);
    cli_bodiless_write(&term, &(struct cli_bodiless){proof->bodiless_count, 0});
    cli_gap_line(&term);
    write_desk(&term, proof);
    cli_team_texts_show(&term, &proof->texts);
    cli_gap_line(&term);
    cli_put(&term, CLI_DIM,
            "Anybody can choose a name, so compare the id with the one on the "
            "desk's own site. A proof can't show that no newer text was left "
            "out.");
    cli_end(&term);
    cli_term_close(&term);
    return cli_report_output();
}

static enum cli_exit print_json(const struct assay_team_proof *proof)
{
    const struct store_import_report report = {.records = proof->record_count,
                                               .added = proof->record_count};
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-verify-file/1");
    json_t *desk = fmt_doc_object(&doc);

    fmt_doc_put(&doc, document, "faults", fmt_doc_list(&doc));
    fmt_doc_put(&doc, document, "claims", fmt_doc_list(&doc));
    fmt_doc_put_bool(&doc, document, "has_more_claims", false);
    fmt_doc_put_id(&doc, document, "proof_of", ASSAY_ID_TEAM, proof->team.hash);
    cli_verify_put_report(&doc, document, "proof", &report);
    cli_verify_put_no_extras(&doc, document);
    cli_bodiless_put(&doc, document,
                     &(struct cli_bodiless){proof->bodiless_count, 0});
    fmt_doc_put_text(&doc, desk, "name", proof->name);
    fmt_doc_put_bool(&doc, desk, "has_root_fork", proof->has_root_fork);
    present_team_put_texts(&doc, desk, &proof->texts);
    fmt_doc_put(&doc, document, "desk", desk);
    return cli_doc_print(&doc, document);
}

enum cli_exit cli_verify_team(const struct assay_team_proof *proof,
                              const struct cli_args *args, bool is_json)
{
    if (cli_verify_asks(args)) {
        cli_report("%s is the proof of a desk's texts. Other rooms can only be "
                   "asked about a claim, so leave out --ask and --room.",
                   cli_args_positional(args, 0));
        return CLI_USAGE;
    }
    return is_json ? print_json(proof) : tell_people(proof);
}
