/* SPDX-License-Identifier: Apache-2.0 */
#include "question_texts.h"

/* Where a doubt has a subject, it stands between the two texts. */
static const struct {
    const char *before;
    const char *after;
    const char *if_imported;
} texts[IMPORT_DOUBT_COUNT] = {
    [IMPORT_DOUBT_COLUMNS] =
        {"Assay has guessed what ",
         " holds, and would sign it. To leave a column out, import with "
         "--column skip=NAME. Are all columns read correctly?",
         "yes, import them so"},
    [IMPORT_DOUBT_UNREAD] = {"The long texts in ",
                             " would be left out. If they are your reasons, "
                             "import with --column rationale=NAME. Are the "
                             "checks complete without them?",
                             "yes, they are not for readers"},
    [IMPORT_DOUBT_HIDDEN] =
        {"Rows are hidden or filtered out in the workbook. Import them?", NULL,
         "yes, import them like the others"},
    [IMPORT_DOUBT_STRUCK] = {"Rows have words that are struck out. Do these "
                             "words still count?",
                             NULL,
                             "yes, import the struck-out words as plain text"},
    [IMPORT_DOUBT_HEADLINES] =
        {"The claims in ",
         " read like the headlines of debunks. The rating would then call "
         "your own finding false. Are they what was claimed?",
         "yes, these are the claims that were rated"},
    [IMPORT_DOUBT_SPEAKERS] =
        {"The names in ",
         " look like those of the checkers. Readers would be told that these "
         "people made the claims. Did they?",
         "yes, they made the claims"},
    [IMPORT_DOUBT_SITES] =
        {"Checks at ", " may be other desks'. Sign them as your desk's own?",
         "yes, they are all ours"},
    [IMPORT_DOUBT_RATINGS] = {"Ratings begin with a known word, but what "
                              "follows may change it. Are they read correctly?",
                              NULL, "yes, sign the ratings that are shown"},
    [IMPORT_DOUBT_STATUS] = {"Rows are marked ",
                             ", so they may be unfinished. Import them?",
                             "yes, they are finished"},
    [IMPORT_DOUBT_FUTURE] = {"Rows are dated in the future, so they may not be "
                             "published yet. Import them?",
                             NULL, "yes, with these dates"},
    [IMPORT_DOUBT_DATES] = {"The dates in ",
                            " are later than the checks, which can't be. What "
                            "should be done with them?",
                            "keep both dates as they are"},
    [IMPORT_DOUBT_UNMARKED] = {"Articles have no ClaimReview markup. What is "
                               "the claim of each, and its rating?",
                               NULL, NULL},
    [IMPORT_DOUBT_WORDING] =
        {"Rows have another claim than the check at the same address. Perhaps "
         "a column was sorted alone. Do they replace those checks?",
         NULL, "yes, they are new wordings of the same claims"},
    [IMPORT_DOUBT_SHUFFLED] =
        {"Rows have the claim of one of your checks, and the address or rating "
         "of another. Perhaps a column was sorted alone. Are they new checks?",
         NULL, "yes, add them beside the old ones"},
    [IMPORT_DOUBT_CHANGES] =
        {"Many published checks would change at once. Is that meant?", NULL,
         "yes, change them"},
    [IMPORT_DOUBT_ADDRESS] =
        {"The markup of these articles names another page of the website. "
         "Perhaps a post was cloned. Are they checks of their own?",
         NULL, "yes, import each under the address of its article"},
    [IMPORT_DOUBT_REMOVED] =
        {"Articles no longer have a speaker or source that was signed from "
         "them. Remove it from the checks? It stays in their history, unless "
         "you then black it out: see \"assay help blackout\".",
         NULL, "yes, remove it"},
    [IMPORT_DOUBT_GONE] =
        {"These checks are no longer on the website. Withdraw them? Readers "
         "then still see each claim, with its verdict marked as withdrawn. To "
         "keep both from readers, see \"assay help takedown\". Taking the "
         "import back undoes no withdrawal, but you can publish a check again "
         "if its article returns.",
         NULL, NULL},
    [IMPORT_DOUBT_UNDONE] = {"The import of these articles was taken back, but "
                             "the website still says this. Sign them again?",
                             NULL, "yes, sign them again"},
    [IMPORT_DOUBT_RETITLED] =
        {"Articles without markup have another title than the one that was "
         "signed. It could also be that of an error page. Correct the checks?",
         NULL, "yes, sign the new titles"},
    [IMPORT_DOUBT_UNRATED] =
        {"Articles have a rating that Assay doesn't know. "
         "Which rating does each mean? Its own words then begin the reasons.",
         NULL, NULL},
    [IMPORT_DOUBT_SHEET] = {NULL, NULL, "yes, in every row"},
    [IMPORT_DOUBT_CLAIMS] =
        {"You said that this sheet is mixed. Which rows have "
         "what was claimed, and who said it? Leave out those that have your "
         "own finding.",
         NULL, "yes, these are the claims that were rated"},
    [IMPORT_DOUBT_RESTORED] =
        {"These checks were withdrawn because they had left the website, and "
         "now they are back. Publish them again?",
         NULL, "yes, sign them again"},
    [IMPORT_DOUBT_CONFLICT] =
        {"Assay can't tell whether the source is right about these checks. "
         "Take what it says, in place of anything that readers have?",
         NULL, "yes, sign what the source says"},
    [IMPORT_DOUBT_BLOCKED] = {"These changes can't be signed yet. Each is "
                              "taken up again once its obstacle is gone.",
                              NULL, NULL},
    [IMPORT_DOUBT_RESEMBLES] = {"These may be checks that your desk has "
                                "removed. Are they other checks?",
                                NULL, "yes, publish them as new checks"},
    [IMPORT_DOUBT_OLDER] =
        {"These pages say that they are older than the ones that were signed, "
         "as a cache's copy would. Are they what the website says today?",
         NULL, "yes, sign them"},
    [IMPORT_DOUBT_MOVED] = {"These may be your checks at a new address. Have "
                            "they moved? If your website has "
                            "a new domain, name it with --own-site.",
                            NULL, "yes, this is their address now"},
};

/* A file has no articles. */
static const char *const file_texts[IMPORT_DOUBT_COUNT] = {
    [IMPORT_DOUBT_REMOVED] =
        ("Rows no longer have a speaker or source that was signed from them. "
         "Remove it from the checks? It stays in their history, unless you "
         "then black it out: see \"assay help blackout\"."),
    [IMPORT_DOUBT_GONE] =
        ("The rows of these checks now say that they are withdrawn or not "
         "published. Withdraw them? Readers then still see each claim, with "
         "its verdict marked as withdrawn. To keep both from readers, see "
         "\"assay help takedown\"."),
    [IMPORT_DOUBT_UNDONE] =
        ("These rows were imported before, and that import was taken back. "
         "Sign them again?"),
    [IMPORT_DOUBT_OLDER] =
        ("The server's answer shows this file to be older than the last one, "
         "as a cache's copy would be. Is this what the file says today?"),
    [IMPORT_DOUBT_RESTORED] =
        ("These checks were withdrawn because their rows said so, and the rows "
         "no longer do. Publish them again?"),
};

/* A website has no rows or columns. */
static const char *const website_texts[IMPORT_DOUBT_COUNT] = {
    [IMPORT_DOUBT_HEADLINES] =
        "The claims of these articles read like the headlines of debunks. The "
        "rating would then call your own finding false. Are they what was "
        "claimed?",
    [IMPORT_DOUBT_WORDING] =
        "Articles now have another claim than the check that was signed from "
        "them. Do the new claims replace those checks?",
    [IMPORT_DOUBT_SHUFFLED] =
        "Articles have the claim of one of your checks, and the address or "
        "rating of another. Are they new checks?",
};

static const char *const if_dropped[IMPORT_DOUBT_COUNT] = {
    [IMPORT_DOUBT_STRUCK] =
        "no, leave them out, and any row that loses its claim or rating",
    [IMPORT_DOUBT_SPEAKERS] = "no, import the checks without a speaker",
    [IMPORT_DOUBT_SHEET] = "the claims are right, but leave out the names",
    [IMPORT_DOUBT_DATES] = "leave out the claim's date",
};

static constexpr char KEEP[] = "no, keep what was signed";

static const char *const if_skipped[IMPORT_DOUBT_COUNT] = {
    [IMPORT_DOUBT_BLOCKED] =
        "don't tell me again; still sign them once that is possible",
    [IMPORT_DOUBT_CONFLICT] = "no, don't sign this",
    [IMPORT_DOUBT_GONE] = KEEP,
    [IMPORT_DOUBT_OLDER] = KEEP,
    [IMPORT_DOUBT_REMOVED] = KEEP,
    [IMPORT_DOUBT_RETITLED] = KEEP,
};

static const char *say_columns(struct import_job *job,
                               const struct import_question *question)
{
    const char *claims =
        fmt_table_say(&job->table, "the column \"%s\" holds what was claimed",
                      question->subject);

    return question->speaker_column == NULL
               ? claims
               : fmt_table_say(&job->table, "%s, and \"%s\" who said it",
                               claims, question->speaker_column);
}

const char *cli_question_text(struct import_job *job,
                              const struct import_question *question)
{
    const char *after = texts[question->doubt].after;

    if (question->doubt == IMPORT_DOUBT_SHEET) {
        return fmt_table_say(&job->table,
                             "Is it right that %s? Assay can't tell findings "
                             "from rumours: if the column has your own "
                             "finding, the rating would call it false.",
                             say_columns(job, question));
    }
    const char *special =
        (job->is_site ? website_texts : file_texts)[question->doubt];

    if (special != NULL) {
        return special;
    }
    return after == NULL ? texts[question->doubt].before
                         : fmt_table_say(&job->table, "%s\"%s\"%s",
                                         texts[question->doubt].before,
                                         question->subject, after);
}

const char *cli_question_meaning(const struct import_question *question,
                                 enum import_answer answer)
{
    const char *const meanings[IMPORT_ANSWER_COUNT] = {
        [IMPORT_ANSWER_IMPORT] = texts[question->doubt].if_imported,
        [IMPORT_ANSWER_DROP] = if_dropped[question->doubt],
        [IMPORT_ANSWER_SWAP] = "exchange the two dates",
        [IMPORT_ANSWER_EVIDENCE] = "no, import them as what other desks found",
        [IMPORT_ANSWER_ADD] = "no, they are further checks; the old ones stay",
        [IMPORT_ANSWER_WITHDRAW] = "yes, withdraw them",
        [IMPORT_ANSWER_MIXED] = "only in some rows; show me all of them",
        [IMPORT_ANSWER_SKIP] = if_skipped[question->doubt] != nullptr
                                   ? if_skipped[question->doubt]
                                   : "leave these rows out"};

    return meanings[answer];
}
