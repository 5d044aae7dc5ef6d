#include "store/search/run/filters/unjudged.h"

#include <stdlib.h>

#include "store/search/parse/filter_syntax.h"
#include "store/search/parse/machine_ranges.h"
#include "store/search/parse/ranges.h"
#include "store/search/run/filters/price_notes.h"
#include "store/search/run/filters/unstated.h"
#include "store/search/run/priv.h"
#include "store/util/ascii.h"

/* Each set is NULL until a clause needs it. */
struct fc_unjudged {
    struct {
        enum fc_query_field field;
        bool is_negated;
        struct fc_docs *docs;
    } unstated[FC_QUERY_UNSTATED_ROWS];
    uint32_t unstated_count;
    struct fc_docs *other_currencies, *other_units;
    /* What has passed a clause only for now. Facets are counted without their own selections, so
     * what those admit is kept apart. */
    struct fc_docs *admitted, *admitted_by_choice;
};

void fc_unjudged_destroy(struct fc_unjudged *unjudged)
{
    if (!unjudged)
        return;
    for (uint32_t i = 0; i < unjudged->unstated_count; i++)
        fc_docs_destroy(unjudged->unstated[i].docs);
    fc_docs_destroy(unjudged->other_currencies);
    fc_docs_destroy(unjudged->other_units);
    fc_docs_destroy(unjudged->admitted);
    fc_docs_destroy(unjudged->admitted_by_choice);
    free(unjudged);
}

/* -- admitting --------------------------------------------------------------------------------- */

struct admission {
    struct fc_search_run *run;
    const struct fc_query_clause *clause;
    const struct fc_query_term *terms;
    struct fc_docs *matches;
};

static bool add_to(struct fc_docs **set, const struct fc_docs *docs)
{
    if (*set)
        fc_docs_or(*set, docs);
    else
        *set = fc_docs_copy(docs);
    return *set != nullptr;
}

/* Adds what `find` finds to the set `noted`, and lets it pass the clause. */
static enum fc_err admit(const struct admission *admission, fc_part_finder *find, const void *ctx,
                         struct fc_docs **noted)
{
    struct fc_unjudged *unjudged = admission->run->unjudged;
    struct fc_docs *docs = fc_docs_create();
    enum fc_err err = docs ? fc_run_gather(admission->run, find, ctx, docs) : FC_E_NOMEM;
    if (err == FC_OK && !add_to(noted, docs))
        err = FC_E_NOMEM;
    if (err == FC_OK && !admission->clause->negated) {
        fc_docs_minus(docs, admission->matches);
        fc_docs_or(admission->matches, docs);
        if (!add_to(admission->clause->chosen ? &unjudged->admitted_by_choice : &unjudged->admitted,
                    docs))
            err = FC_E_NOMEM;
    }
    fc_docs_destroy(docs);
    return err;
}

static struct fc_docs **unstated_set(struct fc_unjudged *unjudged, enum fc_query_field field,
                                     bool is_negated)
{
    uint32_t at = 0;
    while (at < unjudged->unstated_count && (unjudged->unstated[at].field != field ||
                                             unjudged->unstated[at].is_negated != is_negated))
        at++;
    if (at == unjudged->unstated_count)
        unjudged->unstated_count++;
    unjudged->unstated[at].field = field;
    unjudged->unstated[at].is_negated = is_negated;
    return &unjudged->unstated[at].docs;
}

static enum fc_err admit_other_currencies(const struct admission *admission)
{
    uint32_t judged = 0;
    for (uint16_t i = 0; i < admission->clause->count; i++)
        judged |= fc_run_judged_currencies(admission->run, &admission->terms[i]);
    const uint32_t others = ~judged;
    return admit(admission, fc_run_with_monthly_in, &others,
                 &admission->run->unjudged->other_currencies);
}

/* An invalid value has its own note, and `stated` asks about the unstated ones explicitly. */
static bool is_judging(const struct fc_search_run *run, const struct fc_query_clause *clause)
{
    const struct fc_query_term *terms = &run->query->terms[clause->first];
    for (uint16_t i = 0; i < clause->count; i++) {
        struct fc_span value = fc_run_value(run, &terms[i]);
        if (terms[i].field != terms[0].field || fc_ascii_eq(value, FC_ATTRIBUTE_STATED) ||
            !fc_query_value(terms[i].field, value, &value))
            return false;
    }
    return true;
}

enum fc_err fc_unjudged_admit(struct fc_search_run *run, const struct fc_query_clause *clause,
                              struct fc_docs *docs)
{
    const struct admission admission = {run, clause, &run->query->terms[clause->first], docs};
    struct fc_price_range range;
    if (clause->count == 0)
        return FC_OK;
    const enum fc_query_field field = admission.terms[0].field;
    const bool is_price_range = field == FC_QUERY_PRICE && clause->count == 1 && !clause->negated &&
                                fc_range_price_read(fc_run_value(run, admission.terms), &range);
    if (!is_price_range && !(fc_filter_syntaxes[field].counts_unstated && is_judging(run, clause)))
        return FC_OK;
    if (!run->unjudged)
        run->unjudged = calloc(1, sizeof *run->unjudged);
    if (!run->unjudged)
        return FC_E_NOMEM;
    if (is_price_range)
        return admit(&admission, fc_run_priced_in_other_unit, &range.unit,
                     &run->unjudged->other_units);
    const enum fc_err err = admit(&admission, fc_unstated_find, clause,
                                  unstated_set(run->unjudged, field, clause->negated));
    if (err != FC_OK || field != FC_QUERY_MONTHLY || clause->negated)
        return err;
    return admit_other_currencies(&admission);
}

static void remove_from(struct fc_docs *set, const struct fc_docs *docs)
{
    if (set && docs)
        fc_docs_minus(set, docs);
}

void fc_unjudged_exempt(struct fc_search_run *run, const struct fc_docs *docs)
{
    if (run->unjudged)
        remove_from(run->unjudged->admitted, docs);
}

/* -- counting and dropping --------------------------------------------------------------------- */

static void count_unstated(struct fc_search_run *run, bool is_negated)
{
    const struct fc_unjudged *unjudged = run->unjudged;
    struct fc_query_result *result = run->result;
    for (uint32_t i = 0; i < unjudged->unstated_count; i++) {
        if (unjudged->unstated[i].is_negated != is_negated)
            continue;
        const uint64_t count = fc_docs_count_and(run->found, unjudged->unstated[i].docs);
        if (count > 0)
            result->unstated[result->unstated_count++] =
                (struct fc_query_unstated){unjudged->unstated[i].field, is_negated, count};
    }
}

static const struct fc_docs *asked_for(const struct fc_search_run *run, bool is_negated)
{
    const struct fc_unjudged *unjudged = run->unjudged;
    for (uint32_t i = 0; unjudged && i < unjudged->unstated_count; i++)
        if (unjudged->unstated[i].field == run->query->unstated &&
            unjudged->unstated[i].is_negated == is_negated)
            return unjudged->unstated[i].docs;
    return nullptr;
}

/* Leaves only `docs`, which may be NULL for none. They fail a filter, so facets are counted on them
 * alone, and no partial hits follow. */
static void keep_only(struct fc_search_run *run, const struct fc_docs *docs)
{
    if (docs)
        fc_docs_and(run->found, docs);
    else
        fc_docs_minus(run->found, run->seen);
    if (run->base)
        fc_docs_and(run->base, run->found);
    fc_docs_destroy(run->open);
    run->open = nullptr;
    for (unsigned facet = 0; facet < FC_FACETS; facet++) {
        fc_docs_destroy(run->chosen[facet]);
        run->chosen[facet] = nullptr;
    }
}

/* Returns whether any match has a monthly cost, but no price in the unit of a `price` filter. */
static bool drop_admitted(struct fc_search_run *run)
{
    const struct fc_unjudged *unjudged = run->unjudged;
    for (uint32_t i = 0; i < unjudged->unstated_count; i++)
        if (!unjudged->unstated[i].is_negated && !run->widened)
            fc_docs_minus(run->found, unjudged->unstated[i].docs);
    if (unjudged->other_currencies)
        run->result->other_currencies = fc_docs_count_and(run->found, unjudged->other_currencies);
    const bool has_other_unit =
        unjudged->other_units && fc_docs_count_and(run->found, unjudged->other_units) > 0;
    remove_from(run->found, unjudged->admitted);
    remove_from(run->found, unjudged->admitted_by_choice);
    remove_from(run->base, unjudged->admitted);
    remove_from(run->base, unjudged->admitted_by_choice);
    remove_from(run->open, unjudged->admitted);
    return has_other_unit;
}

enum fc_err fc_unjudged_settle(struct fc_search_run *run)
{
    const struct fc_docs *left_out = asked_for(run, false);
    if (left_out) {
        keep_only(run, left_out);
    } else if (run->unjudged) {
        count_unstated(run, false);
        if (drop_admitted(run))
            fc_price_notes_add_unit(run);
        count_unstated(run, true);
    }
    if (!left_out && run->query->unstated != FC_QUERY_ANY) {
        run->result->unstated_count = 0;
        keep_only(run, asked_for(run, true));
    }
    return fc_price_notes_add_rates(run);
}
