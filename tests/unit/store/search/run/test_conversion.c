/* Random offers in several currencies, some with a price that changes. Converted filters, orders,
 * groups, pages and figures must agree with a plain model, before and after the rates go stale. */
#include "tests/support/search_world.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "store/search/run/query.h"
#include "store/util/append.h"
#include "store/util/date.h"
#include "store/util/json/json.h"
#include "tests/support/rng.h"

enum { SEEDS = 3, OFFERS = 120, PROVIDERS = 9, PAGE = 7, QUERIES = 90, MAX_AGE_DAYS = 7 };
enum { DAY_MS = 24 * 60 * 60 * 1000, NO_COST = -1 };

#define RATES_DAY  "2030-03-01T00:00:00Z"
#define LAST_EARLY "2030-03-02" /* the last day of the prices that change */

/* In the order in which they are ranked without rates. The dinar has none. */
enum currency { EUR, CHF, HUF, RSD, USD, CURRENCIES };
static const char *const codes[CURRENCIES] = {"EUR", "CHF", "HUF", "RSD", "USD"};

struct offer {
    enum currency currency;
    int64_t early_cents, cents; /* either may be NO_COST, and 0 is free */
    unsigned provider, arrival;
};

struct trial {
    struct world world;
    struct fc_test_party stranger;
    struct offer offers[OFFERS];
    double per_euro[CURRENCIES];
    uint64_t rng, rates_ms;
    unsigned arrivals;
};

struct question {
    enum currency shown, budget;
    int64_t low, high; /* cents in the budget's currency; `high` is NO_COST without a budget */
    bool descends, collapses;
    unsigned day; /* after that of the rates */
};

/* -- publishing -------------------------------------------------------------------------------- */

static void append_plan(struct fc_buf *json, const struct offer *offer, int64_t cents,
                        const char *validity)
{
    fc_buf_format(json, "{'priceCurrency':'%s','price':'%lld.%02lld','unitText':'month'%s}",
                  codes[offer->currency], (long long)cents / 100, (long long)cents % 100, validity);
}

static void publish_offer(struct trial *trial, unsigned number)
{
    const struct offer *offer = &trial->offers[number];
    char key[32];
    struct fc_buf json = {};
    (void)snprintf(key, sizeof key, "urn:x:%u", number);
    fc_buf_format(&json,
                  "{'@context':{'@vocab':'https://schema.org/'},'@id':'%s','@type':'Service',"
                  "'provider':{'name':'Provider %u'},'offers':[",
                  key, offer->provider);
    if (offer->early_cents != offer->cents)
        append_plan(&json, offer, offer->early_cents, ",'validThrough':'" LAST_EARLY "'");
    if (offer->early_cents != offer->cents && offer->cents != NO_COST) {
        fc_buf_text(&json, ",");
        append_plan(&json, offer, offer->cents, ",'validFrom':'2030-03-03'");
    } else if (offer->cents != NO_COST) {
        append_plan(&json, offer, offer->cents, "");
    }
    fc_buf_append(&json, "]}", sizeof "]}");
    for (size_t i = 0; i < json.len; i++)
        json.data[i] = json.data[i] == '\'' ? '"' : json.data[i];
    fc_test_publish_one(&trial->world.node, &trial->world.acme, key, (const char *)json.data);
    fc_buf_finish(&json);
}

/* Few different amounts, so that many converted costs are equal or a cent apart. */
static int64_t draw_cents(struct trial *trial, enum currency currency)
{
    const double rate = currency == RSD ? 117 : trial->per_euro[currency];
    return (int64_t)(rate * (500 + test_rng_below(&trial->rng, 12)));
}

static void publish_random(struct trial *trial, unsigned number)
{
    struct offer *offer = &trial->offers[number];
    const unsigned kind = test_rng_below(&trial->rng, 12);
    offer->currency = (enum currency)test_rng_below(&trial->rng, CURRENCIES);
    offer->provider = test_rng_below(&trial->rng, PROVIDERS);
    offer->arrival = trial->arrivals++;
    offer->early_cents = offer->cents = draw_cents(trial, offer->currency);
    if (kind == 0)
        offer->early_cents = offer->cents = 0;
    else if (kind == 1)
        offer->early_cents = offer->cents = NO_COST;
    else if (kind == 2)
        offer->cents = NO_COST;
    else if (kind <= 4)
        offer->cents = draw_cents(trial, offer->currency);
    publish_offer(trial, number);
}

static void publish_rates(struct trial *trial, const struct fc_test_party *signer,
                          double distortion)
{
    const struct fc_list_entry list = {FC_RATES_URL, {trial->rates_ms, MAX_AGE_DAYS, false}};
    struct fc_rates rates = {};
    struct fc_buf content = {};
    struct fc_test_batch batch = {};
    fc_version version;
    for (unsigned i = CHF; i < CURRENCIES; i++)
        rates.per_euro[fc_currency_rank(codes[i])] = trial->per_euro[i] * distortion;
    fc_rates_entry_write(&list, &rates, &content);
    fc_buf_append(&content, "", 1);
    fc_test_batch_put(&batch, FC_RATES_KEY, (const char *)content.data);
    batch.ops[0].media_type = fc_span_str(FC_LIST_MEDIA_TYPE);
    assert_ok(fc_test_publish(&trial->world.node, signer, &batch, &version));
    fc_test_batch_finish(&batch);
    fc_buf_finish(&content);
}

/* -- the model --------------------------------------------------------------------------------- */

static int64_t cents_of(const struct offer *offer, const struct question *question)
{
    return question->day <= 1 ? offer->early_cents : offer->cents;
}

/* Returns NO_COST if there is none, or no rate. */
static int64_t cents_in(const struct trial *trial, const struct offer *offer,
                        const struct question *question, enum currency currency)
{
    const int64_t cents = cents_of(offer, question);
    const double from = trial->per_euro[offer->currency], to = trial->per_euro[currency];
    if (cents <= 0 || offer->currency == currency)
        return cents;
    if (question->day >= MAX_AGE_DAYS || from == 0 || to == 0)
        return NO_COST;
    return llround((double)cents * (to / from));
}

static bool matches(const struct trial *trial, const struct offer *offer,
                    const struct question *question)
{
    const int64_t cents = cents_in(trial, offer, question, question->budget);
    return question->high == NO_COST || (cents >= question->low && cents <= question->high);
}

/* Free offers come first, then converted costs, then each other currency. */
static int64_t place_of(const struct trial *trial, const struct offer *offer,
                        const struct question *question)
{
    const int64_t band = 1000000000, own = cents_of(offer, question);
    const bool converts = question->day < MAX_AGE_DAYS && question->shown != RSD;
    if (own <= 0)
        return own;
    if (converts && offer->currency != RSD)
        return cents_in(trial, offer, question, question->shown);
    return (band * offer->currency) + own;
}

static bool is_before(const struct trial *trial, const struct question *question, bool descends,
                      unsigned a, unsigned b)
{
    const int64_t left = place_of(trial, &trial->offers[a], question);
    const int64_t right = place_of(trial, &trial->offers[b], question);
    if (left == right)
        return trial->offers[a].arrival > trial->offers[b].arrival;
    if (left == NO_COST || right == NO_COST)
        return right == NO_COST;
    return (left < right) != descends;
}

static bool is_listed(const struct trial *trial, const struct question *question, unsigned number)
{
    const struct offer *offer = &trial->offers[number];
    for (unsigned k = 0; question->collapses && k < OFFERS; k++)
        if (k != number && trial->offers[k].provider == offer->provider &&
            matches(trial, &trial->offers[k], question) &&
            is_before(trial, question, false, k, number))
            return false;
    return matches(trial, offer, question);
}

static unsigned list_expected(const struct trial *trial, const struct question *question,
                              unsigned list[OFFERS])
{
    unsigned count = 0;
    for (unsigned i = 0; i < OFFERS; i++) {
        if (!is_listed(trial, question, i))
            continue;
        unsigned at = count++;
        for (; at > 0 && is_before(trial, question, question->descends, i, list[at - 1]); at--)
            list[at] = list[at - 1];
        list[at] = i;
    }
    return count;
}

/* -- comparing --------------------------------------------------------------------------------- */

static void check_figure(const struct trial *trial, const struct question *question,
                         const struct offer *offer, const struct fc_query_hit *hit)
{
    struct fc_json_value *monthly = nullptr;
    const int64_t cents = cents_in(trial, offer, question, question->shown);
    if (hit->monthly.len > 0)
        assert_ok(fc_json_parse(hit->monthly, &monthly, nullptr));
    const struct fc_json_value *converted = fc_json_get(monthly, "converted");
    assert_int_equal(converted != nullptr, cents > 0 && offer->currency != question->shown);
    if (converted)
        assert_int_equal(llround(fc_json_as_real(fc_json_get(converted, "amount")) * 100), cents);
    fc_json_free(monthly);
}

static void write_query(const struct question *question, char text[128])
{
    const int len = snprintf(text, 128, "kind:service currency:%s sort:%smonthly",
                             codes[question->shown], question->descends ? "-" : "");
    if (question->high != NO_COST)
        (void)snprintf(text + len, 128 - (size_t)len, " monthly:%.2f..%.2f%s",
                       (double)question->low / 100, (double)question->high / 100,
                       codes[question->budget]);
}

static void check_question(struct trial *trial, const struct question *question)
{
    char text[128], key[32];
    unsigned expected[OFFERS], at = 0;
    const unsigned count = list_expected(trial, question, expected);
    struct fc_query_result *previous = nullptr, *result;
    write_query(question, text);
    do {
        struct fc_query query;
        fc_query_init(&query);
        query.limit = PAGE;
        query.collapse = question->collapses ? FC_COLLAPSE_PROVIDER : FC_COLLAPSE_NONE;
        query.now_ms = trial->rates_ms + ((uint64_t)question->day * DAY_MS) + 1;
        query.cursor = previous ? previous->next : (struct fc_span){};
        assert_ok(fc_query_parse(&query, fc_span_str(text), nullptr));
        assert_ok(fc_query_run(trial->world.node.replica, &query, &result));
        for (uint32_t i = 0; i < result->hit_count; i++, at++) {
            (void)snprintf(key, sizeof key, "urn:x:%u", at < count ? expected[at] : OFFERS);
            if (!fc_span_eq(result->hits[i].key, fc_span_str(key)))
                fail_msg("\"%s\" on day %u: hit %u is not %s", text, question->day, at, key);
            check_figure(trial, question, &trial->offers[expected[at]], &result->hits[i]);
        }
        fc_query_result_destroy(previous);
        previous = result;
    } while (result->next.len > 0);
    fc_query_result_destroy(result);
    assert_int_equal(at, count);
}

static void check_questions(struct trial *trial)
{
    static const unsigned days[] = {0, 1, 2, MAX_AGE_DAYS - 1, MAX_AGE_DAYS};
    uint64_t *rng = &trial->rng;
    for (unsigned i = 0; i < QUERIES; i++) {
        struct question question = {.high = NO_COST, .descends = i % 4 == 0};
        question.shown = (enum currency)test_rng_below(rng, CURRENCIES);
        question.budget = (enum currency)test_rng_below(rng, CURRENCIES);
        question.collapses = test_rng_below(rng, 3) == 0;
        question.day = days[test_rng_below(rng, sizeof days / sizeof days[0])];
        if (i % 3 != 0) {
            const int64_t one = draw_cents(trial, question.budget);
            const int64_t other = i % 3 == 1 ? 0 : draw_cents(trial, question.budget);
            question.low = one < other ? one : other;
            question.high = one < other ? other : one;
        }
        check_question(trial, &question);
    }
}

static void converted_searches_agree_with_a_model(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct trial *trial = calloc(1, sizeof *trial);
        assert_non_null(trial);
        trial->rng = seed;
        assert_true(fc_time_read(RATES_DAY, &trial->rates_ms));
        trial->per_euro[EUR] = 1;
        trial->per_euro[CHF] = (8000 + test_rng_below(&trial->rng, 2000)) / 1e4;
        trial->per_euro[HUF] = (35000 + test_rng_below(&trial->rng, 7000)) / 1e2;
        trial->per_euro[USD] = (10000 + test_rng_below(&trial->rng, 3000)) / 1e4;
        world_init(&trial->world, "conversion", fc_test_backends[0]);
        fc_test_party_init(&trial->stranger, &trial->world.fed, "stranger");
        fc_test_admit(&trial->world.node, &trial->world.fed, &trial->stranger);
        fc_replica_set_operator(trial->world.node.replica, &trial->world.acme.id);
        publish_rates(trial, &trial->world.acme, 1);
        publish_rates(trial, &trial->stranger, 50);
        for (unsigned i = 0; i < OFFERS; i++)
            publish_random(trial, i);
        check_questions(trial);
        world_merge(&trial->world);
        check_questions(trial);
        for (unsigned i = 0; i < OFFERS; i += 3)
            publish_random(trial, i);
        check_questions(trial);
        fc_test_party_finish(&trial->stranger);
        world_finish(&trial->world);
        free(trial);
    }
}

/* Large costs keep seven digits, so several of them share a value. */
static void bounds_agree_with_the_converted_values(void **state)
{
    struct fc_exchange exchange = {.state = FC_EXCHANGE_CURRENT};
    struct fc_conversion conversion;
    const unsigned from = fc_currency_rank("JPY"), to = fc_currency_rank("HUF");
    uint64_t rng = 1;
    uint32_t bounds[2];
    (void)state;
    exchange.rates.per_euro[from] = 185.31;
    exchange.rates.per_euro[to] = 354.83;
    fc_conversion_init(&conversion, &exchange, to);
    for (unsigned i = 0; i < 2000; i++) {
        const uint64_t cents = (uint64_t)(100 + test_rng_below(&rng, 1000000)) << (i % 16);
        const uint32_t limit = fc_column_of_monthly(to, cents);
        assert_int_equal(fc_column_of_monthly(to, fc_cents_of_column(limit)), limit);
        fc_conversion_bounds(&conversion, from, fc_column_of_monthly(to, 0), limit, bounds);
        assert_true(fc_conversion_value(&conversion, bounds[1], to) <= limit);
        assert_true(fc_conversion_value(&conversion, bounds[1] + 1, to) > limit);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(converted_searches_agree_with_a_model),
                                       cmocka_unit_test(bounds_agree_with_the_converted_values)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
