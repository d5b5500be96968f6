/* SPDX-License-Identifier: Apache-2.0 */
/*
 * joining.h - invitations to a desk, and requests to join it, for the desk app
 * and the command line alike. They give no authority: only a member record by
 * the root key does. Errors are those of the view or the batch.
 */
#ifndef ASSAY_WORKFLOW_PARTNERS_JOINING_H
#define ASSAY_WORKFLOW_PARTNERS_JOINING_H

#include "formats/text/json_writer.h"
#include "store/teams/access_entries.h"

/* How long an invitation lasts, and a request. */
#define PARTNERS_JOIN_DAYS 7

/* Between the address of a room and the secret, in an invitation's link. */
#define PARTNERS_JOIN_PATH "desk/#join="

/* What a request is signed for. */
#define PARTNERS_JOIN_PURPOSE "assay-join/1"

/* Four groups of four characters, and a final zero. */
#define PARTNERS_FINGERPRINT_SIZE 20

/* The Sig_structure of a few ids and a name. */
#define PARTNERS_STATEMENT_MAX 2048

/* The 80 bits of a key that both people compare (core/joining.js). */
void partners_join_fingerprint(const struct assay_key *key,
                               char text_out[PARTNERS_FINGERPRINT_SIZE]);

/* The bytes that a key signs to state a text, in room; none if the text is too
 * long. */
struct assay_bytes
partners_statement_bytes(const struct assay_key *key, const char *purpose,
                         struct assay_bytes text,
                         uint8_t room[PARTNERS_STATEMENT_MAX]);

/* When an invitation or a request of now expires. */
uint64_t partners_join_until_s(uint64_t now_s);

/* ASSAY_E_LIMIT if the team has too many open invitations. */
ASSAY_MUST_CHECK
enum assay_err partners_join_invite(struct store_batch *batch,
                                    const struct assay_id *team,
                                    enum assay_role role, uint64_t now_s,
                                    char secret_out[STORE_SECRET_SIZE]);

/* The entry for a key's request, with only its sort, name and team. */
struct store_access partners_join_entry(const struct assay_id *team,
                                        const struct assay_key *key);

/* Whether a key's request waits for an answer. */
bool partners_join_has_asked(struct store_view *view, uint64_t now_s,
                             const struct assay_id *team,
                             const struct assay_key *key);

/* Adds the requests that wait to a list, each with key, text, signature, role
 * and time. Also ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err partners_join_list(struct store_view *view, uint64_t now_s,
                                  const struct assay_id *team, json_t *list);

/* Removes a key's request, if there is one, after it was admitted or declined.
 */
ASSAY_MUST_CHECK
enum assay_err partners_join_close(struct store_batch *batch,
                                   const struct assay_id *team,
                                   const struct assay_key *key);

#endif
