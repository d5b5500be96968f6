/* SPDX-License-Identifier: Apache-2.0 */
#include "server.h"

#include "system/files.h"
#include "system/library.h"
#include "system/lock.h"
#include "system/process.h"
#include "system/sandbox.h"

#include <fcntl.h>
#include <glob.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

/* The watcher has a lock on this file. Its time is that of the last use. */
#define LOCK "server.lock"
#define RESTING "resting"
#define DOUBTED "doubted"

#define IDLE_S 600
#define REST_S 10
#define LOOK_MS 200
#define PATHS_MAX 128

/* Older versions log every text, but their start has filled so much by then. */
#define LOG_MAX 512
#define NICENESS 10

/* The descriptors that the watcher gets. */
enum { FOLDER_FD = 3, LOCK_FD };

static int open_own(const struct search_model *model, const char *name)
{
    return openat(model->folder, name,
                  O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
}

static bool is_recent(int folder, const char *name, time_t seconds)
{
    struct stat info;

    return fstatat(folder, name, &info, 0) == 0 &&
           labs(time(NULL) - info.st_mtime) < seconds;
}

static const char *const facts[] = {"/proc/cpuinfo", "/proc/meminfo",
                                    "/sys/devices/system/cpu", "/dev/urandom"};

/* The program finds its libraries beside itself, or in ../lib. Not its whole
 * folder: that may be the home with the ledger. */
static void list_readable(const char *file, char program[PATH_MAX],
                          const char *paths_out[PATHS_MAX])
{
    static char libraries[PATH_MAX + sizeof("/../lib")];
    const int len = (int)(strrchr(program, '/') - program);
    glob_t beside = {0};
    size_t count = 0;

    paths_out[count++] = program;
    paths_out[count++] = file;
    paths_out[count++] = libraries;
    for (size_t i = 0; i < sizeof(facts) / sizeof(facts[0]); i++) {
        paths_out[count++] = facts[i];
    }
    (void)snprintf(libraries, sizeof(libraries), "%.*s/lib*.so*", len, program);
    (void)glob(libraries, 0, NULL, &beside);
    for (size_t i = 0; i < beside.gl_pathc && count + 1 < PATHS_MAX; i++) {
        paths_out[count++] = beside.gl_pathv[i];
    }
    (void)snprintf(libraries, sizeof(libraries), "%.*s/../lib", len, program);
    paths_out[count] = NULL;
}

/* llama.cpp's own releases have a library for each sort of CPU, and list their
 * folder to find them. Gives that folder, or NULL for other builds. */
static const char *folder_to_list(const char *const *paths,
                                  char folder_out[PATH_MAX])
{
    for (; *paths != NULL; paths++) {
        const char *name = strstr(*paths, "/libggml-cpu-");

        if (name != NULL) {
            (void)snprintf(folder_out, PATH_MAX, "%.*s/", (int)(name - *paths),
                           *paths);
            return folder_out;
        }
    }
    return NULL;
}

/* The choice is in the ledger, where an intruder in the node could change it.
 */
static bool is_model(const char *path)
{
    const int fd = open(path, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    char start[4];
    const bool is_gguf = pread(fd, start, sizeof(start), 0) == sizeof(start) &&
                         memcmp(start, "GGUF", sizeof(start)) == 0;

    system_files_close(fd);
    return is_gguf;
}

static int confine(void *context)
{
    const struct search_choice *choice = context;
    const char *paths[PATHS_MAX];
    char folder[PATH_MAX];
    char program[PATH_MAX];
    char file[PATH_MAX];

    if (realpath(choice->program, program) == NULL) {
        (void)dprintf(STDERR_FILENO, "%s is missing\n", choice->program);
        return SYSTEM_EXIT_NOT_FOUND;
    }
    if (realpath(choice->file, file) == NULL || !is_model(file)) {
        (void)dprintf(STDERR_FILENO, "%s is missing, or not a GGUF file\n",
                      choice->file);
        return SYSTEM_EXIT_CANNOT_RUN;
    }
    list_readable(file, program, paths);
    (void)close(FOLDER_FD);
    (void)close(LOCK_FD);
    (void)!nice(NICENESS);
    const enum assay_err err = system_sandbox_enter_server(
        paths, folder_to_list(paths, folder), LOG_MAX);

    if (err != ASSAY_OK) {
        (void)dprintf(STDERR_FILENO, "%s\n",
                      err == ASSAY_E_LIBRARY
                          ? system_library_phrase(err)
                          : "confining it needs Linux 5.13 with Landlock");
        return SYSTEM_EXIT_CANNOT_RUN;
    }
    /* Older versions pass over a variable, but not over an option. */
    (void)setenv("LLAMA_ARG_CACHE_RAM", "0", 1);
    (void)setenv("LLAMA_LOG_VERBOSITY", "1", 1);
    /* Threads that spin would take the cores from the node. */
    (void)setenv("OMP_WAIT_POLICY", "passive", 1);
    /* The service may not pin threads to cores, and OpenMP would end at that.
     */
    (void)setenv("KMP_AFFINITY", "disabled", 1);
    return 0;
}

static int watch(void *context)
{
    struct search_model *model = context;
    struct search_choice choice = model->choice;
    char socket_name[SEARCH_SERVER_SOCKET_SIZE];
    const char *const argv[] = {choice.program,
                                "--embeddings",
                                "--model",
                                choice.file,
                                "--host",
                                socket_name,
                                "--parallel",
                                "4",
                                "--ctx-size",
                                "2048",
                                "--batch-size",
                                "512",
                                "--ubatch-size",
                                "512",
                                NULL};
    const struct system_process server = {.argv = argv,
                                          .orphan_signal = SIGKILL,
                                          .in_child = confine,
                                          .context = &choice};

    search_server_name_socket(&choice, socket_name);
    (void)unlink(socket_name);
    (void)!ftruncate(STDERR_FILENO, 0);
    const pid_t pid = system_process_start(&server);
    bool has_crashed = false;

    while (!has_crashed && !search_server_is_resting(model) &&
           !search_server_is_replaced(model) &&
           is_recent(FOLDER_FD, LOCK, IDLE_S)) {
        has_crashed = system_process_poll(pid, LOOK_MS) >= 0;
    }
    if (has_crashed) {
        search_server_set_resting(model, true);
    } else {
        (void)system_process_stop(pid, SIGKILL);
    }
    (void)unlink(socket_name);
    return EXIT_SUCCESS;
}

/* The watcher is this program, started anew, so it has no keys or drafts in its
 * memory. It forks once more, so that nobody has to wait for it. */
__attribute__((constructor)) static void watch_if_child(int argc, char **argv)
{
    if (argc == 1 && strcmp(argv[0], SEARCH_SERVER_WATCHER) == 0) {
        struct search_model model = {.folder = FOLDER_FD};

        _exit(fchdir(FOLDER_FD) != 0 || search_model_load(&model) != ASSAY_OK ||
              system_process_start(&(struct system_process){
                  .in_child = watch, .context = &model}) < 0);
    }
}

static void start_watcher(const struct search_model *model, int lock)
{
    const char *const argv[] = {SEARCH_SERVER_WATCHER, NULL};
    const int log = open_own(model, SEARCH_MODEL_LOG);
    const struct system_process watcher = {
        .kind = SYSTEM_CHILD_SELF,
        .argv = argv,
        .path = SYSTEM_PROGRAM_SELF,
        .fds = {-1, log, log, model->folder, lock},
        .fd_count = LOCK_FD + 1,
        .is_detached = true};

    if (system_process_wait(system_process_start(&watcher)) != 0) {
        search_server_set_resting(model, true);
    }
    system_files_close(log);
}

void search_server_name_socket(const struct search_choice *choice,
                               char name_out[SEARCH_SERVER_SOCKET_SIZE])
{
    (void)snprintf(name_out, SEARCH_SERVER_SOCKET_SIZE, "%" PRIx64 ".sock",
                   choice->id);
}

bool search_server_is_replaced(const struct search_model *model)
{
    struct search_model now = {.folder = model->folder};

    return search_model_load(&now) != ASSAY_OK ||
           now.choice.id != model->choice.id;
}

void search_server_wake(const struct search_model *model)
{
    const int lock = model->choice.file[0] == '\0' ? -1 : open_own(model, LOCK);

    if (lock >= 0 && futimens(lock, NULL) == 0 &&
        system_lock_try(lock, SYSTEM_LOCK_EXCLUSIVE) == ASSAY_OK &&
        !search_server_is_resting(model)) {
        start_watcher(model, lock);
    }
    system_files_close(lock);
}

void search_server_set_resting(const struct search_model *model, bool rests)
{
    (void)unlinkat(model->folder, RESTING, 0);
    if (rests && !search_server_is_replaced(model)) {
        system_files_close(open_own(model, RESTING));
    }
}

bool search_server_is_resting(const struct search_model *model)
{
    return is_recent(model->folder, RESTING, REST_S);
}

void search_server_doubt(const struct search_model *model)
{
    system_files_close(open_own(model, DOUBTED));
}

bool search_server_take_doubt(const struct search_model *model)
{
    return unlinkat(model->folder, DOUBTED, 0) == 0;
}
