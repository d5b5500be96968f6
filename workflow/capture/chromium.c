/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Chromium's own requests are blocked, so it can't fetch a certificate that a
 * server forgot to send. It checks certificates against its own store. WebRTC
 * over UDP, QUIC and downloads are off, and it doesn't get the environment
 * variables with the node's settings or credentials.
 */

#include "chromium.h"

#include "system/environment.h"
#include "system/process.h"
#include "system/temporary.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define LOG_NAME "log"
#define LOG_LINE_MAX 512

/* Its last processes may still write while their folder is removed. */
#define REMOVE_TRIES 50
#define REMOVE_PAUSE_MS 20

extern char **environ;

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

static void drop_secrets(void)
{
    char **kept = environ;

    for (char **at = environ; *at != NULL; at++) {
        if (!system_environment_may_be_secret(*at)) {
            *kept++ = *at;
        }
    }
    *kept = NULL;
}

/* Keeps Chromium in the working folder, and away from the user's desktop. */
static bool set_environment(void)
{
    char folder[PATH_MAX];

    drop_secrets();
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

static int enter_folder(void *folder)
{
    const int log = chdir(folder) == 0 && set_environment()
                        ? open(LOG_NAME, O_WRONLY | O_CREAT | O_CLOEXEC, 0600)
                        : -1;

    return log >= 0 && dup2(log, STDOUT_FILENO) >= 0 &&
                   dup2(log, STDERR_FILENO) >= 0
               ? 0
               : SYSTEM_EXIT_CANNOT_RUN;
}

static pid_t start(const char *path, struct capture_chromium *chromium, int fd)
{
    const char *argv[FLAG_COUNT + 3] = {path};
    /* --remote-debugging-pipe reads from descriptor 3 and writes to 4. */
    const struct system_process process = {.argv = argv,
                                           .fds = {-1, -1, -1, fd, fd},
                                           .fd_count = 5,
                                           .is_detached = true,
                                           .in_child = enter_folder,
                                           .context = chromium->folder};

    memcpy(&argv[1], flags, sizeof(flags));
    /* Chromium refuses to start its sandbox as root. */
    argv[FLAG_COUNT + 1] = geteuid() == 0 ? "--no-sandbox" : NULL;
    return system_process_start(&process);
}

enum capture_reason capture_chromium_find(struct capture_job *job,
                                          char path_out[PATH_MAX])
{
    static const char *const names[] = {"chromium", "chromium-browser",
                                        "google-chrome"};
    const char *chosen = getenv("ASSAY_CHROMIUM");

    if (chosen != NULL && chosen[0] != '\0') {
        return system_program_find(chosen, path_out)
                   ? CAPTURE_OK
                   : capture_fail(job, CAPTURE_WRONG_BROWSER, chosen, "");
    }
    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (system_program_find(names[i], path_out)) {
            return CAPTURE_OK;
        }
    }
    return CAPTURE_NO_BROWSER;
}

bool capture_chromium_open(const char *path, struct capture_chromium *chromium)
{
    int ends[2];

    if (system_temporary_folder("browser", &chromium->folder) != ASSAY_OK ||
        socketpair(AF_UNIX, SOCK_STREAM, 0, ends) != 0) {
        return false;
    }
    pid_t pid = start(path, chromium, ends[1]);
    if (pid < 0) {
        (void)close(ends[0]);
    } else {
        chromium->pid = pid;
        chromium->fd = ends[0];
    }
    (void)close(ends[1]);
    return pid > 0;
}

enum capture_reason
capture_chromium_ended(struct capture_job *job,
                       const struct capture_chromium *chromium)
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
    return capture_fail(job, CAPTURE_BROWSER_ENDED, "", last);
}

void capture_chromium_close(const struct capture_job *job,
                            struct capture_chromium *chromium)
{
    if (chromium->pid > 0) {
        (void)system_process_stop(chromium->pid, SIGKILL);
        (void)close(chromium->fd);
    }
    for (int tries = 1; chromium->folder != NULL &&
                        system_temporary_remove(chromium->folder) != ASSAY_OK;
         tries++) {
        if (tries == REMOVE_TRIES) {
            job->note(job->context, CAPTURE_NOTE_FOLDER_LEFT, chromium->folder,
                      0);
            break;
        }
        (void)poll(NULL, 0, REMOVE_PAUSE_MS);
    }
    free(chromium->folder);
    *chromium = (struct capture_chromium){.pid = 0};
}
