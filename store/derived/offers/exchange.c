#include "store/derived/offers/exchange.h"

#include <stdio.h>

#include "store/core/replica/state.h"
#include "store/derived/offers/issuers/mirrors.h"
#include "store/derived/offers/lookup.h"
#include "store/util/date.h"

enum { DAY_MS = 24 * 60 * 60 * 1000 };

struct loader {
    struct fc_replica *replica;
    uint64_t now_ms;
    uint64_t *next_change_ms;
    struct fc_exchange *out;
};

/* Rates are set once a day, so the time of day says nothing about which are newer. */
static bool is_earlier_day(uint64_t time_ms, uint64_t other_ms)
{
    return time_ms / DAY_MS < other_ms / DAY_MS;
}

/* Of rates of the same day, the first stay: the operator's, then those of the mirrors in order. */
static void take_rates(const struct fc_participant *signer, const struct fc_list_entry *list,
                       const struct fc_rates *rates, struct fc_exchange *out)
{
    const struct fc_span name = signer->certificate->certificate.name;
    if (out->state == FC_EXCHANGE_CURRENT && !is_earlier_day(out->date_ms, list->check.checked_ms))
        return;
    out->state = FC_EXCHANGE_CURRENT;
    out->rates = *rates;
    out->date_ms = list->check.checked_ms;
    out->participant = signer->id;
    (void)snprintf(out->participant_name, sizeof out->participant_name, "%.*s", (int)name.len,
                   (const char *)name.data);
}

static bool is_from(const struct fc_list_entry *list, const char *url)
{
    return fc_span_eq(fc_span(url, strcspn(url, "?#")), fc_span_str(list->url));
}

/* `mirror` is NULL for the operator. A mirror's rates last as long as the governors allow, whatever
 * its entry says. */
static enum fc_err try_member(const struct loader *loader, const struct fc_hash *id,
                              const struct fc_mirror *mirror)
{
    struct fc_participant signer;
    struct fc_buf content = {};
    struct fc_list_entry list;
    struct fc_rates rates;
    if (fc_ledger_participant(loader->replica->ledger, id, &signer) != FC_OK || signer.revocation ||
        signer.contested)
        return FC_OK;
    const enum fc_err err = fc_offer_list_entry(loader->replica, id, FC_RATES_KEY, &content);
    const bool has_rates = fc_rates_entry_read(fc_buf_span(&content), &list, &rates);
    fc_buf_finish(&content);
    if (err != FC_OK || !has_rates || (mirror && !is_from(&list, mirror->url)))
        return err;
    if (mirror)
        list.check.max_age_days = mirror->max_age_days;
    if (fc_list_state(list.check, loader->now_ms, loader->next_change_ms) != FC_LIST_STALE)
        take_rates(&signer, &list, &rates, loader->out);
    else if (!mirror && !list.check.is_import)
        loader->out->state = FC_EXCHANGE_STALE_SOURCE;
    else if (loader->out->state == FC_EXCHANGE_MISSING)
        loader->out->state = FC_EXCHANGE_STALE;
    return FC_OK;
}

static enum fc_err try_mirrors(const struct loader *loader)
{
    struct fc_mirrors mirrors;
    enum fc_err err = fc_mirrors_in_force(loader->replica, &mirrors);
    for (uint32_t i = 0; i < mirrors.count && err == FC_OK; i++) {
        const struct fc_mirror *mirror = &mirrors.items[i];
        if (fc_issuer_has_scheme(&mirror->issuer, FC_RATES_SCHEME))
            err = try_member(loader, &mirror->issuer.participant, mirror);
    }
    fc_mirrors_finish(&mirrors);
    return err;
}

enum fc_err fc_exchange_load(struct fc_replica *replica, uint64_t now_ms, uint64_t *next_change_ms,
                             struct fc_exchange *out)
{
    const struct loader loader = {replica, now_ms, next_change_ms, out};
    *out = (struct fc_exchange){};
    const enum fc_err err = try_member(&loader, &replica->operator_id, nullptr);
    return err == FC_OK ? try_mirrors(&loader) : err;
}

enum fc_err fc_exchange_check_order(struct fc_span held, struct fc_span content, uint64_t now_ms,
                                    struct fc_error *error)
{
    struct fc_list_entry old, next;
    struct fc_rates rates;
    char old_date[FC_DATE_TEXT_BYTES], next_date[FC_DATE_TEXT_BYTES];
    if (!fc_rates_entry_read(held, &old, &rates) || !fc_rates_entry_read(content, &next, &rates) ||
        old.check.checked_ms > now_ms + FC_LIST_CLOCK_SKEW_MS ||
        !is_earlier_day(next.check.checked_ms, old.check.checked_ms))
        return FC_OK;
    return fc_error_set(error, FC_E_STALE,
                        "the exchange rates of %.10s are older than the published ones of %.10s, "
                        "which stay. If those are wrong, run fedcat delete " FC_RATES_KEY " first",
                        fc_date_text(next.check.checked_ms, next_date),
                        fc_date_text(old.check.checked_ms, old_date));
}
