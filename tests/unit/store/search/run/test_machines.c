/* Random machines, in two feeds. Every attribute's filter and order, `near:` and collapsing must
 * agree with a plain scan, before and after the index merges its pending rows. */
#include "tests/support/search_world.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "store/search/run/query.h"
#include "store/util/append.h"
#include "tests/support/rng.h"

enum { SEEDS = 3, OFFERS = 150, SERVICES = 6, PROVIDERS = 3, SITES = 2, PAGE = 11, QUERIES = 120 };
enum {
    VALUES = 12,
    UNSTATED = 0
}; /* a quantity is a half of 3 to VALUES; a code is a small index */

struct offer {
    unsigned values[FC_ATTRIBUTES];
    unsigned service, provider, euros, site_count; /* service and price may be UNSTATED */
    double latitudes[SITES], longitudes[SITES];
    unsigned arrival;
};

struct trial {
    struct world world;
    struct fc_test_party other;
    struct offer offers[OFFERS];
    uint64_t rng;
    unsigned arrivals, fill_to;
    unsigned hits[OFFERS], more[OFFERS], distances[OFFERS], hit_count; /* of the last search */
    uint64_t total, stated[FC_ATTRIBUTES];
};

static bool is_quantity(unsigned attribute)
{
    return fc_attributes[attribute].type == FC_ATTRIBUTE_QUANTITY;
}

static unsigned draw_value(struct trial *trial, unsigned attribute)
{
    return is_quantity(attribute) ? 3 + test_rng_below(&trial->rng, VALUES - 2)
                                  : 1 + test_rng_below(&trial->rng, 2);
}

static void append_value(struct fc_buf *text, unsigned attribute, unsigned value)
{
    static const char *const codes[FC_ATTRIBUTES][2] = {
        [FC_ATTRIBUTE_GPU] = {"l4", "l40"},           [FC_ATTRIBUTE_ARCH] = {"arm64", "x86-64"},
        [FC_ATTRIBUTE_DEDICATED_CPU] = {"yes", "no"}, [FC_ATTRIBUTE_OS] = {"linux", "windows"},
        [FC_ATTRIBUTE_DISK_TYPE] = {"ssd", "nvme"},   [FC_ATTRIBUTE_CPU_MAKER] = {"amd", "intel"}};
    if (is_quantity(attribute))
        fc_buf_format(text, "%g%s", value / 2.0,
                      fc_attribute_unit_symbol((enum fc_attribute)attribute));
    else
        fc_buf_text(text, codes[attribute][value - 1]);
}

static unsigned feed_of(unsigned number)
{
    return number % 2;
}

static void publish(struct trial *trial, unsigned number)
{
    const struct offer *offer = &trial->offers[number];
    char key[32];
    struct fc_buf json = {};
    (void)snprintf(key, sizeof key, "urn:x:%u", number);
    fc_buf_format(
        &json,
        "{'@context':{'@vocab':'https://schema.org/','gx':'https://w3id.org/gaia-x/development#'},"
        "'@id':'%s','@type':'Service','provider':{'name':'Provider %u'},",
        key, offer->provider);
    /* The service is described in place, because a size of a missing one would rank last. */
    if (offer->service != UNSTATED)
        fc_buf_format(&json, "'isVariantOf':{'@id':'urn:service:%u','keywords':'cloud'},",
                      offer->service);
    if (offer->euros != UNSTATED)
        fc_buf_format(&json,
                      "'offers':{'priceCurrency':'EUR','priceSpecification':{'price':%u,'unitText':"
                      "'month'}},",
                      offer->euros);
    fc_buf_text(&json, "'gx:hostedOn':[");
    for (unsigned i = 0; i < offer->site_count; i++)
        fc_buf_format(&json,
                      "%s{'@type':'gx:Datacenter','gx:location':{'gx:countryCode':'DE'},'geo':{'"
                      "latitude':%g,'longitude':%g}}",
                      i > 0 ? "," : "", offer->latitudes[i], offer->longitudes[i]);
    fc_buf_text(&json, "],'additionalProperty':[{'propertyID':'colour','value':'8'}");
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        if (offer->values[i] == UNSTATED)
            continue;
        fc_buf_format(&json, ",{'propertyID':'%s','value':'", fc_attributes[i].name);
        append_value(&json, i, offer->values[i]);
        fc_buf_text(&json, "'}");
    }
    fc_buf_append(&json, "]}", sizeof "]}");
    for (size_t i = 0; i < json.len; i++)
        json.data[i] = json.data[i] == '\'' ? '"' : json.data[i];
    fc_test_publish_one(&trial->world.node, feed_of(number) ? &trial->world.acme : &trial->other,
                        key, (const char *)json.data);
    fc_buf_finish(&json);
}

static void publish_random(struct trial *trial, unsigned number)
{
    uint64_t *rng = &trial->rng;
    struct offer *offer = &trial->offers[number];
    offer->arrival = trial->arrivals++;
    offer->service = test_rng_below(rng, SERVICES);
    offer->provider = test_rng_below(rng, PROVIDERS);
    offer->euros = test_rng_below(rng, 3) == 0 ? UNSTATED : 1 + test_rng_below(rng, 20);
    offer->site_count = test_rng_below(rng, SITES + 1);
    for (unsigned i = 0; i < SITES; i++) {
        offer->latitudes[i] = 48 + (test_rng_below(rng, 600) / 100.0);
        offer->longitudes[i] = -3 + (test_rng_below(rng, 900) / 100.0);
    }
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++)
        offer->values[i] = test_rng_below(rng, 4) == 0 ? UNSTATED : draw_value(trial, i);
    publish(trial, number);
}

/* Reads all pages. */
static void search(struct trial *trial, struct fc_span text, enum fc_collapse collapse)
{
    struct fc_query_result *previous = nullptr, *result;
    trial->hit_count = 0;
    do {
        struct fc_query query;
        struct fc_query_fault fault;
        fc_query_init(&query);
        query.limit = PAGE;
        query.collapse = collapse;
        query.fill_to = trial->fill_to;
        query.attributes = FC_ATTRIBUTES_ALL;
        query.cursor = previous ? previous->next : (struct fc_span){};
        assert_ok(fc_query_parse(&query, text, &fault));
        assert_ok(fc_query_run(trial->world.node.replica, &query, &result));
        for (uint32_t i = 0; i < result->hit_count; i++, trial->hit_count++) {
            const struct fc_query_hit *hit = &result->hits[i];
            char key[32];
            (void)snprintf(key, sizeof key, "%.*s", (int)hit->key.len, hit->key.data);
            assert_true(trial->hit_count < OFFERS);
            trial->hits[trial->hit_count] = (unsigned)strtoul(key + strlen("urn:x:"), nullptr, 10);
            trial->more[trial->hit_count] = hit->more;
            trial->distances[trial->hit_count] = hit->distance_km;
        }
        trial->total = result->total;
        memset(trial->stated, 0, sizeof trial->stated);
        for (unsigned i = 0; i < FC_ATTRIBUTES; i++)
            for (uint32_t k = 0; k < result->attributes[i].value_count; k++)
                trial->stated[i] += result->attributes[i].values[k].count;
        fc_query_result_destroy(previous);
        previous = result;
    } while (result->next.len > 0);
    fc_query_result_destroy(result);
}

/* -- the scan ---------------------------------------------------------------------------------- */

/* Appends a random filter, and clears `matches` for the offers that fail it. */
static void add_filter(struct trial *trial, unsigned attribute, struct fc_buf *text, bool *matches)
{
    static const char *const operators[] = {"", ">=", ">", "<=", "<"};
    const unsigned value = draw_value(trial, attribute);
    const unsigned comparison = is_quantity(attribute) ? test_rng_below(&trial->rng, 5) : 0;
    const bool is_negated = test_rng_below(&trial->rng, 5) == 0;
    fc_buf_format(text, " %s%s:%s", is_negated ? "-" : "", fc_attributes[attribute].name,
                  operators[comparison]);
    append_value(text, attribute, value);
    for (unsigned i = 0; i < OFFERS; i++) {
        const unsigned own = trial->offers[i].values[attribute];
        const bool passes[] = {own == value, own >= value, own > value, own <= value, own < value};
        matches[i] &= (own != UNSTATED && passes[comparison]) != is_negated;
    }
}

/* By the spherical law of cosines, which the product does not use. */
static double distance_km(const struct offer *offer, double latitude, double longitude)
{
    const double radians = M_PI / 180;
    double nearest = INFINITY;
    for (unsigned i = 0; i < offer->site_count; i++) {
        const double a = latitude * radians, b = offer->latitudes[i] * radians;
        const double cosine = (sin(a) * sin(b)) +
                              (cos(a) * cos(b) * cos((longitude - offer->longitudes[i]) * radians));
        nearest = fmin(nearest, 6371.0088 * acos(fmin(cosine, 1)));
    }
    return nearest;
}

static bool is_same_group(const struct trial *trial, enum fc_collapse collapse, unsigned a,
                          unsigned b)
{
    const struct offer *left = &trial->offers[a], *right = &trial->offers[b];
    if (a == b || feed_of(a) != feed_of(b) || collapse == FC_COLLAPSE_NONE)
        return a == b;
    return collapse == FC_COLLAPSE_PROVIDER
               ? left->provider == right->provider
               : left->service != UNSTATED && left->service == right->service;
}

static bool is_preferred(const struct offer *a, const struct offer *b)
{
    const unsigned left = a->euros - 1, right = b->euros - 1; /* UNSTATED becomes the dearest */
    return left != right ? left < right : a->arrival > b->arrival;
}

static void check_hits(const struct trial *trial, const bool *matches, enum fc_collapse collapse,
                       const char *text)
{
    unsigned total = 0, stated[FC_ATTRIBUTES] = {};
    for (unsigned i = 0; i < OFFERS; i++) {
        unsigned others = 0, times = 0;
        bool is_listed = matches[i];
        for (unsigned k = 0; k < OFFERS; k++) {
            const bool is_rival = k != i && matches[k] && is_same_group(trial, collapse, i, k);
            others += is_rival;
            is_listed &= !is_rival || is_preferred(&trial->offers[i], &trial->offers[k]);
        }
        for (unsigned k = 0; k < trial->hit_count; k++)
            times += trial->hits[k] == i ? 1 + (trial->more[k] != others) : 0;
        if (times != is_listed)
            fail_msg("\"%s\", collapsed by %d: offer %u, with %u more, counts %u", text, collapse,
                     i, others, times);
        total += matches[i];
        for (unsigned k = 0; k < FC_ATTRIBUTES; k++)
            stated[k] += matches[i] && trial->offers[i].values[k] != UNSTATED;
    }
    assert_int_equal(trial->total, total);
    for (unsigned k = 0; k < FC_ATTRIBUTES; k++)
        assert_int_equal(trial->stated[k], stated[k]);
}

static void check_order(const struct trial *trial, unsigned attribute, bool descends)
{
    for (unsigned i = 1; is_quantity(attribute) && i < trial->hit_count; i++) {
        const struct offer *first = &trial->offers[trial->hits[i - 1]],
                           *second = &trial->offers[trial->hits[i]];
        const unsigned before = first->values[attribute], after = second->values[attribute];
        assert_true(descends ? before >= after : before - 1 <= after - 1); /* UNSTATED comes last */
        assert_true(before != after || first->euros - 1 <= second->euros - 1);
    }
}

static void check_unit_cost_order(struct trial *trial, const char *text,
                                  enum fc_attribute attribute, int direction)
{
    double before = -INFINITY;
    search(trial, fc_span_str(text), FC_COLLAPSE_NONE);
    assert_int_equal(trial->hit_count, OFFERS);
    for (unsigned i = 0; i < OFFERS; i++) {
        const struct offer *offer = &trial->offers[trial->hits[i]];
        const bool is_known = offer->euros != UNSTATED && offer->values[attribute] != UNSTATED;
        const double cost =
            is_known ? (double)direction * offer->euros / offer->values[attribute] : INFINITY;
        assert_true(before <= cost);
        before = cost;
    }
}

/* Six groups of about 25 offers share the rows evenly, and each lists its best ones. */
static void check_filling(struct trial *trial)
{
    enum { GROUPS = 2 * PROVIDERS, EACH = 3 };
    bool is_listed[OFFERS] = {};
    unsigned more = 0;
    trial->fill_to = (GROUPS * (EACH + 1)) - 1;
    search(trial, fc_span_str("kind:service sort:monthly"), FC_COLLAPSE_PROVIDER);
    trial->fill_to = 0;
    assert_int_equal(trial->hit_count, GROUPS * EACH);
    for (unsigned i = 0; i < trial->hit_count; i++) {
        is_listed[trial->hits[i]] = true;
        more += trial->more[i];
    }
    assert_int_equal(trial->hit_count + more, OFFERS);
    for (unsigned i = 0; i < OFFERS; i++) {
        unsigned better = 0;
        for (unsigned k = 0; k < OFFERS; k++)
            better += is_same_group(trial, FC_COLLAPSE_PROVIDER, i, k) &&
                      is_preferred(&trial->offers[k], &trial->offers[i]);
        assert_int_equal(is_listed[i], better < EACH);
    }
}

static void check_random_query(struct trial *trial, unsigned round)
{
    const enum fc_collapse collapse = (enum fc_collapse)test_rng_below(&trial->rng, 3);
    const unsigned sorted = test_rng_below(&trial->rng, FC_ATTRIBUTES),
                   km = 20 + test_rng_below(&trial->rng, 400);
    const double latitude = 51.005, longitude = -0.995 + test_rng_below(&trial->rng, 4);
    const bool is_near = round % 3 == 0, descends = round % 2 == 0;
    struct fc_buf text = {};
    bool matches[OFFERS];
    for (unsigned i = 0; i < OFFERS; i++)
        matches[i] = !is_near || distance_km(&trial->offers[i], latitude, longitude) <= km;
    fc_buf_text(&text, "kind:service");
    if (is_near)
        fc_buf_format(&text, " near:%g/%g%s%ukm", latitude, longitude, descends ? "+" : " ", km);
    add_filter(trial, round % FC_ATTRIBUTES, &text, matches);
    if (test_rng_below(&trial->rng, 2) == 0)
        add_filter(trial, test_rng_below(&trial->rng, FC_ATTRIBUTES), &text, matches);
    if (is_quantity(sorted))
        fc_buf_format(&text, " sort:%s%s", descends ? "-" : "", fc_attributes[sorted].name);
    search(trial, fc_buf_span(&text), collapse);
    fc_buf_append(&text, "", 1);
    check_hits(trial, matches, collapse, (const char *)text.data);
    check_order(trial, sorted, descends);
    for (unsigned i = 0; is_near && i < trial->hit_count; i++)
        assert_true(fabs(distance_km(&trial->offers[trial->hits[i]], latitude, longitude) -
                         trial->distances[i]) < 0.51);
    fc_buf_finish(&text);
}

static void check_queries(struct trial *trial)
{
    for (unsigned i = 0; i < QUERIES; i++)
        check_random_query(trial, i);
    check_unit_cost_order(trial, "kind:service sort:per-vcpu", FC_ATTRIBUTE_VCPU, 1);
    check_unit_cost_order(trial, "kind:service sort:-per-gb", FC_ATTRIBUTE_RAM, -1);
    check_filling(trial);
}

static void random_machines_agree_with_a_scan(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct trial *trial = calloc(1, sizeof *trial);
        assert_non_null(trial);
        trial->rng = seed;
        world_init(&trial->world, "machines", fc_test_backends[0]);
        fc_test_party_init(&trial->other, &trial->world.fed, "other");
        fc_test_admit(&trial->world.node, &trial->world.fed, &trial->other);
        for (unsigned i = 0; i < OFFERS; i++)
            publish_random(trial, i);
        check_queries(trial);
        world_merge(&trial->world);
        check_queries(trial);
        for (unsigned i = 0; i < OFFERS; i += 3)
            publish_random(trial, i);
        check_queries(trial);
        fc_test_party_finish(&trial->other);
        world_finish(&trial->world);
        free(trial);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(random_machines_agree_with_a_scan)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
