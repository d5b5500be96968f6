/* SPDX-License-Identifier: Apache-2.0 */
/*
 * gate.h - the one place that decides which words may leave a ledger. All
 * that sends records or saved pages, or writes them to a file for others, asks
 * here. Errors are the view's and ASSAY_E_NOMEM; send nothing after one.
 *
 * Only the nodes of a record's own desk get a draft, or what that desk has
 * taken down, or its copy of words that another desk has taken back
 * (../chain/borrowed_words.h). Nobody gets words of whose removal the ledger
 * has a proof
 * (../teams/awaited.h). Takedowns are read from envelopes, so a node that
 * lacks a body can tell that asking for it would be in vain.
 */
#ifndef ASSAY_STORE_DESK_GATE_H
#define ASSAY_STORE_DESK_GATE_H

#include "../view.h"

/* Who gets the words. Zeros stand for anybody. */
struct store_audience {
    bool is_inside; /* The user has asked for what is not published, too. */
    /* The ledger's own code, or a mirror. It gets all that was published, and
     * decides by itself what readers see of that (../public/cover.h). */
    bool is_at_home;
    bool has_node; /* A node that has proved its key and holds words back. */
    struct assay_key node;
};

#define STORE_AT_HOME (&(const struct store_audience){.is_at_home = true})

/* Whether the audience may have a record's body. */
ASSAY_MUST_CHECK
enum assay_err store_gate_shows(struct store_view *view,
                                const struct store_audience *audience,
                                const struct assay_record *record,
                                bool *shows_out);

/* Takes the body out of a row unless the audience may have it. */
ASSAY_MUST_CHECK
enum assay_err store_gate_row(struct store_view *view,
                              const struct store_audience *audience,
                              struct store_row *row);

/* Whether the audience may have a saved page, or hear its hash. False on any
 * error, and for a page that no capture names. */
bool store_gate_shows_page(struct store_ledger *ledger,
                           const struct store_audience *audience,
                           const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Whether a desk's members and its own files get a record's body: its own, and
 * what others have published, unless a proof shows its removal. False on any
 * error. */
bool store_gate_shows_to_desk(struct store_view *view,
                              const struct assay_id *desk,
                              const struct assay_record *record);

/* As store_view_begin, for a view without the words of such a removal. */
ASSAY_MUST_CHECK
enum assay_err store_gate_view_begin(struct store_ledger *ledger,
                                     uint64_t as_of_s,
                                     struct store_view **view_out);

#endif
