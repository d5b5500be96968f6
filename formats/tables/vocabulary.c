/* SPDX-License-Identifier: Apache-2.0 */
#include "vocabulary.h"

#include "protocol/kinds/verdict.h"

/* The surest names come first. Columns such as "notes" and "author" are left
 * out on purpose: they often have remarks and names that are not for the
 * public.
 */
static const char *const other_names[FMT_FIELD_COUNT] = {
    [FMT_FIELD_CLAIM] =
        "claimReview_claimReviewed|claim reviewed|claim text|the claim|claims|"
        "what did you fact-check|what was claimed|what was said|statement|"
        "rumor|rumour|Behauptung|Aussage|affirmation|allégation|déclaration|"
        "rumeur|afirmación|declaración|desinformación|afirmação|alegação|"
        "declaração|boato|affermazione|dichiarazione|bewering|uitspraak|"
        "twierdzenie|wypowiedź|výrok|tvrzení|tvrdnja|påstand|påstående|iddia|"
        "klaim|narasi|утверждение|заявление|твердження|"
        "ισχυρισμός|الادعاء|ادعاء|ادعا|दावा|দাবি|"
        "主張|言説|说法|傳言|传言|주장|frase|quote|text",
    [FMT_FIELD_WORD] =
        "rating_alternateName|reviewRating.alternateName|alternateName|"
        "alternativeName|textual rating|rating word|rating name|rating "
        "label|final rating|"
        "our verdict|our rating|verdict|ruling|rating|review rating|"
        "truth rating|veracity|label|finding|Bewertung|Urteil|Einstufung|"
        "évaluation|notation|calificación|veredicto|clasificación|"
        "classificação|veredito|avaliação|selo|etiqueta|verdetto|giudizio|"
        "valutazione|oordeel|beoordeling|ocena|werdykt|hodnocení|ocjena|"
        "vurdering|bedömning|karar|değerlendirme|penilaian|"
        "вердикт|оценка|оцінка|αξιολόγηση|"
        "التقييم|التصنيف|الحكم|रेटिंग|फैसला|রেটিং|"
        "判定|評価|查核結果|评级|판정|classification|assessment|result|"
        "Ergebnis|résultat|resultado|sonuç|hasil|النتيجة",
    [FMT_FIELD_URL] =
        "claimReview_url|review url|review link|fact-check url|fact-check "
        "link|"
        "url to fact-checked article|link to fact-check|link to article|"
        "factcheck_analysis_link|article url|article link|permalink|link|"
        "Link zum Faktencheck|Link zum Artikel|lien de l'article|lien|enlace|"
        "link da checagem|ligação|collegamento|odkaz|poveznica|lenke|länk|"
        "bağlantı|tautan|ссылка|посилання|σύνδεσμος|"
        "الرابط|رابط|लिंक|লিংক|リンク|链接|連結|링크|address|Adresse",
    [FMT_FIELD_PUBLISHED] =
        "claimReview_datePublished|review date|fact-check date|date published|"
        "report published at|"
        "publication date|date of publication|publish date|published on|"
        "published at|published date|checked on|date checked|reviewed|"
        "veröffentlicht|veröffentlicht am|Veröffentlichungsdatum|"
        "date de publication|publié le|fecha de publicación|publicado|"
        "data de publicação|data da publicação|publicado em|"
        "data di pubblicazione|gepubliceerd|data publikacji|yayın tarihi|"
        "дата публикации|дата публікації|تاريخ النشر|"
        "公開日|发布日期|date|Datum|fecha|data|dato|tarih|tanggal|дата|"
        "ημερομηνία|التاريخ|تاريخ|तारीख|दिनांक|तिथि|"
        "তারিখ|日付|日期|날짜",
    [FMT_FIELD_DESK] =
        "claimReview_author_name|publisher name|publisher|organization|"
        "organisation|fact-checking organization|claimReview_source|Redaktion|"
        "rédaction|organización|organização|agência|organizzazione|redakcja|"
        "редакция|الناشر",
    [FMT_FIELD_SPEAKER] =
        "creativeWork_author_name|itemReviewed.author.name|claimant|"
        "claim author|claim author name|claimed by|said by|who said it|who "
        "said/posted it|"
        "statement_originator|who|Urheber|Sprecher|wer|aufgestellt von|"
        "auteur de l'affirmation|locuteur|qui|quién lo dijo|quién|emisor|"
        "quem disse|quem|chi|spreker|autor wypowiedzi|kto|iddia sahibi|"
        "кто сказал|спикер|القائل|वक्ता|発言者|발언자",
    [FMT_FIELD_SAID] =
        "creativeWork_datePublished|itemReviewed.datePublished|claim date|"
        "date of claim|date of the claim|statement date|date said|said on|"
        "social media posted at|"
        "when did you see the claim|Datum der Behauptung|Datum der Aussage|"
        "date de l'affirmation|fecha de la afirmación|data da afirmação|"
        "data wypowiedzi|iddia tarihi|تاريخ الادعاء",
    [FMT_FIELD_APPEARANCES] =
        "itemReviewed.appearance|"
        "appearance|first appearance|appearance url|claim url|claim link|"
        "link to claim|link to the original piece|post url|post link|"
        "original post|original url|seen at|where|Fundstelle|Fundort|"
        "Link zur Behauptung|publication d'origine|publicación original|"
        "publicação original|رابط الادعاء",
    [FMT_FIELD_TITLE] =
        "fact-check title|"
        "extra_title|headline|review title|article title|Titel|Überschrift|"
        "titre|título|titular|titolo|tytuł|başlık|judul|заголовок|"
        "العنوان|शीर्षक|タイトル|标题|標題|제목",
    [FMT_FIELD_RATIONALE] =
        "review body|reviewRating.ratingExplanation|fact-check summary|"
        "explanation|rating explanation|justification|reasoning|"
        "reason|why|summary|extra_body|analysis|Begründung|Erklärung|"
        "Zusammenfassung|explication|résumé|explicación|justificación|resumen|"
        "explicação|justificativa|resumo|spiegazione|motivazione|toelichting|"
        "uitleg|uzasadnienie|odůvodnění|açıklama|gerekçe|penjelasan|"
        "обоснование|объяснение|пояснение|пояснення|"
        "التوضيح|الشرح|स्पष्टीकरण|理由|解説|说明|설명|"
        "conclusion|Fazit|conclusão|description|body",
    [FMT_FIELD_SOURCES] =
        "extra_refered_links|evidence|references|citations|citation|"
        "source links|Quellen|Belege|fuentes|fontes|fonti|bronnen|źródła|"
        "zdroje|kaynaklar|referensi|источники|джерела|"
        "المصادر|स्रोत|出典|source url|source|Quelle|fuente|fonte",
    [FMT_FIELD_TOPICS] =
        "extra_tags|topic|tags|keywords|Themen|Thema|Schlagwörter|thème|"
        "thèmes|"
        "sujet|mots-clés|temas|tema|assunto|argomento|onderwerp|temat|konu|"
        "topik|тема|الموضوع|विषय|subject|category|Kategorie|catégorie|"
        "categoría",
    [FMT_FIELD_LANG] =
        "language code|inLanguage|lang|language of your fact-check|Sprache|"
        "langue|idioma|lingua|taal|język|dil|bahasa|язык|мова|"
        "اللغة|भाषा|言語|语言|언어",
    [FMT_FIELD_STATUS] =
        "report status|publication status|publishing status|post status|"
        "article status|editorial status|workflow status|workflow|stage|state|"
        "Veröffentlichungsstatus|Bearbeitungsstand|Stand|statut|état|estado|"
        "estatus|situação|stato|stan|stav|durum|статус|состояние|стан|"
        "κατάσταση|الحالة|وضعیت|स्थिति|অবস্থা|ステータス|状態|状态|狀態|상태",
};

/* What the desk app and the reading room call the fields, in each of their
 * languages. These rank last. */
static const char *const own_names[FMT_FIELD_COUNT] = {
    [FMT_FIELD_CLAIM] = "Die Behauptung",
    [FMT_FIELD_WORD] = "the rating|Die Bewertung",
    [FMT_FIELD_URL] =
        "your article's address|address of your article|Adresse Ihres Artikels",
    [FMT_FIELD_PUBLISHED] = "date of the check|Datum der Prüfung",
    [FMT_FIELD_DESK] = "the desk that checked|Die prüfende Redaktion",
    [FMT_FIELD_SPEAKER] = "who made the claim|Wer es behauptet hat",
    [FMT_FIELD_APPEARANCES] =
        ("where it was claimed|where it was said|said at|Wo es behauptet wurde|"
         "Wo es gesagt wurde|Gesagt auf|où cela a été dit|dit sur|"
         "dónde se dijo|dicho en|onde foi dito|dito em|أين قيل|قيل في"),
    [FMT_FIELD_TITLE] = "your headline|Ihre Überschrift",
    [FMT_FIELD_RATIONALE] = ("reasons|your reasons|our reasons|the reasons|"
                             "Ihre Begründung|Gründe|motifs|pourquoi|motivos|"
                             "motivo|الأسباب|السبب"),
    [FMT_FIELD_STATUS] = "draft or published|Entwurf oder veröffentlicht",
};

static const char *const ratings[ASSAY_RATING_COUNT + 1] = {
    [ASSAY_RATING_TRUE] =
        "verified|verificado|vérifié|"
        "correct|accurate|confirmed|authentic|legit|correct attribution|"
        "Geppetto Checkmark|wahr|richtig|stimmt|korrekt|vrai|verdadero|cierto|"
        "verdad|verdadeiro|verdade|fato|comprovado|vero|waar|klopt|prawda|"
        "pravda|točno|istina|sant|sandt|doğru|benar|totoo|kweli|"
        "правда|верно|αληθές|صحيح|حقيقي|درست|"
        "सच|सही|सत्य|সত্য|உண்மை|正確|正确|属实|사실|จริง",
    [ASSAY_RATING_MOSTLY_TRUE] =
        "mostly correct|mostly accurate|mostly right|largely true|"
        "largely accurate|One Pinocchio|größtenteils richtig|"
        "grösstenteils richtig|überwiegend richtig|eher richtig|"
        "größtenteils wahr|plutôt vrai|verdadero, pero|mayormente verdadero|"
        "mayormente cierto|verdadeiro, mas|c'eri quasi|grotendeels waar|"
        "eerder waar|çoğunlukla doğru|скорее правда|"
        "большей частью правда|ほぼ正確|대체로 사실",
    [ASSAY_RATING_MIXED] =
        "mixto|mixte|misto|gemischt|discutível|half false|"
        "mixture|half true|half right|half truth|partly true|partially true|"
        "partly false|partially false|partly correct|partially correct|"
        "Two Pinocchios|teilweise falsch|teilweise richtig|teils falsch|"
        "teils-teils|halb wahr|partiellement faux|partiellement vrai|"
        "en partie faux|en partie vrai|verdad a medias|parcialmente falso|"
        "parcialmente verdadero|parcialmente verdadeiro|discutible|impreciso|"
        "parzialmente falso|parzialmente vero|half waar|deels onwaar|deels "
        "waar|"
        "częściowa prawda|częściowy fałsz|karma|kısmen yanlış|kısmen doğru|"
        "sebagian benar|полуправда|напівправда|"
        "زائف جزئياً|صحيح جزئياً|आधा सच|"
        "আংশিক মিথ্যা|部分錯誤|部分错误|절반의 사실",
    [ASSAY_RATING_MISLEADING] =
        "decontextualized|decontextualised|décontextualisé|decontestualizzato|"
        "enganoso|engañosa|misrepresented|"
        "missing context|needs context|lacks context|out of context|"
        "false context|miscaptioned|exaggerated|exaggerates|exaggeration|"
        "distorts the facts|spins the facts|cherry picks|irreführend|"
        "fehlender Kontext|Kontext fehlt|falscher Kontext|übertrieben|trompeur|"
        "contexte manquant|manque de contexte|hors contexte|exagéré|engañoso|"
        "falta contexto|sin contexto|fuera de contexto|exagerado|enganador|"
        "distorcido|sem contexto|fora de contexto|descontextualizado|"
        "não é bem assim|fuorviante|fuori contesto|contesto "
        "mancante|misleidend|"
        "manipulacja|brak kontekstu|zavádějící|misvisende|vilseledande|"
        "yanıltıcı|menyesatkan|sesat|манипуляция|маніпуляція|"
        "вводит в заблуждение|παραπλανητικό|"
        "مضلل|گمراہ کن|भ्रामक|বিভ্রান্তিকর|"
        "ミスリード|误导|誤導",
    [ASSAY_RATING_MOSTLY_FALSE] =
        "mostly wrong|mostly incorrect|mostly inaccurate|largely false|"
        "barely true|Three Pinocchios|größtenteils falsch|grösstenteils falsch|"
        "überwiegend falsch|eher falsch|plutôt faux|mayormente falso|"
        "Pinocchio andante|grotendeels onwaar|eerder onwaar|çoğunlukla yanlış|"
        "скорее неправда|不正確|대체로 사실 아님",
    [ASSAY_RATING_FALSE] =
        "wrong|incorrect|inaccurate|untrue|not true|fake|fake news|hoax|scam|"
        "fabricated|altered|altered image|altered photo|altered video|"
        "manipulated|manipulated media|doctored|misattributed|AI-generated|"
        "Pants on Fire|pants-fire|Four Pinocchios|falsch|stimmt nicht|unwahr|"
        "frei erfunden|manipuliert|Fälschung|faux|infox|intox|photomontage|"
        "falso|falsa|bulo|montaje|errado|mentira|montagem|pimenta na língua|"
        "bufala|notizia falsa|panzana pazzesca|onwaar|onjuist|niet waar|nep|"
        "fałsz|nieprawda|nepravda|netočno|neistina|fals|hamis|falskt|falsk|"
        "feil|"
        "yanlış|salah|hoaks|keliru|hindi totoo|uongo|ложь|неправда|"
        "фейк|брехня|ψευδές|زائف|خطأ|خاطئ|كاذب|"
        "مفبرك|غير صحيح|نادرست|جھوٹ|غلط|"
        "झूठ|गलत|फर्जी|असत्य|মিথ্যা|"
        "தவறு|誤り|虚偽|錯誤|错误|虚假|거짓|"
        "전혀 사실 아님|เท็จ|ปลอม",
    [ASSAY_RATING_UNPROVEN] =
        "impossível provar|imposible de probar|"
        "unverified|unverifiable|unsupported|unsubstantiated|unfounded|"
        "no evidence|not proven|inconclusive|unbelegt|unbewiesen|keine Belege|"
        "non prouvé|infondé|invérifiable|sans preuve|sin pruebas|sin evidencia|"
        "insostenible|inchequeable|sem provas|insustentável|senza prove|"
        "onbewezen|nieweryfikowalne|neověřitelné|belirsiz|belum terbukti|"
        "не доказано|без доказів|غير مثبت|अपुष्ट|"
        "根拠不明|證據不足|판단 유보",
    [ASSAY_RATING_SATIRE] = "labeled satire|originated as "
                            "satire|parody|Parodie|sátira|satyra|hiciv|"
                            "parodi|satir|сатира|σάτιρα|ساخر|سخرية|"
                            "व्यंग्य|風刺|讽刺|풍자",
    [ASSAY_RATING_OUTDATED] =
        "out of date|no longer true|veraltet|überholt|obsolète|périmé|"
        "desactualizado|desatualizado|obsoleto|verouderd|nieaktualne|"
        "güncel değil|устарело|застаріло",
};

static const char stage_words[] =
    "published|publish|unpublished|draft|pending|private|paused|scheduled|"
    "in progress|in review|done|live|veröffentlicht|Entwurf|in Arbeit|publié|"
    "brouillon|en cours|publicado|publicada|borrador|pendiente|rascunho|"
    "pendente|pubblicato|bozza|gepubliceerd|concept|opublikowany|szkic|"
    "yayında|taslak|опубликовано|черновик|опубліковано|чернетка|منشور|مسودة";

const char fmt_vocabulary_ticks[] =
    "publish|public|live|online|approved|ready|final|done|signed off|draft|"
    "is draft|private|embargo|embargoed|Entwurf|brouillon|borrador|rascunho";

const char fmt_vocabulary_states[] =
    "state|stage|Stand|état|estado|stato|stan|стан|workflow";

/* Each begins with its tag. */
static const char *const language_names[] = {
    "af|Afrikaans",
    "am|Amharic|አማርኛ",
    "ar|Arabic|العربية|عربي|Arabisch|arabe",
    "as|Assamese|অসমীয়া",
    "az|Azerbaijani|Azeri|Azərbaycanca",
    "be|Belarusian|беларуская",
    "bg|Bulgarian|български",
    "bn|Bengali|Bangla|বাংলা",
    "bs|Bosnian|bosanski",
    "ca|Catalan|català",
    "cs|Czech|čeština",
    "cy|Welsh|Cymraeg",
    "da|Danish|dansk",
    "de|German|Deutsch|allemand|alemán|alemão|tedesco",
    "el|Greek|ελληνικά",
    "en|English|Englisch|anglais|inglés|inglese|Engels|İngilizce",
    "es|Spanish|español|castellano|Spanisch|espagnol|espanhol|spagnolo",
    "et|Estonian|eesti",
    "eu|Basque|euskara",
    "fa|Persian|Farsi|فارسی",
    "fi|Finnish|suomi",
    "fil|Filipino",
    "fr|French|français|Französisch|francés|francese",
    "ga|Irish|Gaeilge",
    "gl|Galician|galego",
    "gu|Gujarati|ગુજરાતી",
    "ha|Hausa",
    "he|Hebrew|עברית",
    "hi|Hindi|हिंदी|हिन्दी",
    "hr|Croatian|hrvatski",
    "ht|Haitian Creole|kreyòl",
    "hu|Hungarian|magyar",
    "hy|Armenian|հայերեն",
    "id|Indonesian|Bahasa Indonesia|Indonesia",
    "ig|Igbo",
    "is|Icelandic|íslenska",
    "it|Italian|italiano|Italienisch|italien",
    "ja|Japanese|日本語",
    "ka|Georgian|ქართული",
    "kk|Kazakh|қазақша",
    "km|Khmer|ខ្មែរ",
    "kn|Kannada|ಕನ್ನಡ",
    "ko|Korean|한국어",
    "ku|Kurdish|Kurdî|کوردی",
    "ky|Kyrgyz|кыргызча",
    "lo|Lao|ລາວ",
    "lt|Lithuanian|lietuvių",
    "lv|Latvian|latviešu",
    "mk|Macedonian|македонски",
    "ml|Malayalam|മലയാളം",
    "mn|Mongolian|монгол",
    "mr|Marathi|मराठी",
    "ms|Malay|Bahasa Melayu|Bahasa Malaysia",
    "mt|Maltese|Malti",
    "my|Burmese|Myanmar|မြန်မာ",
    "ne|Nepali|नेपाली",
    "nl|Dutch|Nederlands|Flemish|Niederländisch|néerlandais",
    "no|Norwegian|norsk",
    "om|Oromo|Afaan Oromoo",
    "or|Odia|Oriya|ଓଡ଼ିଆ",
    "pa|Punjabi|Panjabi|ਪੰਜਾਬੀ",
    "pl|Polish|polski",
    "ps|Pashto|پښتو",
    "pt|Portuguese|português|Portugiesisch|portugais|Brazilian Portuguese",
    "ro|Romanian|română",
    "ru|Russian|русский|Russisch|russe|ruso",
    "rw|Kinyarwanda",
    "si|Sinhala|Sinhalese|සිංහල",
    "sk|Slovak|slovenčina",
    "sl|Slovenian|Slovene|slovenščina",
    "so|Somali|Soomaali",
    "sq|Albanian|shqip",
    "sr|Serbian|srpski|српски",
    "sv|Swedish|svenska",
    "sw|Swahili|Kiswahili",
    "ta|Tamil|தமிழ்",
    "te|Telugu|తెలుగు",
    "tg|Tajik|тоҷикӣ",
    "th|Thai|ไทย",
    "ti|Tigrinya|ትግርኛ",
    "tl|Tagalog",
    "tr|Turkish|Türkçe|Türkisch",
    "uk|Ukrainian|українська",
    "ur|Urdu|اردو",
    "uz|Uzbek|oʻzbek",
    "vi|Vietnamese|Tiếng Việt",
    "wo|Wolof",
    "xh|Xhosa|isiXhosa",
    "yo|Yoruba",
    "zh|Chinese|中文|Mandarin|Simplified Chinese|Traditional Chinese",
    "zu|Zulu|isiZulu",
};

void fmt_vocabulary_columns(struct fmt_dictionary *columns)
{
    /* Beside an "article url", a bare "url" is likely that of the post. */
    const size_t bare_url_rank = 14;
    const size_t own_rank = 200;

    for (size_t i = 0; i < FMT_FIELD_COUNT; i++) {
        fmt_dictionary_put(columns, assay_bytes_of(fmt_columns[i].name),
                           i + FMT_RANK_STEP *
                                   (i == FMT_FIELD_URL ? bare_url_rank : 1));
        if (other_names[i] != NULL) {
            fmt_dictionary_put_all(columns, other_names[i],
                                   i + 2 * FMT_RANK_STEP, FMT_RANK_STEP);
        }
        if (own_names[i] != NULL) {
            fmt_dictionary_put_all(columns, own_names[i],
                                   i + own_rank * FMT_RANK_STEP, FMT_RANK_STEP);
        }
    }
}

void fmt_vocabulary_words(struct fmt_dictionary *words)
{
    for (size_t i = 1; i <= ASSAY_RATING_COUNT; i++) {
        fmt_dictionary_put_all(words, assay_rating_name((enum assay_rating)i),
                               i, 0);
        fmt_dictionary_put_all(words, ratings[i], i, 0);
    }
}

void fmt_vocabulary_stages(struct fmt_dictionary *stages)
{
    fmt_dictionary_put_all(stages, stage_words, 1, 0);
}

void fmt_vocabulary_languages(struct fmt_dictionary *languages)
{
    for (size_t i = 0; i < sizeof(language_names) / sizeof(language_names[0]);
         i++) {
        fmt_dictionary_put_all(languages, language_names[i], i + 1, 0);
    }
}

struct assay_bytes fmt_vocabulary_tag(size_t value)
{
    const char *names = language_names[value - 1];

    return (struct assay_bytes){(const uint8_t *)names, strcspn(names, "|")};
}
