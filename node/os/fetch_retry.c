#include "node/os/fetch_retry.h"

#include <inttypes.h>

bool fc_fetch_says_later(unsigned status, const struct fc_fetch_head *head)
{
    const bool is_from_cloudflare = status >= 520 && status <= 524;
    return status == 408 || status == 429 || (status >= 502 && status <= 504) ||
           is_from_cloudflare || (status == 403 && head->throttled);
}

uint64_t fc_fetch_retry_delay_ms(struct fc_fetch_retry *retry, enum fc_err err, unsigned status,
                                 const struct fc_fetch_head *head)
{
    const bool is_line_down = (err == FC_E_IO || err == FC_E_AGAIN) && retry->is_node_known;
    if (!is_line_down && (err != FC_OK || !fc_fetch_says_later(status, head)))
        return 0;
    uint64_t delay_ms = retry->waited_ms + 1000; /* 1 s, 2 s, 4 s and so on */
    uint64_t limit_s = retry->is_node_known ? FC_RETRY_KNOWN_SECONDS_MAX : FC_RETRY_SECONDS_MAX;
    if (!is_line_down && head->retry_ms > 0) {
        /* A server that keeps asking for a second gets as few requests as one that says nothing. */
        const bool is_short = head->retry_ms < delay_ms && retry->waited_ms >= 3 * head->retry_ms;
        delay_ms = is_short ? delay_ms : head->retry_ms;
        limit_s = is_short ? limit_s : FC_RETRY_ASKED_SECONDS_MAX;
    }
    retry->waited_ms += delay_ms;
    return retry->waited_ms <= limit_s * 1000 ? delay_ms : 0;
}

void fc_fetch_explain_later(unsigned status, const struct fc_fetch_head *head, char *out,
                            size_t size)
{
    char when[40] = "later";
    if (head->retry_ms > 0)
        (void)snprintf(when, sizeof when, "in %" PRIu64 " s", head->retry_ms / 1000);
    (void)snprintf(out, size, "is busy or unavailable (HTTP %u); try again %s", status, when);
}
