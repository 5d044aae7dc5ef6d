#include "store/search/run/filters/price_notes.h"

#include <stdio.h>

#include "store/search/run/priv.h"

void fc_price_notes_add_unit(struct fc_search_run *run)
{
    struct fc_query_fault *note = &run->result->note;
    note->note = FC_QUERY_NOTE_PRICE_UNIT;
    (void)snprintf(note->text, sizeof note->text,
                   "price: compares prices as they are listed, such as by the hour; for a budget, "
                   "use monthly: instead, as in monthly:<50EUR");
}

static void write_rates_note(const struct fc_exchange *exchange, struct fc_query_fault *note)
{
    if (exchange->state == FC_EXCHANGE_CURRENT) {
        note->note = FC_QUERY_NOTE_NO_RATE;
        (void)snprintf(note->text, sizeof note->text,
                       "some costs are not converted, because the exchange rates lack a currency");
        return;
    }
    note->note = FC_QUERY_NOTE_RATES;
    note->meant = "fedcat source add " FC_RATES_URL;
    if (exchange->state == FC_EXCHANGE_STALE_SOURCE)
        note->meant = "fedcat source run";
    const char *reason = "the exchange rates are stale";
    if (exchange->state == FC_EXCHANGE_MISSING)
        reason = "there are no exchange rates";
    (void)snprintf(note->text, sizeof note->text,
                   "costs in other currencies are not converted, because %s; the node's operator "
                   "can fetch them with: %s",
                   reason, note->meant);
}

enum fc_err fc_price_notes_add_rates(struct fc_search_run *run)
{
    struct fc_query_result *result = run->result;
    if (run->query->currency == 0 || result->note.text[0])
        return FC_OK;
    const uint32_t others =
        ~(fc_conversion_ranks(&result->conversion) | 1U << run->query->currency);
    struct fc_docs *docs = fc_docs_create();
    const enum fc_err err =
        docs ? fc_run_gather(run, fc_run_with_monthly_in, &others, docs) : FC_E_NOMEM;
    if (err == FC_OK && result->other_currencies + fc_docs_count_and(run->found, docs) > 0)
        write_rates_note(&result->exchange, &result->note);
    fc_docs_destroy(docs);
    return err;
}
