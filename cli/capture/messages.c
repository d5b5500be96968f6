/* SPDX-License-Identifier: Apache-2.0 */
#include "messages.h"

#include "../report.h"
#include "protocol/buffer.h"
#include "protocol/check.h"
#include "workflow/capture/fetch.h"
#include "workflow/capture/proxy.h"
#include "workflow/capture/sender.h"

#include <inttypes.h>
#include <stdio.h>

#define NO_WEB_PAGE                                                            \
    " is not the address of a web page: it must begin with http:// or "        \
    "https:// and have at most 2048 characters."

_Static_assert(ASSAY_MEDIA_MAX == UINT64_C(2) << 30 && ASSAY_URL_MAX == 2048 &&
                   ASSAY_CAPTURE_MAX == 64 << 20 &&
                   CAPTURE_FETCH_REDIRECTS_MAX == 20 &&
                   CAPTURE_FETCH_SIZE_MAX == 56 << 20 &&
                   CAPTURE_PROXY_SIZE_MAX == 256 << 20,
               "the sentences name these limits");

/* $1 is the subject, and $2 the detail or number. */
static const struct {
    enum cli_exit code;
    const char *text;
} failures[CAPTURE_REASON_COUNT] = {
    [CAPTURE_BAD_URL] = {CLI_REFUSED, "$1" NO_WEB_PAGE},
    [CAPTURE_BAD_REDIRECT] = {CLI_REFUSED,
                              "a redirect can't be followed. $1" NO_WEB_PAGE},
    [CAPTURE_SHORT_LINK] = {CLI_REFUSED, "--url " CAPTURE_SHORT_LINK_REFUSED},
    [CAPTURE_PASSWORD_IN_URL] =
        {CLI_REFUSED,
         "the page is at an address with a user name or password in it. Save "
         "the page in your browser, and capture the file."},
    [CAPTURE_PRIVATE_ADDRESS] =
        {CLI_REFUSED,
         "$1 is at $2, an address of this computer or of a private network. To "
         "capture it anyway, add --allow-private."},
    [CAPTURE_OVER_BUDGET] =
        {CLI_REFUSED,
         "this takes more than --max-bytes allows. Nothing was saved."},
    [CAPTURE_TOO_MANY_REDIRECTS] =
        {CLI_REFUSED,
         "$1 leads through more than 20 redirects. Nothing was saved."},
    [CAPTURE_TIMED_OUT] =
        {CLI_ENVIRONMENT,
         "$1 took longer than $2 s. To wait longer, add --timeout SECONDS."},
    [CAPTURE_UNREACHABLE] = {CLI_ENVIRONMENT, "$1 could not be fetched: $2."},
    [CAPTURE_HTTP_STATUS] =
        {CLI_REFUSED,
         "the server did not send the page: it answered $2 for $1. If your "
         "browser shows the page, save it there and capture the file."},
    [CAPTURE_THREAD_REFUSED] = {CLI_REFUSED,
                                "$1 was not saved. $2 To capture a saved page: "
                                "assay capture FILE --url URL"},
    [CAPTURE_PAGE_TOO_LARGE] =
        {CLI_REFUSED, "$1 is too large: a page can have at most 56 MiB."},
    [CAPTURE_HEADERS_TOO_LARGE] =
        {CLI_REFUSED,
         "the server sent too many or too long headers for $1. If your browser "
         "shows the page, save it there and capture the file."},
    [CAPTURE_UNPACKED_TOO_LARGE] =
        {CLI_REFUSED,
         "$1 is too large: unpacked, a page can have at most 64 MiB."},
    [CAPTURE_FILE_TOO_LARGE] =
        {CLI_REFUSED, "$1 is too large: a capture can have at most 64 MiB. "
                      "Only video and sound can have up to 2 GiB."},
    [CAPTURE_MEDIA_TOO_LARGE] =
        {CLI_REFUSED,
         "$1 is too large: video and sound can have at most 2 GiB. Save the "
         "part that you check as a file of its own."},
    [CAPTURE_MEDIA_MISLABELLED] = {CLI_REFUSED,
                                   "$1 is $2, and not of the media type that "
                                   "was given. Leave the media type out."},
    [CAPTURE_MEDIA_CUT] = {CLI_REFUSED,
                           "$1 is cut off. Download or copy it again."},
    [CAPTURE_MEDIA_DAMAGED] = {CLI_REFUSED,
                               "$1 is damaged: no video or sound can be read "
                               "from it. Get another copy of it."},
    [CAPTURE_UNKNOWN_CODING] = {CLI_REFUSED,
                                "$1 is packed in a way that Assay can't read."},
    [CAPTURE_NO_BROWSER] =
        {CLI_ENVIRONMENT,
         "--browser needs Chromium, which was not found. Install the package "
         "chromium, or set ASSAY_CHROMIUM to the program's path."},
    [CAPTURE_WRONG_BROWSER] = {CLI_ENVIRONMENT,
                               "ASSAY_CHROMIUM is $1, which is not a program. "
                               "Set it to the path of Chromium."},
    [CAPTURE_NO_TEMPORARY_FOLDER] =
        {CLI_ENVIRONMENT, "Chromium needs a temporary folder. Set TMPDIR to a "
                          "folder that you can write to."},
    [CAPTURE_BROWSER_FAILED] =
        {CLI_ENVIRONMENT,
         "Chromium could not save $1: $2. Try again without --browser."},
    [CAPTURE_BROWSER_ENDED] = {CLI_ENVIRONMENT,
                               "Chromium ended before the page was saved. Try "
                               "again without --browser. Chromium said: $2"},
    [CAPTURE_BROWSER_TOO_LARGE] =
        {CLI_REFUSED, "$1 is too large: a page can load 56 MiB over one "
                      "connection and 256 MiB in all, and its copy can have 64 "
                      "MiB. Try again without --browser."},
    [CAPTURE_ARCHIVE_NOT_A_FILE] = {CLI_USAGE,
                                    "an archive can't be read from a pipe or "
                                    "device. Save it to a file first."},
    [CAPTURE_ARCHIVE_TOO_LARGE] =
        {CLI_REFUSED,
         "$1 is larger than 4 GiB. Split it into smaller archives."},
    [CAPTURE_ARCHIVE_BAD_ZIP] = {CLI_REFUSED,
                                 "$1 is cut off or damaged: its ZIP directory "
                                 "can't be read. Get another copy of it."},
    [CAPTURE_ARCHIVE_UNKNOWN] = {CLI_REFUSED,
                                 "$1 is not a WARC or WACZ file. To save the "
                                 "file as it is: assay capture FILE."},
    [CAPTURE_ARCHIVE_REFUSED] = {CLI_REFUSED, "$1 $2."},
    [CAPTURE_ARCHIVE_INTERRUPTED] = {CLI_INTERRUPTED,
                                     "interrupted. Run the command again to "
                                     "continue; no page is saved twice."},
    [CAPTURE_ARCHIVE_TOO_MANY] = {CLI_REFUSED,
                                  "$1 has more than 10,000 documents to save. "
                                  "Choose one with --url URL."},
    [CAPTURE_ARCHIVE_EMPTY] = {CLI_REFUSED,
                               "$1 has no page that could be saved."},
};

static const char *const notes[CAPTURE_NOTE_COUNT] = {
    [CAPTURE_NOTE_REDIRECT] = "$1 redirects ($2).",
    [CAPTURE_NOTE_REFRESH] = "$1 forwards to another page.",
    [CAPTURE_NOTE_EMPTY] =
        "Warning: the copy has next to no text. If scripts make the page's "
        "text, save it again with --browser.",
    [CAPTURE_NOTE_EMPTY_IN_BROWSER] = "Warning: the copy has no text. Look at "
                                      "its picture before you cite it.",
    [CAPTURE_NOTE_ONLY_FORWARDS] =
        "Warning: the copy only forwards to another page. To save that page, "
        "try again with --browser.",
    [CAPTURE_NOTE_CONSENT] =
        "Warning: the copy seems to be a page that asks for consent to "
        "cookies, and not the one that you meant. Save the page in your own "
        "browser, and give that file with --url.",
    [CAPTURE_NOTE_SENDER] =
        "This link " CAPTURE_SENDER_IN_LINK
        ". That part of the address was left out, and so was any short link. "
        "Cite the page by its own address.",
    [CAPTURE_NOTE_SENDER_IN_PAGE] =
        "Warning: the copy of $1 " CAPTURE_SENDER_IN_PAGE
        ", and partners get all of it with a check. To keep that private, "
        "erase the copy, and cite the page without one.",
    [CAPTURE_NOTE_UNCLEAR_ENCODING] =
        "$1 is not UTF-8 and names no encoding, so quotes from it may be "
        "refused. Capture it with a media type that names the encoding, as in "
        "\"text/plain; charset=windows-1252\" (for a page: text/html).",
    [CAPTURE_NOTE_MISLABELLED] =
        "$1 is not the video or sound that its name or media type says. It is "
        "saved anyway; check it before you cite it.",
    [CAPTURE_NOTE_MEDIA_CUT] =
        "$1 is cut off. It is saved anyway; check it before you cite it.",
    [CAPTURE_NOTE_MEDIA_DAMAGED] =
        "No video or sound can be read from $1. It is saved anyway; check it "
        "before you cite it.",
    [CAPTURE_NOTE_NO_FFMPEG] =
        "$1 is saved. To have it checked, and to show readers a still of a "
        "video, install the package ffmpeg.",
    [CAPTURE_NOTE_NOT_HTML] =
        "This is not an HTML page, so it is saved without Chromium.",
    [CAPTURE_NOTE_PRIVATE_PARTS] =
        "Parts of the page were left out because they are at private "
        "addresses, such as $1. To load them, add --allow-private.",
    [CAPTURE_NOTE_STILL_LOADING] =
        "The page was still loading. If something is missing, try again with a "
        "longer --timeout.",
    [CAPTURE_NOTE_PICTURE_CUT] =
        "The picture shows only the top $2 pixels of the page.",
    [CAPTURE_NOTE_FOLDER_LEFT] = "Chromium's folder $1 could not be removed.",
    [CAPTURE_NOTE_DAMAGE] = "$1",
    [CAPTURE_NOTE_THREAD] = "$1",
    [CAPTURE_NOTE_SIGNATURE_UNCHECKED] = "The archive is signed. Assay checks "
                                         "its hashes, but not its signature.",
    [CAPTURE_NOTE_FILES_LEFT_OUT] =
        "Left out $2 of the files: pictures, scripts and others that are not "
        "pages. To save everything, add --all.",
    [CAPTURE_NOTE_NEWEST_COPY] =
        "This is the newest of $2 copies. To save each, add --all.",
    [CAPTURE_NOTE_NO_DIGEST] = "The archive has no digest to check $1 against.",
    [CAPTURE_NOTE_MAY_BE_NESTED] =
        "$1 follows a damaged record and could be a part of that record's "
        "content. Check it before you cite it.",
    [CAPTURE_NOTE_MAY_BE_CUT] =
        "$1 is shorter than its server announced, and may be cut off.",
};

static void print(void (*say)(const char *format, ...), const char *text,
                  const char *subject, const char *detail)
{
    struct assay_buffer line = {0};

    ASSAY_CHECK(text != NULL);
    for (; *text != '\0'; text++) {
        if (*text == '$') {
            assay_buffer_add(&line,
                             assay_bytes_of(*++text == '1' ? subject : detail));
        } else {
            assay_buffer_add_byte(&line, (uint8_t)*text);
        }
    }
    say("%.*s", (int)line.len, assay_buffer_bytes(&line).data);
    assay_buffer_clear(&line);
}

static enum cli_exit report_missing(const struct capture_job *job)
{
    const size_t len = strcspn(job->detail, "\n");

    cli_report("%s has no copy of %.*s.", job->subject, (int)len, job->detail);
    if (job->detail[len] != '\0') {
        cli_note("Give --url an address that it has, such as:%s",
                 job->detail + len);
    }
    return CLI_NO;
}

enum cli_exit cli_capture_report(const struct capture_job *job,
                                 enum capture_reason reason)
{
    if (reason == CAPTURE_OK) {
        return CLI_DONE;
    }
    if (reason == CAPTURE_FAILED && job->err == ASSAY_E_STOPPED) {
        cli_report(
            "interrupted. Nothing of %s was saved. Run the command again.",
            job->subject);
        return CLI_INTERRUPTED;
    }
    if (reason == CAPTURE_FAILED) {
        return cli_report_err(job->subject, job->err, NULL);
    }
    if (reason == CAPTURE_ARCHIVE_LACKS_URL) {
        return report_missing(job);
    }
    print(cli_report, failures[reason].text, job->subject, job->detail);
    return job->err != ASSAY_OK ? cli_exit_of(job->err) : failures[reason].code;
}

void cli_capture_note(enum capture_note note, const char *subject,
                      uint64_t number)
{
    char text[sizeof("18446744073709551615")];

    (void)snprintf(text, sizeof(text), "%" PRIu64, number);
    print(cli_note, notes[note], subject, text);
}
