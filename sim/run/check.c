#include "sim/run/check.h"

#include <inttypes.h>

#include "net/view/registry.h"
#include "net/wire/rng.h"
#include "store/util/config/quantity.h"

static uint64_t between(struct fc_rng *rng, uint64_t low, uint64_t high)
{
    return low + fc_rng_below(rng, high - low + 1);
}

static bool chance(struct fc_rng *rng, uint64_t percent)
{
    return fc_rng_below(rng, 100) < percent;
}

static const char *pick(struct fc_rng *rng, const char *const *list, uint64_t count)
{
    return list[fc_rng_below(rng, count)];
}

#define PICK(rng, list) pick(rng, list, sizeof(list) / sizeof((list)[0]))

struct shape {
    uint64_t nodes;
    uint64_t hubs; /* the first nodes; all others only dial out. 0: all can be dialled */
    bool crowded;  /* many nodes, few feeds */
    bool seeded;
    bool lists;    /* newcomers have bootstrap lists with dishonest peers */
    bool full_hub; /* one more hub, which serves only a few nodes */
    const char *batch; /* how long nodes collect messages for one transaction */
    uint64_t abuse; /* acts a minute by strangers and retired governors, for example */
    bool silence;  /* some links go silent, mostly for longer than a ping timeout */
    bool lists_prices; /* some deltas are large, and compress */
    bool machines; /* clocks jump, and disks are rolled back */
    bool joiners;  /* slow nodes join and publish, while others crash: recoveries overlap */
};

static struct shape draw_shape(struct fc_rng *rng)
{
    struct shape shape = {.nodes = between(rng, 4, 18)};
    shape.seeded = chance(rng, 70);
    if (chance(rng, 40)) {
        shape.crowded = chance(rng, 8);
        shape.hubs = between(rng, 1, shape.crowded ? 2 : (shape.nodes + 2) / 3);
        shape.full_hub = chance(rng, 30);
    }
    if (shape.crowded) { /* more than 32 dial-only nodes at each hub */
        shape.nodes = between(rng, 36, 44);
    } else if (chance(rng, 2)) {
        shape.crowded = true;
        shape.nodes = between(rng, 45, 130);
    }
    shape.lists = shape.seeded && shape.hubs != 1 && chance(rng, 25);
    shape.silence = chance(rng, 25);
    return shape;
}

static void write_federation(struct fc_rng *rng, const struct shape *shape, struct fc_buf *out)
{
    uint64_t active = chance(rng, 40) ? FC_REGISTRY_ACTIVE : between(rng, 3, 5);
    uint64_t feeds = shape->nodes;
    if (shape->crowded)
        feeds = between(rng, 4, 12);
    else if (shape->seeded && chance(rng, 40))
        feeds *= 2;
    fc_buf_format(out,
                  "federation: {nodes: %" PRIu64 ", feeds: %" PRIu64 ", start: %s, active: %" PRIu64
                  ", batch: %s%s}\n",
                  shape->nodes, feeds, shape->seeded ? "seeded" : "join", active, shape->batch,
                  shape->joiners && shape->seeded ? ", entries: 60" : "");
    if (shape->hubs != 0 || shape->joiners)
        fc_buf_format(out, "classes:\n");
    if (shape->joiners)
        fc_buf_format(out, "  - {name: joiner, count: 0, down: 500 kbit/s, dials_only: %s}\n",
                      shape->hubs != 0 ? "yes" : "no");
    if (shape->hubs == 0)
        return;
    fc_buf_format(out, "  - {name: hub, nodes: [0");
    for (uint64_t i = 1; i < shape->hubs; i++)
        fc_buf_format(out, ", %" PRIu64, i);
    fc_buf_format(out, "]}\n");
    if (shape->full_hub)
        fc_buf_format(out, "  - {name: small-hub, count: 1, dial_only_max: %" PRIu64 "}\n",
                      between(rng, 1, 3));
    fc_buf_format(out, "  - {name: provider, dials_only: yes%s}\n",
                  chance(rng, 20) ? ", hubs: hub" : "");
}

/* Hashing and copying contents is most of a run's cost, so only some runs have large ones. */
static void write_workload(struct fc_rng *rng, const struct shape *shape, struct fc_buf *out)
{
    bool large = !shape->crowded && chance(rng, 12);
    uint64_t rate = between(rng, 1, shape->crowded ? 2 : chance(rng, 30) ? 8 : 4);
    uint64_t least = between(rng, 50, 500);
    uint64_t most = between(rng, 500, large ? 20000 : 1000);
    uint64_t ops = between(rng, 1, large || chance(rng, 20) ? 12 : 4);
    fc_buf_format(out,
                  "workload:\n  - {rate: %" PRIu64 "/s, content: %" PRIu64 "..%" PRIu64
                  ", ops: %" PRIu64 ", updates: 30 %%, deletes: 15 %%, from: 3 s, for: 20 s}\n",
                  rate, least, most, ops);
    if (shape->lists_prices)
        fc_buf_format(out, "  - {rate: 20/min, burst: 2, zipf: 2, content: 1 KB..5 KB, ops: 40, "
                           "shared: 90 %%, updates: 30 %%, deletes: 15 %%, from: 3 s, for: 20 s}\n");
    if (shape->joiners)
        fc_buf_format(out, "  - {rate: 1/s, class: joiner, updates: 50 %%, from: 12 s, for: 11 s}\n");
}

/* Some hubs are down for a time, and all but one may die for good. */
static void write_dying_hubs(struct fc_rng *rng, const struct shape *shape, struct fc_buf *out)
{
    if (chance(rng, 50)) {
        uint64_t at = between(rng, 4, 22), count = between(rng, 1, shape->hubs);
        fc_buf_format(out,
                      "  - {at: %" PRIu64 " s, what: crash, class: hub, count: %" PRIu64
                      ", for: %" PRIu64 " s}\n",
                      at, count, between(rng, 1, 15));
    }
    if (shape->hubs > 1 && chance(rng, 50)) {
        uint64_t at = between(rng, 4, 28);
        fc_buf_format(out, "  - {at: %" PRIu64 " s, what: crash, class: hub, count: %" PRIu64 "}\n",
                      at, between(rng, 1, shape->hubs - 1));
    }
}

/* A second machine on the same host may jump too, and the node may start with its wrong clock. */
static void write_jump(struct fc_rng *rng, const struct shape *shape, const char *skew,
                       struct fc_buf *out)
{
    uint64_t node = fc_rng_below(rng, shape->nodes), at = between(rng, 4, 18);
    uint64_t lasts = between(rng, 2, 12);
    fc_buf_format(out, "  - {at: %" PRIu64 " s, what: clock-jump, nodes: [%" PRIu64, at, node);
    if (chance(rng, 30))
        fc_buf_format(out, ", %" PRIu64, (node + 1) % shape->nodes);
    fc_buf_format(out, "], skew: %s, for: %" PRIu64 " s}\n", skew, lasts);
    if (chance(rng, 40))
        fc_buf_format(out, "  - {at: %" PRIu64 " s, what: restart, nodes: [%" PRIu64 "]}\n", at + 1,
                      node);
}

/* The node often comes back without a peer to tell it what it has lost. */
static void write_rollback(struct fc_rng *rng, const struct shape *shape, struct fc_buf *out)
{
    uint64_t node = fc_rng_below(rng, shape->nodes), at = between(rng, 3, 7);
    uint64_t age = between(rng, 3, 11);
    if (chance(rng, 60))
        fc_buf_format(out,
                      "  - {at: %" PRIu64 " s, what: isolate, nodes: [%" PRIu64 "], for: %" PRIu64
                      " s}\n",
                      at + age, node, between(rng, 2, 12));
    fc_buf_format(
        out, "  - {at: %" PRIu64 " s, what: rollback, nodes: [%" PRIu64 "], for: %" PRIu64 " s}\n",
        at, node, age);
}

static void write_machine_faults(struct fc_rng *rng, const struct shape *shape, struct fc_buf *out)
{
    static const char *const ahead[] = {"8 h", "2 d", "365 d"};
    static const char *const others[] = {"7 min", "30 min", "-7 min", "-8 h", "-365 d"};
    write_jump(rng, shape, PICK(rng, ahead), out);
    if (chance(rng, 50))
        write_jump(rng, shape, PICK(rng, others), out);
    for (uint64_t left = between(rng, 1, 3); left > 0; left--)
        write_rollback(rng, shape, out);
}

/* The joiners take seconds to catch up, so each join and restart falls into an earlier recovery. */
static void write_joins(struct fc_rng *rng, struct fc_buf *out)
{
    uint64_t at = between(rng, 8, 11);
    for (uint64_t left = between(rng, 2, 4); left > 0; left--)
        fc_buf_format(out, "  - {at: %" PRIu64 " s, what: join, count: 1, class: joiner}\n", at++);
    fc_buf_format(out, "  - {at: %" PRIu64 " s, what: crash, count: 1, for: 3 s}\n", at - 4);
}

static void write_faults(struct fc_rng *rng, const struct shape *shape, struct fc_buf *out)
{
    fc_buf_format(out, "faults:\n  - {at: 4 s, what: random, rate: %" PRIu64 "/min, for: 20 s}\n",
                  between(rng, 5, 60));
    if (chance(rng, 60))
        fc_buf_format(out, "  - {at: 4 s, what: govern, rate: %" PRIu64 "/min, for: 20 s}\n",
                      between(rng, 5, 30));
    if (shape->abuse != 0)
        fc_buf_format(out, "  - {at: 4 s, what: abuse, rate: %" PRIu64 "/min, for: 20 s}\n",
                      shape->abuse);
    if (shape->hubs != 0)
        write_dying_hubs(rng, shape, out);
    if (shape->silence) {
        static const char *const kinds[] = {"freeze", "isolate", "partition"};
        uint64_t at = between(rng, 4, 20), count = between(rng, 1, 1 + shape->nodes / 4);
        const char *what = PICK(rng, kinds);
        fc_buf_format(
            out, "  - {at: %" PRIu64 " s, what: %s, count: %" PRIu64 ", for: %" PRIu64 " s}\n", at,
            what, count, chance(rng, 30) ? between(rng, 1, 24) : between(rng, 25, 55));
    }
    if (shape->lists) {
        uint64_t at = between(rng, 4, 20);
        fc_buf_format(out, "  - {at: %" PRIu64 " s, what: join, count: %" PRIu64 "}\n", at,
                      between(rng, 1, 3));
    }
    if (!shape->seeded && shape->hubs != 1 && chance(rng, 30)) { /* the others' bootstrap peer */
        const char *what = chance(rng, 50) ? "revoke" : "remove";
        fc_buf_format(out, "  - {at: %" PRIu64 " s, what: %s, nodes: [0]}\n", between(rng, 12, 24),
                      what);
    }
    if (shape->machines)
        write_machine_faults(rng, shape, out);
    if (shape->joiners)
        write_joins(rng, out);
}

static const char *pick_behaviour(struct fc_rng *rng)
{
    static const char *const kinds[] = {"fork", "withhold", "stale",   "flood",
                                        "root", "announce", "garbage", "signature"};
    return PICK(rng, kinds);
}

/* Each list has one honest peer. Only reachable nodes can be on a list. */
static void write_dishonest_lists(struct fc_rng *rng, const struct shape *shape, struct fc_buf *out)
{
    const char *kind = chance(rng, 70) ? "eclipse" : pick_behaviour(rng);
    uint64_t count = between(rng, 1, shape->hubs ? shape->hubs - 1 : shape->nodes / 2);
    fc_buf_format(out, "dishonest: [{what: %s, count: %" PRIu64 ", from: 3 s%s}]\n", kind, count,
                  shape->hubs ? ", class: hub" : "");
    fc_buf_format(out, "bootstrap: {peers: %" PRIu64 ", honest: 1, eclipsed_after: 10 s}\n",
                  count + 1);
}

static void write_dishonest(struct fc_rng *rng, struct fc_buf *out)
{
    const char *kind = pick_behaviour(rng);
    fc_buf_format(out, "dishonest: [{what: %s, share: %" PRIu64 " %%, from: 3 s}]\n", kind,
                  between(rng, 10, 25));
}

/* Tails are common, and most runs mix several things. Each number is drawn in a statement of its
 * own: compilers differ in the order of arguments, and a seed is to give one scenario. */
static void write_network(struct fc_rng *rng, struct fc_buf *out)
{
    static const char *const topologies[] = {"map", "map", "map", "whole", "whole"};
    const char *topology = PICK(rng, topologies);
    uint64_t jitter_us = between(rng, 0, 20000);
    bool loses = chance(rng, 40);
    double loss = loses ? (double)between(rng, 1, 500) / 100 : 0;
    uint64_t mbit = between(rng, 1, 100);
    fc_buf_format(out, "topology: {kind: %s}\n", topology);
    fc_buf_format(out,
                  "links: {jitter: %" PRIu64 " us, loss: %.2f %%, bandwidth: %" PRIu64 " Mbit/s",
                  jitter_us, loss, mbit);
    if (chance(rng, 30))
        fc_buf_format(out, ", queue: %" PRIu64, between(rng, 4, 64));
    fc_buf_format(out, "}\n");
}

static void write_scenario(struct fc_rng *rng, uint64_t seed, struct fc_buf *out)
{
    struct shape shape = draw_shape(rng);
    shape.abuse = seed % 3 == 0 ? 10 + seed % 31 : 0; /* no draw: other seeds keep their scenarios */
    static const char *const batches[] = {"2 ms", "10 ms", "40 ms", "0"};
    shape.batch = batches[seed % 4];
    shape.machines = seed % 5 == 0;
    shape.lists_prices = seed % 7 < 2;
    shape.joiners = seed % 11 < 3;
    fc_buf_format(out, "about: Random federation %" PRIu64 "\nseed: %" PRIu64 "\n", seed, seed);
    write_federation(rng, &shape, out);
    write_network(rng, out);
    write_workload(rng, &shape, out);
    write_faults(rng, &shape, out);
    if (shape.lists)
        write_dishonest_lists(rng, &shape, out);
    else if (chance(rng, 22))
        write_dishonest(rng, out);
    fc_buf_format(out, "run: {for: %d s, settle: 5 min, probe: yes}\n", shape.silence ? 75 : 30);
}

enum fc_err fc_check_scenario(const char *text, struct fc_scenario *out, struct fc_error *error)
{
    uint64_t seed = 1;
    uint8_t bytes[32] = {'c', 'h', 'e', 'c', 'k'};
    struct fc_rng rng;
    struct fc_buf yaml = {0};
    if (text && fc_quantity_parse(FC_QUANTITY_COUNT, text, &seed, error) != FC_OK)
        return fc_error_set(error, FC_E_FORMAT, "seed: %s", error->text);
    fc_put_be64(bytes + 8, seed);
    fc_rng_init(&rng, bytes);
    write_scenario(&rng, seed, &yaml);
    enum fc_err err = fc_buf_check(&yaml);
    if (err == FC_OK)
        err = fc_scenario_parse("check", fc_buf_span(&yaml), out, error);
    fc_buf_finish(&yaml);
    return err;
}
