/* SPDX-License-Identifier: Apache-2.0 */
/*
 * user.h - root's process acts as another user, and still reaches the files
 * that root has named.
 *
 * Such a process can read every file, but writes as that user. So the user's
 * folders get no file of root's, and no link in them leads a write elsewhere.
 * The programs that it starts have that user's rights alone.
 */
#ifndef ASSAY_SYSTEM_USER_H
#define ASSAY_SYSTEM_USER_H

#include <stdbool.h>
#include <sys/types.h>

/* Only for root, before there are threads. False, with errno, if the system
 * refuses; the process must then end. */
bool system_user_become(uid_t user, gid_t group);

/* Makes such a process root again; does nothing in others. */
void system_user_return(void);

/* Whether the process acts for root. */
bool system_user_acts_for_root(void);

/* Whether an owner is this process's user, or the root for whom it acts. */
bool system_user_is_own(uid_t owner);

/* Between these two, the thread writes as root, if the process acts for root
 * and the folder is not the user's. With a folder of -1: whoever owns it. */
void system_user_begin_writing(int folder);
void system_user_end_writing(void);

#endif
