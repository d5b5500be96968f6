/* SPDX-License-Identifier: Apache-2.0 */
#include "image_option.h"

#include "../interrupt.h"
#include "../render/json.h"
#include "../report.h"
#include "../terminal/term.h"
#include "formats/image/ocr.h"
#include "formats/image/picture.h"
#include "present/json/hits.h"
#include "search/similar/image_search.h"
#include "search/words/image_words.h"
#include "store/chain/picture.h"
#include "store/url/split.h"
#include "system/files.h"
#include "system/library.h"

#include <fcntl.h>
#include <strings.h>
#include <unistd.h>

static bool is_capture_id(const char *text)
{
    return strncmp(text, "capture1", strlen("capture1")) == 0 &&
           strpbrk(text, " ./") == NULL;
}

static bool is_named_like_picture(const char *text)
{
    static const char *const endings[] = {".jpg",  ".jpeg", ".png",  ".gif",
                                          ".webp", ".avif", ".heic", ".heif",
                                          ".tif",  ".tiff", ".bmp"};
    const char *ending = strrchr(text, '.');

    if (ending == NULL ||
        (strchr(text, ' ') != NULL && stat(text, &(struct stat){0}) != 0) ||
        store_url_begins(assay_bytes_of(text), 0) ||
        strncmp(text, "www.", strlen("www.")) == 0) {
        return false;
    }
    for (size_t i = 0; i < sizeof(endings) / sizeof(endings[0]); i++) {
        if (strcasecmp(ending, endings[i]) == 0) {
            return true;
        }
    }
    return false;
}

static bool begins_like_picture(const char *path)
{
    uint8_t head[16];
    size_t len = 0;
    const int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    enum assay_err err = system_files_read(fd, head, sizeof(head), &len);

    system_files_close(fd);
    return err == ASSAY_OK &&
           fmt_picture_type((struct assay_bytes){head, len}) != NULL;
}

static enum cli_exit report(const char *what, enum assay_err err)
{
    if (err == ASSAY_E_TRUNCATED) {
        cli_report("the picture's file is cut off. Get another copy of it.");
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_LIBRARY) {
        cli_report("the picture can't be read: %s.",
                   system_library_phrase(err));
        return CLI_ENVIRONMENT;
    }
    if (err == ASSAY_E_LIMIT && fmt_picture_failure() != SYSTEM_FAILURE_NONE) {
        cli_report("the picture can't be read. %s",
                   system_failure_message(fmt_picture_failure()));
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_MALFORMED || err == ASSAY_E_LIMIT) {
        cli_report(
            "the picture is damaged, too large, or an animated WebP. "
            "Save it again as a JPEG of up to 64 MiB and 120 megapixels.%s",
            fmt_picture_reason());
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_UNSAFE) {
        cli_report("this system cannot confine the decoder, so pictures are "
                   "not read. Use Linux with seccomp and Landlock.");
        return CLI_ENVIRONMENT;
    }
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(what, err, NULL);
}

static enum cli_exit take_file(const char *path, struct assay_buffer *file)
{
    enum assay_err err = system_files_load_path(path, ASSAY_CAPTURE_MAX, file);

    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("there is no file %s. Check its name and folder.", path);
        return CLI_ENVIRONMENT;
    }
    return report(path, err);
}

/* Reads a capture; of a saved page, its picture. *id is then the picture's. */
static enum assay_err read_capture(const struct cli_search *search,
                                   struct assay_id *id,
                                   struct assay_bytes *bytes_out)
{
    struct assay_capture capture;
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_view_by_id(search->view, id, &row);

    if (err == ASSAY_OK) {
        err = store_item_fill(search->view, &row, false, &item);
    }
    if (err == ASSAY_OK &&
        store_picture_find(search->view, &item, id) == ASSAY_OK) {
        err = store_view_by_id(search->view, id, &row);
    }
    if (err == ASSAY_OK) {
        err = row.record.body.data == NULL
                  ? ASSAY_E_NOT_FOUND
                  : assay_capture_read(row.record.body, &capture, NULL);
    }
    return err == ASSAY_OK ? store_captures_read(search->context->ledger,
                                                 capture.sha256, bytes_out)
                           : err;
}

static enum cli_exit take_capture(const struct cli_search *search,
                                  const char *text, struct assay_buffer *file,
                                  struct assay_id *id_out)
{
    struct assay_bytes bytes = ASSAY_BYTES_NONE;
    enum cli_exit code =
        cli_context_record(search->view, text, ASSAY_KIND_CAPTURE, id_out);

    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = read_capture(search, id_out, &bytes);
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("the saved copy is not here. See: assay show %s", text);
        return CLI_NO;
    }
    if (err == ASSAY_OK) {
        assay_buffer_add(file, bytes);
        store_captures_release(bytes);
        err = assay_buffer_err(file);
    }
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(text, err, NULL);
}

static enum cli_exit find(struct cli_search *search, struct assay_bytes file,
                          const struct assay_id *asked)
{
    const struct search_filter filter = {
        .view = search->view, .asker = &search->asker, .query = &search->query};
    struct search_copies copies = {0};
    struct cli_watch watch;

    if (fmt_picture_type(file) == NULL) {
        cli_report("that is not a JPEG, PNG, GIF, WebP, HEIC or AVIF picture. "
                   "Save it in "
                   "one of these formats.");
        return CLI_REFUSED;
    }
    cli_watch_begin(&watch, "pictures compared");
    enum assay_err err = search_copies_find(
        search->context->ledger, search->view, file, &watch.store, &copies);
    cli_watch_end(&watch);
    cli_interrupt_release();
    const enum cli_exit code = report("comparing pictures", err);
    if (copies.lacks_detail) {
        cli_note("The picture has too little detail. Only the very same file "
                 "can be found.");
    }
    if (code == CLI_DONE && copies.unread_count > 0) {
        cli_note("%zu saved picture%s not compared: not here, damaged, or in "
                 "another format.",
                 copies.unread_count,
                 copies.unread_count == 1 ? " was" : "s were");
    }
    if (code == CLI_DONE && copies.missing != NULL) {
        cli_note("Warning: %s.", copies.missing);
    }
    if (code == CLI_DONE && copies.other_text_count > 0) {
        cli_note("%zu saved picture%s the same layout, but other content.",
                 copies.other_text_count,
                 copies.other_text_count == 1 ? " has" : "s have");
    }
    err = code == CLI_DONE
              ? search_image_hits(&filter, &copies, asked, &search->hits)
              : ASSAY_OK;
    assay_buffer_clear(&copies.list);
    return err == ASSAY_OK ? code
                           : cli_report_err("reading the claims", err, NULL);
}

/* Whether it could be read. If not, the copies are still worth showing. */
static bool read_words(const struct cli_search *search, struct assay_bytes file,
                       struct assay_buffer *words_out)
{
    const enum assay_err err =
        search_image_words(search->context->ledger, file, words_out);

    if (err == ASSAY_E_NOT_FOUND) {
        cli_note("The text in the picture was not read. Install the package "
                 "tesseract-ocr.");
    } else if (err == ASSAY_E_LIBRARY) {
        cli_note("The text in the picture was not read: %s.",
                 system_library_phrase(err));
    } else if (err == ASSAY_E_UNSAFE) {
        cli_note("The text in the picture was not read. That needs Linux with "
                 "Landlock, and Tesseract in /usr/bin.");
    } else if (err == ASSAY_E_IO) {
        cli_note("The text in the picture was not read: Tesseract has failed. "
                 "Check its language files with: tesseract --list-langs");
    } else if (err != ASSAY_OK) {
        cli_note("The text in the picture was not read: the picture is damaged "
                 "or too large. Try a screenshot of it.");
    }
    return err == ASSAY_OK;
}

static enum cli_exit add_similar(struct cli_search *search)
{
    struct search_hits *copies = search->hits;

    search->hits = NULL;
    search->query.words = assay_buffer_bytes(&search->words);
    search->query.is_joined_once = true;
    const enum cli_exit code = cli_search_run(search, CLI_FIND_SIMILAR);
    if (code == CLI_DONE) {
        search_image_add_hits(&search->query, search->hits, copies);
    }
    search_hits_free(search->hits);
    search->hits = copies;
    return code;
}

static json_t *words_json(struct fmt_doc *doc, struct assay_bytes words)
{
    static const char *const edges[] = {"left", "top", "right", "bottom"};
    json_t *list = fmt_doc_list(doc);
    struct fmt_ocr_word word;

    while (fmt_ocr_next(&words, &word)) {
        json_t *object = fmt_doc_object(doc);

        fmt_doc_put(doc, object, "gap", json_string(word.gap));
        fmt_doc_put_text(doc, object, "text", word.text);
        for (size_t i = 0; i < 4; i++) {
            fmt_doc_put_number(doc, object, edges[i], word.box[i]);
        }
        fmt_doc_add(doc, list, object);
    }
    return list;
}

/* words is NULL if they were not read. */
static enum cli_exit print_json(const struct cli_search *search,
                                const struct assay_buffer *words)
{
    json_t *document = present_json_hits(search->view, search->hits);
    struct fmt_doc doc = {document == NULL};

    if (words != NULL) {
        json_t *picture = fmt_doc_object(&doc);

        fmt_doc_put_text(&doc, picture, "text", search->query.words);
        fmt_doc_put(&doc, picture, "words",
                    words_json(&doc, assay_buffer_bytes(words)));
        fmt_doc_put(&doc, document, "picture", picture);
    }
    const enum cli_exit code = cli_doc_print(&doc, document);
    return code == CLI_DONE && search->hits->count == 0 ? CLI_NO : code;
}

static enum cli_exit print(const struct cli_search *search, bool is_read)
{
    struct cli_term term;

    if (is_read && search_hits_count_strong(search->hits) == 0) {
        cli_note("Text is read only in the languages whose packages are "
                 "installed, such as tesseract-ocr-ara or tesseract-ocr-rus.");
    }
    if (search->query.words.len == 0) {
        return cli_search_print(search, "No saved picture is like this one.");
    }
    cli_term_open(&term, stdout, NULL);
    cli_put(&term, CLI_DIM, "Read in the picture, perhaps with mistakes: ");
    cli_put_text(&term, CLI_PLAIN, search->query.words, CLI_LINE);
    cli_end(&term);
    if (search->hits->count > 0) {
        cli_gap_line(&term);
    }
    cli_term_close(&term);
    return cli_search_print(
        search,
        "No saved picture is like this one, and no claim like its text.");
}

static enum cli_exit find_by_text(struct cli_search *search,
                                  struct assay_bytes file)
{
    struct assay_buffer words = {0};
    const bool is_read = read_words(search, file, &words);

    fmt_ocr_text(assay_buffer_bytes(&words), &search->words);
    enum cli_exit code = search->words.len > 0 ? add_similar(search) : CLI_DONE;
    if (code == CLI_DONE) {
        code = search->context->json
                   ? print_json(search, is_read ? &words : NULL)
                   : print(search, is_read);
    }
    assay_buffer_clear(&words);
    return code;
}

bool cli_image_is_meant(const char *text)
{
    return is_capture_id(text) || is_named_like_picture(text) ||
           begins_like_picture(text);
}

enum cli_exit cli_image_find(struct cli_search *search, const char *text)
{
    struct assay_buffer file = {0};
    struct assay_id asked = {{0}};
    enum cli_exit code = is_capture_id(text)
                             ? take_capture(search, text, &file, &asked)
                             : take_file(text, &file);

    if (code == CLI_DONE) {
        code = find(search, assay_buffer_bytes(&file), &asked);
    }
    if (code == CLI_DONE) {
        code = find_by_text(search, assay_buffer_bytes(&file));
    }
    assay_buffer_clear(&file);
    return code;
}
