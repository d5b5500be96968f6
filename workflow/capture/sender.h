/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sender.h - keeps the person who has shared a link (store/url/senders.h) out
 * of a saved page. A short link that has led to a sender would lead anybody
 * there, so the ledger remembers its hash.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_SENDER_H
#define ASSAY_WORKFLOW_CAPTURE_SENDER_H

#include "save.h"

/* Parts of the command's messages, by which a node knows them. */
#define CAPTURE_SENDER_IN_LINK "leads to the person who shared it"
#define CAPTURE_SENDER_IN_PAGE "may identify the person who shared the link"

/* Follows the address, or the name of its option. */
#define CAPTURE_SHORT_LINK_REFUSED                                             \
    "is a short link that " CAPTURE_SENDER_IN_LINK                             \
    ", so it can't be published. Give the address of the page itself, which "  \
    "this shows: assay capture URL"

/* Takes the answers that tell of a sender off the page, with all before them,
 * and gives the job's notes. Returns whether the document may tell of one. */
bool capture_sender_leave_out(const struct capture_job *job,
                              struct capture_web_page *page);

bool capture_is_short_link(struct store_ledger *ledger, struct assay_bytes url);

/* The first such link in a text; or none. */
struct assay_bytes capture_find_short_link(struct store_ledger *ledger,
                                           struct assay_bytes text);

/* A number that changes when the ledger learns of another short link. */
uint32_t capture_short_links_version(struct store_ledger *ledger);

/* Older versions kept the way to a sender in a page's WARC file. Adds the
 * STORE_URL_PAGE keys of its addresses to an array; nothing for another file.
 */
void capture_short_links_in_warc(struct store_ledger *ledger,
                                 const struct assay_capture *capture,
                                 struct assay_buffer *keys);

/* For a file that a person has saved from an address. */
bool capture_sender_is_in_file(struct store_ledger *ledger,
                               const struct assay_capture *capture);

#endif
