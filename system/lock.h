/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lock.h - advisory locks on open files and folders. They are those of flock.
 *
 * A lock ends when the last copy of its descriptor is closed. Any error that is
 * not named below means that the file can't be locked at all, as on some
 * network file systems. Most callers then go on without the lock.
 */
#ifndef ASSAY_SYSTEM_LOCK_H
#define ASSAY_SYSTEM_LOCK_H

#include "protocol/err.h"

enum system_lock_mode { SYSTEM_LOCK_SHARED, SYSTEM_LOCK_EXCLUSIVE };

/* Opens or makes a private file that serves as a lock, without following a
 * link and without locking it. Returns -1 and sets errno if that fails. */
int system_lock_open(int folder, const char *name);

/* Never waits: ASSAY_E_BUSY if somebody else has the lock. */
enum assay_err system_lock_try(int fd, enum system_lock_mode mode);

/* Waits for the lock, also through signals. */
enum assay_err system_lock_wait(int fd, enum system_lock_mode mode);

/* For a wait that may be long: ASSAY_E_STOPPED after a signal such as Ctrl-C.
 */
enum assay_err system_lock_wait_interruptibly(int fd,
                                              enum system_lock_mode mode);

/* Ends the lock, even if a child process has a copy of the descriptor. Accepts
 * -1. */
void system_lock_release(int fd);

#endif
