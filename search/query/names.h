/* SPDX-License-Identifier: Apache-2.0 */
/*
 * names.h - finds a name in the forms that the index can't, for a request to
 * remove it. It reads every record, and the saved texts, mails and chats that
 * are here, so it is only for the ledger's owner.
 */
#ifndef ASSAY_SEARCH_QUERY_NAMES_H
#define ASSAY_SEARCH_QUERY_NAMES_H

#include "search.h"

#define SEARCH_FORM_SIZE 128

struct search_name {
    struct assay_id subject; /* A claim or a capture. */
    bool is_capture;
    enum search_field field;
    char form[SEARCH_FORM_SIZE];
};

/* Whether a query may be such a request: its first page, with withdrawn
 * records, for a few plain words, and without a filter. */
bool search_names_are_asked(const struct search_query *query);

/* Fills an array with each form once for each subject, sorted by subject. A
 * text with the very words is left to the index, if that has the text. The
 * view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err search_names_find(struct store_view *view,
                                 struct assay_bytes name,
                                 struct assay_buffer *names);

#endif
