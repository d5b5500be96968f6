/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lookup_helper.h - keeps name lookups working when /etc/resolv.conf has become
 * a link to a file that the confined process can't read, as after a VPN's
 * start.
 *
 * Confinement can't be widened, and the C library ignores that file if it can't
 * read it. libuv and libcurl look names up themselves, so this module defines
 * getaddrinfo for the whole program. Usually that is the C library's. While the
 * file is out of reach, the launcher starts a helper for each name. The helper
 * confines itself by the link as it is now, and prints the addresses.
 */
#ifndef ASSAY_SYSTEM_LOOKUP_HELPER_H
#define ASSAY_SYSTEM_LOOKUP_HELPER_H

/* The name under which this program is the helper. A program that uses the name
 * is linked with the module. */
extern const char system_lookup_helper[];

#endif
