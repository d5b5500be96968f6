/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Whether a certificate was revoked is not checked. A token may name its signer
 * by a key identifier. Such a token is checked here, but openssl ts -verify
 * can't read it, and older versions call it damaged.
 */
#include "token.h"

#include "protocol/key.h"
#include "protocol/text.h"
#include "system/library.h"

#include <openssl/cms.h>
#include <openssl/err.h>
#include <openssl/ts.h>
#include <openssl/x509v3.h>

#define DAY_S 86400

/* In the result of ASN1_get_object. */
#define ASN1_FAILED 0x80
#define ASN1_INDEFINITE 0x01

#define FUNCTIONS(X)                                                           \
    X(ASN1_BIT_STRING_get_bit)                                                 \
    X(ASN1_INTEGER_get)                                                        \
    X(ASN1_STRING_get0_data)                                                   \
    X(ASN1_STRING_length)                                                      \
    X(ASN1_STRING_to_UTF8)                                                     \
    X(ASN1_TIME_diff)                                                          \
    X(ASN1_TIME_free)                                                          \
    X(ASN1_TIME_set)                                                           \
    X(ASN1_get_object)                                                         \
    X(CMS_ContentInfo_free)                                                    \
    X(CMS_get0_content)                                                        \
    X(CMS_get0_eContentType)                                                   \
    X(CMS_get0_signers)                                                        \
    X(CMS_get0_type)                                                           \
    X(CMS_verify)                                                              \
    X(CRYPTO_free)                                                             \
    X(ERR_clear_error)                                                         \
    X(OBJ_nid2obj)                                                             \
    X(OBJ_obj2nid)                                                             \
    X(OPENSSL_sk_free)                                                         \
    X(OPENSSL_sk_num)                                                          \
    X(OPENSSL_sk_value)                                                        \
    X(TS_MSG_IMPRINT_free)                                                     \
    X(TS_MSG_IMPRINT_get_algo)                                                 \
    X(TS_MSG_IMPRINT_get_msg)                                                  \
    X(TS_MSG_IMPRINT_new)                                                      \
    X(TS_MSG_IMPRINT_set_msg)                                                  \
    X(TS_REQ_free)                                                             \
    X(TS_REQ_new)                                                              \
    X(TS_REQ_set_cert_req)                                                     \
    X(TS_REQ_set_msg_imprint)                                                  \
    X(TS_REQ_set_version)                                                      \
    X(TS_STATUS_INFO_free)                                                     \
    X(TS_STATUS_INFO_get0_failure_info)                                        \
    X(TS_STATUS_INFO_get0_status)                                              \
    X(TS_STATUS_INFO_get0_text)                                                \
    X(TS_TST_INFO_free)                                                        \
    X(TS_TST_INFO_get_msg_imprint)                                             \
    X(TS_TST_INFO_get_time)                                                    \
    X(X509_ALGOR_set0)                                                         \
    X(X509_NAME_ENTRY_get_data)                                                \
    X(X509_NAME_get_entry)                                                     \
    X(X509_NAME_get_index_by_NID)                                              \
    X(X509_STORE_free)                                                         \
    X(X509_STORE_get0_param)                                                   \
    X(X509_STORE_load_file)                                                    \
    X(X509_STORE_new)                                                          \
    X(X509_STORE_set_default_paths)                                            \
    X(X509_STORE_set_flags)                                                    \
    X(X509_STORE_set_purpose)                                                  \
    X(X509_VERIFY_PARAM_set_time)                                              \
    X(X509_get_subject_name)                                                   \
    X(d2i_CMS_ContentInfo)                                                     \
    X(d2i_TS_STATUS_INFO)                                                      \
    X(d2i_TS_TST_INFO)                                                         \
    X(i2d_TS_REQ)

struct openssl {
    FUNCTIONS(SYSTEM_LIBRARY_MEMBER)
};

struct question {
    /* The parts of the answer; NULL if it lacks one. */
    TS_STATUS_INFO *status;
    CMS_ContentInfo *signed_part;
    TS_TST_INFO *info;
    struct assay_bytes message;
    X509_STORE *store;
};

static const struct {
    const char *name;
    const char *phrase;
} states[] = {
    [TIMESTAMP_GOOD] = {"good", "is valid"},
    [TIMESTAMP_UNTRUSTED] = {"untrusted",
                             "is by an authority that is not trusted here"},
    [TIMESTAMP_DAMAGED] = {"damaged", "is cut off, damaged or missing"},
    [TIMESTAMP_FORGED] = {"forged", "has a wrong signature"},
    [TIMESTAMP_OTHER_HASH] = {"other-hash", "is for another hash"}};

/* RFC 3161, section 2.4.2. */
static const struct {
    int bit;
    const char *phrase;
} failures[] = {
    {TS_INFO_BAD_ALG, "SHA-256 is not supported"},
    {TS_INFO_BAD_REQUEST, "the request is not permitted"},
    {TS_INFO_BAD_DATA_FORMAT, "the request has the wrong format"},
    {TS_INFO_TIME_NOT_AVAILABLE, "its time source is not available"},
    {TS_INFO_UNACCEPTED_POLICY, "the policy is not supported"},
    {TS_INFO_SYSTEM_FAILURE, "a system failure"}};

static bool load(struct openssl *lib_out)
{
    static const char *const names[] = {FUNCTIONS(SYSTEM_LIBRARY_NAME) NULL};

    return system_library_load(SYSTEM_LIBRARY_CRYPTO, names, lib_out);
}

static bool covers(const struct openssl *lib, TS_TST_INFO *info,
                   struct assay_bytes message)
{
    TS_MSG_IMPRINT *imprint = lib->TS_TST_INFO_get_msg_imprint(info);
    const ASN1_OCTET_STRING *named = lib->TS_MSG_IMPRINT_get_msg(imprint);
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hash(message, hash);
    return lib->OBJ_obj2nid(lib->TS_MSG_IMPRINT_get_algo(imprint)->algorithm) ==
               NID_sha256 &&
           lib->ASN1_STRING_length(named) == ASSAY_HASH_SIZE &&
           memcmp(lib->ASN1_STRING_get0_data(named), hash, sizeof(hash)) == 0;
}

static bool read_time(const struct openssl *lib, const TS_TST_INFO *info,
                      uint64_t *time_s_out)
{
    ASN1_TIME *epoch = lib->ASN1_TIME_set(NULL, 0);
    int days = -1;
    int seconds = -1;

    if (epoch != NULL) {
        (void)lib->ASN1_TIME_diff(&days, &seconds, epoch,
                                  lib->TS_TST_INFO_get_time(info));
    }
    lib->ASN1_TIME_free(epoch);
    *time_s_out = (uint64_t)days * DAY_S + (uint64_t)seconds;
    return days >= 0 && seconds >= 0;
}

/* Leaves out as it is unless the string is a name that a record could have. */
static void read_text(const struct openssl *lib, const ASN1_STRING *string,
                      char out[ASSAY_NAME_MAX + 1])
{
    unsigned char *text = NULL;
    const int len =
        string == NULL ? -1 : lib->ASN1_STRING_to_UTF8(&text, string);

    if (len > 0 && len <= ASSAY_NAME_MAX &&
        assay_text_check((struct assay_bytes){text, (size_t)len}, NULL) ==
            ASSAY_OK) {
        memcpy(out, text, (size_t)len);
        out[len] = '\0';
    }
    lib->CRYPTO_free(text, NULL, 0);
}

static void read_name(const struct openssl *lib, const X509 *signer, int field,
                      char out[ASSAY_NAME_MAX + 1])
{
    const X509_NAME *subject = lib->X509_get_subject_name(signer);
    const int index = lib->X509_NAME_get_index_by_NID(subject, field, -1);

    if (index >= 0) {
        read_text(lib,
                  lib->X509_NAME_ENTRY_get_data(
                      lib->X509_NAME_get_entry(subject, index)),
                  out);
    }
}

/* False unless the token has exactly one signer, as RFC 3161 demands. */
static bool read_authority(const struct openssl *lib, CMS_ContentInfo *token,
                           char out[ASSAY_NAME_MAX + 1])
{
    OPENSSL_STACK *signers = (OPENSSL_STACK *)lib->CMS_get0_signers(token);
    const bool has_one = lib->OPENSSL_sk_num(signers) == 1;

    memcpy(out, "?", sizeof("?"));
    if (has_one) {
        const X509 *signer = lib->OPENSSL_sk_value(signers, 0);

        read_name(lib, signer, NID_organizationName, out);
        read_name(lib, signer, NID_commonName, out);
    }
    lib->OPENSSL_sk_free(signers);
    return has_one;
}

/* The authority's own words, or else what its code stands for. */
static struct system_reason refusal_of(const struct openssl *lib,
                                       const TS_STATUS_INFO *status)
{
    const ASN1_BIT_STRING *bits = lib->TS_STATUS_INFO_get0_failure_info(status);
    const ASN1_STRING *text = lib->OPENSSL_sk_value(
        (const OPENSSL_STACK *)lib->TS_STATUS_INFO_get0_text(status), 0);
    struct system_reason reason = {""};

    if (text != NULL) {
        reason = system_reason_of(
            (struct assay_bytes){lib->ASN1_STRING_get0_data(text),
                                 (size_t)lib->ASN1_STRING_length(text)});
    }
    for (size_t i = 0;
         reason.text[0] == '\0' && i < sizeof(failures) / sizeof(failures[0]);
         i++) {
        if (lib->ASN1_BIT_STRING_get_bit(bits, failures[i].bit) == 1) {
            reason = system_reason_of(assay_bytes_of(failures[i].phrase));
        }
    }
    return reason.text[0] != '\0' ? reason
                                  : (struct system_reason){"no reason"};
}

/* What was signed, if it is a TSTInfo; else NULL. */
static TS_TST_INFO *info_of(const struct openssl *lib,
                            CMS_ContentInfo *signed_part)
{
    if (signed_part == NULL ||
        lib->OBJ_obj2nid(lib->CMS_get0_type(signed_part)) != NID_pkcs7_signed ||
        lib->OBJ_obj2nid(lib->CMS_get0_eContentType(signed_part)) !=
            NID_id_smime_ct_TSTInfo) {
        return NULL;
    }
    const ASN1_OCTET_STRING *content = *lib->CMS_get0_content(signed_part);

    if (content == NULL) {
        return NULL;
    }
    const unsigned char *at = lib->ASN1_STRING_get0_data(content);

    return lib->d2i_TS_TST_INFO(NULL, &at, lib->ASN1_STRING_length(content));
}

/* False unless the answer is one whole TimeStampResp. OpenSSL's own parser for
 * that uses PKCS#7, which knows neither RSASSA-PSS nor a signer who is named by
 * a key identifier. */
static bool parse(const struct openssl *lib, struct assay_bytes answer,
                  struct question *question)
{
    const unsigned char *end = answer.data + answer.len;
    const unsigned char *at = answer.data;
    long len = 0;
    int tag = 0;
    int tag_class = 0;
    const int form =
        lib->ASN1_get_object(&at, &len, &tag, &tag_class, end - at);

    if ((form & ASN1_FAILED) != 0 ||
        answer.data[0] != (V_ASN1_CONSTRUCTED | V_ASN1_SEQUENCE)) {
        return false;
    }
    /* In BER, two zeros at the end may stand in for the length. */
    if ((form & ASN1_INDEFINITE) != 0 && end - at > 2 && end[-1] == 0 &&
        end[-2] == 0) {
        end -= 2;
    } else if (len != end - at) {
        return false;
    }
    question->status = lib->d2i_TS_STATUS_INFO(NULL, &at, end - at);
    if (question->status != NULL && at < end) {
        question->signed_part = lib->d2i_CMS_ContentInfo(NULL, &at, end - at);
        question->info = info_of(lib, question->signed_part);
    }
    return question->status != NULL && at == end;
}

static enum timestamp_state judge(const struct openssl *lib,
                                  const struct question *question,
                                  struct timestamp_token *token)
{
    const long status = lib->ASN1_INTEGER_get(
        lib->TS_STATUS_INFO_get0_status(question->status));
    TS_TST_INFO *info = question->info;
    CMS_ContentInfo *signed_part = question->signed_part;

    if (status != TS_STATUS_GRANTED && status != TS_STATUS_GRANTED_WITH_MODS) {
        token->refusal = refusal_of(lib, question->status);
        return TIMESTAMP_DAMAGED;
    }
    if (info == NULL || !read_time(lib, info, &token->time_s)) {
        return TIMESTAMP_DAMAGED;
    }
    if (lib->CMS_verify(signed_part, NULL, NULL, NULL, NULL,
                        CMS_BINARY | CMS_NO_SIGNER_CERT_VERIFY) != 1) {
        return TIMESTAMP_FORGED;
    }
    if (!covers(lib, info, question->message)) {
        return TIMESTAMP_OTHER_HASH;
    }
    if (!read_authority(lib, signed_part, token->authority)) {
        return TIMESTAMP_DAMAGED;
    }
    lib->X509_VERIFY_PARAM_set_time(lib->X509_STORE_get0_param(question->store),
                                    (time_t)token->time_s);
    /* CMS_CADES demands that the signed attributes name the certificate. */
    return lib->CMS_verify(signed_part, NULL, question->store, NULL, NULL,
                           CMS_BINARY | CMS_CADES) == 1
               ? TIMESTAMP_GOOD
               : TIMESTAMP_UNTRUSTED;
}

/* A named file may have the authority's own certificate, or its issuer's. */
static enum assay_err fill_store(const struct openssl *lib, X509_STORE *store,
                                 const char *ca_file)
{
    if (store == NULL ||
        lib->X509_STORE_set_purpose(store, X509_PURPOSE_TIMESTAMP_SIGN) != 1) {
        return ASSAY_E_NOMEM;
    }
    if (ca_file == NULL) {
        return lib->X509_STORE_set_default_paths(store) == 1
                   ? ASSAY_OK
                   : ASSAY_E_NOT_FOUND;
    }
    (void)lib->X509_STORE_set_flags(store, X509_V_FLAG_PARTIAL_CHAIN);
    return lib->X509_STORE_load_file(store, ca_file) == 1 ? ASSAY_OK
                                                          : ASSAY_E_NOT_FOUND;
}

enum assay_err timestamp_request(struct assay_bytes message,
                                 struct assay_buffer *request)
{
    struct openssl lib;
    uint8_t hash[ASSAY_HASH_SIZE];
    unsigned char *der = NULL;
    int len = 0;

    if (!load(&lib)) {
        return ASSAY_E_LIBRARY;
    }
    TS_REQ *asked = lib.TS_REQ_new();
    TS_MSG_IMPRINT *imprint = lib.TS_MSG_IMPRINT_new();

    /* No two messages are the same, so a nonce would add nothing. */
    assay_hash(message, hash);
    if (asked != NULL && imprint != NULL &&
        lib.X509_ALGOR_set0(lib.TS_MSG_IMPRINT_get_algo(imprint),
                            lib.OBJ_nid2obj(NID_sha256), V_ASN1_NULL, NULL) &&
        lib.TS_MSG_IMPRINT_set_msg(imprint, hash, sizeof(hash)) &&
        lib.TS_REQ_set_version(asked, 1) && lib.TS_REQ_set_cert_req(asked, 1) &&
        lib.TS_REQ_set_msg_imprint(asked, imprint)) {
        len = lib.i2d_TS_REQ(asked, &der);
    }
    if (len > 0) {
        assay_buffer_add(request, (struct assay_bytes){der, (size_t)len});
    }
    lib.CRYPTO_free(der, NULL, 0);
    lib.TS_MSG_IMPRINT_free(imprint);
    lib.TS_REQ_free(asked);
    return len > 0 ? assay_buffer_err(request) : ASSAY_E_NOMEM;
}

enum assay_err timestamp_check(struct assay_bytes token,
                               struct assay_bytes message, const char *ca_file,
                               struct timestamp_token *token_out)
{
    struct timestamp_token read = {.state = TIMESTAMP_DAMAGED};
    struct openssl lib;

    if (!load(&lib)) {
        return ASSAY_E_LIBRARY;
    }
    struct question question = {.message = message,
                                .store = lib.X509_STORE_new()};
    const enum assay_err err = fill_store(&lib, question.store, ca_file);

    if (err == ASSAY_OK && token.len > 0 && parse(&lib, token, &question)) {
        read.state = judge(&lib, &question, &read);
    }
    if (err == ASSAY_OK) {
        *token_out = read;
    }
    lib.CMS_ContentInfo_free(question.signed_part);
    lib.TS_STATUS_INFO_free(question.status);
    lib.TS_TST_INFO_free(question.info);
    lib.X509_STORE_free(question.store);
    lib.ERR_clear_error();
    return err;
}

const char *timestamp_state_name(enum timestamp_state state)
{
    return states[state].name;
}

const char *timestamp_state_phrase(enum timestamp_state state)
{
    return states[state].phrase;
}
