/* SPDX-License-Identifier: Apache-2.0 */
/*
 * where.h - which folder a program means where none is named.
 */
#ifndef ASSAY_STORE_WHERE_H
#define ASSAY_STORE_WHERE_H

#include "protocol/err.h"

/*
 * The folder of the ledger: named, unless it is NULL or empty; else
 * $ASSAY_LEDGER, $XDG_DATA_HOME/assay or ~/.local/share/assay. Root and the
 * service's user get /var/lib/assay while they have no ledger at home.
 * *dir_out is malloc'ed.
 * ASSAY_E_NOT_FOUND where none can be told, ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err store_where(const char *named, char **dir_out);

/* The same, but root gets the service's folder also while it has no ledger. */
ASSAY_MUST_CHECK
enum assay_err store_where_to_restore(const char *named, char **dir_out);

#endif
