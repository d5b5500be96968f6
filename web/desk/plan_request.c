/* SPDX-License-Identifier: Apache-2.0 */
#include "plan_request.h"

#include "search/similar/changed_sense.h"
#include "store/acts/admit.h"
#include "store/acts/edit_again.h"
#include "store/acts/finish.h"
#include "store/acts/page_notice.h"
#include "store/acts/sign_again.h"
#include "store/teams/grants.h"
#include "system/arena.h"
#include "workflow/blackout/known.h"
#include "workflow/import/erasure_marks.h"

#include <string.h>

/* More ids than a write has records. */
#define IDS_MAX 1024

struct reader {
    const json_t *in;
    struct store_act *act;
    const struct store_nodes_seen *seen;
    struct system_arena *arena;
    struct assay_id id;
    struct assay_bytes text;
};

static bool is_right(const struct reader *reader, bool holds)
{
    return store_act_ok(reader->act, holds ? ASSAY_OK : ASSAY_E_MALFORMED);
}

static void *allocate(const struct reader *reader, size_t size)
{
    void *memory = system_arena_alloc(reader->arena, size + 1);

    (void)store_act_ok(reader->act, memory != NULL ? ASSAY_OK : ASSAY_E_NOMEM);
    return memory;
}

static bool is_true(const struct reader *reader, const char *name)
{
    return json_is_true(json_object_get(reader->in, name));
}

static bool has(const json_t *object, const char *name)
{
    const json_t *value = json_object_get(object, name);

    return value != NULL && !json_is_null(value);
}

/* NULL if it is not there. */
static const struct assay_id *read_id(const struct reader *reader,
                                      const json_t *object, const char *name)
{
    struct assay_id *id =
        has(object, name) ? allocate(reader, sizeof(*id)) : NULL;

    return id != NULL && store_act_ok(reader->act,
                                      web_desk_id(json_object_get(object, name),
                                                  id->hash))
               ? id
               : NULL;
}

static struct store_ids read_ids(const struct reader *reader, const char *name)
{
    const json_t *list = json_object_get(reader->in, name);
    const size_t count = json_array_size(list);
    struct assay_id *ids =
        store_act_ok(reader->act, count > IDS_MAX ? ASSAY_E_LIMIT : ASSAY_OK)
            ? allocate(reader, count * sizeof(*ids))
            : NULL;

    for (size_t i = 0; ids != NULL && i < count; i++) {
        (void)store_act_ok(reader->act,
                           web_desk_id(json_array_get(list, i), ids[i].hash));
    }
    return (struct store_ids){ids, ids != NULL ? count : 0};
}

static struct assay_bytes read_body(const struct reader *reader,
                                    const json_t *object, const char *name)
{
    const json_t *text = json_object_get(object, name);
    const size_t size = json_string_length(text);
    uint8_t *room = allocate(reader, size);

    (void)store_act_need(reader->act, size / 4 * 3 <= ASSAY_RECORD_MAX,
                         STORE_REFUSAL_TOO_LONG, NULL);
    return room != NULL ? web_desk_base64(text, room, size) : ASSAY_BYTES_NONE;
}

static bool read_claim(const struct reader *reader,
                       struct assay_claim *claim_out)
{
    return is_right(reader,
                    assay_claim_read(read_body(reader, reader->in, "claim"),
                                     claim_out, NULL) == ASSAY_OK);
}

static bool read_verdict(const struct reader *reader,
                         struct assay_verdict *verdict_out)
{
    return is_right(reader,
                    assay_verdict_read(read_body(reader, reader->in, "verdict"),
                                       verdict_out, NULL) == ASSAY_OK);
}

static bool read_source(const struct reader *reader, const json_t *object,
                        struct store_source_edit *edit_out)
{
    return store_act_ok(reader->act, web_desk_id(json_object_get(object, "id"),
                                                 edit_out->from.hash)) &&
           is_right(reader,
                    assay_source_read(read_body(reader, object, "source"),
                                      &edit_out->source, NULL) == ASSAY_OK);
}

static struct store_evidence read_evidence(const struct reader *reader)
{
    return (struct store_evidence){read_ids(reader, "cites"),
                                   read_id(reader, reader->in, "basis")};
}

static void claim(const struct reader *reader)
{
    struct assay_claim body;

    if (read_claim(reader, &body)) {
        store_act_claim(reader->act, &body);
    }
}

static void reword(const struct reader *reader)
{
    struct assay_claim body;

    if (read_claim(reader, &body)) {
        store_act_reword(reader->act, &reader->id, &body, reader->text);
    }
}

static void carry_on(const struct reader *reader)
{
    struct assay_claim body;

    if (read_claim(reader, &body)) {
        store_act_carry_on(reader->act, &reader->id, &body);
    }
}

static void split(const struct reader *reader)
{
    const json_t *texts = json_object_get(reader->in, "texts");
    const size_t count = json_array_size(texts);

    (void)store_act_need(reader->act, count <= ASSAY_LIST_MAX,
                         STORE_REFUSAL_TOO_MANY, NULL);
    for (size_t i = 0; is_right(reader, count > 0) && i < count; i++) {
        const struct assay_id last = reader->act->outcome.id;

        store_act_split(
            reader->act, &reader->id,
            assay_bytes_of(json_string_value(json_array_get(texts, i))));
        /* The outcome is a new part, if there is any. */
        if (i > 0 && reader->act->outcome.is_repeat) {
            reader->act->outcome.id = last;
        }
    }
}

static void source(const struct reader *reader)
{
    struct store_source_edit given;

    if (read_source(reader, reader->in, &given)) {
        store_act_source(reader->act, &reader->id, &given.source);
    }
}

static void edit_source(const struct reader *reader)
{
    struct store_source_edit edit;

    reader->act->edit_reason = reader->text;
    if (read_source(reader, reader->in, &edit)) {
        store_act_edit_source(reader->act, &edit);
    }
}

static void clear_if(const struct reader *reader, const char *name,
                     struct assay_bytes *field)
{
    if (is_true(reader, name)) {
        *field = assay_bytes_of("");
    }
}

static void judge(const struct reader *reader)
{
    const struct store_ids supersedes = read_ids(reader, "supersedes");
    struct store_judgement judgement = {
        .claim = reader->id,
        .evidence = read_evidence(reader),
        .supersedes = has(reader->in, "supersedes") ? &supersedes : NULL};

    if (read_verdict(reader, &judgement.verdict)) {
        clear_if(reader, "no_lang", &judgement.verdict.lang);
        clear_if(reader, "no_url", &judgement.verdict.review_url);
        clear_if(reader, "no_published", &judgement.verdict.published);
        store_act_judge(reader->act, &judgement);
    }
}

/* The index of a word in a list; 0 if the request has none. */
static int read_choice(const struct reader *reader, const char *name,
                       const char *const *words)
{
    const char *word = json_string_value(json_object_get(reader->in, name));
    int index = 0;

    while (word != NULL && words[index] != NULL &&
           strcmp(word, words[index]) != 0) {
        index++;
    }
    return is_right(reader, words[index] != NULL) ? index : 0;
}

static enum store_edit_cause read_cause(const struct reader *reader)
{
    static const char *const causes[] = {"", "minor", "new-facts", "error",
                                         NULL};

    return (enum store_edit_cause)read_choice(reader, "cause", causes);
}

static void edit(const struct reader *reader)
{
    const json_t *list = json_object_get(reader->in, "sources");
    const size_t count = json_array_size(list);
    struct store_source_edit *sources =
        is_right(reader, count <= ASSAY_LIST_MAX)
            ? allocate(reader, count * sizeof(*sources))
            : NULL;
    const struct store_evidence evidence = read_evidence(reader);
    struct assay_verdict verdict;
    struct assay_claim wording;
    const struct store_edit request = {
        .claim = reader->id,
        .wording = has(reader->in, "claim") && read_claim(reader, &wording)
                       ? &wording
                       : NULL,
        .from_verdict = read_id(reader, reader->in, "from"),
        .verdict = has(reader->in, "verdict") && read_verdict(reader, &verdict)
                       ? &verdict
                       : NULL,
        .evidence = has(reader->in, "cites") ? &evidence : NULL,
        .sources = sources,
        .source_count = count,
        .cause = read_cause(reader),
        .note = reader->text,
        .resends = is_true(reader, "resends"),
        .changes_sense = search_sense_has_changed};

    for (size_t i = 0; sources != NULL && i < count; i++) {
        (void)read_source(reader, json_array_get(list, i), &sources[i]);
    }
    store_act_edit(reader->act, &request);
}

static void sign_again(const struct reader *reader)
{
    store_act_sign_again(
        reader->act,
        &(struct store_signing_again){.id = reader->id,
                                      .cause = read_cause(reader),
                                      .note = reader->text,
                                      .changes_sense = search_sense_has_changed,
                                      .eraser = &import_eraser});
}

static void edit_again(const struct reader *reader)
{
    const struct assay_id *id = read_id(reader, reader->in, "edit");
    const enum store_edit_cause cause = read_cause(reader);
    struct store_again again = {.edit.changes_sense = search_sense_has_changed,
                                .bar = blackout_bar_known};

    if (is_right(reader, id != NULL) && id != NULL) {
        store_again_read(reader->act, id, &again);
        if (cause != STORE_EDIT_UNSTATED) {
            again.edit.cause = cause;
            again.edit.note = reader->text;
        }
        store_again_apply(reader->act, &again);
    }
    store_again_clear(&again);
}

static void link_records(const struct reader *reader)
{
    const uint64_t relation =
        assay_relation_by_name(fmt_doc_text(reader->in, "relation"));
    const struct assay_id *other = read_id(reader, reader->in, "other");

    if (is_right(reader, other != NULL && (relation == ASSAY_REL_RESTS_ON ||
                                           assay_relation_is_link(relation)))) {
        store_act_link(reader->act, &reader->id, (enum assay_relation)relation,
                       other, reader->text);
    }
}

static void challenge(const struct reader *reader)
{
    store_act_challenge(reader->act, &reader->id, reader->text,
                        read_ids(reader, "cites"));
}

static void page_notice(const struct reader *reader)
{
    struct assay_page_notice notice;

    if (is_right(reader,
                 assay_page_notice_read(read_body(reader, reader->in, "notice"),
                                        &notice, nullptr) == ASSAY_OK)) {
        store_act_page_notice(reader->act, &notice,
                              read_id(reader, reader->in, "basis"));
    }
}

static void finish(const struct reader *reader)
{
    const struct store_finishing how = {
        .approves = reader->act->by.role == ASSAY_ROLE_EDITOR,
        .unstored_count = (uint32_t)json_integer_value(
            json_object_get(reader->in, "unstored"))};

    store_act_finish(reader->act, &reader->id, &how);
}

static void let_out(const struct reader *reader)
{
    store_act_let_out(reader->act, read_ids(reader, "ids"));
}

static void withdraw(const struct reader *reader)
{
    static const char *const reaches[] = {"copies", "parts", "alone",
                                          "versions", NULL};
    const struct store_withdrawal withdrawal = {
        .id = reader->id,
        .reason = reader->text,
        .reach = (enum store_withdrawn)read_choice(reader, "reach", reaches),
        .along = read_ids(reader, "ids"),
        .eraser = is_true(reader, "erase") ? &import_eraser : NULL};

    store_act_withdraw(reader->act, &withdrawal);
}

static void note(const struct reader *reader)
{
    struct store_act *act = reader->act;
    struct store_draft draft = store_draft_on(
        is_true(reader, "is_draft") ? ASSAY_KIND_DRAFT : ASSAY_KIND_NOTE,
        &reader->id);
    struct store_row row;

    (void)store_act_ok(
        act, store_view_by_id(store_act_view(act), &reader->id, &row));
    store_act_name(act, &draft, ASSAY_REL_HELD_FOR, &act->by.team);
    act->outcome.id = store_act_put_note(act, &draft, reader->text);
}

/* Any member may plan for the root key, which only its holder can sign with. */
static bool become_root(const struct reader *reader)
{
    struct store_act *act = reader->act;
    const struct assay_authority *root = NULL;
    size_t rotation_count = 0;

    if (store_act_ok(act,
                     store_team_grants_root(store_act_view(act), &act->by.team,
                                            &root, &rotation_count))) {
        act->by = *root;
    }
    return act->err == ASSAY_OK;
}

static bool read_key(const struct reader *reader, struct assay_key *key_out)
{
    return store_act_ok(
        reader->act,
        web_desk_id(json_object_get(reader->in, "key"), key_out->bytes));
}

static uint32_t read_signoffs(const struct reader *reader, const char *name)
{
    const json_int_t count =
        json_integer_value(json_object_get(reader->in, name));

    return is_right(reader, count >= 0 && count <= ASSAY_SIGNOFFS_MAX)
               ? (uint32_t)count
               : 0;
}

static void admit(const struct reader *reader)
{
    struct store_admission admission = {
        .role = assay_role_by_name(fmt_doc_text(reader->in, "role")),
        .signoffs = read_signoffs(reader, "signoffs"),
        .name = reader->text};

    if (is_right(reader, admission.role != 0) &&
        read_key(reader, &admission.key) && become_root(reader)) {
        store_act_admit(reader->act, reader->seen, &admission);
    }
}

static void profile(const struct reader *reader)
{
    const uint32_t editors = read_signoffs(reader, "editor_signoffs");
    struct store_profile_change change = {
        .editor_signoffs =
            has(reader->in, "editor_signoffs") ? &editors : NULL};

    for (enum assay_team_text i = 0; i < ASSAY_TEAM_TEXT_COUNT; i++) {
        change.texts.items[i] = assay_bytes_of(json_string_value(
            json_object_get(reader->in, assay_team_text_name(i))));
    }
    if (is_right(reader,
                 assay_profile_read(read_body(reader, reader->in, "profile"),
                                    &change.details, NULL) == ASSAY_OK) &&
        become_root(reader)) {
        store_act_change_profile(reader->act, reader->seen, &change);
    }
}

static void revoke_key(const struct reader *reader)
{
    struct store_revocation revocation = {.last = read_ids(reader, "ids"),
                                          .rest = STORE_REST_GOOD,
                                          .note = reader->text};

    if (read_key(reader, &revocation.key) && become_root(reader)) {
        store_act_revoke(reader->act, reader->seen, &revocation);
    }
}

/* The browser signs the rotation itself. It plans this before, to learn the
 * choices, and afterwards with the desk records that the old root had. */
static void settle_nodes(const struct reader *reader)
{
    const struct store_ids records = read_ids(reader, "ids");

    if (become_root(reader)) {
        store_act_settle_roots_nodes(reader->act, reader->seen, records);
    }
    if (is_true(reader, "keeps_all_work")) {
        store_act_await_nodes(reader->act, reader->seen, NULL);
    }
}

/* Each has one of the three functions. */
static const struct planner {
    const char *name;
    void (*read)(const struct reader *reader);
    void (*with_text)(struct store_act *act, const struct assay_id *id,
                      struct assay_bytes text);
    void (*with_id)(struct store_act *act, const struct assay_id *id);
} planners[] = {
    {"admit", .read = admit},
    {"approve", .with_text = store_act_approve},
    {"carry", .with_text = store_act_carry},
    {"carry-on", .read = carry_on},
    {"challenge", .read = challenge},
    {"claim", .read = claim},
    {"edit", .read = edit},
    {"edit-again", .read = edit_again},
    {"edit-source", .read = edit_source},
    {"finish", .read = finish},
    {"let-out", .read = let_out},
    {"link", .read = link_records},
    {"note", .read = note},
    {"page-notice", .read = page_notice},
    {"profile", .read = profile},
    {"publish", .with_id = store_act_publish},
    {"review", .with_text = store_act_review},
    {"revoke", .read = revoke_key},
    {"reword", .read = reword},
    {"settle-nodes", .read = settle_nodes},
    {"show-again", .with_id = store_act_show_again},
    {"sign-again", .read = sign_again},
    {"source", .read = source},
    {"split", .read = split},
    {"take-down", .with_id = store_act_take_down},
    {"verdict", .read = judge},
    {"withdraw", .read = withdraw},
};

static const struct planner *find_planner(struct assay_bytes name)
{
    for (size_t i = 0; i < sizeof(planners) / sizeof(planners[0]); i++) {
        if (assay_bytes_equal(name, assay_bytes_of(planners[i].name))) {
            return &planners[i];
        }
    }
    return NULL;
}

void web_plan_run(const json_t *request, const struct store_nodes_seen *seen,
                  struct store_act *act)
{
    const struct planner *planner = find_planner(fmt_doc_text(request, "act"));
    const json_int_t at_s = json_integer_value(json_object_get(request, "at"));
    struct system_arena arena = {0};
    struct reader reader = {.in = request,
                            .act = act,
                            .seen = seen,
                            .arena = &arena,
                            .text = assay_bytes_of(json_string_value(
                                json_object_get(request, "text")))};

    act->publishes = is_true(&reader, "publish");
    act->makes_drafts |= is_true(&reader, "waits");
    act->at_s = (uint64_t)at_s;
    (void)store_act_need(act, !has(request, "at") || at_s > 0,
                         STORE_REFUSAL_PAST, NULL);
    if (has(request, "id")) {
        (void)store_act_ok(
            act, web_desk_id(json_object_get(request, "id"), reader.id.hash));
    }
    if (!is_right(&reader, planner != NULL && at_s <= UINT32_MAX) ||
        planner == NULL) {
        return;
    }
    if (planner->read != NULL) {
        planner->read(&reader);
    } else if (planner->with_text != NULL) {
        planner->with_text(act, &reader.id, reader.text);
    } else {
        planner->with_id(act, &reader.id);
    }
    system_arena_clear(&arena);
}
