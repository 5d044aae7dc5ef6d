#include "sim/results/eclipse.h"

#include "sim/results/csv.h"
#include "sim/results/priv.h"

void fc_results_eclipse(struct fc_results *results, const struct fc_eclipse_row *rows,
                        uint32_t count, struct fc_summary *summary)
{
    /* `judged` counts the newcomers with a verdict, and `with_honest` those that were eclipsed
     * although they could reach an honest peer. */
    uint32_t judged = 0, eclipsed = 0, with_honest = 0;
    uint64_t wait_us = 0;
    results->eclipse_rows = rows;
    results->eclipse_count = count;
    for (uint32_t i = 0; i < count; i++) {
        const struct fc_eclipse_row *row = &rows[i];
        if (row->verdict == FC_ECLIPSE_UNKNOWN)
            continue;
        judged++;
        if (row->verdict == FC_ECLIPSE_NO) {
            wait_us += row->first_head_us - row->joined_us;
        } else {
            eclipsed++;
            if (row->had_honest_peer)
                with_honest++;
        }
    }

    summary->value[FC_MEASURE_NEWCOMERS] = count;
    summary->value[FC_MEASURE_NEWCOMERS_JUDGED] = judged;
    if (judged == 0)
        return;
    summary->value[FC_MEASURE_ECLIPSED] = eclipsed;
    summary->value[FC_MEASURE_ECLIPSED_SHARE] = (double)eclipsed / judged;
    summary->value[FC_MEASURE_ECLIPSED_WITH_HONEST] = with_honest;
    if (eclipsed < judged)
        summary->value[FC_MEASURE_FIRST_HEAD_MEAN_US] = (double)wait_us / (judged - eclipsed);
}

static void put_peers(const struct fc_eclipse_row *row, struct fc_buf *out)
{
    struct fc_buf text = {};
    for (uint32_t i = 0; i < row->peer_count; i++)
        fc_buf_format(&text, "%s%u", i == 0 ? "" : " ", row->peers[i]);
    fc_csv_span(out, fc_buf_span(&text));
    out->failed = out->failed || text.failed;
    fc_buf_finish(&text);
}

void fc_eclipse_write_row(const struct fc_results *results, uint32_t *next, struct fc_buf *out)
{
    static const char *const verdicts[] = {
        [FC_ECLIPSE_UNKNOWN] = "", [FC_ECLIPSE_NO] = "0", [FC_ECLIPSE_YES] = "1"};
    if (*next >= results->eclipse_count)
        return;
    const struct fc_eclipse_row *row = &results->eclipse_rows[(*next)++];
    fc_csv_uint(out, row->node);
    fc_csv_uint(out, row->joined_us);
    put_peers(row, out);
    fc_csv_uint(out, row->peer_count);
    fc_csv_uint(out, row->dishonest_peers);
    fc_csv_uint_if(out, row->first_head_us != FC_ECLIPSE_NEVER,
                   row->first_head_us - row->joined_us);
    fc_csv_uint_if(out, row->all_heads_us != FC_ECLIPSE_NEVER, row->all_heads_us - row->joined_us);
    fc_csv_text(out, verdicts[row->verdict]);
    fc_csv_end(out);
}
