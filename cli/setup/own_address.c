/* SPDX-License-Identifier: Apache-2.0 */
#include "own_address.h"

#include "../report.h"
#include "domain.h"
#include "formats/text/shell.h"
#include "machine.h"
#include "web_server.h"

#include <stdio.h>
#include <time.h>
#include <unistd.h>

/* Let's Encrypt takes some seconds, and Caddy tries two ways to ask it. */
#define ISSUING_S 90
#define STARTING_S 10

/* A restored node answers with 503 for a quarter of an hour at most. */
#define CATCHING_UP_S 960

/* EXIT CODES in curl(1). */
enum {
    NO_SUCH_NAME = 6,
    NO_CONNECTION = 7,
    TIMEOUT = 28,
    NO_TLS = 35,
    BAD_CERTIFICATE = 60
};

struct probe {
    const char *domain;
    bool is_here; /* It goes to this machine, whatever the name leads to. */
    bool serves_pages;
    struct system_output result; /* Its output is the HTTP status. */
};

static bool has_status(const struct probe *probe, const char *status)
{
    return assay_bytes_equal(assay_buffer_bytes(&probe->result.output),
                             assay_bytes_of(status));
}

#define CURL(probe, url)                                                       \
    "curl", "--disable", "--silent", "--show-error", "--http1.1", "--noproxy", \
        "*", "--output", "/dev/null", "--write-out", "%{http_code}",           \
        "--connect-to", (probe)->is_here ? "::127.0.0.1:" : ":::", url

static bool passes(struct probe *probe)
{
    char url[CLI_DOMAIN_MAX + 64];

    system_output_clear(&probe->result);
    (void)snprintf(url, sizeof(url), "https://%s/api/v1/openapi.json",
                   probe->domain);
    probe->serves_pages =
        cli_machine_try(CLI_WORDS(CURL(probe, url), "--max-time", "10"),
                        &probe->result) &&
        has_status(probe, "200");
    if (!probe->serves_pages) {
        return false;
    }
    system_output_clear(&probe->result);
    (void)snprintf(url, sizeof(url), "https://%s/peer", probe->domain);
    /* The node then waits for the other side, so only the time ends this. */
    (void)cli_machine_try(
        CLI_WORDS(CURL(probe, url), "--max-time", "2", "--header",
                  "Upgrade: websocket", "--header", "Connection: Upgrade",
                  "--header", "Sec-WebSocket-Version: 13", "--header",
                  "Sec-WebSocket-Key: YXNzYXkgaG9zdCBzZXR1cA=="),
        &probe->result);
    return has_status(probe, "101");
}

static const char *trouble_of(const struct probe *probe, bool has_caddy)
{
    const int code = probe->result.exit_code;

    if (probe->serves_pages) {
        return "pages work, but the web server doesn't pass on WebSockets, so "
               "other nodes can't connect on port 443.";
    }
    if (code == BAD_CERTIFICATE) {
        return "this machine doesn't accept the certificate. It must be for "
               "this name, current, and followed by its chain. "
               "Your own authority belongs in "
               "/usr/local/share/ca-certificates; see "
               "update-ca-certificates(8).";
    }
    if (code == NO_TLS && has_caddy) {
        return "Caddy has no certificate yet. Let's Encrypt gives one only if "
               "the name leads to this server, and port 80 or 443 is open to "
               "the internet. "
               "Otherwise use --cert and --key. See: journalctl -u caddy";
    }
    if (code == SYSTEM_EXIT_NOT_FOUND) {
        return "it can't be tested, because curl is not installed.";
    }
    return code == 0 ? "the web server answers, but doesn't pass the request "
                       "to the node at " CLI_SITE_BEHIND "."
                     : "no web server with TLS answers there.";
}

static void explain(const struct probe *probe, bool has_caddy)
{
    cli_report("https://%s/ doesn't work yet: %s", probe->domain,
               trouble_of(probe, has_caddy));
    if (probe->result.exit_code != 0) {
        cli_machine_quote(&probe->result);
    }
    if (!has_caddy) {
        cli_note(
            "For the lines that nginx needs: assay host setup %s --print nginx",
            fmt_shell_word(probe->domain).text);
    }
}

/* The web server may have reasons of its own for that status. */
static bool is_catching_up(const struct probe *probe)
{
    struct probe node = {.is_here = false};
    static const char health[] = "http://" CLI_SITE_BEHIND "/health";
    const bool is_behind =
        has_status(probe, "503") &&
        cli_machine_try(CLI_WORDS(CURL(&node, health), "--max-time", "10"),
                        &node.result) &&
        has_status(&node, "503");

    system_output_clear(&node.result);
    return is_behind;
}

static bool passes_soon(struct probe *probe, bool has_caddy)
{
    const bool is_issued = has_caddy && !cli_machine_has(CLI_SITE_PEM);
    const time_t end_s = time(NULL) + (is_issued ? ISSUING_S : STARTING_S);
    bool has_told = false;

    if (is_issued) {
        cli_note("Waiting up to %d seconds for a certificate.", ISSUING_S);
    }
    while (!passes(probe)) {
        const int code = probe->result.exit_code;

        if (time(NULL) < end_s + CATCHING_UP_S && is_catching_up(probe)) {
            if (!has_told) {
                cli_note("Waiting for the node to catch up. To stop waiting: "
                         "assay resume");
            }
            has_told = true;
        } else if (time(NULL) >= end_s || (code != TIMEOUT && !has_caddy) ||
                   code == BAD_CERTIFICATE) {
            return false;
        }
        (void)sleep(1);
    }
    return true;
}

static void tell_of_name(const struct probe *named)
{
    cli_note("https://%s/ works on this machine, but %s. That is fine for a "
             "server that is reached only from elsewhere, or not at all. "
             "Otherwise check the name's DNS entry, and open port 443.",
             named->domain,
             named->result.exit_code == NO_SUCH_NAME
                 ? "the name has no address here"
                 : "not at the address that the name leads to");
}

enum cli_exit cli_own_address_test(const char *domain, bool has_caddy)
{
    struct probe here = {.domain = domain, .is_here = true};
    struct probe named = {.domain = domain};
    const bool works_here = passes_soon(&here, has_caddy);
    /* With Caddy here, another machine that answers is not this server. */
    const bool works_by_name = (works_here || !has_caddy) && passes(&named);

    if (works_by_name) {
        cli_note("https://%s/ works.", domain);
    } else if (works_here) {
        tell_of_name(&named);
    } else {
        explain(here.result.exit_code == NO_CONNECTION && !has_caddy ? &named
                                                                     : &here,
                has_caddy);
    }
    system_output_clear(&here.result);
    system_output_clear(&named.result);
    return works_here || works_by_name ? CLI_DONE : CLI_NO;
}
