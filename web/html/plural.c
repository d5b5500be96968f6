/* SPDX-License-Identifier: Apache-2.0 */
#include "plural.h"

#include "system/library.h"

#include <pthread.h>

#include <unicode/upluralrules.h>

#define FUNCTIONS(X) X(uplrules_open) X(uplrules_select) X(uplrules_close)

/* ICU's names are macros that add its version. This expands them. */
#define VERSIONED_NAME(name) SYSTEM_LIBRARY_NAME(name)

void web_plural_category(const char *tag, uint64_t count,
                         char category_out[WEB_PLURAL_SIZE])
{
    static const char *const names[] = {FUNCTIONS(VERSIONED_NAME) NULL};
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    static struct {
        FUNCTIONS(SYSTEM_LIBRARY_MEMBER)
    } icu;
    UChar category[WEB_PLURAL_SIZE] = u"other";
    UErrorCode status = U_ZERO_ERROR;

    (void)pthread_mutex_lock(&lock);
    if (icu.uplrules_close != NULL ||
        system_library_load("libicui18n.so." U_ICU_VERSION_SHORT, names,
                            &icu)) {
        /* ICU caches the rules. After a failure, its functions do nothing. */
        UPluralRules *rules = icu.uplrules_open(tag, &status);
        (void)icu.uplrules_select(rules, (double)count, category,
                                  WEB_PLURAL_SIZE, &status);
        icu.uplrules_close(rules);
    }
    (void)pthread_mutex_unlock(&lock);
    for (size_t i = 0; i < WEB_PLURAL_SIZE; i++) {
        category_out[i] = (char)category[i];
    }
}
