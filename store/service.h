/* SPDX-License-Identifier: Apache-2.0 */
/*
 * service.h - where the system's service has its ledger and settings. Not
 * installed.
 */
#ifndef ASSAY_STORE_SERVICE_H
#define ASSAY_STORE_SERVICE_H

#define STORE_SERVICE_USER "assay"
#define STORE_SERVICE_LEDGER "/var/lib/assay"
#define STORE_SERVICE_SETTINGS "/etc/assay"
#define STORE_SERVICE_CONF_D STORE_SERVICE_SETTINGS "/conf.d"

/* assay host setup writes the outgoing proxy here. */
#define STORE_SERVICE_PROXY_CONF STORE_SERVICE_CONF_D "/50-proxy.conf"

#endif
