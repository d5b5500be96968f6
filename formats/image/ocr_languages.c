/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Up to ten languages are used at once. If more are installed, the picture's
 * main script decides: five of its languages are used, then English and the
 * commonest other scripts. A package such as tesseract-ocr-script-latn covers
 * more of one script.
 */
#include "ocr_languages.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define FOLDER "/usr/share/tesseract-ocr/5/tessdata/"

/* A model for a whole script comes first, then the most widely read languages.
 * English is last: it is always there, and would drop the others' accents. */
static const struct {
    const char *script;
    const char *languages;
} scripts[] = {
    {"Latin", "Latin spa fra por deu ind tur ita vie pol swa fil msa nld ron "
              "ces hun swe dan nor fin hrv bos srp_latn slk slv sqi lit lav "
              "est cat eus glg aze uzb afr yor hat isl gle cym mlt eng"},
    {"Arabic", "Arabic ara fas urd pus snd uig"},
    {"Cyrillic", "Cyrillic rus ukr bul srp bel mkd kaz kir mon tgk"},
    {"Devanagari", "Devanagari hin mar nep"},
    {"Han", "HanS HanT chi_sim chi_tra jpn"},
    {"Bengali", "Bengali ben asm"},
    {"Japanese Katakana Hiragana", "Japanese jpn"},
    {"Korean Hangul", "Hangul kor"},
    {"Thai", "Thai tha"},
    {"Tamil", "Tamil tam"},
    {"Telugu", "Telugu tel"},
    {"Greek", "Greek ell"},
    {"Hebrew", "Hebrew heb yid"},
    {"Kannada", "Kannada kan"},
    {"Malayalam", "Malayalam mal"},
    {"Gujarati", "Gujarati guj"},
    {"Gurmukhi", "Gurmukhi pan"},
    {"Oriya", "Oriya ori"},
    {"Sinhala", "Sinhala sin"},
    {"Myanmar", "Myanmar mya"},
    {"Khmer", "Khmer khm"},
    {"Lao", "Lao lao"},
    {"Ethiopic", "Ethiopic amh tir"},
    {"Georgian", "Georgian kat"},
    {"Armenian", "Armenian hye"},
};

#define SCRIPT_COUNT (sizeof(scripts) / sizeof(scripts[0]))

static bool has_word(const char *words, const char *word)
{
    const size_t len = strlen(word);

    for (; *words != '\0'; words += strspn(words, " +")) {
        const size_t word_len = strcspn(words, " +");

        if (word_len == len && memcmp(words, word, len) == 0) {
            return true;
        }
        words += word_len;
    }
    return false;
}

/* Adds those that are installed, until the list has count_max. */
static void add(struct fmt_ocr_list *list, const char *languages,
                size_t count_max)
{
    while (*languages != '\0' && list->count < count_max) {
        const size_t len = strlen(list->names);
        char name[sizeof("Devanagari")];
        char path[sizeof(FOLDER ".traineddata") + sizeof(name)];

        (void)snprintf(name, sizeof(name), "%.*s", (int)strcspn(languages, " "),
                       languages);
        (void)snprintf(path, sizeof(path), FOLDER "%s.traineddata", name);
        if (access(path, R_OK) == 0 && !has_word(list->names, name)) {
            (void)snprintf(list->names + len, sizeof(list->names) - len, "%s%s",
                           list->count++ > 0 ? "+" : "", name);
        }
        languages += strlen(name);
        languages += strspn(languages, " ");
    }
}

struct fmt_ocr_list fmt_ocr_installed(void)
{
    struct fmt_ocr_list list = {.count = 0};

    for (size_t i = 0; i < SCRIPT_COUNT; i++) {
        add(&list, scripts[i].languages, SIZE_MAX);
    }
    return list;
}

struct fmt_ocr_list fmt_ocr_for_script(const char *script)
{
    struct fmt_ocr_list list = {.count = 0};

    for (size_t i = 0; i < SCRIPT_COUNT; i++) {
        if (has_word(scripts[i].script, script)) {
            add(&list, scripts[i].languages, FMT_OCR_LANGUAGES_MAX / 2);
        }
    }
    add(&list, "eng", FMT_OCR_LANGUAGES_MAX);
    /* An app's English buttons can outweigh a post in another script. */
    for (size_t i = 1; i < SCRIPT_COUNT && list.count < FMT_OCR_LANGUAGES_MAX;
         i++) {
        add(&list, scripts[i].languages, list.count + 1);
    }
    return list;
}
