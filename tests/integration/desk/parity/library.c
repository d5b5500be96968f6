/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The library as a writer for ../parity.js. It uses only installed headers.
 *
 *   parity_library NODE-LEDGER OWN-LEDGER SCRIPT-LEDGER TERMINAL-LEDGER
 *
 * A request is a line of NAME=VALUE between tabs, with ids in hexadecimal. The
 * answer is a line of JSON. Beside the acts, act=copy makes the other ledgers
 * copies of the node's. act=script and act=terminal run a program with each
 * `word`, and list what it has added.
 */
#include "command.h"
#include "store/acts/begin.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define WORDS_MAX 64
#define LINE_SIZE 8192

enum { NODE, OWN, SCRIPT, TERMINAL, LEDGER_COUNT };

struct request {
    char *words[WORDS_MAX];
    size_t count;
    struct assay_id ids[WORDS_MAX]; /* Of the words that are one. */
    struct store_view *view;        /* From before the act. */
};

static void must(bool holds)
{
    if (!holds) {
        abort();
    }
}

/* The index of the first word of a name from an index on, or the count. */
static size_t find(const struct request *request, const char *name, size_t at)
{
    while (at < request->count && strcmp(request->words[at], name) != 0) {
        at++;
    }
    return at;
}

static const char *value_at(const struct request *request, size_t at)
{
    return at < request->count ? strchr(request->words[at], '\0') + 1 : NULL;
}

static const char *value(const struct request *request, const char *name)
{
    return value_at(request, find(request, name, 0));
}

static bool is(const struct request *request, const char *name,
               const char *word)
{
    return value(request, name) != NULL &&
           strcmp(value(request, name), word) == 0;
}

static struct assay_bytes text(const struct request *request, const char *name)
{
    return assay_bytes_of(value(request, name));
}

static const struct assay_id *id(const struct request *request,
                                 const char *name)
{
    const size_t at = find(request, name, 0);

    return at < request->count ? &request->ids[at] : NULL;
}

/* Words of one name follow each other. */
static struct store_ids ids(const struct request *request, const char *name)
{
    struct store_ids list = {id(request, name), 0};

    for (size_t at = find(request, name, 0); at < request->count;
         at = find(request, name, at + 1)) {
        list.count++;
    }
    return list;
}

/* An empty value clears the field. */
static void set(const struct request *request, const char *name,
                struct assay_bytes *field)
{
    if (value(request, name) != NULL) {
        *field = text(request, name).len > 0 ? text(request, name)
                                             : ASSAY_BYTES_NONE;
    }
}

/* A record that is not held has no body. */
static struct assay_record stored(const struct request *request,
                                  const struct assay_id *wanted)
{
    struct store_row row = {0};

    must(wanted == NULL || assay_allow_not_found(store_view_by_id(
                               request->view, wanted, &row)) == ASSAY_OK);
    return row.record;
}

/* These three lay the request over a version, if that can be read. */
static struct assay_claim claim_of(const struct request *request,
                                   const struct assay_id *from)
{
    struct assay_claim claim;

    if (assay_claim_read(stored(request, from).body, &claim, NULL) !=
        ASSAY_OK) {
        memset(&claim, 0, sizeof(claim));
    }
    set(request, "text", &claim.text);
    set(request, "speaker", &claim.speaker);
    set(request, "said", &claim.said);
    if (value(request, "topic") != NULL) {
        claim.topics.count = 1;
        claim.topics.items[0] = text(request, "topic");
    }
    if (value(request, "place") != NULL) {
        claim.place_count = 1;
        claim.places[0] = (struct assay_place){.url = text(request, "place")};
    }
    return claim;
}

static struct assay_source source_of(const struct request *request,
                                     const struct assay_id *from)
{
    struct assay_source source;

    if (assay_source_read(stored(request, from).body, &source, NULL) !=
        ASSAY_OK) {
        memset(&source, 0, sizeof(source));
    }
    if (value(request, "stance") != NULL) {
        source.stance = assay_stance_by_name(text(request, "stance"));
    }
    set(request, "url", &source.place.url);
    set(request, "title", &source.title);
    set(request, "note", &source.note);
    return source;
}

static struct assay_verdict verdict_of(const struct request *request,
                                       const struct assay_id *from)
{
    struct assay_verdict verdict;

    if (assay_verdict_read(stored(request, from).body, &verdict, NULL) !=
        ASSAY_OK) {
        memset(&verdict, 0, sizeof(verdict));
    }
    if (value(request, "rating") != NULL) {
        verdict.rating = assay_rating_by_name(text(request, "rating"));
    }
    verdict.is_commonmark |= value(request, "markdown") != NULL;
    set(request, "rationale", &verdict.rationale);
    set(request, "headline", &verdict.headline);
    set(request, "label", &verdict.label);
    set(request, "lang", &verdict.lang);
    set(request, "article", &verdict.review_url);
    set(request, "published", &verdict.published);
    return verdict;
}

static void judge(const struct request *request, struct store_act *act)
{
    const struct store_ids supersedes = ids(request, "supersedes");
    struct store_judgement judgement = {
        .claim = *id(request, "id"),
        .verdict = verdict_of(request, NULL),
        .evidence = {ids(request, "cites"), id(request, "basis")}};

    if (supersedes.count > 0 || value(request, "beside") != NULL) {
        judgement.supersedes = &supersedes;
    }
    if (value(request, "cause") != NULL) {
        judgement.verdict.change = (struct assay_change){
            is(request, "cause", "error") ? ASSAY_CAUSE_ERROR
                                          : ASSAY_CAUSE_NEW_FACTS,
            text(request, "what")};
    }
    store_act_judge(act, &judgement);
}

static enum store_edit_cause cause_of(const struct request *request)
{
    if (is(request, "cause", "minor")) {
        return STORE_EDIT_MINOR;
    }
    if (is(request, "cause", "error")) {
        return STORE_EDIT_CORRECTION;
    }
    return is(request, "cause", "new-facts") ? STORE_EDIT_UPDATE
                                             : STORE_EDIT_UNSTATED;
}

static void edit(const struct request *request, struct store_act *act)
{
    const struct assay_id *from = id(request, "from");
    const struct assay_id *source = id(request, "source");
    const struct assay_record old = stored(request, from);
    const struct assay_claim wording = claim_of(request, id(request, "id"));
    const struct assay_verdict verdict = verdict_of(request, from);
    const struct store_evidence evidence = {
        ids(request, "cites"), assay_record_about(&old, ASSAY_REL_RESTS_ON)};
    struct store_source_edit changed = {.source = source_of(request, source)};

    if (source != NULL) {
        changed.from = *source;
    }
    store_act_edit(
        act, &(struct store_edit){.claim = *id(request, "id"),
                                  .wording = &wording,
                                  .from_verdict = from,
                                  .verdict = &verdict,
                                  .evidence = value(request, "recites") != NULL
                                                  ? &evidence
                                                  : NULL,
                                  .sources = &changed,
                                  .source_count = source != NULL,
                                  .cause = cause_of(request),
                                  .note = text(request, "what")});
}

/* Returns whether the act is one that has fields. */
static bool write_fields(const struct request *request, struct store_act *act)
{
    const struct assay_id *on = id(request, "id");
    const struct assay_claim claim =
        claim_of(request, is(request, "act", "reword") ? on : NULL);
    const struct assay_source source =
        source_of(request, is(request, "act", "edit-source") ? on : NULL);

    if (is(request, "act", "claim")) {
        store_act_claim(act, &claim);
    } else if (is(request, "act", "reword")) {
        store_act_reword(act, on, &claim, text(request, "note"));
    } else if (is(request, "act", "carry-on")) {
        store_act_carry_on(act, on, &claim);
    } else if (is(request, "act", "source")) {
        store_act_source(act, on, &source);
    } else if (is(request, "act", "edit-source")) {
        store_act_edit_source(act, &(struct store_source_edit){*on, source});
    } else if (is(request, "act", "verdict")) {
        judge(request, act);
    } else if (is(request, "act", "edit")) {
        edit(request, act);
    } else {
        return false;
    }
    return true;
}

static void reply(const struct request *request, struct store_act *act)
{
    const struct assay_id *on = id(request, "id");
    const struct assay_bytes note = text(request, "note");

    if (is(request, "act", "approve")) {
        store_act_approve(act, on, note);
    } else if (is(request, "act", "publish")) {
        store_act_publish(act, on);
    } else if (is(request, "act", "split")) {
        store_act_split(act, on, text(request, "text"));
    } else if (is(request, "act", "link")) {
        store_act_link(act, on,
                       (enum assay_relation)assay_relation_by_name(
                           text(request, "relation")),
                       id(request, "other"), note);
    } else if (is(request, "act", "challenge")) {
        store_act_challenge(act, on, note, ids(request, "cites"));
    } else if (is(request, "act", "answer")) {
        store_act_carry(act, on, note);
    } else if (is(request, "act", "review")) {
        store_act_review(act, on, note);
    } else if (is(request, "act", "withdraw")) {
        store_act_withdraw(act, &(struct store_withdrawal){
                                    .id = *on,
                                    .reason = note,
                                    .reach = value(request, "all") != NULL
                                                 ? STORE_WITH_PARTS
                                                 : STORE_WITH_COPIES});
    } else if (is(request, "act", "take-down")) {
        store_act_take_down(act, on);
    } else {
        must(is(request, "act", "show-again"));
        store_act_show_again(act, on);
    }
}

static void print_hex(struct assay_bytes bytes)
{
    (void)putchar('"');
    for (size_t i = 0; i < bytes.len; i++) {
        printf("%02x", bytes.data[i]);
    }
    (void)putchar('"');
}

static struct store_ledger *open_ledger(const char *folder)
{
    struct store_ledger *ledger = NULL;

    must(store_ledger_open(folder, STORE_WRITE, &ledger, NULL) == ASSAY_OK);
    return ledger;
}

static struct store_view *view_of(struct store_ledger *ledger)
{
    struct store_view *view = NULL;

    must(store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK);
    return view;
}

static void print_written(struct store_ledger *ledger, uint64_t after_lsn)
{
    struct store_view *view = view_of(ledger);
    struct store_row row = {.lsn = after_lsn};

    printf("\"records\":[");
    while (store_view_next(view, row.lsn, &row) == ASSAY_OK) {
        printf("%s[", row.lsn > after_lsn + 1 ? "," : "");
        print_hex(row.record.envelope);
        (void)putchar(',');
        print_hex(row.record.body);
        (void)putchar(']');
    }
    (void)putchar(']');
    store_view_end(view);
}

static void print_outcome(enum assay_err err, const struct store_act *act)
{
    const struct store_outcome *outcome = &act->outcome;

    if (err == ASSAY_E_REFUSED) {
        printf("\"refusal\":%d,\"code\":\"%s\",\"sentence\":\"%s\",",
               (int)outcome->refusal, store_refusal_code(outcome->refusal),
               store_refusal_sentence(outcome->refusal));
    } else if (err != ASSAY_OK) {
        printf("\"code\":\"%s\",",
               err == ASSAY_E_NOT_FOUND ? "not-found" : assay_err_phrase(err));
    } else {
        printf("\"id\":");
        print_hex((struct assay_bytes){outcome->id.hash, ASSAY_ID_SIZE});
        (void)putchar(',');
    }
}

static struct store_act_choice answer_of(const struct request *request)
{
    static const struct {
        const char *option;
        enum store_keep sort;
        enum store_chosen chosen;
    } answers[] = {{"go-back", STORE_KEEP_VERSION, STORE_CHOSEN_KEEP},
                   {"keep-headline", STORE_KEEP_HEADLINE, STORE_CHOSEN_KEEP},
                   {"keep-parts", STORE_KEEP_PART, STORE_CHOSEN_KEEP},
                   {"with-parts", STORE_KEEP_PART, STORE_CHOSEN_TAKE}};

    for (size_t i = 0; i < sizeof(answers) / sizeof(*answers); i++) {
        if (is(request, "answer", answers[i].option)) {
            return (struct store_act_choice){
                .sort = value(request, "speaker") != NULL ? STORE_KEEP_SPEAKER
                                                          : answers[i].sort,
                .chosen = answers[i].chosen};
        }
    }
    return (struct store_act_choice){};
}

/* The versions that the member began from are read in the node's ledger, since
 * a request must not borrow from the batch. */
static void run_act(struct request *request, struct store_ledger *node,
                    struct store_ledger *ledger)
{
    const struct store_act_choice answer = answer_of(request);
    struct store_secret *key = NULL;
    struct store_act act;

    must(store_keyring_unlock(ledger, value(request, "as"), ASSAY_BYTES_NONE,
                              &key) == ASSAY_OK);
    must(store_act_begin_as(&act, ledger, key, id(request, "team"),
                            (uint64_t)time(NULL)) == ASSAY_OK);
    request->view = view_of(node);
    act.publishes = value(request, "publish") != NULL;
    if (value(request, "at") != NULL) {
        act.at_s = strtoull(value(request, "at"), NULL, 10);
    }
    act.choosing = (struct store_choosing){&answer, answer.chosen != 0, NULL};
    if (!write_fields(request, &act)) {
        reply(request, &act);
    }
    print_outcome(store_act_end(&act), &act);
    store_view_end(request->view);
    store_secret_free(key);
}

static void run_command(const struct request *request)
{
    char *words[WORDS_MAX + 1] = {NULL};
    struct parity_run run;

    for (size_t i = 1; i < request->count; i++) {
        words[i - 1] = strchr(request->words[i], '\0') + 1;
    }
    if (is(request, "act", "terminal")) {
        parity_run_on_terminal(words, &run);
    } else {
        parity_run_script(words, &run);
    }
    printf("\"status\":%d,\"wasAsked\":%s,\"output\":", run.status,
           run.was_asked ? "true" : "false");
    print_hex((struct assay_bytes){(const uint8_t *)run.output, run.len});
    (void)putchar(',');
}

static FILE *open_database(const char *folder, const char *mode)
{
    char path[LINE_SIZE];

    (void)snprintf(path, sizeof(path), "%s/db/data.mdb", folder);
    FILE *file = fopen(path, mode);

    must(file != NULL);
    return file;
}

/* While a view is open, the node overwrites none of its pages. Returns the last
 * LSN, which only acts change. */
static uint64_t copy(struct store_ledger *node, char **folders)
{
    struct store_view *view = view_of(node);
    const uint64_t lsn = store_view_last_lsn(view);
    FILE *files[LEDGER_COUNT];
    char block[1 << 16];
    size_t len;

    for (size_t i = 0; i < LEDGER_COUNT; i++) {
        files[i] = open_database(folders[i], i == NODE ? "rb" : "r+b");
    }
    while ((len = fread(block, 1, sizeof(block), files[NODE])) > 0) {
        for (size_t i = OWN; i < LEDGER_COUNT; i++) {
            must(fwrite(block, len, 1, files[i]) == 1);
        }
    }
    for (size_t i = 0; i < LEDGER_COUNT; i++) {
        must(fclose(files[i]) == 0);
    }
    store_view_end(view);
    return lsn;
}

static void parse(char *line, struct request *request)
{
    char *rest = NULL;

    for (char *word = strtok_r(line, "\t\n", &rest); word != NULL;
         word = strtok_r(NULL, "\t\n", &rest)) {
        char *given = word + strcspn(word, "=");

        must(request->count < WORDS_MAX && *given == '=');
        *given++ = '\0';
        (void)sodium_hex2bin(request->ids[request->count].hash, ASSAY_ID_SIZE,
                             given, strlen(given), NULL, NULL, NULL);
        request->words[request->count++] = word;
    }
}

static size_t writer_of(const struct request *request)
{
    if (is(request, "act", "script")) {
        return SCRIPT;
    }
    return is(request, "act", "terminal") ? TERMINAL : OWN;
}

int main(int argc, char **argv)
{
    must(argc == 1 + LEDGER_COUNT);
    struct store_ledger *node = open_ledger(argv[1]);
    char line[LINE_SIZE];
    uint64_t lsn = 0;

    while (fgets(line, sizeof(line), stdin) != NULL) {
        struct request request = {.count = 0};

        parse(line, &request);
        (void)putchar('{');
        if (is(&request, "act", "copy")) {
            lsn = copy(node, argv + 1);
        } else {
            const size_t writer = writer_of(&request);
            struct store_ledger *ledger = open_ledger(argv[1 + writer]);

            if (writer != OWN) {
                run_command(&request);
            } else {
                run_act(&request, node, ledger);
            }
            print_written(ledger, lsn);
            store_ledger_close(ledger);
        }
        must(puts("}") >= 0 && fflush(stdout) == 0);
    }
    store_ledger_close(node);
    return 0;
}
