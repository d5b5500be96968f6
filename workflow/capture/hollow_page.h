/* SPDX-License-Identifier: Apache-2.0 */
/*
 * hollow_page.h - pages that say nothing themselves: they only forward a
 * browser, leave their text to scripts, or stand before the real page.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_HOLLOW_PAGE_H
#define ASSAY_WORKFLOW_CAPTURE_HOLLOW_PAGE_H

#include "formats/warc/http_exchange.h"
#include "protocol/kinds/capture.h"
#include "store/ledger.h"

enum capture_hollow {
    CAPTURE_NOT_HOLLOW,
    CAPTURE_EMPTY,
    CAPTURE_FORWARDS,
    CAPTURE_CONSENT
};

/* Judges a saved web page. Other files, and a copy that is not here, are not
 * hollow. */
enum capture_hollow capture_hollow_of(struct store_ledger *ledger,
                                      const struct assay_capture *capture);

/* Whether a visit to one address has ended at another that asks for consent. */
bool capture_is_consent_address(struct assay_bytes asked,
                                struct assay_bytes last);

/* What a page may be in place of the one that was asked for. Only its structure
 * is judged, so that its language doesn't matter. */
enum capture_gate {
    CAPTURE_GATE_NONE,
    CAPTURE_GATE_BRIEF,  /* A few words, and no other sign. */
    CAPTURE_GATE_SHELL,  /* It leaves its text to scripts. */
    CAPTURE_GATE_NOTICE, /* A few words with a form, script or link to go on. */
    CAPTURE_GATE_LOGIN
};

struct assay_page;
enum capture_gate capture_gate_of(const struct assay_page *page);

/* Whether an answer only forwards to a web address, by a refresh in its header
 * or its HTML. url then has that address in place of the last, with a final
 * zero. */
bool capture_hollow_next(const struct fmt_exchange *exchange,
                         struct assay_buffer *url);

#endif
