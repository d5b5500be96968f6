/* SPDX-License-Identifier: Apache-2.0 */
#include "choices.h"

#include "../desk_nodes.h"
#include "../interrupt.h"
#include "../render/record_text.h"
#include "../report.h"
#include "confirm.h"
#include "formats/text/display.h"
#include "protocol/reading/ascii.h"
#include "refusals.h"
#include "store/acts/choose.h"
#include "store/fact_check/wordings.h"
#include "system/array.h"
#include "workflow/blackout/guard.h"

#include <string.h>

/* How each sort of choice is put to a person. */
static const struct form {
    const char *heading;
    const char *question; /* A yes lets them go. */
    const char *advice;   /* For a script, if the planner proposes nothing. */
    const char *keep_one; /* The option that names one to keep; the rest go. */
    const char *keep_all;
    const char *take_all;
} forms[STORE_KEEP_COUNT] = {
    [STORE_KEEP_VERSION] = {.heading =
                                "Readers could get this earlier version again:",
                            .question = "Keep it from coming back",
                            .keep_all = "go-back"},
    [STORE_KEEP_PART] =
        {.heading = "The claim has these parts, which are checks of their own:",
         .question = "Remove them in the same way",
         .advice =
             "Add --with-parts to remove them, too, --keep-parts to leave "
             "them, or --keep PART for each one that stays.",
         .keep_one = "keep",
         .keep_all = "keep-parts",
         .take_all = "with-parts"},
    [STORE_KEEP_SPEAKER] =
        {.heading = "These parts of the claim have the old speaker:",
         .question = "Correct them, too",
         .advice = "They have drafts, or a schedule is in the way, so they "
                   "can't be corrected at once. Add --with-parts to correct "
                   "them in drafts, --keep-parts to leave all parts, or --keep "
                   "PART for each one that stays.",
         .keep_one = "keep",
         .keep_all = "keep-parts",
         .take_all = "with-parts"},
    [STORE_KEEP_HEADLINE] =
        {.heading =
             "The rating changes direction, but this headline would stay:",
         .question = "Drop the headline",
         .advice = "Give a new one with --headline TEXT, or have none (in an "
                   "edit: --clear headline). If the old one still holds, add "
                   "--keep-headline.",
         .keep_all = "keep-headline"},
    [STORE_KEEP_NODE] =
        {.heading = "The key has added these nodes, which get your drafts:",
         .question = "Remove from the desk",
         .advice =
             "Add --keep-nodes if the desk still has all of them, "
             "--remove-nodes if it has none, or --keep-node NODE for each "
             "one that stays.",
         .keep_one = "keep-node",
         .keep_all = "keep-nodes",
         .take_all = "remove-nodes"},
    [STORE_KEEP_OWN_NODE] = {.heading = "The key has added this node, too:",
                             .question = "Remove it from the desk"},
    [STORE_KEEP_UNREACHED] =
        {.heading =
             "Assay could not sync with these nodes. Work of the key that "
             "is only there becomes invalid:",
         .question = "Go on all the same",
         .advice = "Let them sync first, or add --skip-unreached.",
         .take_all = "skip-unreached"},
    [STORE_KEEP_CHECK] =
        {.heading = "That wording was corrected. Readers get this one:",
         .question = "Erase the whole check, with this wording",
         .advice = "Add --all to erase the whole check, or --keep-check to "
                   "erase only the earlier wording.",
         .keep_all = "keep-check",
         .take_all = "all"},
    [STORE_KEEP_FORM] =
        {.heading = "The check also has these forms of the words:",
         .question = "Black them out, too",
         .advice = "Decide about each with --words FORM or --keep-form FORM, "
                   "or about all others with --with-forms or --keep-forms.",
         .keep_one = "keep-form",
         .keep_all = "keep-forms",
         .take_all = "with-forms"},
    [STORE_KEEP_BARRED] =
        {.heading = "Your desk has blacked this out before, perhaps in another "
                    "form:",
         .advice = "Leave it out, or black it out in the draft with assay "
                   "blackout. If it may be public, an editor adds "
                   "--publish-blacked-out."},
};

struct list {
    struct store_act_choice *items;
    size_t count;
};

static struct list list_of(const struct assay_buffer *buffer)
{
    return (struct list){system_array_items(buffer),
                         buffer->len / sizeof(struct store_act_choice)};
}

static bool is_given(const struct cli_args *args, const char *option)
{
    return option != nullptr && cli_args_has(args, option);
}

static void answer(struct cli_context *context, enum store_keep sort,
                   struct assay_id id, enum store_chosen chosen)
{
    const struct store_act_choice choice = {
        .sort = sort, .id = id, .chosen = chosen};

    SYSTEM_ARRAY_ADD(&context->effect.answers, choice);
}

/* A claim's choice has the id of the wording that readers get. */
static enum cli_exit read_kept(struct cli_context *context,
                               enum store_keep sort, const char *text)
{
    struct store_view *view = nullptr;
    struct assay_id id;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_context_record(view, text, ASSAY_KIND_CLAIM, &id);
    }
    if (code == CLI_DONE) {
        code = cli_context_err(
            context,
            assay_allow_not_found(store_wordings_public(view, &id, &id)));
        answer(context, sort, id, STORE_CHOSEN_KEEP);
    }
    store_view_end(view);
    return code;
}

/* The short form that lists show is enough. This ledger's node stays anyway. */
static enum cli_exit read_kept_node(struct cli_context *context,
                                    enum store_keep sort, const char *text)
{
    struct cli_desk_node node;
    struct assay_id id;
    const enum cli_exit code = cli_desk_node_named(context, text, &node);

    if (code == CLI_DONE && !node.is_here) {
        memcpy(id.hash, node.key.bytes, ASSAY_ID_SIZE);
        answer(context, sort, id, STORE_CHOSEN_KEEP);
    }
    return code;
}

static enum cli_exit read_one(struct cli_context *context, enum store_keep sort,
                              const char *text)
{
    if (sort == STORE_KEEP_FORM) {
        answer(context, sort,
               store_choice_of_words(sort, assay_bytes_of(text)).id,
               STORE_CHOSEN_KEEP);
        return CLI_DONE;
    }
    return (store_keep_is_of_node(sort) ? read_kept_node
                                        : read_kept)(context, sort, text);
}

static enum cli_exit read_options(struct cli_context *context,
                                  const struct cli_args *args,
                                  enum store_keep sort)
{
    const struct form *form = &forms[sort];
    const bool keeps_one = is_given(args, form->keep_one);
    const bool keeps_all = is_given(args, form->keep_all);
    const bool takes_all = is_given(args, form->take_all);
    enum cli_exit code = CLI_DONE;

    if (keeps_all && (takes_all || keeps_one)) {
        cli_report("use either --%s or --%s.", form->keep_all,
                   takes_all ? form->take_all : form->keep_one);
        return CLI_USAGE;
    }
    for (size_t i = 0; keeps_one && code == CLI_DONE &&
                       i < cli_args_count(args, form->keep_one);
         i++) {
        code =
            read_one(context, sort, cli_args_value_at(args, form->keep_one, i));
    }
    /* No form is blacked out only because a script didn't know of it. */
    if ((keeps_one && sort != STORE_KEEP_FORM) || keeps_all || takes_all) {
        answer(context, sort, (struct assay_id){},
               keeps_all ? STORE_CHOSEN_KEEP : STORE_CHOSEN_TAKE);
    }
    return code;
}

/* Leaves those of the first sort that nobody has answered, or that are
 * undecided, in what the planner has met. */
static struct list keep_open(struct cli_context *context, bool with_proposed)
{
    struct list met = list_of(&context->effect.choices);
    struct list open = {met.items, 0};

    for (size_t i = 0; i < met.count; i++) {
        const struct store_act_choice choice = met.items[i];

        if ((with_proposed ? !choice.is_answered
                           : choice.chosen == STORE_CHOSEN_NOTHING) &&
            (open.count == 0 || open.items[0].sort == choice.sort)) {
            open.items[open.count++] = choice;
        }
    }
    return open;
}

static void put_headline(struct cli_term *term, const struct store_row *row)
{
    struct assay_verdict verdict;

    if (assay_verdict_read(row->record.body, &verdict, nullptr) == ASSAY_OK) {
        cli_put_text(term, CLI_BOLD, verdict.headline, CLI_LINE);
        cli_end(term);
    }
}

static void show(const struct cli_context *context, struct store_view *view,
                 struct list open)
{
    struct store_item item;
    struct store_row row;
    struct cli_term term;

    cli_note("%s", forms[open.items[0].sort].heading);
    cli_term_open(&term, stderr, nullptr);
    for (size_t i = 0; i < open.count; i++) {
        if (open.count > 1) {
            cli_putf(&term, CLI_PLAIN, "%zu. ", i + 1);
        }
        if (open.items[i].words[0] != '\0') {
            cli_put_text(&term, CLI_BOLD, assay_bytes_of(open.items[i].words),
                         CLI_LINE);
            cli_end(&term);
        } else if (store_keep_is_of_node(open.items[i].sort)) {
            cli_putf(&term, CLI_PLAIN, "%s",
                     cli_desk_node_of(context, &open.items[i].id).label);
            cli_end(&term);
        } else if (store_item_find(view, &open.items[i].id, &row, &item) ==
                   ASSAY_OK) {
            if (open.items[i].sort == STORE_KEEP_HEADLINE) {
                put_headline(&term, &row);
            }
            cli_record_subject(&term, view, &item);
        }
    }
    cli_term_close(&term);
}

static size_t count_of(struct list open, enum store_chosen chosen)
{
    size_t count = 0;

    for (size_t i = 0; i < open.count; i++) {
        count += open.items[i].chosen == chosen;
    }
    return count;
}

/* Whether a line is numbers from the list; *has_out says if one is number. */
static bool read_numbers(const char *line, size_t count, size_t number,
                         bool *has_out)
{
    char *after = nullptr;

    *has_out = false;
    for (const char *at = line; *at != '\0';
         at = after + strspn(after, ", \n")) {
        const unsigned long read = strtoul(at, &after, 10);

        if (read == 0 || read > count) {
            return false;
        }
        *has_out |= read == number;
    }
    return true;
}

/* STORE_CHOSEN_NOTHING if the line is no answer. An empty one takes the
 * proposal. */
static enum store_chosen read_chosen(const char *line, struct list open,
                                     size_t index)
{
    const struct assay_bytes word = assay_ascii_trim(assay_bytes_of(line));
    bool goes = assay_ascii_is(word, "y") || assay_ascii_is(word, "yes");

    if (word.len == 0) {
        return count_of(open, STORE_CHOSEN_NOTHING) > 0
                   ? STORE_CHOSEN_NOTHING
                   : open.items[index].chosen;
    }
    if (!goes && !assay_ascii_is(word, "n") && !assay_ascii_is(word, "no") &&
        !read_numbers(line, open.count, index + 1, &goes)) {
        return STORE_CHOSEN_NOTHING;
    }
    return goes ? STORE_CHOSEN_TAKE : STORE_CHOSEN_KEEP;
}

static enum cli_exit ask(struct cli_context *context, struct list open)
{
    const char yes =
        count_of(open, STORE_CHOSEN_TAKE) == open.count ? 'Y' : 'y';
    const char no = count_of(open, STORE_CHOSEN_KEEP) == open.count ? 'N' : 'n';
    const enum store_keep sort = open.items[0].sort;
    char line[1024];

    /* A capture has caught the signals, but nothing else is signed yet. */
    cli_interrupt_release();
    do {
        (void)fprintf(
            stderr,
            open.count == 1
                ? "%s (%c/%c)? "
                : "%s: all (%c), none (%c), or some (their numbers)? ",
            forms[sort].question, yes, no);
        if (fgets(line, sizeof(line), stdin) == nullptr) {
            cli_note("\nNothing was saved.");
            return CLI_NO;
        }
    } while (read_chosen(line, open, 0) == STORE_CHOSEN_NOTHING);
    for (size_t i = 0; i < open.count; i++) {
        answer(context, sort, open.items[i].id, read_chosen(line, open, i));
    }
    return CLI_DONE;
}

static enum cli_exit ask_all(struct cli_context *context,
                             cli_choices_plan_fn plan, void *request)
{
    struct list open = {.count = 1};
    enum cli_exit code = CLI_DONE;

    while (code == CLI_DONE && open.count > 0) {
        struct store_batch *batch = nullptr;

        code = cli_context_batch(context, &batch);
        if (code != CLI_DONE) {
            break;
        }
        plan(request, batch);
        open = keep_open(context, true);
        if (open.count > 0) {
            show(context, store_batch_view(batch), open);
        }
        store_batch_abort(batch);
        code = open.count > 0 ? ask(context, open) : CLI_DONE;
        if (context->effect.answers.has_failed) {
            code = cli_context_err(context, ASSAY_E_NOMEM);
        }
    }
    return code;
}

enum cli_exit cli_choices_settle(struct cli_context *context,
                                 const struct cli_args *args,
                                 cli_choices_plan_fn plan, void *request)
{
    enum cli_exit code = CLI_DONE;

    if (context->effect.agreed != nullptr) {
        return CLI_DONE;
    }
    for (enum store_keep sort = 0; code == CLI_DONE && sort < STORE_KEEP_COUNT;
         sort++) {
        code = read_options(context, args, sort);
    }
    if (code == CLI_DONE) {
        code = cli_context_err(context,
                               assay_buffer_err(&context->effect.answers));
    }
    context->effect.option_answers_len = context->effect.answers.len;
    return code == CLI_DONE && plan != nullptr && cli_confirm_asks(args) &&
                   !context->json && !cli_args_has(args, "dry-run")
               ? ask_all(context, plan, request)
               : code;
}

struct store_choosing cli_choices_begin(struct cli_context *context)
{
    const struct list answers = list_of(&context->effect.answers);

    assay_buffer_clear(&context->effect.choices);
    return (struct store_choosing){answers.items, answers.count,
                                   &context->effect.choices};
}

static bool was_met(struct list met, const struct store_act_choice *given)
{
    bool is_found = assay_id_equal(&given->id, &(struct assay_id){}) ||
                    given->sort == STORE_KEEP_FORM;

    for (size_t i = 0; i < met.count; i++) {
        is_found |= assay_id_equal(&met.items[i].id, &given->id);
    }
    return is_found;
}

enum cli_exit cli_choices_check(struct cli_context *context,
                                struct store_view *view)
{
    const struct list answers = list_of(&context->effect.answers);
    const size_t given =
        context->effect.option_answers_len / sizeof(*answers.items);
    char id[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < given; i++) {
        if (!was_met(list_of(&context->effect.choices), &answers.items[i])) {
            const bool is_node = store_keep_is_of_node(answers.items[i].sort);

            fmt_id_short(is_node ? ASSAY_ID_NODE : ASSAY_ID_CLAIM,
                         answers.items[i].id.hash, 0, id);
            cli_report(
                "--%s: %s is no %s that this would change. See: assay %s",
                forms[answers.items[i].sort].keep_one, id,
                is_node ? "node" : "part",
                is_node ? "desk list" : "chain CLAIM");
            return CLI_USAGE;
        }
    }
    const struct list open = keep_open(context, false);

    if (open.count == 0) {
        return CLI_DONE;
    }
    show(context, view, open);
    cli_report("nothing was saved. %s", forms[open.items[0].sort].advice);
    return CLI_REFUSED;
}

enum cli_exit cli_choices_guard(struct cli_context *context,
                                struct store_act *act, uint64_t after_lsn)
{
    const struct store_act_choice all = {.sort = STORE_KEEP_BARRED,
                                         .chosen = STORE_CHOSEN_TAKE};
    const struct store_choosing before = act->choosing;
    struct assay_buffer met = {};

    act->choosing =
        (struct store_choosing){&all, context->publishes_barred, &met};
    blackout_guard(act, after_lsn);
    act->choosing = before;
    const bool is_refused = act->err == ASSAY_E_REFUSED && met.len > 0;

    if (is_refused) {
        show(context, store_act_view(act), list_of(&met));
        cli_report("nothing was saved. %s", forms[STORE_KEEP_BARRED].advice);
    }
    assay_buffer_clear(&met);
    if (act->outcome.refusal == STORE_REFUSAL_SENDER) {
        return cli_refusal_report(&act->outcome, nullptr);
    }
    return is_refused ? CLI_REFUSED : cli_context_err(context, act->err);
}

bool cli_choices_take_all(const struct cli_args *args)
{
    return cli_args_has(args, "all") || (cli_args_has(args, "with-parts") &&
                                         !cli_args_has(args, "keep-check"));
}

bool cli_choices_keeps_check(const struct cli_context *context)
{
    const struct list answers = list_of(&context->effect.answers);
    bool keeps = false;

    for (size_t i = 0; i < answers.count; i++) {
        keeps |= answers.items[i].sort != STORE_KEEP_PART &&
                 answers.items[i].chosen == STORE_CHOSEN_KEEP;
    }
    return keeps;
}
