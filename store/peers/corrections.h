/* SPDX-License-Identifier: Apache-2.0 */
/*
 * corrections.h - which corrections a peer lacks for records that it holds of
 * other teams (PROTOCOL 5.7).
 *
 * Logs have no gaps, so three numbers for each log say which records the peer
 * holds. Only the records beyond these are read. If one of them corrects a
 * record that the peer holds, the peer is offered all of that team's logs. It
 * needs the records before the correction anyway, and so it also gets what the
 * correction depends on: its sign-off, its new wording, or a revocation.
 *
 * Errors are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_PEERS_CORRECTIONS_H
#define ASSAY_STORE_PEERS_CORRECTIONS_H

#include "../view.h"
#include "protocol/buffer.h"
#include "protocol/cbor.h"

/* PROTOCOL 8: "logs in holds; heads in an offer | 3000; 256" */
#define STORE_HOLDS_MAX 3000
#define STORE_OFFER_MAX 256

/* Whether an exchange with the peer covers a team. */
typedef bool (*store_is_shared_fn)(void *context, const struct assay_id *team);

/* Writes the data of a holds message. It begins behind the log *cursor, which
 * becomes 0 unless there are more logs than fit. */
ASSAY_MUST_CHECK
enum assay_err store_corrections_write_holds(struct store_view *view,
                                             store_is_shared_fn is_shared,
                                             void *context, uint64_t *cursor,
                                             struct assay_cbor_writer *holds);

/* Reads such data into a list for store_corrections_write_offer, which it
 * empties first. It stops at anything malformed. */
void store_corrections_read_holds(struct assay_bytes data,
                                  struct assay_buffer *holds);

/* Writes the data of an offer for the corrections that came after an LSN.
 * ASSAY_E_LIMIT if further teams found no room in it. */
ASSAY_MUST_CHECK
enum assay_err store_corrections_write_offer(struct store_view *view,
                                             const struct assay_buffer *holds,
                                             uint64_t after_lsn,
                                             struct assay_cbor_writer *offer);

/* Adds to an offer the fallen heads that came after an LSN, of the desks that a
 * node is part of. ASSAY_E_LIMIT as above. */
ASSAY_MUST_CHECK
enum assay_err store_corrections_offer_fallen(struct store_view *view,
                                              const struct assay_key *peer,
                                              uint64_t after_lsn,
                                              struct assay_cbor_writer *offer);

/* Adds to an array the ids of the peer's records whose correction it lacks. The
 * newest correction of a log comes last, and an id may come twice. */
ASSAY_MUST_CHECK
enum assay_err
store_corrections_list_corrected(struct store_view *view,
                                 const struct assay_buffer *holds,
                                 struct assay_buffer *ids);

/* Whether a record is in the ledger and in the peer's list. */
bool store_corrections_peer_holds(struct store_view *view,
                                  const struct assay_buffer *holds,
                                  const struct assay_id *id);

/* Reads the next entry of an offer; false at its end. */
bool store_corrections_read_offer(struct assay_cbor_reader *offer,
                                  struct assay_id *team_out,
                                  struct assay_id *head_out);

#endif
