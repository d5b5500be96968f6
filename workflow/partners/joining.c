/* SPDX-License-Identifier: Apache-2.0 */
#include "joining.h"

#include "protocol/cbor.h"
#include "store/log.h"
#include "store/teams/desk_peers.h"

#define DAY_S UINT64_C(86400)

/* Hands over a request as JSON; NULL if the key was admitted since, perhaps on
 * another node. */
static json_t *open_request(struct store_view *view,
                            const struct store_access *access)
{
    json_t *request =
        json_loadb((const char *)access->text.data, access->text.len, 0, NULL);
    uint64_t after =
        (uint64_t)json_integer_value(json_object_get(request, "after_lsn"));
    struct assay_key key;
    const struct store_log_query query = {&access->team, &key};
    struct store_log log;

    if (!fmt_doc_id(request, "key", ASSAY_ID_KEY, key.bytes) ||
        store_log_next_of(view, &query, &after, &log) == ASSAY_OK) {
        json_decref(request);
        return NULL;
    }
    return request;
}

void partners_join_fingerprint(const struct assay_key *key,
                               char text_out[PARTNERS_FINGERPRINT_SIZE])
{
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_KEY, key->bytes, id);
    (void)snprintf(text_out, PARTNERS_FINGERPRINT_SIZE, "%.4s %.4s %.4s %.4s",
                   id + 4, id + 8, id + 12, id + 16);
}

struct assay_bytes
partners_statement_bytes(const struct assay_key *key, const char *purpose,
                         struct assay_bytes text,
                         uint8_t room[PARTNERS_STATEMENT_MAX])
{
    /* { 1: -8, 4: key }, as in a record. */
    uint8_t header[6 + ASSAY_KEY_SIZE] = {0xa2, 0x01, 0x27, 0x04, 0x58, 0x20};
    struct assay_cbor_writer writer;
    struct assay_bytes message;

    memcpy(header + 6, key->bytes, ASSAY_KEY_SIZE);
    assay_cbor_writer_init(&writer, room, PARTNERS_STATEMENT_MAX);
    assay_cbor_write_array(&writer, 4);
    assay_cbor_write_text(&writer, assay_bytes_of("Signature1"));
    assay_cbor_write_bytes(&writer,
                           (struct assay_bytes){header, sizeof(header)});
    assay_cbor_write_bytes(&writer, assay_bytes_of(purpose));
    assay_cbor_write_bytes(&writer, text);
    return assay_cbor_writer_finish(&writer, &message) == ASSAY_OK
               ? message
               : ASSAY_BYTES_NONE;
}

uint64_t partners_join_until_s(uint64_t now_s)
{
    return now_s + PARTNERS_JOIN_DAYS * DAY_S;
}

enum assay_err partners_join_invite(struct store_batch *batch,
                                    const struct assay_id *team,
                                    enum assay_role role, uint64_t now_s,
                                    char secret_out[STORE_SECRET_SIZE])
{
    struct store_access access = {.sort = STORE_ACCESS_INVITATION,
                                  .team = *team,
                                  .until_s = partners_join_until_s(now_s),
                                  .text =
                                      assay_bytes_of(assay_role_name(role))};

    return store_access_issue(batch, &access, secret_out);
}

struct store_access partners_join_entry(const struct assay_id *team,
                                        const struct assay_key *key)
{
    uint8_t both[ASSAY_ID_SIZE + ASSAY_KEY_SIZE];

    memcpy(both, team->hash, ASSAY_ID_SIZE);
    memcpy(both + ASSAY_ID_SIZE, key->bytes, ASSAY_KEY_SIZE);
    struct store_access access = store_access_named(
        STORE_ACCESS_REQUEST, (struct assay_bytes){both, sizeof(both)});
    access.team = *team;
    return access;
}

bool partners_join_has_asked(struct store_view *view, uint64_t now_s,
                             const struct assay_id *team,
                             const struct assay_key *key)
{
    struct store_access access = partners_join_entry(team, key);
    json_t *request = store_access_find(view, now_s, &access) == ASSAY_OK
                          ? open_request(view, &access)
                          : NULL;
    const bool is_open = request != NULL;

    json_decref(request);
    return is_open;
}

enum assay_err partners_join_list(struct store_view *view, uint64_t now_s,
                                  const struct assay_id *team, json_t *list)
{
    struct store_access access = {.sort = STORE_ACCESS_REQUEST};
    enum assay_err err;

    while ((err = store_access_next(view, now_s, &access)) == ASSAY_OK) {
        json_t *request = assay_id_equal(&access.team, team)
                              ? open_request(view, &access)
                              : NULL;

        if (request != NULL && json_array_append_new(list, request) != 0) {
            return ASSAY_E_NOMEM;
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err partners_join_close(struct store_batch *batch,
                                   const struct assay_id *team,
                                   const struct assay_key *key)
{
    const struct store_access access = partners_join_entry(team, key);
    const enum assay_err err = store_access_remove(batch, &access);

    return err == ASSAY_OK ? store_desk_peers_forget_request(batch, team, key)
                           : err;
}
