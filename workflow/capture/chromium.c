/* SPDX-License-Identifier: Apache-2.0 */
/* For closefrom. */
/* NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming) */
#define _DEFAULT_SOURCE

#include "chromium.h"

#include "cli/report.h"
#include "system/temporary.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

/* Where --remote-debugging-pipe reads and writes. */
#define COMMANDS_FD 3
#define ANSWERS_FD 4

#define LOG_NAME "log"
#define LOG_LINE_MAX 512

/* Its last processes may still write while their folder is removed. */
#define REMOVE_TRIES 50
#define REMOVE_PAUSE_MS 20

static const char *const flags[] = {
    "--headless",
    "--remote-debugging-pipe",
    "--user-data-dir=profile",
    "--no-startup-window",
    /* No name or address resolves but that of our proxy, and Chromium's own
     * requests go to a proxy that doesn't exist. */
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
    "--proxy-server=socks5://nowhere.invalid",
    "--proxy-bypass-list=<-loopback>",
    /* UDP would pass the proxy by. The second flag is for older versions. */
    "--webrtc-ip-handling-policy=disable_non_proxied_udp",
    "--force-webrtc-ip-handling-policy=disable_non_proxied_udp",
    "--disable-quic",
    ("--disable-features=WebRtcHideLocalIpsWithMdns,MediaRouter,HttpsUpgrades,"
     "HttpsFirstBalancedModeAutoEnable,HttpsFirstModeIncognito,"
     "AutofillServerCommunication,OptimizationHints,Translate"),
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-crash-reporter",
    "--disable-extensions",
    "--disable-gpu",
    "--disable-sync",
    "--no-first-run",
    "--password-store=basic",
    "--autoplay-policy=user-gesture-required",
    "--blink-settings=lazyLoadEnabled=false",
    "--hide-scrollbars",
    "--js-flags=--max-old-space-size=1024",
    "--mute-audio",
};
enum { FLAG_COUNT = sizeof(flags) / sizeof(flags[0]) };

/* The path is absolute, because Chromium starts in another folder. */
static bool find_program(const char *name, char path_out[PATH_MAX])
{
    const char *folders = getenv("PATH");

    if (strchr(name, '/') != NULL) {
        return realpath(name, path_out) != NULL && access(path_out, X_OK) == 0;
    }
    while (folders != NULL && folders[0] != '\0') {
        size_t len = strcspn(folders, ":");

        if (folders[0] == '/' &&
            snprintf(path_out, PATH_MAX, "%.*s/%s", (int)len, folders, name) <
                PATH_MAX &&
            access(path_out, X_OK) == 0) {
            return true;
        }
        folders += folders[len] == ':' ? len + 1 : len;
    }
    return false;
}

/* Keeps Chromium in the working folder, and away from the user's desktop. */
static bool set_environment(void)
{
    char folder[PATH_MAX];

    /* TMPDIR is relative because the path of a socket in it must be short. */
    return getcwd(folder, sizeof(folder)) != NULL &&
           setenv("TMPDIR", ".", 1) == 0 &&
           setenv("XDG_CONFIG_HOME", folder, 1) == 0 &&
           setenv("XDG_CACHE_HOME", folder, 1) == 0 &&
           setenv("XDG_RUNTIME_DIR", folder, 1) == 0 &&
           setenv("DBUS_SESSION_BUS_ADDRESS", "disabled:", 1) == 0 &&
           setenv("DBUS_SYSTEM_BUS_ADDRESS", "disabled:", 1) == 0 &&
           unsetenv("DISPLAY") == 0 && unsetenv("WAYLAND_DISPLAY") == 0;
}

static bool set_descriptors(int fd)
{
    int none = open("/dev/null", O_RDONLY);
    int log = open(LOG_NAME, O_WRONLY | O_CREAT, 0600);
    bool is_set = none >= 0 && log >= 0 && dup2(none, STDIN_FILENO) >= 0 &&
                  dup2(log, STDOUT_FILENO) >= 0 &&
                  dup2(log, STDERR_FILENO) >= 0 && dup2(fd, COMMANDS_FD) >= 0 &&
                  dup2(fd, ANSWERS_FD) >= 0;

    closefrom(ANSWERS_FD + 1);
    return is_set;
}

static _Noreturn void become_chromium(const char *path, const char *folder,
                                      int fd)
{
    const char *words[FLAG_COUNT + 3] = {path};
    char *arguments[FLAG_COUNT + 3];

    memcpy(&words[1], flags, sizeof(flags));
    /* Chromium refuses to start its sandbox as root. */
    words[FLAG_COUNT + 1] = geteuid() == 0 ? "--no-sandbox" : NULL;
    memcpy(arguments, words, sizeof(arguments));
    if (setpgid(0, 0) == 0 && chdir(folder) == 0 && set_environment() &&
        set_descriptors(fd)) {
        (void)execv(path, arguments);
    }
    perror(path);
    _exit(EXIT_FAILURE);
}

bool capture_chromium_find(char path_out[PATH_MAX])
{
    static const char *const names[] = {"chromium", "chromium-browser",
                                        "google-chrome"};
    const char *chosen = getenv("ASSAY_CHROMIUM");

    if (chosen != NULL && chosen[0] != '\0') {
        if (find_program(chosen, path_out)) {
            return true;
        }
        cli_report("ASSAY_CHROMIUM is %s, which is not a program. Set it to "
                   "the path of Chromium.",
                   chosen);
        return false;
    }
    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (find_program(names[i], path_out)) {
            return true;
        }
    }
    cli_report(
        "--browser needs Chromium, which was not found. Install the package "
        "chromium, or set ASSAY_CHROMIUM to the program's path.");
    return false;
}

bool capture_chromium_open(const char *path, struct capture_chromium *chromium)
{
    int ends[2];

    if (system_temporary_folder("browser", &chromium->folder) != ASSAY_OK) {
        cli_report("Chromium needs a temporary folder. Set TMPDIR to a folder "
                   "that you can write to.");
        return false;
    }
    if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends) != 0) {
        cli_report("Chromium could not be started: %s.", strerror(errno));
        return false;
    }
    pid_t pid = fork();
    if (pid == 0) {
        become_chromium(path, chromium->folder, ends[1]);
    }
    if (pid < 0) {
        cli_report("Chromium could not be started: %s.", strerror(errno));
        (void)close(ends[0]);
    } else {
        (void)setpgid(pid, pid); /* Whichever process comes first. */
        chromium->pid = pid;
        chromium->fd = ends[0];
    }
    (void)close(ends[1]);
    return pid > 0;
}

void capture_chromium_report(const struct capture_chromium *chromium)
{
    char path[PATH_MAX];
    char line[LOG_LINE_MAX];
    char last[LOG_LINE_MAX] = "nothing";

    (void)snprintf(path, sizeof(path), "%s/" LOG_NAME, chromium->folder);
    FILE *log = fopen(path, "r");
    if (log != NULL) {
        while (strstr(last, "FATAL") == NULL &&
               fgets(line, sizeof(line), log) != NULL) {
            line[strcspn(line, "\n")] = '\0';
            if (line[0] != '\0') {
                memcpy(last, line, strlen(line) + 1);
            }
        }
        (void)fclose(log);
    }
    cli_report("Chromium ended before the page was saved. Try again without "
               "--browser. Chromium said: %s",
               last);
}

void capture_chromium_close(struct capture_chromium *chromium)
{
    if (chromium->pid > 0) {
        (void)kill(-chromium->pid, SIGKILL);
        (void)waitpid(chromium->pid, NULL, 0);
        (void)close(chromium->fd);
    }
    for (int tries = 1; chromium->folder != NULL &&
                        system_temporary_remove(chromium->folder) != ASSAY_OK;
         tries++) {
        if (tries == REMOVE_TRIES) {
            cli_note("Chromium's folder %s could not be removed.",
                     chromium->folder);
            break;
        }
        (void)poll(NULL, 0, REMOVE_PAUSE_MS);
    }
    free(chromium->folder);
    *chromium = (struct capture_chromium){.pid = 0};
}
