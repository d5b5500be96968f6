/* SPDX-License-Identifier: Apache-2.0 */
#include "found.h"

#include "../report.h"
#include "../terminal/lines.h"
#include "input.h"
#include "protocol/key.h"
#include "root_keys.h"

enum cli_exit cli_found_passphrase(const struct cli_args *args,
                                   char **passphrase_out, size_t *len_out)
{
    if (cli_args_has(args, "no-passphrase")) {
        return CLI_DONE;
    }
    return cli_input_passphrase("Passphrase for the new key (may be empty)",
                                CLI_PASSPHRASE_NEW, passphrase_out, len_out);
}

enum cli_exit cli_found_key_quietly(struct cli_context *context,
                                    const char *name,
                                    struct assay_bytes passphrase,
                                    struct store_key_info *info_out)
{
    const enum assay_err err = store_keyring_new(
        context->ledger, name, passphrase, context->now_s, info_out);

    if (err != ASSAY_OK) {
        return cli_context_keys_err(context, name, err);
    }
    if (!info_out->is_encrypted) {
        cli_note("The key has no passphrase. Anyone who can read its file can "
                 "sign with it.");
    }
    return CLI_DONE;
}

enum cli_exit cli_found_key(struct cli_context *context, const char *name,
                            struct assay_bytes passphrase,
                            struct store_key_info *info_out)
{
    const enum cli_exit code =
        cli_found_key_quietly(context, name, passphrase, info_out);

    if (code == CLI_DONE) {
        cli_print_id(ASSAY_ID_KEY, info_out->key.bytes);
    }
    return code;
}

/* The key that will replace the root is made before the record that commits to
 * it, and is named by the team once there is one. */
enum cli_exit cli_found_team(struct cli_context *context,
                             const struct cli_args *args,
                             const struct cli_signer *signer,
                             struct cli_builder *builder)
{
    const char *base = signer->key.name;
    struct assay_grant grant = {0};
    struct store_key_info next;
    struct assay_id team;
    enum cli_exit code = cli_root_keys_make(context, args, base, &next);

    if (code != CLI_DONE) {
        return code;
    }
    assay_hash((struct assay_bytes){next.key.bytes, ASSAY_KEY_SIZE},
               grant.next_key_hash);
    builder->store.grant = &grant;
    code = cli_signer_write(context, signer, &builder->store, &team);
    if (code == CLI_DONE) {
        cli_root_keys_keep(context, base, &team, next.name);
    }
    return code;
}
