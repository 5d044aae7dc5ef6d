/* Random plans, whose monthly cost a simple reference computes. The filters, the order and the JSON
 * must agree with it on any day, before and after the index merges its pending rows. */
#include "tests/support/search_world.h"

#include <stdio.h>
#include <string.h>

#include "store/search/run/query.h"
#include "store/util/append.h"
#include "tests/support/rng.h"

enum { SEEDS = 4, OFFERS = 80, PLANS = 4, PLACES = 3, YEARS = 4, FIRST_YEAR = 2030, PAGE = 7 };
enum { NO_COST = -1 };

/* A price of one cent in each unit costs this many twelfths of a cent in a month. */
static const struct unit {
    const char *text;
    int64_t twelfths;
    unsigned term; /* its billing period, in months */
} units[] = {{"hour", 730 * 12, 0}, {"month", 12, 1},       {"year", 1, 12},    {"3 months", 4, 3},
             {"user-month", 12, 1}, {"GB-month", 12000, 1}, {"TB-month", 12, 1}};

enum { TIME_UNITS = 5, UNITS = sizeof units / sizeof units[0] };

static const char *const places[PLACES] = {nullptr, "DE", "FI"};

struct plan {
    const struct unit *unit;
    unsigned cents, address_cents, fee_cents, upper_cents; /* the last three may be 0 */
    unsigned term, place;
    unsigned first_year, last_year; /* from 0; the first and the last are open */
    bool has_traffic, has_discount, is_trial;
};

struct offer {
    struct plan plans[PLANS];
    unsigned plan_count;
    bool is_in_francs, is_retired;
};

/* -- the reference ----------------------------------------------------------------------------- */

struct cost {
    int64_t cents;
    unsigned term;
};

static struct cost cost_of_plan(const struct plan *plan)
{
    const int64_t rate = plan->upper_cents ? plan->upper_cents : plan->cents;
    const int64_t twelfths =
        (rate * plan->unit->twelfths) + (12 * (int64_t)plan->address_cents) + plan->fee_cents;
    struct cost cost = {(twelfths + 6) / 12,
                        plan->term > plan->unit->term ? plan->term : plan->unit->term};
    if (plan->address_cents && cost.term == 0)
        cost.term = 1;
    return cost;
}

static bool is_valid(const struct plan *plan, unsigned year)
{
    return plan->first_year <= year && year <= plan->last_year;
}

static unsigned commitment(struct cost cost)
{
    return cost.term > 1 ? cost.term : 0;
}

static struct cost cost_of_offer(const struct offer *offer, unsigned year)
{
    const struct plan *plans = offer->plans, *end = plans + offer->plan_count;
    struct cost dearest = {NO_COST, 0};
    unsigned shortest = UINT32_MAX;
    for (const struct plan *plan = plans; plan < end; plan++)
        if (is_valid(plan, year) && !plan->is_trial && commitment(cost_of_plan(plan)) < shortest)
            shortest = commitment(cost_of_plan(plan));
    for (unsigned place = 0; place < PLACES; place++) {
        struct cost cheapest = {NO_COST, 0};
        for (const struct plan *plan = plans; plan < end; plan++) {
            const struct cost cost = cost_of_plan(plan);
            if (is_valid(plan, year) && !plan->is_trial && plan->place == place &&
                commitment(cost) == shortest &&
                (cheapest.cents == NO_COST || cost.cents < cheapest.cents))
                cheapest = cost;
        }
        if (cheapest.cents > dearest.cents)
            dearest = cheapest;
    }
    return dearest;
}

/* -- the documents ----------------------------------------------------------------------------- */

static unsigned sometimes(uint64_t *rng, unsigned bound)
{
    return test_rng_below(rng, 3) == 0 ? test_rng_below(rng, bound) : 0;
}

static struct plan draw_plan(uint64_t *rng)
{
    static const unsigned terms[] = {0, 1, 12, 36};
    const unsigned unit = test_rng_below(rng, UNITS);
    struct plan plan = {.unit = &units[unit]};
    plan.cents = 12 + test_rng_below(rng, (uint32_t)(240000 / plan.unit->twelfths));
    plan.address_cents = unit < TIME_UNITS ? sometimes(rng, 11) : 0;
    plan.fee_cents = sometimes(rng, 10000);
    plan.upper_cents = test_rng_below(rng, 6) == 0 ? 2 * plan.cents : 0;
    plan.term = terms[sometimes(rng, 4)];
    plan.is_trial = test_rng_below(rng, 10) == 0;
    plan.place = plan.is_trial ? 0 : sometimes(rng, PLACES);
    plan.first_year = sometimes(rng, YEARS);
    plan.last_year = YEARS - 1 - sometimes(rng, YEARS - plan.first_year);
    plan.has_traffic = test_rng_below(rng, 4) == 0;
    plan.has_discount = test_rng_below(rng, 4) == 0;
    return plan;
}

/* Does nothing if the amount is 0. `more` are further members, each with a comma before it. */
static void append_charge(struct fc_buf *json, unsigned cents, const char *unit, const char *more)
{
    if (cents > 0)
        fc_buf_format(json, ",{'price':'%u.%02u','unitText':'%s'%s}", cents / 100, cents % 100,
                      unit, more);
}

static void append_plan(struct fc_buf *json, const struct plan *plan, const char *currency)
{
    fc_buf_format(json, "{'@type':'Offer','priceCurrency':'%s'", currency);
    if (plan->first_year > 0)
        fc_buf_format(json, ",'validFrom':'%u-01-01'", FIRST_YEAR + plan->first_year);
    if (plan->last_year < YEARS - 1)
        fc_buf_format(json, ",'validThrough':'%u-12-31'", FIRST_YEAR + plan->last_year);
    if (plan->place > 0)
        fc_buf_format(json, ",'eligibleRegion':'%s'", places[plan->place]);
    if (plan->is_trial)
        fc_buf_text(json, ",'eligibleDuration':{'maxValue':30,'unitCode':'DAY'}");
    else if (plan->term > 0)
        fc_buf_format(json, ",'eligibleDuration':{'minValue':%u,'unitCode':'MON'}", plan->term);
    fc_buf_format(json, ",'priceSpecification':[{'unitText':'%s','%s':'%u.%02u'", plan->unit->text,
                  plan->upper_cents ? "minPrice" : "price", plan->cents / 100, plan->cents % 100);
    if (plan->upper_cents)
        fc_buf_format(json, ",'maxPrice':'%u.%02u'", plan->upper_cents / 100,
                      plan->upper_cents % 100);
    fc_buf_text(json, "}");
    append_charge(json, plan->address_cents, "month", ",'name':'Address'");
    append_charge(json, plan->fee_cents, "once", "");
    append_charge(json, plan->has_traffic, "GB", ",'name':'Traffic'");
    append_charge(json, plan->has_discount, "month", ",'priceType':'discount'");
    fc_buf_text(json, "]}");
}

static void publish(struct world *world, const struct offer *offer, unsigned number)
{
    char key[32];
    struct fc_buf json = {};
    (void)snprintf(key, sizeof key, "urn:x:%u", number);
    fc_buf_format(
        &json,
        "{'@context':{'@vocab':'https://schema.org/'},'@id':'%s','@type':'Service',%s'offers':[",
        key, offer->is_retired ? "'creativeWorkStatus':'retired'," : "");
    for (unsigned i = 0; i < offer->plan_count; i++) {
        fc_buf_text(&json, i > 0 ? "," : "");
        append_plan(&json, &offer->plans[i], offer->is_in_francs ? "CHF" : "EUR");
    }
    fc_buf_append(&json, "]}", sizeof "]}");
    for (size_t i = 0; i < json.len; i++)
        json.data[i] = json.data[i] == '\'' ? '"' : json.data[i];
    fc_test_publish_one(&world->node, &world->acme, key, (const char *)json.data);
    fc_buf_finish(&json);
}

/* -- the comparison ---------------------------------------------------------------------------- */

struct trial {
    struct world world;
    struct offer offers[OFFERS];
    uint64_t rng;
    unsigned year;
    uint64_t now_ms;
    unsigned hits[OFFERS], hit_count; /* of the last search */
    uint64_t other_currencies;
};

static void check_json(const struct trial *trial, unsigned number, struct fc_span json)
{
    const struct offer *offer = &trial->offers[number];
    const int64_t cents = cost_of_offer(offer, trial->year).cents;
    char expected[64] = "";
    if (cents != NO_COST)
        (void)snprintf(expected, sizeof expected, "{\"amount\":%d.%02d,\"currency\":\"%s\"",
                       (int)(cents / 100), (int)(cents % 100), offer->is_in_francs ? "CHF" : "EUR");
    if (cents == NO_COST ? json.len > 0 : !fc_span_begins(json, fc_span_str(expected)))
        fail_msg("offer %u in year %u: %.*s, not %s", number, trial->year, (int)json.len, json.data,
                 expected);
}

/* Reads all pages, and checks each hit's JSON. */
static void search(struct trial *trial, const char *text)
{
    struct fc_query_result *previous = nullptr, *result;
    trial->hit_count = 0;
    do {
        struct fc_query query;
        struct fc_query_fault fault;
        fc_query_init(&query);
        query.limit = PAGE;
        query.now_ms = trial->now_ms;
        query.cursor = previous ? previous->next : (struct fc_span){};
        assert_ok(fc_query_parse(&query, fc_span_str(text), &fault));
        assert_ok(fc_query_run(trial->world.node.replica, &query, &result));
        for (uint32_t i = 0; i < result->hit_count; i++) {
            char key[32];
            (void)snprintf(key, sizeof key, "%.*s", (int)result->hits[i].key.len,
                           result->hits[i].key.data);
            assert_true(trial->hit_count < OFFERS);
            trial->hits[trial->hit_count] = (unsigned)strtoul(key + strlen("urn:x:"), nullptr, 10);
            check_json(trial, trial->hits[trial->hit_count++], result->hits[i].monthly);
        }
        trial->other_currencies = result->other_currencies;
        fc_query_result_destroy(previous);
        previous = result;
    } while (result->next.len > 0);
    fc_query_result_destroy(result);
}

static int64_t rank_of(const struct trial *trial, unsigned number)
{
    const struct offer *offer = &trial->offers[number];
    const int64_t cents = cost_of_offer(offer, trial->year).cents;
    /* What cannot be bought comes last, even after the offers without a figure. */
    const int64_t tier = (int64_t)offer->is_retired << 42;
    if (cents == NO_COST)
        return tier + ((int64_t)1 << 41);
    return tier + ((int64_t)offer->is_in_francs << 40) + cents;
}

static void check_order(struct trial *trial)
{
    search(trial, "kind:service sort:monthly");
    assert_int_equal(trial->hit_count, OFFERS);
    for (unsigned i = 1; i < OFFERS; i++)
        assert_true(rank_of(trial, trial->hits[i - 1]) <= rank_of(trial, trial->hits[i]));
}

/* The limit is an offer's own cost, so that the end of the range is tested. */
static void check_filter(struct trial *trial, unsigned longest_term)
{
    const int64_t limit =
        cost_of_offer(&trial->offers[test_rng_below(&trial->rng, OFFERS)], trial->year).cents;
    const bool includes_limit = test_rng_below(&trial->rng, 2);
    unsigned found[OFFERS] = {}, in_francs = 0;
    char text[96];
    if (limit == NO_COST)
        return;
    (void)snprintf(text, sizeof text, "monthly:<%s%d.%02dEUR min-term:<=%u sort:monthly",
                   includes_limit ? "=" : "", (int)(limit / 100), (int)(limit % 100), longest_term);
    search(trial, text);
    for (unsigned i = 0; i < trial->hit_count; i++)
        found[trial->hits[i]]++;
    for (unsigned i = 0; i < OFFERS; i++) {
        const struct cost cost = cost_of_offer(&trial->offers[i], trial->year);
        const bool has_term = cost.cents != NO_COST && cost.term <= longest_term;
        in_francs += has_term && trial->offers[i].is_in_francs;
        if (found[i] !=
            (has_term && !trial->offers[i].is_in_francs && cost.cents < limit + includes_limit))
            fail_msg("%s in year %u finds offer %u %u times", text, trial->year, i, found[i]);
    }
    assert_int_equal(trial->other_currencies, in_francs);
}

/* Looks at the first and the last millisecond of each year. */
static void check_years(struct trial *trial)
{
    static const uint64_t starts_s[YEARS + 1] = {1893456000, 1924992000, 1956528000, 1988150400,
                                                 2019686400};
    for (unsigned i = 0; i < 2 * YEARS; i++) {
        trial->year = i / 2;
        trial->now_ms = (starts_s[(i + 1) / 2] * 1000) - (i % 2);
        check_order(trial);
        check_filter(trial, 1);
        check_filter(trial, 12);
        check_filter(trial, 36);
    }
}

static void publish_random(struct trial *trial, unsigned number)
{
    struct offer *offer = &trial->offers[number];
    offer->plan_count = 1 + test_rng_below(&trial->rng, PLANS);
    offer->is_in_francs = test_rng_below(&trial->rng, 6) == 0;
    offer->is_retired = test_rng_below(&trial->rng, 8) == 0;
    for (unsigned i = 0; i < offer->plan_count; i++)
        offer->plans[i] = draw_plan(&trial->rng);
    publish(&trial->world, offer, number);
}

static void random_plans_agree_with_the_reference(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct trial *trial = calloc(1, sizeof *trial);
        assert_non_null(trial);
        trial->rng = seed;
        world_init(&trial->world, "monthly", fc_test_backends[0]);
        for (unsigned i = 0; i < OFFERS; i++)
            publish_random(trial, i);
        check_years(trial);
        world_merge(&trial->world);
        check_years(trial);
        for (unsigned i = 0; i < OFFERS; i += 3)
            publish_random(trial, i);
        check_years(trial);
        world_finish(&trial->world);
        free(trial);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(random_plans_agree_with_the_reference)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
