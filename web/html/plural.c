/* SPDX-License-Identifier: Apache-2.0 */
#include "plural.h"

#include "assay_features.h"
#include "messages.h"
#include "system/library.h"

#include <pthread.h>

/* Asking ICU copies a language's rules, and pages ask for the same few counts.
 */
#define ANSWER_COUNT 256

struct answer {
    char tag[WEB_LANGUAGE_TAG_SIZE];
    uint64_t count;
    char category[WEB_PLURAL_SIZE]; /* Empty: there is no answer yet. */
};

#if ASSAY_HAS_ICU
#include <unicode/upluralrules.h>

#define FUNCTIONS(X) X(uplrules_open) X(uplrules_select) X(uplrules_close)

/* ICU's names are macros that add its version. This expands them. */
#define VERSIONED_NAME(name) SYSTEM_LIBRARY_NAME(name)

/* False if ICU is missing or has failed. The caller has the lock. */
static bool ask_icu(const char *tag, uint64_t count,
                    char category_out[WEB_PLURAL_SIZE])
{
    static const char *const names[] = {FUNCTIONS(VERSIONED_NAME) NULL};
    static struct {
        FUNCTIONS(SYSTEM_LIBRARY_MEMBER)
    } icu;
    UChar category[WEB_PLURAL_SIZE] = u"other";
    UErrorCode status = U_ZERO_ERROR;

    if (icu.uplrules_close != NULL ||
        system_library_load(SYSTEM_LIBRARY_ICU, names, &icu)) {
        /* ICU caches the rules. After a failure, its functions do nothing. */
        UPluralRules *rules = icu.uplrules_open(tag, &status);
        (void)icu.uplrules_select(rules, (double)count, category,
                                  WEB_PLURAL_SIZE, &status);
        icu.uplrules_close(rules);
    }
    for (size_t i = 0; i < WEB_PLURAL_SIZE; i++) {
        category_out[i] = (char)category[i];
    }
    return icu.uplrules_close != NULL && U_SUCCESS(status);
}

#else

static bool ask_icu(const char *tag, uint64_t count,
                    char category_out[WEB_PLURAL_SIZE])
{
    (void)tag;
    (void)count;
    memcpy(category_out, "other", WEB_PLURAL_SIZE);
    return false;
}

#endif

void web_plural_category(const char *tag, uint64_t count,
                         char category_out[WEB_PLURAL_SIZE])
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    static struct answer answers[ANSWER_COUNT];
    uint64_t hash = count;

    for (const char *at = tag; *at != '\0'; at++) {
        hash = hash * 31 + (uint8_t)*at;
    }
    struct answer *answer = &answers[hash % ANSWER_COUNT];

    (void)pthread_mutex_lock(&lock);
    if (answer->category[0] != '\0' && answer->count == count &&
        strcmp(answer->tag, tag) == 0) {
        memcpy(category_out, answer->category, WEB_PLURAL_SIZE);
    } else if (ask_icu(tag, count, category_out) &&
               strlen(tag) < sizeof(answer->tag)) {
        answer->count = count;
        memcpy(answer->tag, tag, strlen(tag) + 1);
        memcpy(answer->category, category_out, WEB_PLURAL_SIZE);
    }
    (void)pthread_mutex_unlock(&lock);
}
