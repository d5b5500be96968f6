/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A repository that this ledger has used before is never created anew, since
 * its disk may only be unmounted. One with another node's backups is refused.
 */
#include "upload.h"

#include "../report.h"
#include "formats/text/shell.h"
#include "store/transfer/manifest.h"
#include "system/aside.h"
#include "system/lock.h"

#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#define PASSWORD_BYTES 20

/* Erased text is in backups until they are forgotten. */
#define KEPT "--keep-last=3", "--keep-daily=7", "--keep-weekly=4"
#define KEPT_S (UINT64_C(4) * 7 * 24 * 3600)
#define KEPT_AFTER_RESTORE "--keep-within=28d"
#define NOTHING_UNUSED "--max-unused=0"

static enum assay_err make_password(const char *path)
{
    uint8_t secret[PASSWORD_BYTES];
    char line[2 * PASSWORD_BYTES + 1];
    struct system_aside aside = {.fd = -1};
    const char *name = NULL;
    int folder = -1;
    enum assay_err err = system_files_parent(path, &folder, &name);

    randombytes_buf(secret, sizeof(secret));
    (void)sodium_bin2hex(line, sizeof(line), secret, sizeof(secret));
    line[sizeof(line) - 1] = '\n';
    if (err == ASSAY_OK) {
        err = system_aside_begin(folder, &aside);
    }
    if (err == ASSAY_OK) {
        err = system_files_write(
            aside.fd,
            (struct assay_bytes){(const uint8_t *)line, sizeof(line)});
    }
    if (err == ASSAY_OK) {
        err = system_aside_place(&aside, folder, name, SYSTEM_ASIDE_NEW);
    }
    system_aside_drop(&aside);
    system_files_close(folder);
    sodium_memzero(secret, sizeof(secret));
    sodium_memzero(line, sizeof(line));
    return err == ASSAY_E_EXISTS ? ASSAY_OK : err;
}

static bool has_node_key(const struct store_manifest *manifest,
                         const char *ledger)
{
    const int top = open(ledger, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    struct store_progress progress = {NULL, 0};
    struct store_manifest_file file;
    bool has_it = false;

    for (size_t at = 0; !has_it && store_manifest_next(manifest, &at, &file);) {
        has_it = strcmp(file.place, STORE_PATH_NODE_KEY) == 0 &&
                 store_manifest_verify(top, file.place, file.sha256,
                                       &progress) == ASSAY_OK;
    }
    system_files_close(top);
    return has_it;
}

static bool read_manifest(const char *folder, struct store_manifest *manifest)
{
    const int top = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const bool is_read = store_manifest_read(manifest, top) == ASSAY_OK;

    system_files_close(top);
    return is_read;
}

/* A node may have replaced its key, or have none yet. */
static bool continues(const struct store_manifest *older, const char *folder)
{
    struct store_manifest newer = {.side = 0};
    const bool is_same = read_manifest(folder, &newer) &&
                         assay_id_equal(&newer.first, &older->first);

    store_manifest_clear(&newer);
    return is_same || sodium_is_zero(older->first.hash, ASSAY_ID_SIZE) == 1;
}

/* Leaves the snapshot's manifest in the output. */
static bool fetch_manifest(struct cli_restic *restic,
                           const struct cli_snapshot *snapshot)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof(path), "%s/" STORE_MANIFEST, snapshot->folder);
    return cli_restic_run(restic,
                          CLI_WORDS("dump", "--no-lock", snapshot->id, path));
}

/* After that has failed. A machine named assay may have backups of other things
 * in the repository. */
static bool is_of_other_things(const struct cli_restic *restic)
{
    return strstr(restic->reason, "not found in snapshot") != NULL;
}

/* An empty ledger must not become the newest backup of a lost server. */
static bool is_own(struct cli_restic *restic, const struct cli_upload *upload)
{
    struct store_manifest manifest = {.side = 0};
    struct cli_snapshot newest;

    if (!cli_restic_snapshot(restic, 0, &newest)) {
        return true;
    }
    if (!fetch_manifest(restic, &newest)) {
        return is_of_other_things(restic);
    }
    const bool is_same =
        store_manifest_parse(&manifest, assay_buffer_bytes(&restic->output)) ==
            ASSAY_OK &&
        (has_node_key(&manifest, upload->ledger) ||
         (upload->folder != NULL && continues(&manifest, upload->folder)));

    store_manifest_clear(&manifest);
    return is_same ||
           cli_restic_fail(
               restic,
               "the repository has the backups of another node, and was not "
               "changed. Name another repository, or restore that node.");
}

static bool is_recent(const struct cli_snapshot *snapshot)
{
    return snapshot->time_s + KEPT_S >= (uint64_t)time(NULL);
}

/* The repository has backups that this ledger doesn't remember. */
static bool may_be_restored(const struct cli_restic *restic,
                            const struct cli_upload *upload)
{
    struct cli_snapshot snapshot;

    return !upload->knows_repository &&
           cli_restic_snapshot(restic, 0, &snapshot);
}

/* No new backup displaces those of a former folder, so they expire by their
 * age. With NULL, every folder is a former one. */
static bool expire_former(struct cli_restic *restic, const char *folder)
{
    struct cli_snapshot snapshot;
    bool has_forgotten = false;
    bool is_done = true;

    for (size_t i = 0; is_done && cli_restic_snapshot(restic, i, &snapshot);
         i++) {
        if (is_recent(&snapshot) ||
            (folder != NULL && strcmp(snapshot.folder, folder) == 0)) {
            continue;
        }
        if (fetch_manifest(restic, &snapshot)) {
            is_done = cli_restic_run(restic, CLI_WORDS("unlock")) &&
                      cli_restic_run(restic, CLI_WORDS("forget", snapshot.id));
            has_forgotten = true;
        } else {
            is_done = is_of_other_things(restic);
        }
    }
    return is_done &&
           (!has_forgotten ||
            cli_restic_run(restic, CLI_WORDS("prune", NOTHING_UNUSED)));
}

/* A restore may have gone back too far. So for four weeks, the backups of the
 * restored state displace no others, which expire only by their age. The same
 * holds if cache/ was deleted, and after an upgrade from 0.2.0. */
static bool expire(struct cli_restic *restic, const struct cli_upload *upload,
                   const char *folder)
{
    bool keeps_all = may_be_restored(restic, upload);
    struct cli_snapshot snapshot;

    for (size_t i = 0; !keeps_all && cli_restic_snapshot(restic, i, &snapshot);
         i++) {
        keeps_all = snapshot.follows_restore && is_recent(&snapshot);
    }
    return expire_former(restic, folder) &&
           cli_restic_run(restic,
                          CLI_WORDS("forget", CLI_RESTIC_HOST, "--path", folder,
                                    "--group-by=host", KEPT, "--prune",
                                    NOTHING_UNUSED,
                                    keeps_all ? KEPT_AFTER_RESTORE : NULL));
}

/* Since the backups go elsewhere, no new one displaces those on this machine.
 */
static void expire_local(const struct cli_upload *upload)
{
    const char *current = cli_restic_repository();
    struct cli_restic local = {.snapshots = NULL};

    if (current == NULL || strcmp(current, CLI_RESTIC_LOCAL) == 0 ||
        access(CLI_RESTIC_LOCAL "/config", F_OK) != 0 ||
        setenv("RESTIC_REPOSITORY", CLI_RESTIC_LOCAL, 1) != 0) {
        return;
    }
    const bool is_done = cli_restic_list(&local) && is_own(&local, upload) &&
                         expire_former(&local, NULL);

    if (cli_restic_end(&local, is_done) == CLI_ENVIRONMENT) {
        cli_note("This error affects only the old backups in " CLI_RESTIC_LOCAL
                 ". They may have erased text, so delete them when you can.");
    }
}

/* The lock keeps the next backup from changing the folder meanwhile. */
static bool save(struct cli_restic *restic, const struct cli_upload *upload,
                 const char *folder)
{
    const int lock = open(upload->folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const char *words[] = {"backup", CLI_RESTIC_HOST, folder, NULL, NULL, NULL};
    size_t count = 3;

    if (upload->is_service) {
        words[count++] = STORE_SERVICE_SETTINGS;
    }
    if (may_be_restored(restic, upload)) {
        words[count] = "--tag=" CLI_RESTIC_RESTORED;
    }
    (void)system_lock_wait_interruptibly(lock, SYSTEM_LOCK_SHARED);
    const bool is_done = cli_restic_run(restic, words);

    system_files_close(lock);
    return is_done;
}

static bool refuse_missing(struct cli_restic *restic)
{
    const char *password = getenv("RESTIC_PASSWORD_FILE");

    if (strstr(restic->reason, "no such file") == NULL &&
        strstr(restic->reason, "does not exist") == NULL) {
        return false;
    }
    return cli_restic_fail(
        restic,
        "the repository with the earlier backups is gone. Mount its disk. If "
        "it is lost, begin a new one: restic init%s%s",
        password != NULL ? " -p " : "",
        password != NULL ? fmt_shell_word(password).text : "");
}

bool cli_upload_use_password(struct cli_restic *restic, const char *path)
{
    enum assay_err err =
        access(path, F_OK) == 0 ? ASSAY_OK : make_password(path);

    if (err == ASSAY_OK && setenv("RESTIC_PASSWORD_FILE", path, 1) != 0) {
        err = ASSAY_E_NOMEM;
    }
    return err == ASSAY_OK ||
           cli_restic_fail(restic, "%s: %s.", path, assay_err_phrase(err));
}

bool cli_upload_find_password(struct cli_restic *restic, const char *ledger)
{
    char path[PATH_MAX];

    if (cli_restic_has_password()) {
        return true;
    }
    (void)snprintf(path, sizeof(path), "%s/" STORE_PATH_SETTINGS, ledger);
    (void)mkdir(path, 0700);
    (void)snprintf(path, sizeof(path), "%s/" STORE_WHOLE_PASSWORD, ledger);
    cli_note("The password is in %s. Keep a copy elsewhere: no backup opens "
             "without it.",
             path);
    return cli_upload_use_password(restic, path);
}

bool cli_upload_has_node_key(const struct cli_upload *upload)
{
    struct store_manifest manifest = {.side = 0};
    const bool has_it = read_manifest(upload->folder, &manifest) &&
                        has_node_key(&manifest, upload->ledger);

    store_manifest_clear(&manifest);
    return has_it;
}

bool cli_upload_open(struct cli_restic *restic, const struct cli_upload *upload)
{
    if (cli_restic_list(restic)) {
        return is_own(restic, upload);
    }
    if (strstr(restic->reason, "wrong password") != NULL) {
        return cli_restic_fail(
            restic,
            "the repository has another password, and was not changed. Give "
            "its password, restore its node, or name another repository.");
    }
    if (upload->is_service) {
        return false;
    }
    if (upload->knows_repository) {
        return refuse_missing(restic);
    }
    if (!cli_restic_run(restic, CLI_WORDS("init"))) {
        return false;
    }
    cli_note("The repository did not exist, so a new one was created.");
    return true;
}

bool cli_upload_send(struct cli_restic *restic, const struct cli_upload *upload)
{
    /* restic would save a link and not its folder, and only the end of a
     * relative path. */
    char resolved[PATH_MAX];
    const char *folder =
        realpath(upload->folder, resolved) != NULL ? resolved : upload->folder;
    /* A backup that was killed has left its lock. */
    const bool is_done = cli_upload_open(restic, upload) &&
                         cli_restic_run(restic, CLI_WORDS("unlock")) &&
                         save(restic, upload, folder) &&
                         expire(restic, upload, folder) &&
                         cli_restic_run(restic, CLI_WORDS("check"));

    if (is_done && upload->is_service) {
        expire_local(upload);
    }
    return is_done;
}
