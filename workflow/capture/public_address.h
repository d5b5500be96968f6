/* SPDX-License-Identifier: Apache-2.0 */
/*
 * public_address.h - which addresses belong to the public internet. A page from
 * the web must not lead a program to the machines of a private network.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_PUBLIC_ADDRESS_H
#define ASSAY_WORKFLOW_CAPTURE_PUBLIC_ADDRESS_H

#include <stdbool.h>
#include <sys/socket.h>

/* Whether it is an IPv4 or IPv6 address that is reachable from anywhere: none
 * of the loopback, of private and local networks, of groups, or reserved, and
 * none of IPv6 that stands for one of IPv4. */
bool capture_address_is_public(const struct sockaddr *address);

/* Writes an address in numbers, without its port. */
void capture_address_name(const struct sockaddr *address, char *out,
                          socklen_t size);

#endif
