/* SPDX-License-Identifier: Apache-2.0 */
#include "chinese.h"

#include "assay_features.h"
#include "protocol/text.h"
#include "system/library.h"

#include <pthread.h>
#include <unistr.h>

#if ASSAY_HAS_ICU
#include <unicode/utrans.h>

#define FUNCTIONS(X) X(utrans_openU) X(utrans_transUChars)

/* ICU's names are macros that add its version. This expands them. */
#define VERSIONED_NAME(name) SYSTEM_LIBRARY_NAME(name)

/* UTF-16 units; more than a search has. */
#define UNITS_MAX 512

static bool convert(enum search_chinese writing, UChar *units, int32_t *count)
{
    static const char *const names[] = {FUNCTIONS(VERSIONED_NAME) NULL};
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    static struct {
        FUNCTIONS(SYSTEM_LIBRARY_MEMBER)
    } icu;
    static UTransliterator *loaded[SEARCH_WRITINGS];
    UErrorCode status = U_ZERO_ERROR;
    int32_t limit = *count;

    (void)pthread_mutex_lock(&lock);
    if (loaded[writing] == NULL &&
        system_library_load(SYSTEM_LIBRARY_ICU, names, &icu)) {
        loaded[writing] = icu.utrans_openU(
            writing == SEARCH_SIMPLIFIED ? u"Hant-Hans" : u"Hans-Hant", -1,
            UTRANS_FORWARD, NULL, 0, NULL, &status);
    }
    const bool is_loaded = loaded[writing] != NULL;
    if (is_loaded) {
        icu.utrans_transUChars(loaded[writing], units, count, UNITS_MAX, 0,
                               &limit, &status);
    }
    (void)pthread_mutex_unlock(&lock);
    return is_loaded && status <= U_ZERO_ERROR;
}

void search_chinese_write(struct assay_bytes text, enum search_chinese writing,
                          struct assay_buffer *out)
{
    UChar units[UNITS_MAX];
    int32_t count = 0;
    bool is_chinese = false;

    for (size_t pos = 0; pos < text.len && count + 2 < UNITS_MAX;) {
        const uint32_t code = assay_text_next(text, &pos);

        is_chinese |= code >= 0x3400 && code <= 0x9fff;
        U16_APPEND_UNSAFE(units, count, code);
    }
    if (!is_chinese || !convert(writing, units, &count)) {
        return;
    }
    for (int32_t at = 0; at < count;) {
        uint32_t code = 0;

        at += u16_mbtouc(&code, units + at, (size_t)(count - at));
        assay_buffer_add_char(out, code);
    }
}

#else

void search_chinese_write(struct assay_bytes text, enum search_chinese writing,
                          struct assay_buffer *out)
{
    (void)text;
    (void)writing;
    (void)out;
}

#endif
