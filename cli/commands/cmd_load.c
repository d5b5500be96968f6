/* SPDX-License-Identifier: Apache-2.0 */
#include "../manifest/load.h"

#include "../archives/files.h"
#include "../report.h"
#include "../write/choices.h"
#include "formats/text/encoding.h"
#include "present/inbox/scan.h"
#include "system/files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static const struct cli_option options[] = {
    {"encoding", "NAME", "the code page of FILE, such as windows-1251", false,
     false},
    CLI_HEADLINE_OPTION,
    {NULL, NULL, NULL, false, false}};

static void print_id(const char *key, enum assay_id_type type,
                     const struct assay_id *id)
{
    char text[ASSAY_ID_TEXT_MAX];

    if (key != NULL) {
        assay_id_format(type, id->hash, text);
        (void)printf("%s %s\n", key, text);
    }
}

/* The ids of what has a key, once all of it is durable. */
static enum cli_exit print_ids(const struct cli_load *load)
{
    const struct cli_manifest *manifest = load->manifest;

    for (size_t i = 0; i < manifest->capture_count; i++) {
        print_id(manifest->captures[i].key, ASSAY_ID_CAPTURE,
                 &load->capture_ids[i]);
    }
    for (size_t i = 0; i < manifest->claim_count; i++) {
        print_id(manifest->claims[i].key, ASSAY_ID_CLAIM, &load->claim_ids[i]);
    }
    for (size_t i = 0; i < manifest->source_count; i++) {
        print_id(manifest->sources[i].key, ASSAY_ID_SOURCE,
                 &load->source_ids[i]);
    }
    for (size_t i = 0; i < manifest->verdict_count; i++) {
        print_id(manifest->verdicts[i].key, ASSAY_ID_VERDICT,
                 &load->verdict_ids[i]);
    }
    return cli_report_output();
}

/* Room for what is found out on the way. One more than needed: no list of the
 * four may be of none. */
static enum cli_exit allocate(struct cli_load *load)
{
    const struct cli_manifest *manifest = load->manifest;

    load->captures =
        calloc(manifest->capture_count + 1, sizeof(load->captures[0]));
    load->capture_ids =
        calloc(manifest->capture_count + 1, sizeof(load->capture_ids[0]));
    load->claim_ids =
        calloc(manifest->claim_count + 1, sizeof(load->claim_ids[0]));
    load->source_ids =
        calloc(manifest->source_count + 1, sizeof(load->source_ids[0]));
    load->verdict_ids =
        calloc(manifest->verdict_count + 1, sizeof(load->verdict_ids[0]));
    if (load->captures == NULL || load->capture_ids == NULL ||
        load->claim_ids == NULL || load->source_ids == NULL ||
        load->verdict_ids == NULL) {
        return cli_report_err("the manifest", ASSAY_E_NOMEM, NULL);
    }
    return CLI_DONE;
}

static void clear(struct cli_load *load)
{
    cli_load_signers_clear(load);
    cli_load_places_clear(load);
    free(load->captures);
    free(load->capture_ids);
    free(load->claim_ids);
    free(load->source_ids);
    free(load->verdict_ids);
}

static enum cli_exit load_all(struct cli_context *context, int folder_fd,
                              const struct cli_manifest *manifest)
{
    struct cli_load *load = calloc(1, sizeof(*load));

    if (load == NULL) {
        return cli_report_err("the manifest", ASSAY_E_NOMEM, NULL);
    }
    load->context = context;
    load->manifest = manifest;
    load->folder_fd = folder_fd;
    enum cli_exit exit_code = allocate(load);
    if (exit_code == CLI_DONE) {
        exit_code = cli_load_signers(load);
    }
    cli_watch_begin(&load->watch, NULL);
    store_ledger_watch(context->ledger, &load->watch.store);
    if (exit_code == CLI_DONE) {
        exit_code = cli_load_files(load);
    }
    if (exit_code == CLI_DONE) {
        exit_code = cli_load_records(load);
    }
    if (exit_code == CLI_DONE) {
        exit_code = print_ids(load);
    }
    store_ledger_watch(context->ledger, NULL);
    clear(load);
    free(load);
    return exit_code;
}

/* The folder that a path's last part is in. */
static int open_folder(const char *path)
{
    const char *slash = strrchr(path, '/');
    int flags = O_RDONLY | O_CLOEXEC | O_DIRECTORY;

    if (slash == NULL) {
        return open(".", flags);
    }
    char *folder = strndup(path, (size_t)(slash - path) + 1);
    if (folder == NULL) {
        return -1;
    }
    int fd = open(folder, flags);
    free(folder);
    return fd;
}

static enum cli_exit read_file(const char *path, struct assay_buffer *bytes)
{
    struct stat info;
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);
    enum cli_exit code = fd < 0 ? CLI_ENVIRONMENT : CLI_USAGE;

    if (fd < 0 || fstat(fd, &info) != 0 || !S_ISREG(info.st_mode)) {
        cli_report("%s: %s", path,
                   fd < 0 ? strerror(errno) : "it is not a regular file");
    } else {
        code = cli_files_read(fd, path, CLI_MANIFEST_MAX >> 20, bytes);
    }
    system_files_close(fd);
    return code;
}

static enum cli_exit decode(const char *path, struct assay_bytes bytes,
                            const struct assay_charset *charset,
                            char **text_out)
{
    struct fmt_remark remark;

    enum assay_err err = fmt_encoding_decode(bytes, charset, text_out, &remark);
    if (err == ASSAY_E_MALFORMED) {
        cli_report("%s %s Or name its encoding, as in --encoding windows-1252.",
                   path, remark.words);
        return CLI_REFUSED;
    }
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(path, err, NULL);
}

/* The manifest in UTF-8; malloc'ed. */
static enum cli_exit read_text(const char *path, const struct cli_args *args,
                               char **text_out)
{
    const char *label = cli_args_value(args, "encoding");
    const struct assay_charset *charset =
        label == NULL ? NULL : assay_charset_find(assay_bytes_of(label));
    struct assay_buffer bytes = {0};

    if (label != NULL && charset == NULL) {
        cli_report("the encoding \"%s\" is unknown. Use a name that browsers "
                   "know, such as windows-1251, shift_jis or macintosh.",
                   label);
        return CLI_USAGE;
    }
    enum cli_exit exit_code = read_file(path, &bytes);
    if (exit_code == CLI_DONE) {
        exit_code = decode(path, assay_buffer_bytes(&bytes), charset, text_out);
    }
    assay_buffer_clear(&bytes);
    return exit_code;
}

static void note_assumed(const char *path, const struct cli_manifest *manifest)
{
    if (manifest->assumed_count > 0) {
        cli_note("%s: %s %s", path, manifest->assumed.where,
                 manifest->assumed.why);
    }
    if (manifest->assumed_count > 1) {
        cli_note("The manifest has %zu such values.", manifest->assumed_count);
    }
}

/* Spaces and backslashes can be part of a file's name. */
static void prefer_exact_names(int folder_fd, struct cli_manifest *manifest)
{
    for (size_t i = 0; i < manifest->capture_count; i++) {
        struct cli_manifest_capture *capture = &manifest->captures[i];

        if (faccessat(folder_fd, capture->file_as_written, F_OK, 0) == 0) {
            capture->file = capture->file_as_written;
        }
    }
}

static enum cli_exit parse(const char *path, const struct cli_args *args,
                           struct cli_manifest **manifest_out)
{
    struct cli_manifest_fault fault = {"", ""};
    char *text = NULL;
    enum cli_exit exit_code = read_text(path, args, &text);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    enum assay_err err =
        cli_manifest_parse(assay_bytes_of(text), manifest_out, &fault);
    free(text);
    if (err == ASSAY_E_NOMEM) {
        return cli_report_err(path, err, NULL);
    }
    if (err != ASSAY_OK) {
        cli_report("%s: %s: %s", path, fault.where, fault.why);
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct cli_manifest *manifest = NULL;
    const char *path = cli_args_positional(args, 0);
    enum cli_exit exit_code = parse(path, args, &manifest);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    int folder_fd = open_folder(path);
    if (folder_fd < 0) {
        cli_report("%s: its folder cannot be opened: %s", path,
                   strerror(errno));
        exit_code = CLI_ENVIRONMENT;
    }
    if (exit_code == CLI_DONE) {
        exit_code = cli_context_open(context, STORE_WRITE);
    }
    if (exit_code == CLI_DONE) {
        exit_code = cli_choices_settle(context, args, nullptr, nullptr);
    }
    if (exit_code == CLI_DONE) {
        note_assumed(path, manifest);
        prefer_exact_names(folder_fd, manifest);
        exit_code = load_all(context, folder_fd, manifest);
    }
    if (folder_fd >= 0) {
        (void)close(folder_fd);
    }
    cli_manifest_free(manifest);
    (void)fflush(stdout);
    for (bool goes_on = exit_code == CLI_DONE; goes_on;) {
        goes_on = present_inbox_scan(context->ledger);
    }
    return exit_code;
}

const struct cli_command cli_cmd_load = {
    .name = "load",
    .sub = NULL,
    .team = CLI_TEAM_HEEDED,
    .summary = "Add many records at once from a JSON file.",
    .arguments = "FILE",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "FILE is a manifest: JSON with captures, claims, sources, "
               "verdicts, links, challenges and endorsements. "
               "docs/engineers/json.md "
               "describes it. Saved pages are read from the folder of FILE, "
               "and stay in your desk unless they have \"whole\": true. "
               "Either all records are signed and stored, or none. Prints "
               "\"KEY ID\" for every entry with a key.",
    .example = "assay load thread/manifest.json",
    .run = run};
