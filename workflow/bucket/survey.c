/* SPDX-License-Identifier: Apache-2.0 */
#include "survey.h"

#include "listing.h"
#include "saved_file.h"
#include "store/captures/remote_marks.h"
#include "store/contents.h"
#include "store/erasure/tidy.h"
#include "store/handle.h"
#include "system/array.h"

#include <time.h>

struct survey {
    struct bucket_session *session;
    bool mends;
    bool has_seen_plain;
    struct assay_buffer marked; /* Before the listing began. */
    struct assay_buffer listed; /* Unless their size is wrong. */
};

static bool is_plain(const struct bucket_object *object, uint8_t *sha256_out)
{
    return object->size <= STORE_CAPTURE_SIZE_MAX &&
           store_mark_hash(object->name, sha256_out);
}

static enum assay_err set_has_plain(struct bucket_session *session,
                                    bool has_plain)
{
    struct bucket_cipher *cipher = &session->settings.cipher;

    if (!cipher->is_on || cipher->has_plain == has_plain) {
        return ASSAY_OK;
    }
    cipher->has_plain = has_plain;
    return bucket_session_save_cipher(session);
}

static enum assay_err see_file(struct survey *survey, const uint8_t *hash,
                               uint64_t listed_size)
{
    struct store_ledger *ledger = survey->session->ledger;
    uint64_t size = 0;

    if (store_marks_size(ledger, hash, &size) == ASSAY_OK) {
        if (size == listed_size) {
            assay_buffer_add(&survey->listed,
                             (struct assay_bytes){hash, ASSAY_HASH_SIZE});
            return assay_buffer_err(&survey->listed);
        }
        /* The mark may have come from an object that was cut. */
        return survey->mends &&
                       bucket_file_verify(survey->session->clients, hash,
                                          listed_size) == ASSAY_OK
                   ? store_marks_found(ledger, hash, listed_size)
                   : ASSAY_OK;
    }
    return survey->mends && listed_size <= STORE_CAPTURE_SIZE_MAX
               ? store_marks_found(ledger, hash, listed_size)
               : ASSAY_OK;
}

static enum assay_err see_object(void *context,
                                 const struct bucket_object *object)
{
    struct survey *survey = context;
    const struct bucket_settings *settings = &survey->session->settings;
    uint8_t hash[ASSAY_HASH_SIZE];

    if (bucket_cipher_read_name(&settings->cipher, object->name, hash)) {
        return see_file(survey, hash, bucket_cipher_file_size(object->size));
    }
    if (!is_plain(object, hash) ||
        (!survey->mends && bucket_settings_is_encrypted(settings))) {
        return ASSAY_OK;
    }
    const enum assay_err err = set_has_plain(survey->session, true);

    survey->has_seen_plain = true;
    return err == ASSAY_OK ? see_file(survey, hash, object->size) : err;
}

/* Leaves in marked what the listing has not confirmed. */
static enum assay_err find_doubtful(struct survey *survey)
{
    struct bucket_session *session = survey->session;
    struct assay_buffer *marked = &survey->marked;
    size_t len = 0;
    enum assay_err err =
        store_marks_list(session->ledger, STORE_PATH_BUCKET_STORED, marked);

    if (err == ASSAY_OK) {
        err = bucket_list(session->clients, see_object, survey);
    }
    (void)system_array_unique(&survey->listed, ASSAY_HASH_SIZE,
                              store_captures_compare);
    for (size_t at = 0; at < marked->len; at += ASSAY_HASH_SIZE) {
        if (!system_array_has(&survey->listed, marked->data + at,
                              ASSAY_HASH_SIZE, store_captures_compare)) {
            memmove(marked->data + len, marked->data + at, ASSAY_HASH_SIZE);
            len += ASSAY_HASH_SIZE;
        }
    }
    marked->len = len;
    return err;
}

static enum assay_err forget_if_lost(struct bucket_client *client,
                                     struct store_ledger *ledger,
                                     const uint8_t *sha256)
{
    const enum assay_err err = bucket_file_find(client, sha256);

    return err == ASSAY_E_NOT_FOUND ? store_marks_lost(ledger, sha256) : err;
}

enum assay_err bucket_survey_mend(struct bucket_session *session)
{
    struct survey survey = {.session = session, .mends = true};
    const uint64_t done_count = session->done_count;
    enum assay_err err = find_doubtful(&survey);

    if (err == ASSAY_OK) {
        err = bucket_session_each(session, assay_buffer_bytes(&survey.marked),
                                  forget_if_lost);
    }
    if (err == ASSAY_OK) {
        err = set_has_plain(session, survey.has_seen_plain);
    }
    session->done_count = done_count;
    for (size_t at = 0; at < survey.marked.len; at += ASSAY_HASH_SIZE) {
        session->lost_count +=
            !store_captures_has(session->ledger, survey.marked.data + at);
    }
    if (err == ASSAY_OK) {
        err = store_tidy(session->ledger, STORE_TIDY_ALL, (uint64_t)time(NULL));
    }
    assay_buffer_clear(&survey.marked);
    assay_buffer_clear(&survey.listed);
    return err == ASSAY_OK || err == ASSAY_E_BUSY
               ? bucket_flag_set(session->ledger, BUCKET_SURVEYED)
               : err;
}

static enum assay_err add_if_plain(void *hashes,
                                   const struct bucket_object *object)
{
    uint8_t hash[ASSAY_HASH_SIZE];

    if (is_plain(object, hash)) {
        SYSTEM_ARRAY_ADD(hashes, hash);
    }
    return assay_buffer_err(hashes);
}

enum assay_err bucket_survey_list_plain(struct bucket_session *session,
                                        struct assay_buffer *hashes)
{
    return bucket_list(session->clients, add_if_plain, hashes);
}

/* Skips a file that is erased meanwhile. */
static enum assay_err verify(struct bucket_client *client,
                             struct store_ledger *ledger, const uint8_t *sha256)
{
    uint64_t size = 0;
    enum assay_err err = store_marks_size(ledger, sha256, &size);

    if (err == ASSAY_OK) {
        err = bucket_file_verify(client, sha256, size);
    }
    if (err == ASSAY_E_BODY || err == ASSAY_E_NOT_FOUND) {
        return store_marks_have(ledger, sha256) ? ASSAY_E_CORRUPT : ASSAY_OK;
    }
    return err;
}

enum assay_err bucket_survey_check(struct bucket_session *session,
                                   bool reads_all, uint64_t *count_out)
{
    struct survey survey = {.session = session};
    enum assay_err err = find_doubtful(&survey);

    *count_out = (survey.marked.len + survey.listed.len) / ASSAY_HASH_SIZE;
    if (reads_all) {
        assay_buffer_add(&survey.marked, assay_buffer_bytes(&survey.listed));
        (void)system_array_unique(&survey.marked, ASSAY_HASH_SIZE,
                                  store_captures_compare);
    }
    err = err == ASSAY_OK ? assay_buffer_err(&survey.marked) : err;
    if (err == ASSAY_OK) {
        err = bucket_session_each(session, assay_buffer_bytes(&survey.marked),
                                  verify);
    }
    assay_buffer_clear(&survey.marked);
    assay_buffer_clear(&survey.listed);
    return err;
}
