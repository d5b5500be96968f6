/* SPDX-License-Identifier: Apache-2.0 */
#include "ocr.h"

#include "container.h"
#include "ocr_languages.h"
#include "picture.h"
#include "system/sandbox.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistr.h>

/* A screenshot takes about a second. */
#define TIME_MAX_S 20
#define SCRIPT_TIME_MAX_S 5

/* A long screenshot keeps its size, and a camera's photo is reduced. */
#define SMALL_PIXELS_MAX 8000000U
#define PHOTO_SIDE 2400

/* Some pages of print, and less than a search takes as its text. */
#define WORDS_LEN_MAX 16000

/* Confidence, in percent. Leaves and waves give short, doubtful words. So a
 * line counts if half of its bytes are in sure words, and a picture if it has
 * SURE_LEN_MIN bytes in sure words that are not short. */
#define CONFIDENCE_MIN 30
#define CONFIDENCE_SURE 75
#define SURE_LEN_MIN 10
#define SHORT_LEN 2

/* The columns of Tesseract's table, before the text. */
enum { LEVEL, LEFT = 6, TOP, WIDTH, HEIGHT, CONFIDENCE, COLUMNS };
enum { LEVEL_PAGE = 1, LEVEL_WORD = 5 };

enum gap { GAP_NONE, GAP_SPACE, GAP_LINE, GAPS };

/* What precedes the bytes of each word. */
struct head {
    uint16_t box[4];
    uint8_t gap;
    uint8_t len;
};

struct row {
    long numbers[COLUMNS];
    struct assay_bytes text;
};

struct line {
    size_t begin; /* In the words. */
    size_t len;
    size_t sure_len;
    size_t long_len;  /* Of the sure words that are not short. */
    bool is_unspaced; /* Its last word is. */
};

struct reading {
    struct assay_buffer words;
    struct row page;
    struct line line;
    size_t long_len;
};

/* The output ends with a zero. */
static enum assay_err run(struct assay_bytes jpeg, const char *languages,
                          struct system_output *result)
{
    const bool asks_script = strcmp(languages, "osd") == 0;
    const char *const argv[] = {"tesseract",
                                "-",
                                "-",
                                "-l",
                                languages,
                                "--psm",
                                asks_script ? "0" : "3",
                                "-c",
                                asks_script ? "min_characters_to_try=10"
                                            : "tessedit_create_tsv=1",
                                NULL};
    const enum assay_err err = system_sandbox_run(
        argv, jpeg, asks_script ? SCRIPT_TIME_MAX_S : TIME_MAX_S, result);
    assay_buffer_add_byte(&result->output, 0);
    return err == ASSAY_OK ? assay_buffer_err(&result->output) : err;
}

static struct fmt_ocr_list languages_for(struct assay_bytes jpeg)
{
    static const char label[] = "Script: ";
    struct system_output result = {0};
    char script[32] = "Latin";
    const char *found = run(jpeg, "osd", &result) == ASSAY_OK
                            ? strstr((const char *)result.output.data, label)
                            : NULL;

    if (found != NULL) {
        found += strlen(label);
        (void)snprintf(script, sizeof(script), "%.*s",
                       (int)strcspn(found, "\n"), found);
    }
    system_output_clear(&result);
    return fmt_ocr_for_script(script);
}

/* Returns the start of the next row. */
static const char *read_row(const char *at, struct row *row_out)
{
    const char *end = at + strcspn(at, "\n");

    for (size_t i = 0; i < COLUMNS; i++) {
        const long number = at < end ? strtol(at, NULL, 10) : 0;

        row_out->numbers[i] = number < 0 || number > UINT16_MAX ? 0 : number;
        at += strcspn(at, "\t\n");
        at += at < end;
    }
    at += strspn(at, " ");
    row_out->text =
        (struct assay_bytes){(const uint8_t *)at, (size_t)(end - at)};
    return *end == '\0' ? end : end + 1;
}

static uint16_t share_of(long pixels, long side)
{
    return (uint16_t)(side > 0 && pixels < side ? pixels * FMT_OCR_SIDE / side
                                                : FMT_OCR_SIDE);
}

/* Tesseract cuts Thai, Lao, Chinese and Japanese into pieces. */
static bool is_unspaced(struct assay_bytes word)
{
    ucs4_t first = 0;

    (void)u8_mbtouc(&first, word.data, word.len);
    return (first >= 0x0e00 && first <= 0x0eff) ||
           (first >= 0x3000 && first <= 0x9fff) ||
           (first >= 0xff00 && first <= 0xff9f);
}

static enum gap gap_before(const struct reading *reading,
                           struct assay_bytes word)
{
    if (reading->words.len == reading->line.begin) {
        return reading->words.len == 0 ? GAP_NONE : GAP_LINE;
    }
    return reading->line.is_unspaced && is_unspaced(word) ? GAP_NONE
                                                          : GAP_SPACE;
}

static void take_word(struct reading *reading, const struct row *row)
{
    const long *at = row->numbers;
    const long *page = reading->page.numbers;
    const size_t len = row->text.len;
    struct line *line = &reading->line;

    line->len += len;
    if (at[CONFIDENCE] < CONFIDENCE_MIN || len == 0 || len > UINT8_MAX ||
        reading->words.len + len > WORDS_LEN_MAX ||
        u8_check(row->text.data, len) != NULL) {
        return;
    }
    const struct head head = {{share_of(at[LEFT], page[WIDTH]),
                               share_of(at[TOP], page[HEIGHT]),
                               share_of(at[LEFT] + at[WIDTH], page[WIDTH]),
                               share_of(at[TOP] + at[HEIGHT], page[HEIGHT])},
                              (uint8_t)gap_before(reading, row->text),
                              (uint8_t)len};
    assay_buffer_add(
        &reading->words,
        (struct assay_bytes){(const uint8_t *)&head, sizeof(head)});
    assay_buffer_add(&reading->words, row->text);
    line->is_unspaced = is_unspaced(row->text);
    if (at[CONFIDENCE] >= CONFIDENCE_SURE) {
        line->sure_len += len;
        line->long_len += len > SHORT_LEN ? len : 0;
    }
}

static void end_line(struct reading *reading)
{
    const struct line *line = &reading->line;

    if (line->sure_len >= SHORT_LEN && 2 * line->sure_len >= line->len) {
        reading->long_len += line->long_len;
    } else {
        reading->words.len = line->begin;
    }
    reading->line = (struct line){.begin = reading->words.len};
}

static void take_table(const char *table, struct assay_buffer *words_out)
{
    struct reading reading = {.long_len = 0};
    struct row row;

    while (*table != '\0') {
        table = read_row(table, &row);
        if (row.numbers[LEVEL] == LEVEL_WORD) {
            take_word(&reading, &row);
        } else if (row.numbers[LEVEL] == LEVEL_PAGE) {
            reading.page = row;
        } else {
            end_line(&reading);
        }
    }
    end_line(&reading);
    if (reading.long_len >= SURE_LEN_MIN) {
        assay_buffer_add(words_out, assay_buffer_bytes(&reading.words));
    }
    assay_buffer_clear_for(&reading.words, words_out);
}

static unsigned side_for(struct assay_bytes file)
{
    const char *type = fmt_picture_type(file);
    const uint64_t count =
        type == NULL ? 0 : fmt_container_read(file, type).pixel_count;

    return count > 0 && count <= SMALL_PIXELS_MAX ? FMT_PICTURE_SIDE_MAX
                                                  : PHOTO_SIDE;
}

uint32_t fmt_ocr_languages(void)
{
    char program[PATH_MAX];
    uint32_t hash = 0;

    if (!system_program_find("tesseract", program)) {
        return 0;
    }
    const struct fmt_ocr_list list = fmt_ocr_installed();
    for (const char *at = list.names; *at != '\0'; at++) {
        hash = (uint32_t)(((uint64_t)hash * 257 + (uint8_t)*at) % INT32_MAX);
    }
    return list.count == 0 ? 0 : hash + 1;
}

enum assay_err fmt_ocr_read(struct assay_bytes file,
                            struct assay_buffer *words_out)
{
    const struct fmt_picture_options options = {.side_max = side_for(file)};
    struct fmt_ocr_list languages = fmt_ocr_installed();
    struct system_output result = {0};
    struct assay_buffer drawn = {0};
    enum assay_err err = languages.count == 0
                             ? ASSAY_E_NOT_FOUND
                             : fmt_picture_redraw(file, &options, &drawn);

    if (err == ASSAY_OK && languages.count > FMT_OCR_LANGUAGES_MAX) {
        languages = languages_for(assay_buffer_bytes(&drawn));
    }
    if (err == ASSAY_OK) {
        err = run(assay_buffer_bytes(&drawn), languages.names, &result);
        /* We have drawn this picture, so the fault is Tesseract's. */
        err = err == ASSAY_E_MALFORMED ? ASSAY_E_IO : err;
    }
    if (err == ASSAY_OK) {
        take_table((const char *)result.output.data, words_out);
        err = assay_buffer_err(words_out);
    }
    system_output_clear(&result);
    assay_buffer_clear(&drawn);
    return err;
}

bool fmt_ocr_next(struct assay_bytes *words, struct fmt_ocr_word *word_out)
{
    static const char *const gaps[GAPS] = {"", " ", "\n"};
    struct head head;

    if (words->len < sizeof(head)) {
        return false;
    }
    memcpy(&head, words->data, sizeof(head));
    const size_t len = sizeof(head) + head.len;
    if (len > words->len || head.gap >= GAPS) {
        return false;
    }
    word_out->text = (struct assay_bytes){words->data + sizeof(head), head.len};
    word_out->gap = gaps[head.gap];
    memcpy(word_out->box, head.box, sizeof(head.box));
    *words = (struct assay_bytes){words->data + len, words->len - len};
    return true;
}

void fmt_ocr_text(struct assay_bytes words, struct assay_buffer *text_out)
{
    struct fmt_ocr_word word;

    while (fmt_ocr_next(&words, &word)) {
        assay_buffer_add(text_out, assay_bytes_of(word.gap));
        assay_buffer_add(text_out, word.text);
    }
}
