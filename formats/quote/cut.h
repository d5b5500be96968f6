/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cut.h - whether a quote begins or ends inside a word or a number, like
 * "5 million" out of "25 million". web/assets/verify/cut.js has the same rule.
 */
#ifndef ASSAY_FORMATS_QUOTE_CUT_H
#define ASSAY_FORMATS_QUOTE_CUT_H

#include "fold.h"

#include "protocol/rules/sighting.h"

/* Scripts without spaces between words are cut only within numbers. A small
 * letter before a capital is no cut: the text of a page joins words that only
 * a style sheet sets apart. */
bool fmt_edges_cut(const struct assay_edge edges[2]);

/* The same for a span of a text. */
bool fmt_quote_is_cut(struct assay_bytes text, struct fmt_range quote);

#endif
