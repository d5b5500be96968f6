/* SPDX-License-Identifier: Apache-2.0 */
/*
 * split.h - the sentences of a text.
 *
 * A sentence ends at its punctuation, its emoji, or with its paragraph or list
 * item. A mere line break is a space, so wrapping a text doesn't change its
 * sentences. A form feed or an empty line ends a paragraph (fmt_post's layout).
 * A byline (byline.h) is a sentence of its own. A no-break space is an ordinary
 * one.
 *
 * Unicode's rules (UAX 29) don't fit: they end a sentence at each line end, and
 * none before a small letter. Wrapped text and chats need the opposite.
 */
#ifndef ASSAY_SEARCH_MARKS_SPLIT_H
#define ASSAY_SEARCH_MARKS_SPLIT_H

#include "formats/quote/fold.h"

enum search_ending {
    SEARCH_ENDING_SURE,
    SEARCH_ENDING_LIKELY, /* No full stop, or only that of a short word. */
    SEARCH_ENDING_OPEN, /* As "..." or "1.": the next sentence may complete it.
                         */
    SEARCH_ENDING_CUT   /* None: it is a piece of a long run of words. */
};

struct search_sentence {
    struct fmt_range range;
    /* A hash of its words and inner signs. Capitals, spaces, a last full stop
     * and what only frames it, such as a bullet or a link, don't count. A
     * question mark or an ellipsis does. */
    uint64_t key;
    uint64_t bare_key; /* The same without its tail (tail.h). */
    enum search_ending ending;
    bool is_introduced;  /* It follows a colon, or is in a list that does. */
    bool has_quote_mark; /* At its beginning or end. */
    bool ends_paragraph;
};

/* Begin with zeros. */
struct search_sentences {
    struct search_sentence *list;
    size_t count;
    struct fmt_folded folded;
};

/* Replaces the sentences with those of a text. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err search_sentences_split(struct search_sentences *sentences,
                                      struct assay_bytes text);
void search_sentences_clear(struct search_sentences *sentences);

/* Counts the sentences of a text, up to max. */
size_t search_sentences_count(struct assay_bytes text, size_t max);

/* The index of the first sentence that ends behind a position, or of the last.
 */
size_t search_sentences_at(const struct search_sentences *sentences,
                           size_t pos);

/* The whole sentences in which a range lies. */
struct fmt_range
search_sentences_around(const struct search_sentences *sentences,
                        struct fmt_range range);

#endif
