/* SPDX-License-Identifier: Apache-2.0 */
#include "request.h"

#include <strings.h>

const char *web_pairs_get(struct web_pairs pairs, const char *name)
{
    for (size_t index = 0; index < pairs.count; index++) {
        if (strcasecmp(pairs.list[index].name, name) == 0) {
            return pairs.list[index].value;
        }
    }
    return NULL;
}
