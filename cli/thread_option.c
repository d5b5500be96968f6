/* SPDX-License-Identifier: Apache-2.0 */
#include "thread_option.h"

#include "formats/text/shell.h"
#include "present/desk/notes.h"
#include "protocol/reading/ascii.h"
#include "report.h"
#include "store/refs.h"
#include "store/teams/rooms.h"
#include "store/url/split.h"
#include "system/files.h"
#include "terminal/term.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static enum cli_exit hash_file(const char *path,
                               uint8_t sha256_out[ASSAY_HASH_SIZE])
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY);
    struct assay_buffer bytes = {};
    struct stat info;

    if (fd < 0 || (fstat(fd, &info) == 0 && S_ISDIR(info.st_mode))) {
        cli_report("%s: %s. Give a file, a capture's id, or a web address that "
                   "begins with https:// or http://.",
                   path, strerror(fd < 0 ? errno : EISDIR));
        system_files_close(fd);
        return CLI_ENVIRONMENT;
    }
    const enum assay_err err =
        system_files_load(fd, ASSAY_CAPTURE_MAX, -1, &bytes);

    system_files_close(fd);
    assay_hash(assay_buffer_bytes(&bytes), sha256_out);
    assay_buffer_clear(&bytes);
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(path, err, nullptr);
}

enum cli_exit cli_thread_desk(struct cli_context *context,
                              struct store_view *view,
                              const struct assay_id *team,
                              struct present_desk *desk_out)
{
    *desk_out = (struct present_desk){.ledger = context->ledger,
                                      .now_s = context->now_s,
                                      .view = view,
                                      .unmasked = view};
    const enum cli_exit code = cli_context_counted(
        context, view, &desk_out->counted.ids, &desk_out->counted.count);

    team = team != nullptr ? team : cli_context_desk(context);
    if (team != nullptr) {
        desk_out->team = *team;
    }
    return code;
}

enum cli_exit cli_thread_work(const struct cli_context *context,
                              const struct present_desk *desk, const char *name,
                              const uint8_t *sha256,
                              struct present_thread_work *work_out)
{
    struct present_thread_name known = {};
    struct assay_id id;
    enum cli_exit code = CLI_DONE;

    *work_out = (struct present_thread_work){};
    if (store_url_begins(assay_bytes_of(name), 0)) {
        known.url = assay_bytes_of(name);
    } else if (cli_thread_is_id(name)) {
        known.capture = &id;
        code = cli_context_record(desk->view, name, ASSAY_KIND_CAPTURE, &id);
    } else {
        known.sha256 = sha256 != nullptr ? sha256 : id.hash;
        code = sha256 != nullptr ? CLI_DONE : hash_file(name, id.hash);
    }
    return code == CLI_DONE
               ? cli_context_err(
                     context, present_thread_work_find(desk, known, work_out))
               : code;
}

enum cli_exit cli_thread_find(struct cli_context *context,
                              struct store_view *view, const char *name,
                              const struct assay_id *team,
                              struct present_thread_work *work_out)
{
    struct present_desk desk;
    enum cli_exit code = cli_thread_desk(context, view, team, &desk);

    *work_out = (struct present_thread_work){};
    if (code == CLI_DONE) {
        code = cli_thread_work(context, &desk, name, nullptr, work_out);
    }
    if (code == CLI_DONE && !work_out->is_saved && work_out->count == 0) {
        cli_report("no check quotes %s%s. For the saved threads, see: assay "
                   "list captures",
                   name,
                   access(name, F_OK) == 0 ? ", or the file has changed since"
                                           : "");
        code = CLI_NO;
    }
    store_teams_clear(&desk.counted);
    return code;
}

bool cli_thread_is_id(const char *name)
{
    return assay_ascii_has(assay_bytes_of(name), 0, "capture1") &&
           access(name, F_OK) != 0;
}

/* The address that an admin has set in the desk app comes before the nodes'. */
static void add_room(struct store_view *view, const struct assay_id *team,
                     struct assay_buffer *room)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(view, team, ASSAY_KIND_NOTE, &lsn, &row) ==
           ASSAY_OK) {
        json_t *value = present_note_value(view, team, "room", &row);
        const struct assay_bytes url = fmt_doc_text(value, "url");

        room->len = value != nullptr ? 0 : room->len;
        if (store_url_begins(url, 0)) {
            assay_buffer_add(room, url);
        }
        json_decref(value);
    }
    if (room->len == 0 && store_room_find(view, team, room) == ASSAY_OK &&
        room->len > 0) {
        room->len--; /* Its final zero. */
    }
}

bool cli_thread_link(struct store_view *view, const struct assay_id *team,
                     const struct present_thread_work *work,
                     struct assay_buffer *link)
{
    char id[ASSAY_ID_TEXT_MAX];

    if (team != nullptr) {
        add_room(view, team, link);
    }
    const bool has_room = link->len > 0;

    if (!has_room || link->data[link->len - 1] != '/') {
        assay_buffer_add(link, assay_bytes_of("/"));
    }
    assay_id_format(ASSAY_ID_CAPTURE, work->page.hash, id);
    assay_buffer_add(link, assay_bytes_of("thread/"));
    assay_buffer_add(link, assay_bytes_of(id));
    assay_buffer_add(link, assay_bytes_of("/"));
    return has_room;
}

void cli_thread_link_print(struct store_view *view, const struct assay_id *team,
                           const struct present_thread_work *work,
                           const char *name)
{
    struct assay_buffer link = {};
    struct cli_term term;

    if (!work->has_page) {
        return;
    }
    if (!cli_thread_link(view, team, work, &link) && work->is_page_public) {
        (void)fflush(stdout);
        cli_note("Your room has no public address: a node's setting [http] url "
                 "gives it one. To open the page here: assay open --thread %s",
                 fmt_shell_word(name).text);
    }
    cli_term_open(&term, stdout, nullptr);
    cli_unwrap(&term);
    cli_put(&term, CLI_PLAIN,
            work->is_page_public
                ? "The thread's page: "
                : "The thread's page, once a check is published: ");
    cli_put_text(&term, CLI_PLAIN, assay_buffer_bytes(&link), CLI_LINE);
    cli_end(&term);
    cli_term_close(&term);
    assay_buffer_clear(&link);
}
