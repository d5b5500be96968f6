/* SPDX-License-Identifier: Apache-2.0 */
/*
 * err.h - the one way to fail: a code, and where and why input was refused.
 *
 * There is one code for each thing that a caller may do about it, not for
 * each place where it arises. What a person is told beyond the phrase (a
 * path, an id) is added by the outer layer, which knows it.
 */
#ifndef ASSAY_PROTOCOL_ERR_H
#define ASSAY_PROTOCOL_ERR_H

#include <stddef.h>

#ifdef __cplusplus
extern "C" {
#endif

#define ASSAY_MUST_CHECK __attribute__((warn_unused_result))

/* Code and phrase. The phrase completes "it was refused: ...". */
#define ASSAY_ERR_MAP(X)                                                       \
    X(ASSAY_OK, "done")                                                        \
    X(ASSAY_E_TRUNCATED, "the input ends too early")                           \
    X(ASSAY_E_MALFORMED, "the input is malformed")                             \
    X(ASSAY_E_LIMIT, "a size limit is exceeded")                               \
    X(ASSAY_E_SIGNATURE, "the signature does not match")                       \
    X(ASSAY_E_KEY, "the key is not valid")                                     \
    X(ASSAY_E_TAG, "the data was changed, or encrypted with another key")      \
    X(ASSAY_E_PEER, "another node answered than the one expected")             \
    X(ASSAY_E_BODY, "the body does not match the hash that was signed")        \
    X(ASSAY_E_AUTH, "the signer has no authority to write this record")        \
    X(ASSAY_E_SEQ, "the sequence number does not follow from prev")            \
    X(ASSAY_E_PREV, "prev names a record in another log")                      \
    X(ASSAY_E_EARLY, "an earlier record that it builds on is missing here")    \
    X(ASSAY_E_FROZEN, "its log has forked too often and is frozen")            \
    X(ASSAY_E_EXISTS, "it already exists")                                     \
    X(ASSAY_E_NOT_FOUND, "not found")                                          \
    X(ASSAY_E_AMBIGUOUS, "more than one record matches")                       \
    X(ASSAY_E_VERSION, "it has a newer format than this program supports")     \
    X(ASSAY_E_PASSPHRASE, "the passphrase is wrong or missing")                \
    X(ASSAY_E_UNSAFE, "its owner or permissions are not safe")                 \
    X(ASSAY_E_ACCESS, "permission denied")                                     \
    X(ASSAY_E_READONLY, "it is read-only")                                     \
    X(ASSAY_E_FULL, "the disk is full")                                        \
    X(ASSAY_E_IO, "the system could not read or write the data")               \
    X(ASSAY_E_NOMEM, "out of memory")                                          \
    X(ASSAY_E_CORRUPT, "the stored data is damaged")                           \
    X(ASSAY_E_BUSY, "too many processes are using it")                         \
    X(ASSAY_E_STOPPED, "it was interrupted")                                   \
    X(ASSAY_E_PROOF, "it is the proof of a claim and cannot be imported")      \
    X(ASSAY_E_LIBRARY, "a library that it needs is not installed")             \
    X(ASSAY_E_REMOTE, "a request to the bucket failed")                        \
    X(ASSAY_E_REFUSED, "a rule for writing forbids it")

enum assay_err {
#define ASSAY_ERR_ENUM(code, phrase) code,
    ASSAY_ERR_MAP(ASSAY_ERR_ENUM)
#undef ASSAY_ERR_ENUM
};

/* Where and why bytes were refused. */
struct assay_fault {
    size_t offset;    /* Byte offset in the input that was given. */
    const char *rule; /* A static sentence: the rule that is broken. */
};

/* For the end of a walk, or a look-up that may find nothing. */
static inline enum assay_err assay_allow_not_found(enum assay_err err)
{
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* The phrase of a code: static, lower case, without a full stop. */
const char *assay_err_phrase(enum assay_err err);

/* The code's own name, for instance "ASSAY_E_SEQ"; static. */
const char *assay_err_name(enum assay_err err);

#ifdef __cplusplus
}
#endif

#endif
