/* SPDX-License-Identifier: Apache-2.0 */
#include "address.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define PLAIN                                                                  \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._"

/* Stores without regions take this one. */
#define USUAL_REGION "us-east-1"

/* Behind the host's slash; NULL if there is none. */
static const char *path_of(const char *url)
{
    const char *host = strncmp(url, "https://", 8) == 0  ? url + 8
                       : strncmp(url, "http://", 7) == 0 ? url + 7
                                                         : "";
    const size_t len = strspn(host, PLAIN ":[]");

    return len > 0 && host[len] == '/' ? host + len + 1 : NULL;
}

bool bucket_address_set_url(struct bucket_address *address, const char *text)
{
    const char *path = path_of(text);

    if (path == NULL || path[0] == '\0' ||
        path[strspn(path, PLAIN "/")] != '\0' ||
        strstr(path - 1, "//") != NULL || strstr(path - 1, "/.") != NULL) {
        return false;
    }
    return snprintf(address->url, BUCKET_TEXT_SIZE, "%s%s", text,
                    text[strlen(text) - 1] == '/' ? "" : "/") <
           BUCKET_TEXT_SIZE;
}

static bool take(char field[BUCKET_TEXT_SIZE], const char *variable)
{
    const char *value = getenv(variable);

    if (value == NULL || value[0] == '\0') {
        return field[0] != '\0';
    }
    for (const char *at = value; *at != '\0'; at++) {
        if (*at <= ' ' || *at > '~') {
            return false;
        }
    }
    return snprintf(field, BUCKET_TEXT_SIZE, "%s", value) < BUCKET_TEXT_SIZE;
}

bool bucket_address_take_variables(struct bucket_address *address)
{
    if (address->region[0] == '\0') {
        memcpy(address->region, USUAL_REGION, sizeof(USUAL_REGION));
    }
    return take(address->region, BUCKET_REGION_VARIABLE) &&
           take(address->key, BUCKET_KEY_VARIABLE) &&
           take(address->secret, BUCKET_SECRET_VARIABLE);
}

const char *bucket_address_folder(const struct bucket_address *address)
{
    return strchr(path_of(address->url), '/') + 1;
}

bool bucket_address_shares_bucket(const struct bucket_address *a,
                                  const struct bucket_address *b)
{
    return strncasecmp(a->url, b->url,
                       (size_t)(bucket_address_folder(a) - a->url)) == 0;
}
