/* Decides which offers can be bought today. The filter and the facet `lifecycle`, and every order
 * that puts the others last, ask fc_run_off_sale. A hit's warnings name the same reasons
 * (node/control/rpc/entry_warnings.h).
 *
 * The index has only what a document says about its lifecycle. An offer that says "current" there,
 * but cannot be bought for another reason, counts as "unavailable". */
#include "store/index/analyser/filter_values.h"
#include "store/search/parse/filter_syntax.h"
#include "store/search/run/priv.h"
#include "store/util/ascii.h"

static enum fc_err add_stated_lifecycle(struct fc_search_run *part, struct fc_span value,
                                        struct fc_docs *docs)
{
    return fc_run_named_value(part, FC_FACET_LIFECYCLE, value, docs);
}

static enum fc_err add_stated_not_current(struct fc_search_run *part, struct fc_docs *docs)
{
    struct fc_span values = fc_span_str(fc_filter_syntaxes[FC_QUERY_LIFECYCLE].values);
    enum fc_err err = FC_OK;
    (void)fc_span_take(&values, ','); /* the first is "current" */
    while (values.len > 0 && err == FC_OK)
        err = add_stated_lifecycle(part, fc_ascii_trim(fc_span_take(&values, ',')), docs);
    return err;
}

static enum fc_err add_state(struct fc_search_run *part, const char *state, struct fc_docs *docs)
{
    return fc_run_state(part, fc_span_str(state), docs);
}

static enum fc_err add_sizes(struct fc_search_run *part, enum fc_service_status status,
                             struct fc_docs *docs)
{
    const struct fc_filter_item item = fc_service_status_item(status);
    return fc_run_item(part, FC_TAG_FILTER, fc_span(item.bytes, item.len), docs);
}

/* Adds those of `among` that have expired, or are not valid yet. The index has only days, so an
 * offer counts on the whole of its first and its last. */
static enum fc_err add_outside_period(struct fc_search_run *part, const struct fc_docs *among,
                                      struct fc_docs *docs)
{
    const uint32_t today = (uint32_t)(fc_day_of(part->query->now_ms) + FC_DAY_ZERO);
    struct fc_docs *expired = fc_docs_copy(among);
    struct fc_docs *early = fc_docs_create();
    enum fc_err err = FC_E_NOMEM;
    if (expired && early)
        err = fc_run_narrow(part, FC_COLUMN_UNTIL, 1, today - 1, expired);
    if (err == FC_OK)
        err = fc_run_filter_term(part, FC_FILTER_HAS_START, (struct fc_span){}, early);
    if (err == FC_OK) {
        fc_docs_and(early, among);
        err = fc_run_narrow(part, FC_COLUMN_FROM, today + 1, UINT32_MAX, early);
        fc_docs_or(docs, expired);
        fc_docs_or(docs, early);
    }
    fc_docs_destroy(expired);
    fc_docs_destroy(early);
    return err;
}

enum fc_err fc_run_sizes_of_gone_services(struct fc_search_run *part, struct fc_docs *docs)
{
    enum fc_err err = FC_OK;
    for (enum fc_service_status status = 0; status < FC_SERVICE_STATUSES && err == FC_OK; status++)
        if (fc_service_is_gone(status))
            err = add_sizes(part, status, docs);
    return err;
}

/* An offer that is taken down has no document, and so passes no filter and has no price. */
enum fc_err fc_run_off_sale(struct fc_search_run *part, const struct fc_docs *among,
                            struct fc_docs *docs)
{
    enum fc_err err = add_stated_not_current(part, docs);
    if (err == FC_OK)
        err = add_state(part, "ended", docs);
    if (err == FC_OK)
        err = add_state(part, "revoked", docs);
    if (err == FC_OK)
        err = fc_run_sizes_of_gone_services(part, docs);
    if (err == FC_OK && part->query->now_ms > 0)
        err = add_outside_period(part, among, docs);
    fc_docs_and(docs, among);
    return err;
}

enum fc_err fc_run_outdated(struct fc_search_run *part, const struct fc_docs *among,
                            struct fc_docs *docs)
{
    enum fc_err err = fc_run_off_sale(part, among, docs);
    if (err == FC_OK)
        err = add_state(part, "deprecated", docs);
    if (err == FC_OK)
        err = add_sizes(part, FC_SERVICE_DEPRECATED, docs);
    if (err == FC_OK)
        err = add_state(part, "contested", docs);
    if (err == FC_OK)
        err = fc_run_stale_lists(part, docs);
    fc_docs_and(docs, among);
    return err;
}

/* Sorts the offers of `among` that call themselves current into the two sets, which are empty. */
static enum fc_err divide_current(struct fc_search_run *part, const struct fc_docs *among,
                                  struct fc_docs *on_sale, struct fc_docs *off_sale)
{
    if (!on_sale || !off_sale)
        return FC_E_NOMEM;
    enum fc_err err = add_stated_lifecycle(part, fc_span_str("current"), on_sale);
    fc_docs_and(on_sale, among);
    if (err == FC_OK)
        err = fc_run_off_sale(part, on_sale, off_sale);
    fc_docs_minus(on_sale, off_sale);
    return err;
}

enum fc_err fc_run_lifecycle(struct fc_search_run *part, struct fc_span value, struct fc_docs *docs)
{
    const bool is_current = fc_ascii_eq(value, "current");
    enum fc_err err = is_current ? FC_OK : add_stated_lifecycle(part, value, docs);
    if (err != FC_OK || (!is_current && !fc_ascii_eq(value, "unavailable")))
        return err;

    struct fc_docs *on_sale = fc_docs_create();
    struct fc_docs *off_sale = fc_docs_create();
    err = divide_current(part, part->seen, on_sale, off_sale);
    if (err == FC_OK)
        fc_docs_or(docs, is_current ? on_sale : off_sale);
    fc_docs_destroy(on_sale);
    fc_docs_destroy(off_sale);
    return err;
}

enum fc_err fc_run_recount_lifecycle(struct fc_search_run *part, struct fc_tally *tally)
{
    struct fc_docs *on_sale = fc_docs_create();
    struct fc_docs *off_sale = fc_docs_create();
    enum fc_err err = divide_current(part, part->found, on_sale, off_sale);
    if (err == FC_OK && fc_docs_count(off_sale) > 0) {
        fc_tally_remove(tally, fc_span_str("current"));
        err = fc_tally_text(tally, fc_span_str("current"), fc_docs_count(on_sale));
        if (err == FC_OK)
            err = fc_tally_text(tally, fc_span_str("unavailable"), fc_docs_count(off_sale));
    }
    fc_docs_destroy(on_sale);
    fc_docs_destroy(off_sale);
    return err;
}
