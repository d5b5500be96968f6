/* SPDX-License-Identifier: Apache-2.0 */
/*
 * service.h - where the system's service has its ledger. Not
 * installed.
 */
#ifndef ASSAY_STORE_SERVICE_H
#define ASSAY_STORE_SERVICE_H

#define STORE_SERVICE_USER "assay"
#define STORE_SERVICE_LEDGER "/var/lib/assay"

#endif
