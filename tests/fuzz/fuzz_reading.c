/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_reading.c - the HTML tokenizer, MHTML, mail, subtitles and character
 * sets. The input is a line with a media type, then the capture. Its text must
 * be fit for a record, read as itself, and be found when it is quoted. Its
 * styles must only add marks.
 */
#include "formats/quote/difference.h"
#include "formats/quote/matches.h"
#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"
#include "protocol/text.h"
#include "store/styles/styled.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void quote(struct assay_bytes text, struct assay_bytes source)
{
    const struct assay_place typed = {.exact = text};
    struct fmt_folded folded = {0};
    struct fmt_matches matches;
    struct assay_buffer lines = {0};

    fmt_fold(&folded, text);
    enum assay_err err = fmt_matches_find(&folded, &typed, &matches);
    ASSAY_CHECK(err == ASSAY_OK && matches.count == (folded.text.len > 0));
    fmt_difference_write(text, source, source.len % 2 == 0, &lines);
    assay_buffer_clear(&lines);
    fmt_folded_clear(&folded);
}

static void style(struct assay_bytes media_type, struct assay_bytes bytes,
                  const struct assay_buffer *text)
{
    struct assay_buffer runs = {};
    struct assay_lines lines = {.runs = &runs};
    struct store_styles styles = {};

    ASSAY_CHECK(store_styles_read(media_type, bytes, &lines, &styles) ==
                ASSAY_OK);
    ASSAY_CHECK(assay_bytes_equal(assay_buffer_bytes(&lines.text),
                                  assay_buffer_bytes(text)));
    assay_buffer_clear(&styles.formulas);
    assay_buffer_clear(&lines.text);
    assay_buffer_clear(&runs);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct assay_bytes bytes = {data, size};
    struct assay_bytes media_type = assay_ascii_line(&bytes);
    struct assay_buffer made = {0};
    struct assay_buffer again = {0};

    if (assay_reading_text(media_type, bytes, &made) != ASSAY_OK) {
        return 0;
    }
    struct assay_bytes text = assay_buffer_bytes(&made);
    enum assay_err err =
        assay_reading_text(assay_bytes_of("text/plain"), text, &again);
    ASSAY_CHECK(err == ASSAY_OK && assay_text_check(text, NULL) == ASSAY_OK);
    ASSAY_CHECK(assay_bytes_equal(text, assay_buffer_bytes(&again)) ||
                assay_ascii_has(text, 0, "\xef\xbb\xbf"));
    style(media_type, bytes, &made);
    if (size < 100) {
        quote(text, bytes);
    }
    assay_buffer_clear(&made);
    assay_buffer_clear(&again);
    return 0;
}
