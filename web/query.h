/* SPDX-License-Identifier: Apache-2.0 */
/*
 * query.h - numbers, times and ids in an address. Each function returns false,
 * and leaves its output alone, if the text is wrong.
 */
#ifndef ASSAY_WEB_QUERY_H
#define ASSAY_WEB_QUERY_H

#include "protocol/id.h"

/* NULL and the empty text leave the output alone, too, but are not wrong. */
bool web_query_number(const char *text, uint64_t *number_out);

/* The same for Unix seconds, or the start of a date as records have it. */
bool web_query_time(const char *text, uint64_t *time_s_out);

/* A whole id of a type. ASSAY_ID_RECORD takes that of any record or team. */
bool web_query_id(struct assay_bytes text, enum assay_id_type type,
                  struct assay_id *id_out);

#endif
