/* SPDX-License-Identifier: Apache-2.0 */
#include "lookup_helper.h"

#include "confinement.h"
#include "files.h"
#include "process.h"
#include "protocol/check.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

/* The C library gives up long before. */
#define TIME_MAX_S 600
#define OUTPUT_MAX ((size_t)1024 * 1024)

/* The helper's exit codes. */
enum outcome { FOUND = 0, NO_SUCH_NAME = 2, NO_ANSWER = 3 };

const char system_lookup_helper[] = "assay-lookup";

static int ask_library(const char *host, const char *port,
                       const struct addrinfo *hints, struct addrinfo **list_out)
{
    void *const found = dlsym(RTLD_NEXT, "getaddrinfo");
    int (*ask)(const char *, const char *, const struct addrinfo *,
               struct addrinfo **) = NULL;

    ASSAY_CHECK(found != NULL);
    memcpy(&ask, &found, sizeof(ask));
    return ask(host, port, hints, list_out);
}

static enum outcome write_addresses(const struct addrinfo *list)
{
    struct assay_buffer lines = {0};
    char text[NI_MAXHOST];

    for (const struct addrinfo *at = list; at != NULL; at = at->ai_next) {
        if (getnameinfo(at->ai_addr, at->ai_addrlen, text, sizeof(text), NULL,
                        0, NI_NUMERICHOST) == 0) {
            assay_buffer_add(&lines, assay_bytes_of(text));
            assay_buffer_add_byte(&lines, '\n');
        }
    }
    const bool is_written =
        !lines.has_failed &&
        system_files_write(STDOUT_FILENO, assay_buffer_bytes(&lines)) ==
            ASSAY_OK;

    assay_buffer_clear(&lines);
    return is_written ? FOUND : NO_ANSWER;
}

static enum outcome serve(void)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct system_confinement confinement = system_confinement_probe();
    struct addrinfo *list = NULL;
    char host[NI_MAXHOST] = "";

    system_confinement_enter(NULL, 0, &confinement);
    if (read(STDIN_FILENO, host, sizeof(host) - 1) <= 0) {
        return NO_SUCH_NAME;
    }
    const int code = ask_library(host, NULL, &hints, &list);

    if (code != 0) {
        return code == EAI_AGAIN ? NO_ANSWER : NO_SUCH_NAME;
    }
    const enum outcome outcome = write_addresses(list);

    freeaddrinfo(list);
    return outcome;
}

__attribute__((constructor)) static void serve_if_helper(int argc, char **argv)
{
    if (argc == 1 && strcmp(argv[0], system_lookup_helper) == 0) {
        _exit((int)serve());
    }
}

static bool is_resolver_out_of_reach(void)
{
    const int fd = open(SYSTEM_RESOLVER_FILE, O_RDONLY | O_CLOEXEC);
    const bool is_denied = fd < 0 && errno == EACCES;

    system_files_close(fd);
    return is_denied;
}

/* False if no helper has run. The output ends with a NUL. */
static bool run_helper(const char *host, struct system_output *result)
{
    const char *const argv[] = {system_lookup_helper, NULL};
    const int input = memfd_create("name", MFD_CLOEXEC);
    const struct system_process helper = {.kind = SYSTEM_CHILD_SELF,
                                          .argv = argv,
                                          .path = SYSTEM_PROGRAM_SELF,
                                          .fds = {input}};
    const struct system_limits limits = {
        .time_s = TIME_MAX_S, .output_len = OUTPUT_MAX, .stop_fd = -1};
    const bool has_run =
        system_files_write(input, assay_bytes_of(host)) == ASSAY_OK &&
        lseek(input, 0, SEEK_SET) == 0 &&
        system_process_run(helper, limits, result) == ASSAY_OK;

    system_files_close(input);
    assay_buffer_add_byte(&result->output, 0);
    return has_run && !result->output.has_failed;
}

/* The C library makes the list, so that it can free it, and leaves out the
 * addresses that don't fit the hints. */
static int list_addresses(char *lines, const char *port, struct addrinfo hints,
                          struct addrinfo **list_out)
{
    struct addrinfo **end = list_out;
    char *rest = NULL;

    *list_out = NULL;
    hints.ai_flags |= AI_NUMERICHOST;
    for (const char *line = strtok_r(lines, "\n", &rest); line != NULL;
         line = strtok_r(NULL, "\n", &rest)) {
        (void)ask_library(line, port, &hints, end);
        while (*end != NULL) {
            end = &(*end)->ai_next;
        }
    }
    return *list_out != NULL ? 0 : EAI_NONAME;
}

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name) */
int getaddrinfo(const char *host, const char *port,
                const struct addrinfo *hints, struct addrinfo **list_out)
{
    const struct addrinfo wanted =
        hints != NULL ? *hints : (struct addrinfo){.ai_family = AF_UNSPEC};
    const bool may_be_name =
        host != NULL && (wanted.ai_flags & AI_NUMERICHOST) == 0;
    struct system_output result = {0};
    int code = EAI_AGAIN;

    if (!may_be_name || !is_resolver_out_of_reach() ||
        !run_helper(host, &result)) {
        code = ask_library(host, port, hints, list_out);
    } else if (result.exit_code == FOUND) {
        code =
            list_addresses((char *)result.output.data, port, wanted, list_out);
    } else if (result.exit_code == NO_SUCH_NAME) {
        code = EAI_NONAME;
    }
    system_output_clear(&result);
    return code;
}
