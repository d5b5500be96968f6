/* SPDX-License-Identifier: Apache-2.0 */
/*
 * dates.h - the days in the cells of a table. Unlike a single date, a column
 * often shows whether its days or its months come first.
 */
#ifndef ASSAY_CLI_TABLES_DATES_H
#define ASSAY_CLI_TABLES_DATES_H

#include "map.h"

/* The order that all clear dates of a column have, such as 25/3/2024. */
enum cli_date_order cli_dates_order(const struct cli_table *table,
                                    enum cli_field field);

struct cli_date_rule {
    enum cli_date_order order;
    bool is_given; /* By a person: then a year may have two digits. */
};

/* The day as it is written, whatever time and zone follow it; the table keeps
 * it. NULL: remark has the reason. */
const char *cli_dates_read(struct cli_table *table, const char *cell,
                           struct cli_date_rule rule,
                           struct cli_remark *remark);

#endif
