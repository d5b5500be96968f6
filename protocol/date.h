/* SPDX-License-Identifier: Apache-2.0 */
/*
 * date.h - the dates of records as Unix time.
 */
#ifndef ASSAY_PROTOCOL_DATE_H
#define ASSAY_PROTOCOL_DATE_H

#include "bytes.h"

/* Days from 1970-01-01 to a day of the Gregorian calendar. */
int64_t assay_date_days(int64_t year, int64_t month, int64_t day);

/* The first second of a date that assay_text_is_date accepts; 0 before 1970. */
uint64_t assay_date_seconds(struct assay_bytes date);

#endif
