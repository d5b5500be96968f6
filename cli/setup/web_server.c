/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Caddy gets the proxy as HTTPS_PROXY, for all its sites, so each setup then
 * restarts it. Debian's Caddy prints its variables, with the proxy's password,
 * so a file in UNIT_FOLDER discards its standard output. Its log still goes to
 * the journal.
 */
#include "web_server.h"

#include "../node_settings.h"
#include "../report.h"
#include "machine.h"
#include "system/files.h"

#include <errno.h>
#include <netinet/in.h>
#include <sodium.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

#define CADDYFILE "/etc/caddy/Caddyfile"
#define SITE_FILE "/etc/caddy/assay.caddy"
#define PROXY_FILE "/etc/caddy/assay.env"
#define UNIT_FOLDER "/etc/systemd/system/caddy.service.d"

#define WRITTEN "# Written by assay host setup, which replaces this file.\n"

/* A pattern, since Caddy must still start when a purge has removed the file. */
#define IMPORT "import /etc/caddy/assay*.caddy"

enum { PEM, SITE, MAIN, FILE_COUNT };

/* A file as it was before. */
struct before {
    struct cli_machine_file file;
    bool is_there;
    struct assay_buffer text;
};

static bool is_taken(uint16_t port)
{
    const struct sockaddr_in any = {.sin_family = AF_INET,
                                    .sin_port = htons(port)};
    const int fd = socket(AF_INET, SOCK_STREAM, 0);
    const int yes = 1;
    const bool is_used =
        fd >= 0 &&
        setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof(yes)) == 0 &&
        bind(fd, (const struct sockaddr *)&any, sizeof(any)) != 0 &&
        errno == EADDRINUSE;

    system_files_close(fd);
    return is_used;
}

/* Caddy has its ports before systemd calls it active. */
static bool does_caddy_run(void)
{
    struct system_output pid = {0};
    const bool runs =
        cli_machine_try(CLI_WORDS("systemctl", "show", "--value",
                                  "--property=MainPID", "caddy.service"),
                        &pid) &&
        pid.output.len > 0 && pid.output.data[0] != '0';

    system_output_clear(&pid);
    return runs;
}

bool cli_caddy_is_free(void)
{
    char path[PATH_MAX];

    return system_program_find("caddy", path) &&
           (does_caddy_run() || (!is_taken(80) && !is_taken(443)));
}

static enum cli_exit read_part(const char *path, const char *what,
                               const char *mark, struct assay_buffer *text)
{
    const enum cli_exit code = cli_machine_read(path, text);

    if (code == CLI_DONE && strstr((const char *)text->data, mark) == NULL) {
        cli_report("%s has no %s in the PEM format. Give the file that has the "
                   "words \"%s\".",
                   path, what, mark);
        return CLI_REFUSED;
    }
    return code;
}

static void wipe(struct assay_buffer *text)
{
    if (text->len > 0) {
        sodium_memzero(text->data, text->len);
    }
    assay_buffer_clear(text);
}

/* One file, so that no kill leaves a certificate with another one's key. */
static enum cli_exit write_pem(const struct cli_site *site,
                               const struct before *pem)
{
    struct assay_buffer both = {0};
    struct assay_buffer key = {0};

    if (site->certificate == NULL) {
        /* After a restore, Caddy's group may have another number. */
        return pem->is_there ? cli_machine_write(&pem->file,
                                                 assay_buffer_bytes(&pem->text))
                             : CLI_DONE;
    }
    enum cli_exit code =
        read_part(site->certificate, "certificate", "BEGIN CERTIFICATE", &both);
    if (code == CLI_DONE) {
        code = read_part(site->key, "key", "PRIVATE KEY", &key);
    }
    assay_buffer_add(&both, assay_bytes_of("\n"));
    assay_buffer_add(&both, assay_buffer_bytes(&key));
    if (code == CLI_DONE) {
        code = both.has_failed
                   ? cli_report_err(site->key, ASSAY_E_NOMEM, NULL)
                   : cli_machine_write(&pem->file, assay_buffer_bytes(&both));
    }
    wipe(&both);
    wipe(&key);
    return code;
}

static bool has_import(const char *text)
{
    return text != NULL && (strncmp(text, IMPORT, strlen(IMPORT)) == 0 ||
                            strstr(text, "\n" IMPORT) != NULL);
}

static enum cli_exit add_import(const struct before *caddyfile)
{
    struct assay_buffer text = {0};

    if (has_import((const char *)caddyfile->text.data)) {
        return CLI_DONE;
    }
    assay_buffer_add(&text, assay_buffer_bytes(&caddyfile->text));
    assay_buffer_add(&text, assay_bytes_of("\n" IMPORT "\n"));
    const enum cli_exit code =
        text.has_failed
            ? cli_report_err(CADDYFILE, ASSAY_E_NOMEM, NULL)
            : cli_machine_write(&caddyfile->file, assay_buffer_bytes(&text));
    assay_buffer_clear(&text);
    return code;
}

static void add_words(struct assay_buffer *text, const char *const *words)
{
    for (; *words != NULL; words++) {
        assay_buffer_add(text, assay_bytes_of(*words));
    }
}

/* Caddy drops the X-Forwarded-For of a proxy that it doesn't trust. */
static void add_site(struct assay_buffer *text, const char *name,
                     const char *pem, const char *proxies)
{
    add_words(text, CLI_WORDS(name, " {\n"));
    if (cli_machine_has(pem)) {
        add_words(text, CLI_WORDS("\ttls ", pem, " ", pem, "\n"));
    }
    add_words(text, CLI_WORDS("\treverse_proxy ", CLI_SITE_BEHIND));
    if (proxies[0] != '\0') {
        add_words(text,
                  CLI_WORDS(" {\n\t\ttrusted_proxies ", proxies, "\n\t}"));
    }
    add_words(text, CLI_WORDS("\n}\n"));
}

/* Caddy 2.6 serves a certificate that it gets in two files for only one of
 * them. */
static struct cli_former_text
find_first_copy(const struct cli_former_names *names, size_t index)
{
    const struct cli_former_text own = cli_former_names_pem(names->list[index]);
    struct cli_former_text first = {CLI_SITE_PEM};

    for (size_t i = 0;
         i <= index && !cli_machine_ask(CLI_WORDS("cmp", first.text, own.text));
         i++) {
        first = cli_former_names_pem(names->list[i]);
    }
    return first;
}

static void add_sites(struct assay_buffer *text, const struct cli_site *site,
                      const char *proxies)
{
    add_site(text, site->domain, CLI_SITE_PEM, proxies);
    for (size_t i = 0; i < site->former->count; i++) {
        add_site(text, site->former->list[i],
                 find_first_copy(site->former, i).text, proxies);
    }
}

static enum cli_exit write_sites(const struct cli_site *site,
                                 const struct cli_machine_file *file)
{
    struct assay_buffer proxies = {0};
    struct assay_buffer text = {0};
    enum cli_exit code = cli_node_setting_read(
        (struct cli_node_setting){"http", "proxies", NULL}, &proxies);

    for (size_t i = 0; i < proxies.len; i++) {
        if (proxies.data[i] == ',') {
            proxies.data[i] = ' ';
        }
    }
    if (code == CLI_DONE) {
        assay_buffer_add(&text, assay_bytes_of(WRITTEN));
        add_sites(&text, site, (const char *)proxies.data);
        code = text.has_failed
                   ? cli_report_err(file->path, ASSAY_E_NOMEM, NULL)
                   : cli_machine_write(file, assay_buffer_bytes(&text));
    }
    assay_buffer_clear(&proxies);
    assay_buffer_clear(&text);
    return code;
}

static enum cli_exit change(const struct cli_site *site,
                            const struct before files[FILE_COUNT])
{
    enum cli_exit code = write_pem(site, &files[PEM]);

    if (code == CLI_DONE) {
        code = write_sites(site, &files[SITE].file);
    }
    if (code == CLI_DONE) {
        code = add_import(&files[MAIN]);
    }
    /* As root, it would leave files that Caddy can't open. */
    return code == CLI_DONE
               ? cli_machine_run(CLI_WORDS("runuser", "-u", "caddy", "--",
                                           "caddy", "validate", "--config",
                                           CADDYFILE),
                                 "Caddy refuses the site or its certificate, "
                                 "so its files stay as they were")
               : code;
}

/* Caddy needs the way out for Let's Encrypt. The address may have a password,
 * and anybody can ask systemd for a unit's own variables. Debian's unit has
 * Caddy print them to its standard output; its log is the standard error. */
static enum cli_exit write_proxy(void)
{
    static const struct cli_machine_file variables = {PROXY_FILE, 0600, NULL};
    static const struct cli_machine_file unit = {UNIT_FOLDER "/assay.conf",
                                                 0644, NULL};
    struct assay_buffer proxy = {0};
    enum cli_exit code = cli_node_setting_read(
        (struct cli_node_setting){"network", "proxy", STORE_SERVICE_PROXY_CONF},
        &proxy);

    if (code == CLI_DONE) {
        code = cli_machine_print(&variables, WRITTEN "HTTPS_PROXY=%s\n",
                                 (const char *)proxy.data);
    }
    wipe(&proxy);
    if (code == CLI_DONE) {
        code = cli_machine_folder(UNIT_FOLDER, 0755, NULL);
    }
    if (code == CLI_DONE) {
        code = cli_machine_print(
            &unit, WRITTEN "[Service]\nEnvironmentFile=-" PROXY_FILE "\n"
                           "StandardOutput=null\nStandardError=journal\n");
    }
    return code == CLI_DONE
               ? cli_machine_run(CLI_WORDS("systemctl", "daemon-reload"),
                                 "Caddy can't be given the proxy")
               : code;
}

static enum cli_exit load(void)
{
    const bool has_proxy = cli_machine_has(STORE_SERVICE_PROXY_CONF);
    /* A reload doesn't change Caddy's variables. */
    const bool restarts = has_proxy || unlink(PROXY_FILE) == 0;

    if (has_proxy && write_proxy() != CLI_DONE) {
        return CLI_ENVIRONMENT;
    }
    /* After a reload that fails, systemd waits for Caddy 2.6 without end. */
    return cli_machine_run(
        CLI_WORDS("timeout", "--foreground", "60", "systemctl",
                  restarts ? "restart" : "reload-or-restart", "caddy.service"),
        "Caddy doesn't load the site, so its files stay as they were. For the "
        "reason, see journalctl -u caddy");
}

/* An operator's Caddyfile may have secrets, and keeps its rights. */
static void keep_rights(struct cli_machine_file *file)
{
    struct stat info;

    if (stat(file->path, &info) == 0 && (info.st_mode & S_IROTH) == 0) {
        file->mode = 0640;
        file->group = "caddy";
    }
}

static void undo(const struct before *before)
{
    if (before->is_there) {
        (void)cli_machine_write(&before->file,
                                assay_buffer_bytes(&before->text));
    } else {
        (void)unlink(before->file.path);
    }
}

enum cli_exit cli_caddy_serve(const struct cli_site *site)
{
    struct before files[FILE_COUNT] = {
        [PEM] = {.file = {CLI_SITE_PEM, 0640, "caddy"}},
        [SITE] = {.file = {SITE_FILE, 0644, NULL}},
        [MAIN] = {.file = {CADDYFILE, 0644, NULL}}};
    enum cli_exit code = CLI_DONE;

    keep_rights(&files[MAIN].file);
    for (size_t i = 0; i < FILE_COUNT && code == CLI_DONE; i++) {
        files[i].is_there = cli_machine_has(files[i].file.path);
        if (files[i].is_there) {
            code = cli_machine_read(files[i].file.path, &files[i].text);
        }
    }
    const bool is_read = code == CLI_DONE;
    if (is_read) {
        code = change(site, files);
    }
    const bool is_valid = code == CLI_DONE;
    if (is_valid) {
        (void)cli_machine_ask(
            CLI_WORDS("systemctl", "reset-failed", "caddy.service"));
        code = load();
    }
    for (size_t i = FILE_COUNT; i-- > 0;) {
        if (is_read && code != CLI_DONE) {
            undo(&files[i]);
        }
        wipe(&files[i].text);
    }
    if (is_valid && code != CLI_DONE) {
        (void)cli_machine_ask(
            CLI_WORDS("systemctl", "try-restart", "caddy.service"));
    }
    return code == CLI_DONE ? cli_machine_unit("enable", "caddy.service",
                                               "Caddy can't be enabled")
                            : code;
}

void cli_nginx_print(const struct cli_site *site)
{
    (void)printf("server {\n    server_name %s%s;\n", site->domain,
                 cli_former_names_join(site->former, " ").text);
    if (site->certificate != NULL) {
        (void)printf(
            "    listen 443 ssl;\n    listen [::]:443 ssl;\n"
            "    ssl_certificate \"%s\";\n    ssl_certificate_key \"%s\";\n",
            site->certificate, site->key);
    } else {
        (void)puts("    listen 80;\n    listen [::]:80;");
    }
    (void)puts(
        "    location / {\n"
        "        proxy_pass http://" CLI_SITE_BEHIND "/;\n"
        "        proxy_http_version 1.1;\n"
        "        proxy_set_header Upgrade $http_upgrade;\n"
        "        proxy_set_header Connection $http_connection;\n"
        "        proxy_set_header Host $http_host;\n"
        "        proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;\n"
        "    }\n}");
}
