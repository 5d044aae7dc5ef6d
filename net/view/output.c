#include "net/view/output.h"

enum { REPORT_US = 600 * 1000000 };

void fc_view_send(const struct fc_view_host *host, const struct fc_key *key,
                  struct fc_view_message message)
{
    struct fc_buf bytes = {};
    fc_view_encode(&message, &bytes);
    if (!bytes.failed)
        host->send(host->ctx, key, fc_buf_span(&bytes));
    fc_buf_finish(&bytes);
}

void fc_view_report(const struct fc_view_host *host, uint64_t *next_us, const char *code,
                    uint64_t value, uint64_t now_us)
{
    if (host->limit && now_us >= *next_us) {
        *next_us = now_us + REPORT_US;
        host->limit(host->ctx, code, value);
    }
}
