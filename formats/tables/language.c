/* SPDX-License-Identifier: Apache-2.0 */
#include "language.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/url/split.h"

#include <unictype.h>

/* Fewer letters may be a name or an abbreviation. */
#define LETTERS_MIN 8
/* A text has at least this part of its letters in its language's script. */
#define OWN_SHARE 10
#define WORD_MAX 12
#define ENGLISH_MIN 3

/* In all lists, a space stands before and after each word. A language may be
 * written in several scripts; one that is not here may be in any. */
static const struct {
    const char *script;
    const char *tags;
} scripts[] = {
    {"Latin", " af az bs ca cs cy da de en eo es et eu fi fil fr ga gl ha hr "
              "ht hu id ig is it kk ku lb lt lv mg ms mt nb nl nn no om pl pt "
              "ro rw sk sl sn so sq sr sv sw tk tl tr uz vi wo xh yo zu "},
    {"Cyrillic", " az be bg bs kk ky mk mn ru sr tg tk uk uz "},
    {"Arabic", " ar az ckb fa ha ku ms pa ps sd ug ur "},
    {"Devanagari", " hi mr ne sd "},
    {"Bengali", " as bn "},
    {"Han", " ja ko yue zh "},
    {"Hiragana", " ja "},
    {"Katakana", " ja "},
    {"Hangul", " ko "},
    {"Greek", " el "},
    {"Hebrew", " he yi "},
    {"Armenian", " hy "},
    {"Georgian", " ka "},
    {"Ethiopic", " am ti "},
    {"Gujarati", " gu "},
    {"Gurmukhi", " pa "},
    {"Kannada", " kn "},
    {"Malayalam", " ml "},
    {"Oriya", " or "},
    {"Sinhala", " si "},
    {"Tamil", " ta "},
    {"Telugu", " te "},
    {"Thai", " th "},
    {"Lao", " lo "},
    {"Khmer", " km "},
    {"Myanmar", " my "},
    {"Mongolian", " mn "},
};

static const char only_english[] =
    " the and that this these those with from have been were which their "
    "they there would should could about after because against into than it "
    "its his she you your not does did says said shows show showing claims "
    "people during being can will due using what when how only new ";

/* Other languages have these words, too. */
static const char also_english[] =
    " an are as at be by for had has he in is of on or to was ";

static const char never_english[] =
    " de del la las el los que en un una por con para se es y su al da das dos "
    "em um uma com na ao foi le les des du est et une dans pour sur qui au der "
    "und ist nicht ein eine mit von zu im auf il di che della sono non gli het "
    "een van niet zijn voor op og er av att och som ikke w z nie jest je za od "
    "sa si ja ei az egy bir ve bu ile yang dan dari untuk ini ang ng mga ay ya "
    "wa kwa ni cu ";

struct counts {
    size_t letters;
    size_t own_letters;
    size_t sure;    /* Words that only English has. */
    size_t shared;  /* Words that English has among others. */
    size_t foreign; /* Words that English lacks. */
};

static bool is_listed(const char *list, struct assay_bytes word)
{
    char key[WORD_MAX + sizeof("  ")] = " ";

    if (word.len == 0 || word.len > WORD_MAX) {
        return false;
    }
    for (size_t i = 0; i < word.len; i++) {
        key[i + 1] = (char)assay_ascii_lower(word.data[i]);
    }
    key[word.len + 1] = ' ';
    return strstr(list, key) != NULL;
}

/* A bit for each entry of scripts; 0 if any script will do. */
static uint32_t scripts_of(struct assay_bytes tag)
{
    const size_t script_len = 4;
    const struct assay_bytes language = store_url_cut(&tag, "-_");
    uint32_t bits = 0;

    if (store_url_cut(&tag, "-_").len == script_len &&
        !assay_ascii_is(language, "zh")) {
        return 0;
    }
    for (size_t i = 0; i < sizeof(scripts) / sizeof(scripts[0]); i++) {
        bits |= (uint32_t)is_listed(scripts[i].tags, language) << i;
    }
    return bits;
}

static bool is_in_scripts(uint32_t c, uint32_t bits)
{
    const uc_script_t *script = uc_script(c);

    for (size_t i = 0; script != NULL && bits >> i != 0; i++) {
        if ((bits >> i & 1) != 0 &&
            strcmp(script->name, scripts[i].script) == 0) {
            return true;
        }
    }
    return false;
}

static bool is_capital(int byte)
{
    return byte >= 'A' && byte <= 'Z';
}

static void count_word(struct assay_bytes word, struct counts *counts)
{
    /* Words with one capital are often names, from any language. */
    const bool is_plain = !is_capital(assay_ascii_at(word, 0)) ||
                          is_capital(assay_ascii_at(word, 1));
    bool is_ascii = true;

    for (size_t i = 0; i < word.len; i++) {
        is_ascii &= word.data[i] < 0x80;
    }
    if (is_listed(only_english, word)) {
        counts->sure += is_plain;
        counts->shared += !is_plain;
    } else if (is_listed(also_english, word)) {
        counts->shared++;
    } else if (is_plain) {
        counts->foreign += !is_ascii || is_listed(never_english, word);
    }
}

static struct counts count(struct assay_bytes text, uint32_t bits)
{
    struct counts counts = {0};
    size_t begin = 0;

    for (size_t pos = 0; pos < text.len;) {
        const size_t end = pos;

        if (store_url_begins(text, pos)) {
            begin = pos = assay_ascii_until(text, pos, " \n");
            continue;
        }
        const uint32_t c = assay_text_next(text, &pos);
        if (uc_is_alpha(c) && !uc_is_general_category(c, UC_NUMBER)) {
            counts.letters++;
            counts.own_letters += is_in_scripts(c, bits);
        } else {
            count_word(assay_ascii_slice(text, begin, end), &counts);
            begin = pos;
        }
    }
    count_word(assay_ascii_slice(text, begin, text.len), &counts);
    return counts;
}

bool fmt_language_fits(struct assay_bytes text, struct assay_bytes tag)
{
    const uint32_t bits = scripts_of(tag);
    const struct counts counts = count(text, bits);
    const struct assay_bytes language = store_url_cut(&tag, "-_");
    /* These languages have most of the shared words. */
    const bool is_near = is_listed(" af da de nb nl nn no sv ", language);
    const size_t english =
        is_near && counts.sure == 0 ? 0 : 2 * counts.sure + counts.shared;

    if (bits != 0 && counts.letters >= LETTERS_MIN &&
        counts.own_letters * OWN_SHARE < counts.letters) {
        return false;
    }
    /* Pidgins and creoles have English words of their own. */
    return language.len == 0 ||
           is_listed(" en pcm jam sco mul und ", language) ||
           english < ENGLISH_MIN + 4 * counts.foreign;
}
