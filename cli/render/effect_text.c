/* SPDX-License-Identifier: Apache-2.0 */
#include "effect_text.h"

#include "formats/text/json_writer.h"
#include "present/effect/effect.h"
#include "record_text.h"

/* More entries of a group are only counted. */
#define SHOWN_MAX 20

struct group {
    const char *word; /* A change, or a reason to stay. */
    const char *planned;
    const char *done; /* NULL: it is not shown again. */
    const char *advice;
};

static const struct group changes[] = {
    {"words-return", "Warning: this would undo a black-out of these records:",
     "Warning: this has undone a black-out of these records:",
     "If the black-out is less than seven days old, the blacked-out words "
     "reappear. If it is older, these records are left without text. If the "
     "black-out was right, choose a --last that keeps it valid, or repeat it: "
     "assay blackout"},
    {"published",
     "Readers and partners would get these records, for good:", NULL, NULL},
    {"withdrawn", "These records would be withdrawn:",
     "These records were withdrawn:", NULL},
    {"blacked-out", "These records would be replaced by blacked-out copies:",
     "These records were replaced by blacked-out copies:", NULL},
    {"erased", "The text of these records would be erased:",
     "The text of these records was erased:", NULL},
    {"voided",
     "These records would become invalid:", "These records are invalid now:",
     "Their text stays in every ledger that has it. To remove a text from this "
     "one: assay erase RECORD"},
    {"unpublished",
     "These records would be drafts again:", "These records are drafts again:",
     "Partners keep the text that they have. To publish again, see: assay list "
     "waiting"},
    {"taken-down",
     "These records would be taken down, with all that is said about them:",
     "These records are taken down, with all that is said about them:", NULL},
    {"shown-again", "These records would no longer be taken down:",
     "These records are no longer taken down:",
     "To keep one from readers: assay takedown RECORD"},
    {"restored",
     "These records would be restored:", "These records were restored:", NULL},
    {0}};

static const struct group losses[] = {
    {"erased",
     "Readers and partners would lose these files, with any pictures in them:",
     "Readers and partners have lost these files, with any pictures in them:",
     NULL},
    {"withheld", "Readers would no longer see these pictures and recordings:",
     "Readers no longer see these pictures and recordings:",
     "Each might be the erased file: it is another desk's, or was edited from "
     "the same original."},
    {0}};

#define REMOVE_ONE "To remove one anyway, run the command with its id."

static const struct group reasons[] = {
    {"left-out", "These records belong to it and would stay:",
     "These records belong to it and were not changed:",
     REMOVE_ONE " A colleague's record needs an editor."},
    {"shared", "These would stay, because other records use them:",
     "These stay, because other records use them:", REMOVE_ONE},
    {"part", "These parts of the claim would stay, as checks of their own:",
     "These parts of the claim stay, as checks of their own:", REMOVE_ONE},
    {"shared-part",
     "These parts would stay, since they also belong to another claim:",
     "These parts stay, since they also belong to another claim:", REMOVE_ONE},
    {"version", "These other versions of the verdict would stay readable:",
     "These other versions of the verdict stay readable:",
     "To take one down, too: assay takedown VERDICT"},
    {"words", "The claim's words would stay in these saved files and threads:",
     "The claim's words stay in these saved files and threads:",
     "To take one down, in all checks that quote it: assay takedown CAPTURE"},
    {"other-desk", "These would stay, because they are another desk's:",
     "These stay, because they are another desk's:",
     "Ask that desk, or take one off your own pages with assay takedown or "
     "with: assay hide RECORD"},
    {"draft", "These drafts would stay in the desk:",
     "These drafts stay in the desk:", "To publish one: assay publish RECORD"},
    {"discarded", "These sources would be discarded with the edit:",
     "These sources were discarded with the edit:",
     "To keep one, name it with --cite in another edit, or run: assay publish "
     "SOURCE"},
    {"unread",
     "These files would stay. Look at them, since Assay can't search them "
     "reliably:",
     "These files stay. Look at them, since Assay can't search them reliably:",
     "If one has the words: assay blackout CLAIM --file CAPTURE"},
    {"original",
     "These private originals have the words, and would stay in the desk:",
     "These private originals have the words, and stay in the desk:",
     "To delete one: assay retract CAPTURE --erase"},
    {"same-material",
     "These checks show the same chat, picture or file, and would stay as they "
     "are:",
     "These checks show the same chat, picture or file, and stay as they are:",
     "Look at each. To remove the words there: assay blackout CLAIM --words "
     "WORDS"},
    {"their-material",
     "Other desks show the same file in these checks, which would stay:",
     "Other desks show the same file in these checks, which stay:",
     "Ask those desks to black out the words, too."},
    {"other-check", "These linked claims have the words, and would stay:",
     "These linked claims have the words, and stay:",
     "Each is a check of its own. To remove the words there: assay blackout "
     "CLAIM --words WORDS"},
    {"address", "The words would stay in the address of the article:",
     "The words stay in the address of the article:",
     "Move the article, correct the verdict with its new address, and black "
     "out the words again."},
    {"cites", "These verdicts of other checks would lose a source:",
     "These verdicts of other checks have lost a source:",
     "Update each, and cite the copy of that source."},
    {"final", "The words would stay in these reasons:",
     "The words stay in these reasons:",
     "A reason goes when you erase the record that it withdrew. To delete one "
     "only on your own nodes: assay erase RECORD"},
    {"missing", "These would stay, because their text is not in this ledger:",
     "These stay, because their text is not in this ledger:",
     "Run the command again on a desk node that has it. If an operator has "
     "erased one, other desks still have it. To erase it there, too: assay "
     "retract RECORD --erase"},
    {"damaged",
     "These texts are damaged, and would stay. They may have the words:",
     "These texts are damaged, and stay. They may have the words:",
     "Run assay check --repair, and then black out the words again."},
    {0}};

struct writer {
    struct cli_term term;
    struct store_view *view;
    const json_t *effect;
    bool is_planned;
};

static void say(struct writer *writer, const char *text)
{
    cli_put(&writer->term, CLI_PLAIN, text);
    cli_end(&writer->term);
}

static void say_rest(struct writer *writer, size_t count)
{
    if (count > SHOWN_MAX) {
        cli_putf(&writer->term, CLI_PLAIN, "There are %s%zu more.",
                 json_is_true(json_object_get(writer->effect, "has_more"))
                     ? "at least "
                     : "",
                 count - SHOWN_MAX);
        cli_end(&writer->term);
    }
}

static void write_record(struct writer *writer, const json_t *entry,
                         const char *key)
{
    struct assay_id_prefix prefix;
    struct store_item item;
    struct store_row row;
    struct assay_id id;

    if (assay_id_parse(fmt_doc_text(entry, key), &prefix, NULL) != ASSAY_OK) {
        return;
    }
    memcpy(id.hash, prefix.bytes, sizeof(id.hash));
    if (store_item_find(writer->view, &id, &row, &item) == ASSAY_OK) {
        /* What goes out for good is shown with all its words. */
        const bool goes_out = writer->is_planned &&
                              assay_bytes_equal(fmt_doc_text(entry, "change"),
                                                assay_bytes_of("published"));
        const bool is_draft = item.is_waiting && writer->is_planned &&
                              json_object_get(entry, "change") != NULL;

        (is_draft || goes_out ? cli_record_lines : cli_record_subject)(
            &writer->term, writer->view, &item);
        if (goes_out) {
            cli_record_texts(&writer->term, &row.record);
        }
    }
}

static void write_groups(struct writer *writer, const char *list,
                         const char *key, const struct group *group)
{
    const json_t *entries = json_object_get(writer->effect, list);

    for (; group->word != NULL; group++) {
        const char *heading = writer->is_planned ? group->planned : group->done;
        const bool shows_all = strcmp(group->word, "published") == 0;
        size_t count = 0;

        for (size_t i = 0; heading != NULL && i < json_array_size(entries);
             i++) {
            const json_t *entry = json_array_get(entries, i);

            if (!assay_bytes_equal(fmt_doc_text(entry, key),
                                   assay_bytes_of(group->word))) {
                continue;
            }
            if (count == 0) {
                say(writer, heading);
            }
            if (count++ < SHOWN_MAX || shows_all) {
                write_record(writer, entry, "id");
            }
        }
        if (!shows_all) {
            say_rest(writer, count);
        } else if (count > 0 &&
                   json_array_size(entries) == PRESENT_EFFECT_LIST_MAX) {
            say(writer, "There may be more.");
        }
        if (count > 0 && group->advice != NULL) {
            say(writer, group->advice);
        }
    }
}

static void write_headline(struct writer *writer, const char *label,
                           struct assay_bytes headline)
{
    cli_putf(&writer->term, CLI_DIM, "%s ", label);
    cli_put_text(&writer->term, CLI_PLAIN,
                 headline.data != NULL ? headline : assay_bytes_of("no page"),
                 CLI_LINE);
    cli_end(&writer->term);
}

static void write_checks(struct writer *writer)
{
    const json_t *checks = json_object_get(writer->effect, "checks");

    for (size_t i = 0; i < json_array_size(checks) && i < SHOWN_MAX; i++) {
        const json_t *check = json_array_get(checks, i);

        cli_putf(&writer->term, CLI_BOLD, "The page of %.14s",
                 json_string_value(json_object_get(check, "claim")));
        cli_end(&writer->term);
        /* Afterwards, the old headline may have words that were erased. */
        if (writer->is_planned) {
            write_headline(writer, "now:", fmt_doc_text(check, "before"));
        }
        write_headline(writer, writer->is_planned ? "then:" : "now:",
                       fmt_doc_text(check, "after"));
    }
    say_rest(writer, json_array_size(checks));
}

static void write_other_checks(struct writer *writer)
{
    const json_t *checks = json_object_get(writer->effect, "other_checks");

    if (json_array_size(checks) > 0) {
        say(writer,
            "The black-out also covers these checks, which belong to the same "
            "split claim, or share a thread or file that has the words:");
    }
    for (size_t i = 0; i < json_array_size(checks) && i < SHOWN_MAX; i++) {
        write_record(writer, json_array_get(checks, i), "id");
    }
    say_rest(writer, json_array_size(checks));
}

static void write_schedules(struct writer *writer)
{
    const json_t *schedules = json_object_get(writer->effect, "schedules");

    for (size_t i = 0; i < json_array_size(schedules) && i < SHOWN_MAX; i++) {
        const json_t *entry = json_array_get(schedules, i);
        const bool goes_out = json_is_true(json_object_get(entry, "goes_out"));

        cli_putf(&writer->term, CLI_PLAIN, "This check %s %s go out at %s:",
                 writer->is_planned ? "would" : "will",
                 goes_out ? "still" : "not",
                 json_string_value(json_object_get(entry, "at")));
        cli_end(&writer->term);
        write_record(writer, entry, "on");
        if (json_is_true(json_object_get(entry, "needs_cancelling"))) {
            say(writer, "But only an editor can cancel that. Until one does, a "
                        "computer that has not synced may still publish it.");
        }
    }
    say_rest(writer, json_array_size(schedules));
}

void cli_effect_text(FILE *out, struct store_view *view, const json_t *effect,
                     enum cli_effect_form form)
{
    struct writer writer = {.view = view,
                            .effect = effect,
                            .is_planned = form == CLI_EFFECT_PLANNED};
    const char *at = json_string_value(json_object_get(effect, "at"));

    cli_term_open(&writer.term, out, NULL);
    if (writer.is_planned && present_effect_is_empty(effect)) {
        say(&writer,
            "No public page would show another rating, claim or notice, and no "
            "earlier record would be published or removed.");
    } else if (writer.is_planned && at != NULL) {
        cli_putf(&writer.term, CLI_PLAIN, "At %s:", at);
        cli_end(&writer.term);
    }
    if (form != CLI_EFFECT_STAYS) {
        write_other_checks(&writer);
        write_checks(&writer);
        write_schedules(&writer);
        write_groups(&writer, "records", "change", changes);
        write_groups(&writer, "lost_files", "cause", losses);
    }
    write_groups(&writer, "stays", "reason", reasons);
    if (json_integer_value(json_object_get(effect, "report_count")) > 0) {
        say(&writer, "Readers' reports on it stay. To delete them, see: assay "
                     "room reports");
    }
    cli_term_close(&writer.term);
}
