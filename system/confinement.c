/* SPDX-License-Identifier: Apache-2.0 */
#include "confinement.h"

#include "files.h"
#include "library.h"
#include "program.h"
#include "protocol/buffer.h"
#include "sandbox.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <link.h>
#include <linux/landlock.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Rights of Landlock's versions 2 and 3, which older headers lack. Without the
 * first, no file can be moved to another folder. */
#define RIGHT_REFER (UINT64_C(1) << 13)
#define RIGHT_TRUNCATE (UINT64_C(1) << 14)

#define FILE_RIGHTS                                                            \
    (LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_WRITE_FILE |            \
     RIGHT_TRUNCATE)

#define READ_RIGHTS (LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR)

#define NO_LANDLOCK "it needs Linux 5.19 or later, with Landlock turned on"
#define NO_SECCOMP "this system allows no seccomp filter"

/* Not all of /usr: a ledger may lie in /usr/local/var or /usr/src. All of /etc,
 * since a rule for resolv.conf would end when that file is replaced. */
static const char *const readable[] = {"/etc",
                                       "/lib",
                                       "/lib64",
                                       "/usr/lib",
                                       "/usr/lib64",
                                       "/usr/share",
                                       "/usr/local/lib",
                                       "/usr/local/share",
                                       "/proc",
                                       "/sys/devices/system/cpu",
                                       "/sys/fs/cgroup",
                                       "/dev/urandom",
                                       SYSTEM_PROGRAM_SELF};

/* They name files that libraries read. */
static const char *const variables[] = {"LD_LIBRARY_PATH", "OPENSSL_CONF",
                                        "SSL_CERT_DIR", "SSL_CERT_FILE"};

/* Landlock keeps a process from tracing any that is less confined. With it, the
 * first three may stay, which the leak sanitizer needs. */
#define TRACING_COUNT 3
static const char *const denied[] = {"ptrace",
                                     "process_vm_readv",
                                     "process_vm_writev",
                                     "execve",
                                     "execveat",
                                     "add_key",
                                     "keyctl",
                                     "request_key",
                                     "bpf",
                                     "perf_event_open",
                                     "userfaultfd",
                                     "io_uring_setup",
                                     "chroot",
                                     "pivot_root",
                                     "mount",
                                     "umount2",
                                     "fsopen",
                                     "move_mount",
                                     "open_tree",
                                     "setns",
                                     "unshare",
                                     "open_by_handle_at",
                                     "init_module",
                                     "finit_module",
                                     "delete_module",
                                     "kexec_load",
                                     "kexec_file_load",
                                     "reboot",
                                     "swapon",
                                     "swapoff",
                                     "acct",
                                     "settimeofday",
                                     "clock_settime",
                                     "sethostname",
                                     "chown",
                                     "lchown",
                                     "fchownat",
                                     "setxattr",
                                     "lsetxattr",
                                     NULL};

struct rules {
    int fd;
    uint64_t rights;           /* All that they handle. */
    struct assay_buffer tried; /* Paths, each with its NUL. */
};

static long landlock_version(void)
{
    return syscall(SYS_landlock_create_ruleset, NULL, 0,
                   LANDLOCK_CREATE_RULESET_VERSION);
}

static bool can_read(const char *path)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);

    system_files_close(fd);
    return fd >= 0;
}

static void allow(const struct rules *rules, const char *path, uint64_t rights)
{
    struct landlock_path_beneath_attr rule = {rights & rules->rights,
                                              open(path, O_PATH | O_CLOEXEC)};
    struct stat info;

    if (rule.parent_fd >= 0 && fstat(rule.parent_fd, &info) == 0) {
        rule.allowed_access &= S_ISDIR(info.st_mode) ? UINT64_MAX : FILE_RIGHTS;
        (void)syscall(SYS_landlock_add_rule, rules->fd,
                      LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
    }
    system_files_close(rule.parent_fd);
}

/* Landlock also refuses the links in another process's folder of /proc, so the
 * path is tried without links. */
static void add_to_trial(struct rules *rules, const char *path)
{
    char real[PATH_MAX];

    if (realpath(path, real) != NULL && can_read(real)) {
        assay_buffer_add(
            &rules->tried,
            (struct assay_bytes){(const uint8_t *)real, strlen(real) + 1});
    }
}

static void allow_reading(struct rules *rules, const char *path)
{
    allow(rules, path, READ_RIGHTS);
    add_to_trial(rules, path);
}

static const char *folder_of(const char *path, char space[PATH_MAX])
{
    (void)snprintf(space, PATH_MAX, "%s", path);
    return dirname(space);
}

/* Paths between colons. */
static void allow_list(struct rules *rules, const char *list)
{
    char path[PATH_MAX];

    while (list != NULL && list[0] != '\0') {
        const size_t len = strcspn(list, ":");

        (void)snprintf(path, sizeof(path), "%.*s", (int)len, list);
        allow_reading(rules, path);
        list += list[len] == ':' ? len + 1 : len;
    }
}

/* Libraries that are loaded on demand lie beside those that are loaded now. */
static int allow_library(struct dl_phdr_info *library, size_t size, void *rules)
{
    char folder[PATH_MAX];

    (void)size;
    if (library->dlpi_name[0] == '/') {
        allow_reading(rules, folder_of(library->dlpi_name, folder));
    }
    return 0;
}

static void allow_system(struct rules *rules)
{
    char path[PATH_MAX];

    for (size_t i = 0; i < sizeof(readable) / sizeof(readable[0]); i++) {
        allow_reading(rules, readable[i]);
    }
    for (size_t i = 0; i < sizeof(variables) / sizeof(variables[0]); i++) {
        allow_list(rules, getenv(variables[i]));
    }
    if (realpath(SYSTEM_RESOLVER_FILE, path) != NULL) {
        allow_reading(rules, dirname(path));
    }
    (void)dl_iterate_phdr(allow_library, rules);
    allow(rules, "/dev/null", FILE_RIGHTS);
}

static void allow_own(struct rules *rules,
                      const struct system_confinement_path *own)
{
    /* Programs that are not confined would follow a link. */
    const uint64_t never =
        LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_MAKE_SYM |
        LANDLOCK_ACCESS_FS_MAKE_CHAR | LANDLOCK_ACCESS_FS_MAKE_BLOCK;
    char folder[PATH_MAX];

    switch (own->access) {
    case SYSTEM_ACCESS_READ:
        /* Not tried: whoever can change such a setting could name a path that
         * fails, and so turn the confinement off. */
        allow(rules, own->path, READ_RIGHTS);
        break;
    case SYSTEM_ACCESS_SOCKETS:
        allow(rules, folder_of(own->path, folder),
              LANDLOCK_ACCESS_FS_MAKE_SOCK | LANDLOCK_ACCESS_FS_REMOVE_FILE);
        break;
    case SYSTEM_ACCESS_ALL:
        allow(rules, own->path, ~never);
        add_to_trial(rules, own->path);
        break;
    }
}

static bool obey(const struct rules *rules)
{
    return prctl(PR_SET_NO_NEW_PRIVS, 1UL, 0UL, 0UL, 0UL) == 0 &&
           syscall(SYS_landlock_restrict_self, rules->fd, 0) == 0;
}

/* On some file systems, such as eCryptfs, Landlock accepts a rule but grants
 * nothing. It binds one thread and can't be undone, so a thread of its own
 * tries the rules first. Returns a path that they fail to allow, or NULL. */
static void *try_rules(void *context)
{
    struct rules *rules = context;
    char *paths = (char *)rules->tried.data;

    if (!obey(rules)) {
        return NULL;
    }
    for (size_t at = 0; at < rules->tried.len; at += strlen(paths + at) + 1) {
        if (!can_read(paths + at) && errno == EACCES) {
            return paths + at;
        }
    }
    return NULL;
}

static const char *why_rules_fail(struct rules *rules)
{
    static char why[PATH_MAX];
    void *path = NULL;
    pthread_t thread;

    if (pthread_create(&thread, NULL, try_rules, rules) != 0 ||
        pthread_join(thread, &path) != 0 || path == NULL) {
        return NULL;
    }
    (void)snprintf(why, sizeof(why),
                   "Landlock doesn't work on the file system of %s",
                   (const char *)path);
    return why;
}

/* Returns NULL, or why it has not. */
static const char *hide_files(const struct system_confinement_path *paths,
                              size_t count)
{
    const uint64_t last = landlock_version() > 2 ? RIGHT_TRUNCATE : RIGHT_REFER;
    const struct landlock_ruleset_attr all = {.handled_access_fs =
                                                  2 * last - 1};
    struct rules rules = {
        .fd = (int)syscall(SYS_landlock_create_ruleset, &all, sizeof(all), 0),
        .rights = all.handled_access_fs};

    allow_system(&rules);
    for (size_t i = 0; i < count; i++) {
        if (paths[i].path != NULL && paths[i].path[0] != '\0') {
            allow_own(&rules, &paths[i]);
        }
    }
    const char *why_not = why_rules_fail(&rules);

    if (why_not == NULL && !obey(&rules)) {
        why_not = NO_LANDLOCK;
    }
    system_files_close(rules.fd);
    assay_buffer_clear(&rules.tried);
    return why_not;
}

struct system_confinement system_confinement_probe(void)
{
    struct system_confinement confinement = {NULL, NULL};

    if (landlock_version() < 2) {
        confinement.why_not_files = NO_LANDLOCK;
    }
    if (prctl(PR_GET_SECCOMP) < 0) {
        confinement.why_not_calls = NO_SECCOMP;
    } else if (system_sandbox_probe() == ASSAY_E_LIBRARY) {
        confinement.why_not_calls = system_library_phrase(ASSAY_E_LIBRARY);
    }
    return confinement;
}

void system_confinement_enter(const struct system_confinement_path *paths,
                              size_t count,
                              struct system_confinement *confinement)
{
    if (confinement->why_not_files == NULL) {
        confinement->why_not_files = hide_files(paths, count);
    }
    const size_t skipped =
        confinement->why_not_files == NULL ? TRACING_COUNT : 0;

    if (confinement->why_not_calls == NULL &&
        system_sandbox_deny(denied + skipped) != ASSAY_OK) {
        confinement->why_not_calls = NO_SECCOMP;
    }
}
