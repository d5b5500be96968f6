/* SPDX-License-Identifier: Apache-2.0 */
#include "telltale_words.h"

#include "formats/quote/fold.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/url/split.h"

#include <unictype.h>

/* Values in a list. */
enum { PHRASE = 1, BEGINNING };

static const char *const lists[IMPORT_WORDS_COUNT] = {
    [IMPORT_WORDS_DENIAL] =
        "no|not|never|didn't|doesn't|don't|isn't|wasn't|aren't|weren't|hasn't|"
        "haven't|won't|cannot|can't|false|falsely|fake|hoax|old|doctored|"
        "edited|morphed|altered|misleading|unrelated|myth|rumour|rumor|"
        "nein|nicht|kein|keine|keinen|falsch|gefälscht|manipuliert|non|pas|"
        "faux|fausse|intox|infox|não|nunca|falso|falsa|falsos|falsas|bulo|"
        "boato|montagem|montaje|engañoso|enganoso|antigo|antiguo|bufala|niet|"
        "geen|nee|nep|nie|fałsz|není|nije|nisu|lažna|ikke|inte|nem|nu|değil|"
        "değildir|yanlış|sahte|tidak|bukan|hoaks|salah|keliru|hindi|"
        "không|не|нет|ні|фейк|неправда|δεν|όχι|ليس|ليست|وليس|وليست|لا|لم|لن|"
        "غير|زائف|زائفة|مفبرك|مفبركة|إشاعة|شائعة|خرافة|مضلل|قديم|قديمة|معدلة|"
        "نیست|نادرست|شایعه|نہیں|غلط|جعلی|לא|नहीं|फर्जी|गलत|झूठा|पुराना|पुरानी|"
        "नाही|না|নয়|ভুয়া|இல்லை|அல்ல|కాదు|不是|并非|並非|没有|沒有|不实|不實|错误|"
        "錯誤|谣言|謠言|誤り|ない|虚偽|아니다|거짓|ไม่|ปลอม",
    [IMPORT_WORDS_DEBUNKING] =
        "photo does not show|image does not show|video does not show|"
        "photos do not show|photo doesn't show|video doesn't show|"
        "falsely shared|falsely linked|falsely claimed|falsely attributed|"
        "shared as recent|with false claim|with misleading claim|"
        "with fake claim|Foto zeigt nicht|Video zeigt nicht|"
        "photo ne montre pas|vidéo ne montre pas|foto no muestra|"
        "video no muestra|es falso que|foto não mostra|vídeo não mostra|"
        "é falso que|foto non mostra|iddiası doğru değil|es un bulo que|passed "
        "off as|"
        "doctored photo|doctored image|doctored video|quote is fabricated",
    [IMPORT_WORDS_OPENING] =
        "no|fact check|false|fake|hoax|debunked|misleading|nein|Faktencheck|"
        "falsch|non|faux|não|falso|bulo|nee|nie|hayır|cek fakta|hoaks|нет|ні|"
        "фейк|όχι|फैक्ट चेक",
    [IMPORT_WORDS_ANNOUNCING] =
        "verified|verificado|vérifié|confirmed|comprovado|fato|사실",
    [IMPORT_WORDS_CONTRAST] =
        "but|however|although|though|except|only|until|aber|nur|mais|pero|mas|"
        "ma|maar|ale|ama|tapi|но|але|لكن|लेकिन|但",
    [IMPORT_WORDS_BYLINE] =
        "author|authors|byline|checker|factchecker|checked by|written by|"
        "writer|journalist|reporter|editor|reviewer|researcher|Autor|Autorin|"
        "Verfasser|Redakteur|auteur|journaliste|autora|periodista|jornalista|"
        "autore|yazar|penulis|автор|الكاتب|लेखक|作者",
    [IMPORT_WORDS_VAGUE] = "who|wer|qui|quién|quem|chi|kto",
    [IMPORT_WORDS_ANONYMOUS] =
        "social|media|multiple|various|several|many|unknown|anonymous|viral|"
        "user|users|post|posts|page|Facebook|FB|Twitter|X|WhatsApp|Instagram|"
        "TikTok|YouTube|Telegram|internet|website|websites|blog|bloggers|"
        "redes|réseaux|varios|vários|soziale|mehrere|unbekannt",
    [IMPORT_WORDS_FINISHED] =
        "published|publish|posted|ready|republished|archived|actualizado|"
        "atualizado|"
        "aktualisiert|public|live|online|done|final|finished|"
        "complete|"
        "completed|approved|checked|verified|corrected|updated|closed|ok|yes|"
        "true|veröffentlicht|fertig|erledigt|publié|publiée|terminé|publicado|"
        "publicada|concluído|pubblicato|gepubliceerd|opublikowany|yayında|"
        "yayınlandı|terbit|опубликовано|опубліковано|منشور|प्रकाशित|已发布|公開",
    [IMPORT_WORDS_UNFINISHED] =
        "draft|unpublished|not|no|non|nicht|não|sin|to|for|"
        "pending|progress|review|awaiting|waiting|hold|"
        "paused|private|internal|embargo|embargoed|scheduled|future|todo|to do|"
        "wip|tbc|tbd|idea|pitch|unstarted|assigned|editing|legal|rejected|"
        "killed|spiked|dropped|withdrawn|retracted|trash|deleted|Entwurf|"
        "in Arbeit|offen|unveröffentlicht|brouillon|en cours|borrador|"
        "pendiente|revisión|rascunho|pendente|andamento|revisão|bozza|concept|"
        "szkic|taslak|draf|черновик|чернетка|مسودة|मसौदा|草稿|下書き",
    [IMPORT_WORDS_WITHDRAWN] =
        "retracted|withdrawn|removed|deleted|trash|trashed|pulled|taken down|"
        "zurückgezogen|gelöscht|retiré|retirée|supprimé|retirado|retirada|"
        "eliminado|removido|ritirato|ingetrokken|wycofany|staženo|отозвано|"
        "撤回",
    [IMPORT_WORDS_DRAFTS] =
        "draft|drafts|do not publish|"
        "unpublished|in progress|pending|to do|todo|ideas|private|"
        "embargo|embargoed|rejected|Entwurf|Entwürfe|in Arbeit|brouillon|"
        "brouillons|en cours|borrador|borradores|pendientes|rascunho|rascunhos|"
        "bozze|taslaklar|черновики|مسودات|草稿|下書き",
};

static bool is_in_word(uint32_t c)
{
    return c == '\'' || c == 0x2019 ||
           uc_is_general_category_withtable(
               c, UC_CATEGORY_MASK_L | UC_CATEGORY_MASK_M | UC_CATEGORY_MASK_N);
}

size_t import_word_end(struct assay_bytes text, size_t pos)
{
    bool has_begun = false;

    while (pos < text.len) {
        const size_t before = pos;
        const uint32_t c = assay_text_next(text, &pos);

        if (has_begun && (!is_in_word(c) || fmt_is_unspaced(c))) {
            return before;
        }
        if (fmt_is_unspaced(c)) {
            return pos;
        }
        has_begun = is_in_word(c);
    }
    return pos;
}

static void put_phrase(struct fmt_dictionary *list, struct assay_bytes phrase)
{
    for (size_t end = import_word_end(phrase, 0); end < phrase.len;
         end = import_word_end(phrase, end)) {
        const struct assay_bytes beginning = assay_ascii_slice(phrase, 0, end);

        if (fmt_dictionary_find(list, beginning) == 0) {
            fmt_dictionary_put(list, beginning, BEGINNING);
        }
    }
    fmt_dictionary_put(list, phrase, PHRASE);
}

bool import_words_init(struct import_words *words)
{
    bool has_failed = false;

    for (size_t i = 0; i < IMPORT_WORDS_COUNT; i++) {
        words->lists[i] = (struct fmt_dictionary){.entries = NULL};
        for (struct assay_bytes rest = assay_bytes_of(lists[i]);
             rest.len > 0;) {
            put_phrase(&words->lists[i], store_url_cut(&rest, "|"));
        }
        has_failed |= words->lists[i].has_failed;
    }
    return !has_failed;
}

void import_words_clear(struct import_words *words)
{
    for (size_t i = 0; i < IMPORT_WORDS_COUNT; i++) {
        fmt_dictionary_clear(&words->lists[i]);
    }
}

bool import_words_have(const struct import_words *words,
                       enum import_word_list list, struct assay_bytes text)
{
    return fmt_dictionary_find(&words->lists[list], text) == PHRASE;
}

size_t import_words_count(const struct import_words *words,
                          enum import_word_list list, struct assay_bytes text)
{
    size_t count = 0;

    for (size_t begin = 0; begin < text.len && begin < IMPORT_WORDS_TEXT_MAX;
         begin = import_word_end(text, begin)) {
        size_t found = BEGINNING;

        for (size_t end = begin; found == BEGINNING && end < text.len;) {
            end = import_word_end(text, end);
            found = fmt_dictionary_find(&words->lists[list],
                                        assay_ascii_slice(text, begin, end));
        }
        count += found == PHRASE;
    }
    return count;
}

bool import_words_occur(const struct import_words *words,
                        enum import_word_list list, struct assay_bytes text)
{
    return import_words_count(words, list, text) > 0;
}

bool import_phrase_occurs(struct assay_bytes phrase, struct assay_bytes text)
{
    char wanted[FMT_DICTIONARY_KEY_SIZE];
    char found[FMT_DICTIONARY_KEY_SIZE];

    fmt_dictionary_key(phrase, wanted);
    fmt_dictionary_key(text, found);
    if (wanted[0] == '\0' || strstr(found, wanted) == NULL) {
        return false;
    }
    for (size_t begin = 0; begin < text.len && begin < IMPORT_WORDS_TEXT_MAX;
         begin = import_word_end(text, begin)) {
        size_t end = begin;

        do {
            end = import_word_end(text, end);
            fmt_dictionary_key(assay_ascii_slice(text, begin, end), found);
            if (strcmp(found, wanted) == 0) {
                return true;
            }
        } while (end < text.len && end < IMPORT_WORDS_TEXT_MAX &&
                 strncmp(found, wanted, strlen(found)) == 0);
    }
    return false;
}
