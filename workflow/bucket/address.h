/* SPDX-License-Identifier: Apache-2.0 */
/*
 * address.h - where a bucket is, and the key that opens it.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_ADDRESS_H
#define ASSAY_WORKFLOW_BUCKET_ADDRESS_H

#include <stdbool.h>

#define BUCKET_ADDRESS_FORM "https://HOST/BUCKET[/FOLDER]"
#define BUCKET_KEY_VARIABLE "AWS_ACCESS_KEY_ID"
#define BUCKET_SECRET_VARIABLE "AWS_SECRET_ACCESS_KEY"
#define BUCKET_REGION_VARIABLE "AWS_REGION"

#define BUCKET_TEXT_SIZE 256

struct bucket_address {
    char url[BUCKET_TEXT_SIZE]; /* Of that form, with a slash at the end. */
    char region[BUCKET_TEXT_SIZE];
    char key[BUCKET_TEXT_SIZE];
    char secret[BUCKET_TEXT_SIZE];
};

/* False unless text has that form, with only letters, digits and "-._" in the
 * names. */
bool bucket_address_set_url(struct bucket_address *address, const char *text);

/* Takes what the three variables have, and keeps the rest. False if the key or
 * the secret is missing then, or a variable has what no header can carry. */
bool bucket_address_take_variables(struct bucket_address *address);

/* The part of url behind the bucket's name and its slash. */
const char *bucket_address_folder(const struct bucket_address *address);

/* By their spelling: a store may have several names. */
bool bucket_address_shares_bucket(const struct bucket_address *a,
                                  const struct bucket_address *b);

#endif
