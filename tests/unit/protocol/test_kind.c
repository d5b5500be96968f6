/* SPDX-License-Identifier: Apache-2.0 */
#include "protocol/kind_row.h"

#include "kind_names.h"
#include "testing.h"

/* By number. They are signed into records and fixed for ever. */
static const char *const kinds[] = {
    [1] = "found",        [2] = "profile",    [3] = "member",
    [4] = "revoke",       [5] = "rotate",     [6] = "vouch",
    [7] = "roster",       [16] = "capture",   [17] = "claim",
    [18] = "source",      [19] = "verdict",   [20] = "endorse",
    [21] = "link",        [22] = "challenge", [23] = "carry",
    [24] = "retract",     [25] = "publish",   [26] = "schedule",
    [27] = "desk",        [28] = "byline",    [29] = "import",
    [30] = "note",        [31] = "draft",     [32] = "takedown",
    [33] = "separation",  [34] = "move",      [35] = "site",
    [36] = "page-notice",
};

static const struct {
    uint64_t number;
    const char *name;
} relations[] = {
    {1, "on"},
    {2, "capture"},
    {3, "cites"},
    {4, "supersedes"},
    {5, "erases"},
    {16, "same-as"},
    {17, "contradicts"},
    {18, "part-of"},
    {19, "translation-of"},
    {20, "repeats"},
    {6, "rests-on"},
    {7, "belongs-to"},
    {21, "replaces"},
    {22, "apart"},
    {12, "reviews"},
    {8, "held-for"},
    {9, "releases"},
    {10, "released-by"},
    {11, "supervised-by"},
    {13, "edited-from"},
    {14, "moves-to"},
    {15, "post-of"},
    {32, "removes"},
    {33, "removes-rating"},
    {34, "saw"},
    {35, "despite"},
    {36, "admits"},
    {37, "still-replaces"},
    {38, "edit-of"},
    {39, "minor-edit-of"},
    {38, "edit-of"},
    {39, "minor-edit-of"},
    {40, "cancels"},
    {41, "succeeds"},
    {42, "signs-again"},
};

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static void every_kind_has_its_word_and_its_number(void **state)
{
    uint64_t last = 0;
    (void)state;

    for (uint64_t kind = 1; kind < 99; kind++) {
        const char *name = kind < COUNT(kinds) ? kinds[kind] : NULL;

        assert_int_equal(assay_kind_is_known(kind), name != NULL);
        assert_string_equal(assay_kind_name(kind),
                            name != NULL ? name : "unknown");
        if (name != NULL) {
            assert_int_equal(test_kind_by_name(assay_bytes_of(name)), kind);
            assert_int_equal(assay_kind_next(last), kind);
            last = kind;
        }
    }
    assert_int_equal(assay_kind_next(last), 0);
}

/* Without replies_to, exports would lack the record; without text, its text
 * would have no name. */
static void every_row_is_whole(void **state)
{
    (void)state;

    for (uint64_t kind = assay_kind_next(0); kind != 0;
         kind = assay_kind_next(kind)) {
        const struct assay_kind_row *row = assay_kind_row(kind);
        bool is_on = (row->about_one & assay_relation_bit(ASSAY_REL_ON)) != 0;

        assert_int_equal(row->text != NULL, row->body == ASSAY_BODY_NOTE);
        assert_int_equal(row->about_one & row->about_any, 0);
        /* Records on who may read what are no part of the evidence. */
        if (!assay_kind_is_authority(kind) &&
            (kind < ASSAY_KIND_PUBLISH || kind > ASSAY_KIND_SITE)) {
            assert_int_equal(row->replies_to != 0, is_on);
        }
        assert_true(row->challenge_word == NULL || is_on);
        /* Nobody could find or publish such a record. */
        assert_true(!assay_kind_is_check_reply(kind) || row->waiting_rank > 0);
        assert_true(!assay_kind_is_objection(kind) || row->is_searched);
    }
}

static void kinds_reply_to_those_in_their_row(void **state)
{
    (void)state;

    assert_true(assay_kind_replies_to(ASSAY_KIND_SOURCE, ASSAY_KIND_CLAIM));
    assert_false(assay_kind_replies_to(ASSAY_KIND_SOURCE, ASSAY_KIND_VERDICT));
    assert_false(assay_kind_replies_to(ASSAY_KIND_SOURCE, 0));
    assert_false(assay_kind_replies_to(ASSAY_KIND_RETRACT, ASSAY_KIND_MEMBER));
    assert_false(assay_kind_replies_to(ASSAY_KIND_RETRACT, ASSAY_KIND_RETRACT));
    /* What a newer version says can be carried and retracted. */
    assert_true(assay_kind_replies_to(ASSAY_KIND_CARRY, 0));
    assert_true(assay_kind_replies_to(ASSAY_KIND_RETRACT, 63));
    assert_true(assay_kind_replies_to(ASSAY_KIND_RETRACT, UINT64_MAX));
    assert_false(assay_kind_replies_to(99, ASSAY_KIND_CLAIM));
}

static void every_relation_has_its_word_and_its_number(void **state)
{
    (void)state;

    for (size_t index = 0; index < COUNT(relations); index++) {
        const char *name = relations[index].name;

        assert_string_equal(assay_relation_name(relations[index].number), name);
        assert_int_equal(assay_relation_by_name(assay_bytes_of(name)),
                         relations[index].number);
    }
}

/* Old nodes keep what newer ones say, under this word. */
static void other_numbers_are_called_unknown(void **state)
{
    static const uint64_t numbers[] = {0, 45, 63, 99, 1ULL << 32, UINT64_MAX};
    (void)state;

    assert_string_equal(assay_kind_name(15), "unknown");
    for (size_t index = 0; index < COUNT(numbers); index++) {
        assert_string_equal(assay_kind_name(numbers[index]), "unknown");
        assert_string_equal(assay_relation_name(numbers[index]), "unknown");
    }
}

static void other_words_have_no_number(void **state)
{
    static const char *const words[] = {"",       "unknown", "Claim", "claim ",
                                        "claims", "clai",    "on-"};
    (void)state;

    for (size_t index = 0; index < COUNT(words); index++) {
        struct assay_bytes word = assay_bytes_of(words[index]);

        assert_int_equal(test_kind_by_name(word), 0);
        assert_int_equal(assay_relation_by_name(word), 0);
    }
    assert_int_equal(test_kind_by_name(ASSAY_BYTES_NONE), 0);
}

static void links_are_the_relations_from_16_to_31(void **state)
{
    (void)state;

    for (uint64_t relation = 0; relation < 64; relation++) {
        assert_int_equal(assay_relation_is_link(relation),
                         relation >= 16 && relation <= 31);
    }
    assert_false(assay_relation_is_link(UINT64_MAX));
}

/* Kinds below 16 that a newer version adds decide who may speak, too. */
static void authority_is_the_kinds_from_1_to_15(void **state)
{
    (void)state;

    for (uint64_t kind = 0; kind < 64; kind++) {
        assert_int_equal(assay_kind_is_authority(kind),
                         kind >= 1 && kind <= 15);
    }
    assert_false(assay_kind_is_authority(UINT64_MAX));
}

static void only_found_and_rotate_begin_a_log_of_their_own(void **state)
{
    (void)state;

    for (uint64_t kind = 0; kind < 64; kind++) {
        assert_int_equal(assay_kind_is_root(kind), kind == 1 || kind == 5);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_kind_has_its_word_and_its_number),
        cmocka_unit_test(every_row_is_whole),
        cmocka_unit_test(kinds_reply_to_those_in_their_row),
        cmocka_unit_test(every_relation_has_its_word_and_its_number),
        cmocka_unit_test(other_numbers_are_called_unknown),
        cmocka_unit_test(other_words_have_no_number),
        cmocka_unit_test(links_are_the_relations_from_16_to_31),
        cmocka_unit_test(authority_is_the_kinds_from_1_to_15),
        cmocka_unit_test(only_found_and_rotate_begin_a_log_of_their_own),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
