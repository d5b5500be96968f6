/* SPDX-License-Identifier: Apache-2.0 */
/*
 * formulas.h - keeps a spreadsheet from taking any part of a CSV's cell for a
 * formula, and restores the cell.
 *
 * A cell that begins like a formula gets an apostrophe in front. A spreadsheet
 * that expects another separator also begins cells inside ours: after a comma,
 * semicolon, tab, bar or line break. There, the guard is U+2060 U+200B. It
 * can't be seen, and unlike an apostrophe it isn't in files that people, other
 * programs or released versions have written.
 *
 * That guard would break a web address, so there the guard is a percent-escape.
 * Its letter is in lower case, and an address's own escape in such a place is
 * written in upper case, which means the same (RFC 3986, 2.1).
 */
#ifndef ASSAY_FORMATS_TABLES_FORMULAS_H
#define ASSAY_FORMATS_TABLES_FORMULAS_H

#include "protocol/buffer.h"

/* Adds the cell with its guards. */
void fmt_formulas_guard(struct assay_bytes cell, struct assay_buffer *out);

/* The cell without the guards that fmt_formulas_guard adds outside addresses.
 * Borrows from the cell, or from scratch, whose content it replaces. */
struct assay_bytes fmt_formulas_unguard(struct assay_bytes cell,
                                        struct assay_buffer *scratch);

/* Then takes the guards out of the cell's addresses, into scratch. Only for
 * files that Assay wrote: in others, the escapes are the addresses' own. */
struct assay_bytes fmt_formulas_restore_addresses(struct assay_bytes cell,
                                                  struct assay_buffer *scratch);

#endif
