/* SPDX-License-Identifier: Apache-2.0 */
#include "ask.h"

#include "../report.h"
#include "protocol/proof/proof_form.h"
#include "protocol/text.h"
#include "store/url/split.h"
#include "system/array.h"
#include "system/http.h"
#include "system/library.h"
#include "verify.h"

static const struct {
    const char *name;
    const char *phrase;
} states[] = {
    [CLI_ROOM_ANSWERED] = {"answered", " answered."},
    [CLI_ROOM_UNREACHABLE] = {"unreachable", " did not answer."},
    [CLI_ROOM_PRIVATE] = {"private",
                          " is on this computer or in a private "
                          "network. To ask it, add --allow-private."},
    [CLI_ROOM_NO_CLAIM] = {"no-claim", " does not show this claim."},
    [CLI_ROOM_WRONG] = {"wrong", " sent no valid proof of this claim."}};

static bool add_room(struct cli_opinion *opinion, struct assay_bytes url)
{
    if (opinion->room_count == ASSAY_ROOMS_MAX || url.len >= ASSAY_URL_MAX ||
        !assay_text_is_url(url)) {
        return false;
    }
    (void)snprintf(opinion->rooms[opinion->room_count++].url, ASSAY_URL_MAX + 1,
                   "%.*s%s", (int)url.len, (const char *)url.data,
                   url.data[url.len - 1] == '/' ? "" : "/");
    return true;
}

static enum cli_exit choose_rooms(struct cli_opinion *opinion,
                                  const struct cli_args *args)
{
    const size_t count = cli_args_count(args, "room");
    struct assay_cbor_reader reader;
    struct assay_bytes value;

    for (size_t i = 0; i < count; i++) {
        const char *given = cli_args_value_at(args, "room", i);
        const char *page = strstr(given, "/claim/");

        if (!add_room(opinion,
                      (struct assay_bytes){(const uint8_t *)given,
                                           page != NULL ? (size_t)(page - given)
                                                        : strlen(given)})) {
            cli_report("--room takes the address of a reading room, such as "
                       "https://desk.example/checks/, up to %d times.",
                       ASSAY_ROOMS_MAX);
            return CLI_USAGE;
        }
    }
    for (size_t cursor = 0;
         count == 0 && assay_proof_next_item(opinion->first, ASSAY_PROOF_ROOM,
                                             &cursor, &value);) {
        assay_cbor_reader_init(&reader, value);
        (void)add_room(opinion, assay_cbor_read_text(&reader, ASSAY_URL_MAX));
    }
    return CLI_DONE;
}

static void fetch(struct cli_room *room, const struct assay_id *claim,
                  const char *what, bool allows_private)
{
    char id[ASSAY_ID_TEXT_MAX];
    struct cli_room_request request = {.room = assay_bytes_of(room->url),
                                       .claim = id,
                                       .job.allows_private = allows_private};

    assay_id_format(ASSAY_ID_CLAIM, claim->hash, id);
    room->state = cli_room_proof_fetch(&request, what, &room->answer);
}

static bool merge(struct cli_opinion *opinion, const struct assay_proof *answer)
{
    const struct assay_proof *so_far =
        opinion->merged.proof != NULL ? opinion->merged.proof : opinion->first;
    struct cli_held_proof next = {.proof = NULL};

    if (assay_proof_merge(so_far, answer, &next.file) != ASSAY_OK ||
        assay_proof_open(assay_buffer_bytes(&next.file), &next.proof, NULL) !=
            ASSAY_OK) {
        cli_room_proof_clear(&next);
        return false;
    }
    cli_room_proof_clear(&opinion->merged);
    opinion->merged = next;
    return true;
}

/* Another desk's verdict keeps the page of a claim that was taken down, and
 * that page's proof may lack the takedown of another wording. */
static void ask_for_takedown(struct cli_opinion *opinion,
                             const struct cli_room *room, bool allows_private)
{
    struct cli_room again = {.state = CLI_ROOM_NO_CLAIM};

    memcpy(again.url, room->url, sizeof(again.url));
    fetch(&again, &assay_proof_claim(opinion->first)->id, "takedown",
          allows_private);
    if (again.state == CLI_ROOM_ANSWERED) {
        (void)merge(opinion, again.answer.proof);
    }
    cli_room_proof_clear(&again.answer);
}

static void ask(struct cli_opinion *opinion, struct cli_room *room,
                bool allows_private)
{
    const struct assay_id *claim = &assay_proof_claim(opinion->first)->id;

    fetch(room, claim, "proof", allows_private);
    if (room->state == CLI_ROOM_ANSWERED &&
        assay_proof_claim(room->answer.proof)->body.data == NULL) {
        ask_for_takedown(opinion, room, allows_private);
    }
    if (room->state == CLI_ROOM_NO_CLAIM) {
        fetch(room, claim, "revocation", allows_private);
    }
    if (room->state == CLI_ROOM_NO_CLAIM) {
        fetch(room, claim, "takedown", allows_private);
    }
    room->receipts.proof = room->answer.proof;
    if (room->state == CLI_ROOM_ANSWERED &&
        (cli_receipts_check(&room->receipts) != ASSAY_OK ||
         !merge(opinion, room->answer.proof))) {
        room->state = CLI_ROOM_WRONG;
    }
    opinion->answer_count += room->state == CLI_ROOM_ANSWERED;
}

static bool next_unconfirmed(const struct cli_room *room,
                             const struct cli_receipts *receipts,
                             size_t *cursor, struct assay_id *team_out,
                             struct assay_bytes *name_out)
{
    const struct assay_proof *answer = room->answer.proof;

    /* An answer without the claim's words says nothing of witnesses. */
    while (room->state == CLI_ROOM_ANSWERED &&
           assay_proof_claim(answer)->body.data != NULL &&
           cli_receipts_next_team(receipts, cursor, team_out, name_out)) {
        if (!assay_proof_counts_team(answer, team_out)) {
            return true;
        }
    }
    return false;
}

static const struct assay_record *next_late(const struct cli_room *room,
                                            const struct cli_receipts *receipts,
                                            size_t *cursor)
{
    while (room->state == CLI_ROOM_ANSWERED &&
           *cursor < assay_proof_record_count(receipts->proof)) {
        const struct assay_record *record =
            assay_proof_record(receipts->proof, (*cursor)++);

        if (cli_receipts_miss_late(receipts, &room->receipts, record)) {
            return record;
        }
    }
    return NULL;
}

static void write_late(const struct assay_record *record, struct cli_term *term)
{
    cli_put(term, CLI_WARN, "! Its witnesses got ");
    cli_put_id(term, CLI_WARN, assay_id_type_of_kind(record->payload.kind),
               record->id.hash, 0);
    cli_put(term, CLI_WARN, " long after its date, ");
    cli_put_time(term, CLI_WARN, record->payload.time_s);
    cli_put(term, CLI_WARN, ". The file does not say so.");
    cli_end(term);
}

static void write_room(const struct cli_room *room,
                       const struct cli_receipts *receipts,
                       struct cli_term *term)
{
    const bool has_answered = room->state == CLI_ROOM_ANSWERED;
    const struct assay_bytes url = assay_bytes_of(room->url);
    const struct assay_record *late;
    struct assay_bytes name;
    struct assay_id team;

    cli_verify_mark(term, has_answered ? CLI_STEP_GOOD : CLI_STEP_UNKNOWN);
    cli_put_text(term, CLI_PLAIN, room->is_given ? url : store_url_site(url),
                 CLI_LINE);
    cli_put(term, CLI_PLAIN, states[room->state].phrase);
    for (size_t cursor = 0;
         next_unconfirmed(room, receipts, &cursor, &team, &name);) {
        cli_put(term, CLI_WARN, " It does not confirm the witness ");
        cli_put_text(term, CLI_WARN, name, CLI_LINE);
        cli_put(term, CLI_WARN, ".");
    }
    cli_end(term);
    for (size_t cursor = 0;
         (late = next_late(room, receipts, &cursor)) != NULL;) {
        write_late(late, term);
    }
}

static void write_omission(const struct assay_omission *omission,
                           struct cli_term *term)
{
    const struct assay_proof_item *item = &omission->item;
    const enum cli_style style = omission->is_remark ? CLI_WARN : CLI_BAD;

    if (omission->is_remark) {
        cli_put(term, style, "! The file lacks a harmless revocation by ");
    } else if (omission->sort == ASSAY_OMITS_TAKEDOWN) {
        cli_verify_mark(term, CLI_STEP_BAD);
        cli_put(term, style, "The file ignores a takedown by ");
    } else {
        cli_verify_mark(term, CLI_STEP_BAD);
        cli_putf(term, style, "The file lacks a %s by ",
                 assay_omission_name(omission->sort));
    }
    cli_put_text(term, style, item->team_name, CLI_LINE);
    cli_put(term, CLI_PLAIN, ", dated ");
    cli_put_time(term, CLI_PLAIN, item->record->payload.time_s);
    cli_put(term, CLI_PLAIN, ".");
    cli_end(term);
}

/* One write, such as a black-out, may be many records. */
static bool is_told_alike(const struct assay_omission *a,
                          const struct assay_omission *b)
{
    return a->sort == b->sort &&
           a->item.validity.authority == b->item.validity.authority &&
           a->item.record->payload.time_s == b->item.record->payload.time_s;
}

static void write_withheld(const struct assay_buffer *withheld,
                           struct cli_term *term)
{
    const struct assay_withheld *all = system_array_items(withheld);

    for (size_t i = 0; i < withheld->len / sizeof(*all); i++) {
        cli_put(term, CLI_WARN,
                all[i].item.is_retracted ? "! A retracted verdict by "
                                         : "! A verdict by ");
        cli_put_text(term, CLI_WARN, all[i].item.team_name, CLI_LINE);
        cli_put(term, CLI_WARN, " was taken down. ");
        cli_put(
            term, CLI_PLAIN,
            all[i].is_signed
                ? "That desk has signed the takedown."
                : "The file says so, but has no signed takedown to prove it.");
        cli_end(term);
    }
}

enum cli_exit cli_opinion_ask(struct cli_opinion *opinion,
                              const struct assay_proof *first,
                              const struct cli_args *args)
{
    opinion->first = first;
    const enum cli_exit code = choose_rooms(opinion, args);

    if (code == CLI_DONE && opinion->room_count > 0 && !system_http_load()) {
        cli_note("Warning: no room can be asked, because %s.",
                 system_library_phrase(ASSAY_E_LIBRARY));
    }
    for (size_t i = 0; code == CLI_DONE && i < opinion->room_count; i++) {
        opinion->rooms[i].is_given = cli_args_has(args, "room");
        opinion->rooms[i].receipts.ca_file = cli_args_value(args, "ca");
        ask(opinion, &opinion->rooms[i], cli_args_has(args, "allow-private"));
    }
    if (opinion->answer_count == 0) {
        return code;
    }
    enum assay_err err = assay_proof_omissions(first, opinion->merged.proof,
                                               &opinion->omissions);
    if (err == ASSAY_OK) {
        err = assay_proof_withheld(first, opinion->merged.proof,
                                   &opinion->withheld);
    }
    return err == ASSAY_OK ? code : cli_report_err("the proofs", err, NULL);
}

enum cli_exit cli_opinion_exit(const struct cli_opinion *opinion)
{
    if (opinion->answer_count == 0) {
        return CLI_ENVIRONMENT;
    }
    const struct assay_omission *all = system_array_items(&opinion->omissions);

    for (size_t i = 0; i < opinion->omissions.len / sizeof(*all); i++) {
        if (!all[i].is_remark) {
            return CLI_NO;
        }
    }
    return CLI_DONE;
}

void cli_opinion_write(const struct cli_opinion *opinion,
                       const struct cli_receipts *receipts,
                       struct cli_term *term)
{
    const struct assay_omission *all = system_array_items(&opinion->omissions);
    const size_t count = opinion->omissions.len / sizeof(*all);

    cli_gap_line(term);
    cli_put(term, CLI_BOLD, "Second opinion");
    cli_end(term);
    for (size_t i = 0; i < opinion->room_count; i++) {
        write_room(&opinion->rooms[i], receipts, term);
    }
    write_withheld(&opinion->withheld, term);
    for (size_t i = 0; i < count; i++) {
        if (i == 0 || !is_told_alike(&all[i - 1], &all[i])) {
            write_omission(&all[i], term);
        }
    }
    if (opinion->answer_count == 0) {
        cli_verify_mark(term, CLI_STEP_UNKNOWN);
        cli_putf(term, CLI_PLAIN, "%s, so something newer may be missing.%s",
                 opinion->room_count == 0 ? "The file names no partner to ask"
                                          : "No partner answered with a proof",
                 opinion->rooms[0].is_given
                     ? ""
                     : " To ask a room that you know, add: --room URL");
    } else if (cli_opinion_exit(opinion) == CLI_DONE) {
        cli_verify_mark(term, CLI_STEP_GOOD);
        cli_put(term, CLI_PLAIN,
                count > 0 ? "Every record of the file still stands."
                          : "The answers have no correction, retraction or "
                            "revocation that "
                            "the file lacks.");
    } else {
        cli_put(term, CLI_PLAIN,
                "Either the room that made the file left that out, or it was "
                "signed after the file was made.");
    }
    cli_end(term);
}

static json_t *room_json(const struct cli_room *room,
                         const struct cli_receipts *receipts,
                         struct fmt_doc *doc)
{
    json_t *object = fmt_doc_object(doc);
    const struct assay_record *late;
    struct assay_bytes name;
    struct assay_id team;

    fmt_doc_put_word(doc, object, "url", room->url);
    fmt_doc_put_word(doc, object, "state", states[room->state].name);
    fmt_doc_put_ids(doc, object, "unconfirmed");
    fmt_doc_put_ids(doc, object, "late");
    for (size_t cursor = 0;
         next_unconfirmed(room, receipts, &cursor, &team, &name);) {
        fmt_doc_add_id(doc, object, "unconfirmed", ASSAY_ID_TEAM, team.hash);
    }
    for (size_t cursor = 0;
         (late = next_late(room, receipts, &cursor)) != NULL;) {
        fmt_doc_add_id(doc, object, "late",
                       assay_id_type_of_kind(late->payload.kind),
                       late->id.hash);
    }
    return object;
}

static json_t *withheld_json(const struct assay_buffer *withheld,
                             struct fmt_doc *doc)
{
    const struct assay_withheld *all = system_array_items(withheld);
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < withheld->len / sizeof(*all); i++) {
        json_t *one = fmt_doc_object(doc);

        fmt_doc_put_id(doc, one, "id", ASSAY_ID_VERDICT,
                       all[i].item.record->id.hash);
        fmt_doc_put_id(doc, one, "team", ASSAY_ID_TEAM,
                       all[i].item.validity.authority->team.hash);
        fmt_doc_put_bool(doc, one, "is_signed", all[i].is_signed);
        fmt_doc_add(doc, list, one);
    }
    return list;
}

json_t *cli_opinion_json(const struct cli_opinion *opinion,
                         const struct cli_receipts *receipts,
                         struct fmt_doc *doc)
{
    const struct assay_omission *all = system_array_items(&opinion->omissions);
    json_t *object = fmt_doc_object(doc);
    json_t *rooms = fmt_doc_list(doc);
    json_t *left_out = fmt_doc_list(doc);
    json_t *remarks = fmt_doc_list(doc);

    for (size_t i = 0; i < opinion->room_count; i++) {
        fmt_doc_add(doc, rooms, room_json(&opinion->rooms[i], receipts, doc));
    }
    for (size_t i = 0; i < opinion->omissions.len / sizeof(*all); i++) {
        const struct assay_record *record = all[i].item.record;
        json_t *one = fmt_doc_object(doc);

        fmt_doc_put_word(doc, one, "what", assay_omission_name(all[i].sort));
        fmt_doc_put_id(doc, one, "id",
                       assay_id_type_of_kind(record->payload.kind),
                       record->id.hash);
        fmt_doc_put_id(doc, one, "team", ASSAY_ID_TEAM,
                       all[i].item.validity.authority->team.hash);
        fmt_doc_add(doc, all[i].is_remark ? remarks : left_out, one);
    }
    fmt_doc_put(doc, object, "rooms", rooms);
    fmt_doc_put(doc, object, "left_out", left_out);
    fmt_doc_put(doc, object, "remarks", remarks);
    fmt_doc_put(doc, object, "taken_down",
                withheld_json(&opinion->withheld, doc));
    return object;
}

void cli_opinion_clear(struct cli_opinion *opinion)
{
    for (size_t i = 0; i < opinion->room_count; i++) {
        cli_receipts_clear(&opinion->rooms[i].receipts);
        cli_room_proof_clear(&opinion->rooms[i].answer);
    }
    cli_room_proof_clear(&opinion->merged);
    assay_buffer_clear(&opinion->omissions);
    assay_buffer_clear(&opinion->withheld);
}
