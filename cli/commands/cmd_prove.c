/* SPDX-License-Identifier: Apache-2.0 */
#include "../context.h"
#include "../output_file.h"
#include "../report.h"
#include "../write/holding.h"
#include "store/transfer/prove.h"
#include "web/words.h"

/* Says what to do where a proof cannot be made. */
static enum cli_exit report(const char *text, enum assay_err err)
{
    if (err == ASSAY_E_AUTH) {
        cli_report("%s is not a claim. Only claims have proofs. To find the "
                   "claim that it is about: assay show %s",
                   text, text);
        return CLI_USAGE;
    }
    if (err == ASSAY_E_LIMIT) {
        cli_report("the proof of %s would be longer than 8 MiB. Write the file "
                   "with whole logs instead: assay export %s -o FILE",
                   text, text);
        return CLI_REFUSED;
    }
    return cli_report_err(text, err, NULL);
}

static enum cli_exit write_proof(const struct store_proof *proof,
                                 const char *path)
{
    struct cli_output_file file;
    char size[WEB_SIZE_MAX];
    enum cli_exit code = cli_output_file_open(&file, path);

    if (code != CLI_DONE) {
        return code;
    }
    code = cli_output_file_finish(
        &file, store_files_write(
                   file.fd, (struct assay_bytes){proof->bytes, proof->len}));
    if (code == CLI_DONE) {
        web_size(proof->len, size);
        cli_note("The proof is in %s (%s). Anyone can check it with: assay "
                 "verify %s",
                 path, size, path);
    }
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct store_view *view = NULL;
    struct store_proof proof = {0};
    struct assay_id id;
    enum assay_err err;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_holding_find_public(view, text, &id);
    }
    if (code == CLI_DONE) {
        err = store_prove(view, &id, &proof);
        code = err == ASSAY_OK ? CLI_DONE : report(text, err);
    }
    store_view_end(view);
    if (code == CLI_DONE) {
        code = write_proof(&proof, cli_args_value(args, "output"));
    }
    store_proof_clear(&proof);
    return code;
}

static const struct cli_option options[] = {
    {"output", "FILE", "the file to write; -o is short for --output", true,
     false},
    {0},
};

const struct cli_command cli_cmd_prove = {
    .name = "prove",
    .summary = "Write a claim and its signed verdicts to a small file.",
    .arguments = "CLAIM",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "The file is a proof. It has the claim, its sources, verdicts and "
        "objections, and every signature that is needed to check them. Anyone "
        "can check it without a ledger or a node: assay verify FILE. Saved "
        "pages are not in it, only their addresses and hashes.\n\nA proof "
        "cannot be imported. To write a file for import, use: assay export",
    .example = "assay prove claim1qxy... -o claim.proof",
    .run = run,
};
