/* SPDX-License-Identifier: Apache-2.0 */
#include "user.h"

#include <errno.h>
#include <grp.h>
#include <linux/capability.h>
#include <sys/fsuid.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Set once, before there are threads. */
static bool acts_for_root;

/* Each change of a user id takes this right away again. Containers often lack
 * it, and root's files then stay closed: the caller says so when it opens one.
 */
static void allow_reading(void)
{
    struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3] = {{0}};

    if (syscall(SYS_capget, &header, sets) == 0) {
        sets[0].effective |= sets[0].permitted & (1U << CAP_DAC_READ_SEARCH);
        (void)syscall(SYS_capset, &header, sets);
    }
}

bool system_user_become(uid_t user, gid_t group)
{
    /* The saved ids stay root's. An exec drops them. */
    if (setgroups(0, NULL) != 0 || setresgid(group, group, 0) != 0 ||
        setresuid(user, user, 0) != 0) {
        return false;
    }
    acts_for_root = true;
    allow_reading();
    return true;
}

void system_user_return(void)
{
    if (acts_for_root && setresuid(0, 0, 0) == 0 && setresgid(0, 0, 0) == 0) {
        acts_for_root = false;
    }
}

bool system_user_acts_for_root(void)
{
    return acts_for_root;
}

bool system_user_is_own(uid_t owner)
{
    return owner == geteuid() || (acts_for_root && owner == 0);
}

void system_user_begin_writing(int folder)
{
    struct stat info;

    if (acts_for_root && (folder < 0 || (fstat(folder, &info) == 0 &&
                                         info.st_uid != geteuid()))) {
        (void)setfsuid(0);
        (void)setfsgid(0);
    }
}

void system_user_end_writing(void)
{
    const int number = errno;

    if (acts_for_root) {
        (void)setfsuid(geteuid());
        (void)setfsgid(getegid());
        allow_reading();
    }
    errno = number;
}
