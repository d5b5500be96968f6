/* SPDX-License-Identifier: Apache-2.0 */
#include "kind.h"

#include "kind_row.h"

/* Sets of relations. */
#define ON (1U << ASSAY_REL_ON)
#define CAPTURE (1U << ASSAY_REL_CAPTURE)
#define CITES (1U << ASSAY_REL_CITES)
#define SUPERSEDES (1U << ASSAY_REL_SUPERSEDES)
#define ERASES (1U << ASSAY_REL_ERASES)
#define LINK (1U << ASSAY_REL_SAME_AS) /* Stands for all links. */

/* Numbers below this one are kept for kinds that decide who may speak. */
#define KIND_AUTHORITY_END 16

/* Sets of kinds. Those without a bit of their own share that of 0. ALL_SAID
 * has all but the kinds of authority. */
#define KIND_BITS 64
#define KIND(kind) (UINT64_C(1) << (kind))
#define ALL_SAID (KIND(0) | ~UINT64_C(0) << KIND_AUTHORITY_END)

static const struct assay_kind_row rows[] = {
    [ASSAY_KIND_FOUND] = {.name = "found",
                          .id_type = ASSAY_ID_TEAM,
                          .body = ASSAY_BODY_PROFILE},
    [ASSAY_KIND_PROFILE] = {.name = "profile", .body = ASSAY_BODY_PROFILE},
    [ASSAY_KIND_MEMBER] = {.name = "member",
                           .text = "name",
                           .text_rule = "a member must have a name"},
    [ASSAY_KIND_REVOKE] = {.name = "revoke", .text = "note"},
    [ASSAY_KIND_ROTATE] = {.name = "rotate", .text = "note"},
    [ASSAY_KIND_VOUCH] = {.name = "vouch", .text = "note", .about_one = ON},
    [ASSAY_KIND_ROSTER] = {.name = "roster",
                           .text = "name",
                           .text_rule = "an alliance must have a name",
                           .about_one = ON},
    [ASSAY_KIND_CAPTURE] = {.name = "capture",
                            .id_type = ASSAY_ID_CAPTURE,
                            .body = ASSAY_BODY_CAPTURE,
                            .waiting_rank = 8,
                            .is_searched = true},
    [ASSAY_KIND_CLAIM] = {.name = "claim",
                          .id_type = ASSAY_ID_CLAIM,
                          .body = ASSAY_BODY_CLAIM,
                          .about_any = CAPTURE,
                          .waiting_rank = 2,
                          .is_searched = true},
    [ASSAY_KIND_SOURCE] = {.name = "source",
                           .id_type = ASSAY_ID_SOURCE,
                           .body = ASSAY_BODY_SOURCE,
                           .about_one = ON,
                           .about_any = CAPTURE,
                           .replies_to = KIND(ASSAY_KIND_CLAIM),
                           .waiting_rank = 4,
                           .is_searched = true},
    [ASSAY_KIND_VERDICT] = {.name = "verdict",
                            .id_type = ASSAY_ID_VERDICT,
                            .body = ASSAY_BODY_VERDICT,
                            .about_one = ON,
                            .about_any = CITES | SUPERSEDES,
                            .replies_to = KIND(ASSAY_KIND_CLAIM),
                            .waiting_rank = 1,
                            .is_searched = true},
    [ASSAY_KIND_ENDORSE] = {.name = "endorse",
                            .text = "note",
                            .about_one = ON,
                            .replies_to = KIND(ASSAY_KIND_VERDICT),
                            .waiting_rank = 7,
                            .is_searched = true},
    [ASSAY_KIND_LINK] = {.name = "link",
                         .text = "note",
                         .about_one = ON | LINK,
                         .replies_to = KIND(ASSAY_KIND_CLAIM),
                         .waiting_rank = 5,
                         .is_searched = true},
    [ASSAY_KIND_CHALLENGE] = {.name = "challenge",
                              .text = "reason",
                              .text_rule = "a challenge must have a reason",
                              .about_one = ON,
                              .about_any = CITES,
                              .replies_to = KIND(ASSAY_KIND_CLAIM) |
                                            KIND(ASSAY_KIND_SOURCE) |
                                            KIND(ASSAY_KIND_VERDICT),
                              .challenge_word = "Challenged",
                              .waiting_rank = 3,
                              .is_searched = true},
    [ASSAY_KIND_CARRY] = {.name = "carry",
                          .text = "note",
                          .about_one = ON,
                          .replies_to = ALL_SAID & ~(KIND(ASSAY_KIND_CARRY) |
                                                     KIND(ASSAY_KIND_RETRACT)),
                          .waiting_rank = 6},
    [ASSAY_KIND_RETRACT] = {.name = "retract",
                            .text = "reason",
                            .text_rule = "a retraction must have a reason",
                            .about_one = ON,
                            .about_any = ERASES,
                            .replies_to = ALL_SAID & ~KIND(ASSAY_KIND_RETRACT)},
    [ASSAY_KIND_PUBLISH] = {.name = "publish", .text = "note"},
    [ASSAY_KIND_SCHEDULE] = {.name = "schedule",
                             .text = "note",
                             .about_one = ON,
                             .waiting_rank = 9},
    [ASSAY_KIND_DESK] = {.name = "desk",
                         .text = "node",
                         .text_rule = "a desk record must have a node",
                         .about_one = ON},
    [ASSAY_KIND_BYLINE] = {.name = "byline",
                           .text = "name",
                           .text_rule = "a byline must have a name",
                           .about_one = ON},
    [ASSAY_KIND_IMPORT] = {.name = "import", .text = "note", .about_one = ON},
    [ASSAY_KIND_NOTE] = {.name = "note",
                         .text = "text",
                         .text_rule = "a note must have a text",
                         .about_one = ON},
    [ASSAY_KIND_DRAFT] = {.name = "draft",
                          .text = "text",
                          .text_rule = "a draft must have a text",
                          .about_one = ON},
    [ASSAY_KIND_TAKEDOWN] = {.name = "takedown",
                             .text = "note",
                             .about_one = ON},
    [ASSAY_KIND_SEPARATION] = {.name = "separation",
                               .text = "note",
                               .about_one = ON},
    [ASSAY_KIND_MOVE] = {.name = "move",
                         .text = "note",
                         .about_one = ON,
                         .about_any = SUPERSEDES},
    [ASSAY_KIND_SITE] = {.name = "site",
                         .text = "note",
                         .about_one = ON,
                         .about_any = SUPERSEDES},
    [ASSAY_KIND_PAGE_NOTICE] = {.name = "page-notice",
                                .body = ASSAY_BODY_PAGE_NOTICE,
                                .waiting_rank = 10},
};

struct relation_word {
    uint64_t number;
    const char *name;
};

static const struct relation_word relation_words[] = {
    {ASSAY_REL_ON, "on"},
    {ASSAY_REL_CAPTURE, "capture"},
    {ASSAY_REL_CITES, "cites"},
    {ASSAY_REL_SUPERSEDES, "supersedes"},
    {ASSAY_REL_ERASES, "erases"},
    {ASSAY_REL_RESTS_ON, "rests-on"},
    {ASSAY_REL_BELONGS_TO, "belongs-to"},
    {ASSAY_REL_HELD_FOR, "held-for"},
    {ASSAY_REL_RELEASES, "releases"},
    {ASSAY_REL_RELEASED_BY, "released-by"},
    {ASSAY_REL_SUPERVISED_BY, "supervised-by"},
    {ASSAY_REL_REVIEWS, "reviews"},
    {ASSAY_REL_EDITED_FROM, "edited-from"},
    {ASSAY_REL_MOVES_TO, "moves-to"},
    {ASSAY_REL_POST_OF, "post-of"},
    {ASSAY_REL_SAME_AS, "same-as"},
    {ASSAY_REL_CONTRADICTS, "contradicts"},
    {ASSAY_REL_PART_OF, "part-of"},
    {ASSAY_REL_TRANSLATION_OF, "translation-of"},
    {ASSAY_REL_REPEATS, "repeats"},
    {ASSAY_REL_REPLACES, "replaces"},
    {ASSAY_REL_APART, "apart"},
    {ASSAY_REL_REMOVES, "removes"},
    {ASSAY_REL_REMOVES_RATING, "removes-rating"},
    {ASSAY_REL_SAW, "saw"},
    {ASSAY_REL_DESPITE, "despite"},
    {ASSAY_REL_ADMITS, "admits"},
    {ASSAY_REL_STILL_REPLACES, "still-replaces"},
    {ASSAY_REL_EDIT_OF, "edit-of"},
    {ASSAY_REL_MINOR_EDIT_OF, "minor-edit-of"},
    {ASSAY_REL_CANCELS, "cancels"},
    {ASSAY_REL_SUCCEEDS, "succeeds"},
    {ASSAY_REL_SIGNS_AGAIN, "signs-again"},
    {ASSAY_REL_ERASES_REASON, "erases-reason"},
    {ASSAY_REL_ERASES_TWINS, "erases-twins"},
};

#define ROW_COUNT (sizeof(rows) / sizeof(rows[0]))
#define RELATION_WORD_COUNT (sizeof(relation_words) / sizeof(relation_words[0]))

/* The numbers of the relations between two claims. */
#define RELATION_LINK_FIRST 16
#define RELATION_LINK_LAST 31

const struct assay_kind_row *assay_kind_row(uint64_t kind)
{
    return kind < ROW_COUNT && rows[kind].name != NULL ? &rows[kind] : NULL;
}

uint64_t assay_kind_next(uint64_t kind)
{
    while (++kind < ROW_COUNT) {
        if (rows[kind].name != NULL) {
            return kind;
        }
    }
    return 0;
}

bool assay_kind_replies_to(uint64_t kind, uint64_t on)
{
    const struct assay_kind_row *row = assay_kind_row(kind);

    return row != NULL &&
           (row->replies_to & KIND(on < KIND_BITS ? on : 0)) != 0;
}

bool assay_kind_is_check_reply(uint64_t kind)
{
    const struct assay_kind_row *row = assay_kind_row(kind);

    return row != NULL && row->replies_to != 0 && kind != ASSAY_KIND_RETRACT;
}

bool assay_kind_is_objection(uint64_t kind)
{
    const struct assay_kind_row *row = assay_kind_row(kind);

    return row != NULL && row->challenge_word != NULL;
}

uint32_t assay_relation_bit(uint64_t relation)
{
    if (assay_relation_is_link(relation)) {
        return LINK;
    }
    return relation <= ASSAY_REL_ERASES ? 1U << relation : 0;
}

bool assay_kind_is_known(uint64_t kind)
{
    return assay_kind_row(kind) != NULL;
}

const char *assay_kind_name(uint64_t kind)
{
    const struct assay_kind_row *row = assay_kind_row(kind);

    return row != NULL ? row->name : "unknown";
}

const char *assay_relation_name(uint64_t relation)
{
    for (size_t index = 0; index < RELATION_WORD_COUNT; index++) {
        if (relation_words[index].number == relation) {
            return relation_words[index].name;
        }
    }
    return "unknown";
}

uint64_t assay_relation_by_name(struct assay_bytes name)
{
    for (size_t index = 0; index < RELATION_WORD_COUNT; index++) {
        if (assay_bytes_equal(assay_bytes_of(relation_words[index].name),
                              name)) {
            return relation_words[index].number;
        }
    }
    return 0;
}

bool assay_relation_is_link(uint64_t relation)
{
    return relation >= RELATION_LINK_FIRST && relation <= RELATION_LINK_LAST;
}

bool assay_kind_is_authority(uint64_t kind)
{
    return kind >= ASSAY_KIND_FOUND && kind < KIND_AUTHORITY_END;
}

bool assay_kind_is_root(uint64_t kind)
{
    return kind == ASSAY_KIND_FOUND || kind == ASSAY_KIND_ROTATE;
}

bool assay_kind_is_decision(uint64_t kind)
{
    return kind >= ASSAY_KIND_TAKEDOWN && kind <= ASSAY_KIND_SITE;
}
