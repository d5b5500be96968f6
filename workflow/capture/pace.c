/* SPDX-License-Identifier: Apache-2.0 */
#include "pace.h"

#include "store/url/compare.h"

#include <poll.h>

/* A server's clock may count in whole seconds. */
#define MARGIN_MS 1000
#define WAIT_STEP_MS 100

static struct assay_id host_key(struct assay_bytes url)
{
    return store_url_key(store_url_host(url), STORE_URL_PAGE);
}

void capture_pace_note(struct capture_pace *pace,
                       const struct capture_visit *visit)
{
    const struct fmt_exchange *last = capture_visit_page(visit);
    const struct assay_bytes head = assay_buffer_bytes(&last->head);
    const unsigned status = fmt_http_status(head);
    const uint64_t now_ms = capture_fetch_now_ms();
    uint64_t delay_s = 0;

    for (size_t i = 0; i < visit->count; i++) {
        pace->answered_ms[pace->count++ % CAPTURE_PACE_MEMORY] = now_ms;
    }
    pace->retry_ms = 0;
    if ((status == 429 || status == 503) &&
        fmt_http_number(fmt_http_field(head, "retry-after"), &delay_s)) {
        if (delay_s > CAPTURE_FETCH_TIMEOUT_MAX_S) {
            delay_s = CAPTURE_FETCH_TIMEOUT_MAX_S;
        }
        pace->retry_ms = now_ms + delay_s * 1000;
        pace->retry_host = host_key(assay_buffer_bytes(&last->url));
    }
}

uint64_t capture_pace_next_ms(const struct capture_pace *pace,
                              const struct fmt_service *service,
                              struct assay_bytes url)
{
    const struct assay_id host = host_key(url);
    uint64_t next_ms =
        assay_id_equal(&host, &pace->retry_host) ? pace->retry_ms : 0;

    for (size_t i = 0; service != NULL && i < FMT_RATES_MAX; i++) {
        const struct fmt_rate *rate = &service->rates[i];

        if (rate->count > 0 && pace->count >= rate->count) {
            const uint64_t free_ms =
                pace->answered_ms[(pace->count - rate->count) %
                                  CAPTURE_PACE_MEMORY] +
                (uint64_t)rate->time_s * 1000 + MARGIN_MS;

            next_ms = free_ms > next_ms ? free_ms : next_ms;
        }
    }
    return next_ms;
}

enum assay_err capture_pace_wait(const struct store_watch *watch,
                                 uint64_t until_ms)
{
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && capture_fetch_now_ms() < until_ms) {
        (void)poll(NULL, 0, WAIT_STEP_MS);
        err = store_watch_tell(watch, 0, 0);
    }
    return err;
}
