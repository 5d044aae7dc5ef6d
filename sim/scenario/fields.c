#include "sim/scenario/fields.h"

#include <string.h>

#include "sim/scenario/modules.h"
#include "store/util/limits.h"

#define AT(type, member)                                                                           \
    .offset = offsetof(struct type, member), .bytes = sizeof(((struct type *)0)->member)
#define COUNT(type, member) AT(type, member), .quantity = FC_QUANTITY_COUNT
#define TIME(type, member)  AT(type, member), .quantity = FC_QUANTITY_DURATION
#define SHARE(type, member) AT(type, member), .quantity = FC_QUANTITY_SHARE
#define RATIO(type, member) AT(type, member), .quantity = FC_QUANTITY_RATIO
#define WORDS(type, member) AT(type, member), .kind = FC_FIELD_WORD, .words
#define NAMES(type, member) AT(type, member), .kind = FC_FIELD_NAME, .words
#define LABEL(type, member) AT(type, member), .kind = FC_FIELD_LABEL
#define BANDWIDTHS(type, member)                                                                   \
    AT(type, member), .kind = FC_FIELD_RANGE, .quantity = FC_QUANTITY_BANDWIDTH,                   \
        .min = BANDWIDTH_BPS_MIN, .max = BANDWIDTH_BPS_MAX
#define COUNT_OF(table) (sizeof table / sizeof table[0])
#define ANY             .word = "any", .word_value = 0
#define NOT_ASKED(type) .word = "any", .word_value = type##_MAX, .preset = type##_MAX

#define SECOND_US 1000000ull
#define MINUTE_US (60 * SECOND_US)
#define YEAR_US   (366 * 24 * 60 * MINUTE_US)
#define ALL_PPM   1000000u
/* A whole loss would never let a message through; so would, in effect, what is nearly that. */
#define LOSS_PPM_MAX      950000u
#define RATE_MAX          (100000ull * 3600)
#define TURNOVER_PPM_MAX  (1000ull * ALL_PPM)
#define BANDWIDTH_BPS_MIN 1000ull
#define BANDWIDTH_BPS_MAX 10000000000000ull
#define EVERY             UINT64_MAX

static const char *const size_words[] = {"small", "large", NULL};
static const char *const node_words[] = {"full", "light", NULL};
static const char *const store_words[] = {"memory", "lmdb", NULL};
static const char *const length_words[] = {"exponential", "weibull", "pareto", "lomax", NULL};
static const char *const hubs_by_words[] = {"class", "country", NULL};
static const char *const start_words[] = {"seeded", "join", NULL};

static const char *const jitter_words[] = {"uniform",   "normal", "exponential",
                                           "lognormal", "pareto", NULL};
static const char *const jitter_meanings[] = {
    "from 0 to `jitter`",
    "mean 0 and standard deviation `jitter`; a message never takes less than no time",
    "with mean `jitter`",
    "with mean `jitter`; see `jitter_shape`",
    "heavy-tailed, with mean `jitter`; see `jitter_shape`",
};

#define MODULE_NAME(ops, name, text)    name,
#define MODULE_MEANING(ops, name, text) text,
#define SHIPPED_NAME(name, text)        #name,
#define SHIPPED_MEANING(name, text)     text,
static const char *const view_names[] = {FC_VIEW_TABLE(MODULE_NAME) NULL};
static const char *const view_meanings[] = {FC_VIEW_TABLE(MODULE_MEANING)};
static const char *const spread_names[] = {FC_SPREAD_TABLE(MODULE_NAME)
                                               FC_MODULE_TABLE(SHIPPED_NAME) NULL};
static const char *const spread_meanings[] = {FC_SPREAD_TABLE(MODULE_MEANING)
                                                  FC_MODULE_TABLE(SHIPPED_MEANING)};

#define FAULT_WORD(with, id, name, word, traits, text)    word,
#define FAULT_MEANING(with, id, name, word, traits, text) (text),
#define FAULT_TRAITS(with, id, name, word, traits, text)  traits,
#define FAULT_BIT(with, id, name, word, traits, text)                                              \
    | ((traits) & (with) ? 1ull << FC_FAULT_##id : 0u)
#define DISHONESTY_WORD(id, word, text)    word,
#define DISHONESTY_MEANING(id, word, text) text,
/* The faults that a key goes with. */
#define GOES_WITH(trait) (0u FC_FAULT_TABLE(FAULT_BIT, trait))
const char *const fc_fault_words[FC_FAULT_KINDS + 1] = {FC_FAULT_TABLE(FAULT_WORD, ) NULL};
static const char *const fault_meanings[] = {FC_FAULT_TABLE(FAULT_MEANING, )};
static const uint32_t fault_traits[] = {FC_FAULT_TABLE(FAULT_TRAITS, )};
const char *const fc_dishonesty_words[FC_DISHONEST_KINDS + 1] = {
    FC_DISHONESTY_TABLE(DISHONESTY_WORD) NULL};
static const char *const dishonesty_meanings[] = {FC_DISHONESTY_TABLE(DISHONESTY_MEANING)};

static const struct fc_field file_fields[] = {
    {.name = "about",
     AT(fc_scenario, about),
     .kind = FC_FIELD_TEXT,
     .max = 200,
     .help = "What the scenario shows, in one line"},
    {.name = "size",
     WORDS(fc_scenario, size) = size_words,
     .help = "Cost of a run: small takes seconds, large takes minutes and gigabytes"},
    {.name = "seed",
     COUNT(fc_scenario, seed),
     .max = UINT64_MAX,
     .preset = 1,
     .help = "Seed for all random choices"},
    {.name = "small",
     AT(fc_scenario, small),
     .kind = FC_FIELD_TEXTS,
     .max = FC_SCENARIO_SMALL_MAX,
     .help = "Assignments, as for --set, that cut the run to a few seconds"},
};

#define FEDERATION fc_federation_spec
static const struct fc_field federation_fields[] = {
    {.name = "nodes",
     COUNT(FEDERATION, nodes),
     .min = 1,
     .max = FC_SCENARIO_NODES_MAX,
     .preset = 12,
     .word = "file",
     .word_value = 0,
     .help = "Nodes at the start; 'file': as many as the topology's sites and the placement give"},
    {.name = "kind",
     WORDS(FEDERATION, kind) = node_words,
     .help = "full: the whole core with a replica; light: only the membership and broadcast "
             "modules, for 100,000 nodes"},
    {.name = "store",
     WORDS(FEDERATION, store) = store_words,
     .help = "Replica storage; lmdb: on disk, for up to 500 nodes"},
    {.name = "start",
     WORDS(FEDERATION, start) = start_words,
     .help =
         "seeded: all nodes are members from the start; join: they join one by one through node 0"},
    {.name = "join_over",
     TIME(FEDERATION, join_over_us),
     .max = 7 * 24 * 60 * MINUTE_US,
     .help = "With start: join, the period over which the nodes join"},
    {.name = "feeds",
     COUNT(FEDERATION, feeds),
     .max = FC_SCENARIO_NODES_MAX,
     .word = "nodes",
     .word_value = 0,
     .min = 1,
     .help = "Publishing participants, assigned to the nodes in turn; 'nodes': one per node"},
    {.name = "governors",
     COUNT(FEDERATION, governors),
     .min = 1,
     .max = FC_GOVERNORS_MAX,
     .preset = 3,
     .help = "Keys named in the charter; more than half must sign"},
    {.name = "view",
     NAMES(FEDERATION, view) = view_names,
     .meanings = view_meanings,
     .help = "How nodes choose their peers; static: the topology's own edges"},
    {.name = "active",
     COUNT(FEDERATION, active),
     .min = 1,
     .max = FC_PEERS_ACTIVE_MAX,
     .word = "view",
     .word_value = 0,
     .help = "Maximum broadcast links per node; 'view': the membership module's default"},
    {.name = "spread",
     NAMES(FEDERATION, spread) = spread_names,
     .meanings = spread_meanings,
     .or_module = true,
     .help =
         "How updates are broadcast over those links; also the name or path of your own module"},
    {.name = "fanout",
     COUNT(FEDERATION, fanout),
     .min = 1,
     .max = FC_PEERS_ACTIVE_MAX,
     .preset = 4,
     .help = "With spread: eager, the number of peers each node pushes to"},
    {.name = "dials_only",
     SHARE(FEDERATION, dials_only_ppm),
     .max = 999000,
     .help = "Share of nodes without an endpoint: they connect out but accept no connections"},
    {.name = "checkpoints",
     AT(FEDERATION, checkpoints),
     .kind = FC_FIELD_FLAG,
     .preset = 1,
     .help = "Whether nodes publish checkpoints"},
    {.name = "pace",
     COUNT(FEDERATION, pace),
     .min = 1,
     .max = 10000000,
     .preset = 1,
     .help = "Calendar speed-up for dates and heartbeats: at 52560, ten minutes are a year"},
    {.name = "batch",
     TIME(FEDERATION, batch_us),
     .max = SECOND_US,
     .help = "Full nodes collect messages for up to this long and apply them in one transaction, "
             "as a daemon does; 0: one at a time"},
    {.name = "entries",
     COUNT(FEDERATION, entries),
     .max = FC_SCENARIO_ENTRIES_MAX,
     .help = "Entries that every full node holds at the start, shared evenly among the feeds that "
             "publish"},
    {.name = "entry_size",
     AT(FEDERATION, entry_bytes),
     .quantity = FC_QUANTITY_SIZE,
     .min = 1,
     .max = FC_CONTENT_BYTES_MAX,
     .preset = 1000,
     .help = "Stored (compressed) size of each of their documents"},
};

static const char *const place_words[] = {"site", "country", "even", "random", NULL};
static const char *const class_place_words[] = {"site",   "country",   "even",
                                                "random", "placement", NULL};
static const char *const place_meanings[] = {
    "The sites in turn, in the topology's order",
    "The countries in turn; within a country its sites in turn, the one with most edges first",
    "Evenly spaced over the topology's list of sites",
    "Each node at a random site",
};

#define PLACEMENT fc_placement_spec
static const struct fc_field placement_fields[] = {
    {.name = "by",
     WORDS(PLACEMENT, place.rule) = place_words,
     .meanings = place_meanings,
     .help = "How nodes are assigned to sites"},
    {.name = "each",
     COUNT(PLACEMENT, place.each),
     .min = 1,
     .max = FC_SCENARIO_NODES_MAX,
     ANY,
     .help = "Instead of federation.nodes: this many nodes per site, or per country"},
    {.name = "sites",
     AT(PLACEMENT, place.where),
     .kind = FC_FIELD_SITES,
     .help = "Use only these sites"},
    {.name = "countries",
     AT(PLACEMENT, place.where),
     .kind = FC_FIELD_COUNTRIES,
     .min = 1,
     .max = ALL_PPM,
     .help = "Use only the sites in these countries, or in a share of all countries"},
    {.name = "largest_part",
     AT(PLACEMENT, largest_part),
     .kind = FC_FIELD_FLAG,
     .help = "Use only the largest connected part of the topology"},
    {.name = "site_latency",
     TIME(PLACEMENT, site_latency_us),
     .min = 1,
     .max = MINUTE_US,
     .word = "default",
     .word_value = 0,
     .help = "One-way latency between two nodes at one site; 'default': 250 us on a graph, "
             "otherwise the latency at distance 0"},
};

#define LINKS fc_links_spec
static const struct fc_field links_fields[] = {
    {.name = "jitter",
     TIME(LINKS, jitter_us),
     .max = MINUTE_US,
     .help = "Random extra delay per message; jitter_kind says how it is distributed"},
    {.name = "jitter_kind",
     WORDS(LINKS, jitter_kind) = jitter_words,
     .meanings = jitter_meanings,
     .help = "The distribution of the jitter"},
    {.name = "jitter_shape",
     AT(LINKS, jitter_shape_milli),
     .quantity = FC_QUANTITY_FACTOR,
     .min = 1,
     .max = 100000,
     .word = "default",
     .word_value = 0,
     .help = "For lognormal, the standard deviation of the logarithm (default 1); for pareto, the "
             "tail index, above 1 (default 2.5)"},
    {.name = "bandwidth",
     BANDWIDTHS(LINKS, bandwidth_bps),
     ANY,
     .help = "Bandwidth of each link, in each direction; a range is drawn once per pair of nodes"},
    {.name = "access",
     BANDWIDTHS(LINKS, access_bps),
     ANY,
     .help = "Bandwidth of each node's uplink, shared by its links; a range such as 50 Mbit/s..150 "
             "Mbit/s is drawn once per node"},
    {.name = "downlink",
     BANDWIDTHS(LINKS, downlink_bps),
     ANY,
     .help =
         "Bandwidth of each node's downlink, shared by its links; a range is drawn once per node"},
    {.name = "loss",
     SHARE(LINKS, loss_ppm),
     .max = LOSS_PPM_MAX,
     .help = "Share of messages lost; on ordered links this appears as retransmission delay"},
    {.name = "duplicate",
     SHARE(LINKS, duplicate_ppm),
     .max = ALL_PPM,
     .help = "Share of messages that arrive twice; ordered links drop the copy"},
    {.name = "reorder",
     SHARE(LINKS, reorder_ppm),
     .max = ALL_PPM,
     .help = "Share of messages reordered; ordered links wait for them"},
    {.name = "queue",
     COUNT(LINKS, queue_max),
     .min = 1,
     .max = 1000000,
     ANY,
     .help = "Messages in flight before a link blocks"},
    {.name = "silence",
     TIME(LINKS, silence_us),
     .min = 1,
     .max = YEAR_US,
     .word = "pings",
     .word_value = 0,
     .help = "A perfect failure detector closes a silent link after this long; 'pings': nodes find "
             "out as real ones do"},
};

#define CLASS fc_class_spec
static const struct fc_field class_fields[] = {
    {.name = "name",
     LABEL(CLASS, name),
     .needed_by = EVERY,
     .help = "The class's name in faults, workloads and results, such as hub"},
    {.name = "count",
     AT(CLASS, pick),
     .kind = FC_FIELD_COUNT_OF,
     .max = FC_SCENARIO_NODES_MAX,
     .help = "Size: this many random nodes; a class without a size takes the remaining nodes"},
    {.name = "share",
     AT(CLASS, pick),
     .kind = FC_FIELD_SHARE_OF,
     .max = ALL_PPM,
     .help = "Size: a random share of all nodes"},
    {.name = "nodes",
     AT(CLASS, pick),
     .kind = FC_FIELD_NODES,
     .max = FC_SCENARIO_NODES_MAX - 1,
     .help = "Size: these nodes, numbered from 0"},
    {.name = "each",
     COUNT(CLASS, place.each),
     .min = 1,
     .max = FC_SCENARIO_NODES_MAX,
     ANY,
     .help = "Size: this many nodes per site, or per country with place: country"},
    {.name = "place",
     WORDS(CLASS, place.rule) = class_place_words,
     .preset = FC_PLACE_INHERITED,
     .help = "How the nodes are assigned to sites, instead of placement.by"},
    {.name = "sites",
     AT(CLASS, place.where),
     .kind = FC_FIELD_SITES,
     .help = "Place the nodes only at these sites"},
    {.name = "countries",
     AT(CLASS, place.where),
     .kind = FC_FIELD_COUNTRIES,
     .min = 1,
     .max = ALL_PPM,
     .help = "Place the nodes only in these countries, or in a share of all countries"},
    {.name = "outside",
     AT(CLASS, place.outside),
     .kind = FC_FIELD_FLAG,
     .help = "Place the nodes everywhere except in those `countries` or at those `sites`"},
    {.name = "up",
     BANDWIDTHS(CLASS, up_bps),
     .word = "any",
     .word_value = FC_SCENARIO_ANY,
     .help = "Bandwidth of each node's uplink, instead of links.access"},
    {.name = "down",
     BANDWIDTHS(CLASS, down_bps),
     .word = "any",
     .word_value = FC_SCENARIO_ANY,
     .help = "Bandwidth of each node's downlink, instead of links.downlink"},
    {.name = "verify",
     TIME(CLASS, verify_us),
     .kind = FC_FIELD_RANGE,
     .max = MINUTE_US,
     .help = "Time to verify a new delta before accepting and forwarding it; a node verifies one "
             "at a time"},
    {.name = "view", LABEL(CLASS, view), .help = "Membership module, instead of federation.view"},
    {.name = "active",
     COUNT(CLASS, active),
     .min = 1,
     .max = FC_PEERS_ACTIVE_MAX,
     .word = "federation",
     .word_value = 0,
     .help = "Maximum broadcast links per node, instead of federation.active"},
    {.name = "spread",
     LABEL(CLASS, spread),
     .help = "Broadcast module, instead of federation.spread"},
    {.name = "fanout",
     COUNT(CLASS, fanout),
     .min = 1,
     .max = FC_PEERS_ACTIVE_MAX,
     .word = "federation",
     .word_value = 0,
     .help = "Number of peers each node pushes to, instead of federation.fanout"},
    {.name = "dials_only",
     AT(CLASS, dials_only),
     .kind = FC_FIELD_FLAG,
     .help = "The nodes connect out but accept no connections"},
    {.name = "dial_only_max",
     COUNT(CLASS, dial_only_max),
     .min = 1,
     .max = FC_SCENARIO_NODES_MAX,
     .word = "view",
     .word_value = 0,
     .help = "Dial-only nodes that each node serves before it is full; 'view': the default"},
    {.name = "hubs",
     LABEL(CLASS, hubs),
     .help = "A class of nodes to which these stay linked, like a daemon's `hubs`; up to 16 for "
             "each node"},
    {.name = "hubs_by",
     WORDS(CLASS, hubs_by) = hubs_by_words,
     .help = "class: each node names all nodes of `hubs`; country: only those in its own country"},
    {.name = "publishes",
     AT(CLASS, publishes),
     .kind = FC_FIELD_FLAG,
     .preset = 1,
     .help = "Whether workloads publish at these nodes"},
};

#define WORKLOAD fc_workload_spec
static const struct fc_field workload_fields[] = {
    {.name = "from", TIME(WORKLOAD, from_us), .max = YEAR_US, .help = "When publishing begins"},
    {.name = "for",
     TIME(WORKLOAD, for_us),
     .min = 1,
     .max = YEAR_US,
     .word = "rest",
     .word_value = 0,
     .help = "Duration; 'rest': until the end of the run"},
    {.name = "rate",
     AT(WORKLOAD, per_hour),
     .quantity = FC_QUANTITY_RATE,
     .min = 1,
     .max = RATE_MAX,
     .needed_by = EVERY,
     .help = "Rate of deltas in the whole federation"},
    {.name = "even",
     AT(WORKLOAD, even),
     .kind = FC_FIELD_FLAG,
     .help = "Evenly spaced in time; otherwise a Poisson process"},
    {.name = "in_turn",
     AT(WORKLOAD, in_turn),
     .kind = FC_FIELD_FLAG,
     .help =
         "Publish from each feed in turn instead of at random, to build all broadcast trees first"},
    {.name = "count",
     COUNT(WORKLOAD, count),
     .min = 1,
     .max = 1000000000,
     ANY,
     .help = "Stop after this many deltas"},
    {.name = "zipf",
     AT(WORKLOAD, zipf_milli),
     .quantity = FC_QUANTITY_FACTOR,
     .max = 10000,
     .help = "Skew exponent of publishing across feeds; 0: uniform"},
    {.name = "burst",
     COUNT(WORKLOAD, burst),
     .min = 1,
     .max = 10000,
     .preset = 1,
     .help = "Deltas per burst, each from a separately chosen feed"},
    {.name = "ops",
     COUNT(WORKLOAD, ops),
     .min = 1,
     .max = FC_OPS_MAX,
     .preset = 1,
     .help = "Operations per delta"},
    {.name = "content",
     AT(WORKLOAD, content_bytes),
     .kind = FC_FIELD_RANGE,
     .quantity = FC_QUANTITY_SIZE,
     .min = 1,
     .max = FC_SCENARIO_LIGHT_BYTES_MAX,
     .preset = 1000,
     .help = "Stored (compressed) size of each document, or a uniform range such as 1 KB..8 KB; "
             "above 1 MiB only for light nodes"},
    {.name = "updates",
     SHARE(WORKLOAD, update_ppm),
     .max = ALL_PPM,
     .help = "Share of operations that replace an entry; the rest add new ones"},
    {.name = "deletes",
     SHARE(WORKLOAD, delete_ppm),
     .max = ALL_PPM,
     .help = "Share of operations that delete an entry"},
    {.name = "class", LABEL(WORKLOAD, class_name), .help = "Publish only at nodes of this class"},
};

#define FAULT fc_fault_spec
static const struct fc_field fault_fields[] = {
    {.name = "what",
     WORDS(FAULT, kind) = fc_fault_words,
     .needed_by = EVERY,
     .meanings = fault_meanings,
     .help = "The kind of fault"},
    {.name = "at", TIME(FAULT, at_us), .max = YEAR_US, .help = "When"},
    {.name = "every",
     TIME(FAULT, every_us),
     .min = SECOND_US,
     .max = YEAR_US,
     .word = "once",
     .word_value = 0,
     .help = "Repeat at this interval, selecting nodes again each time"},
    {.name = "for",
     TIME(FAULT, for_us),
     .min = 1,
     .max = YEAR_US,
     .word = "good",
     .word_value = 0,
     .of = GOES_WITH(FC_WITH_FOR),
     .help = "Duration; 'good': until the end of the run"},
    {.name = "share",
     AT(FAULT, pick),
     .kind = FC_FIELD_SHARE_OF,
     .min = 1,
     .max = ALL_PPM,
     .of = GOES_WITH(FC_WITH_PICK),
     .help = "Node selection: a random share of the nodes; default: all"},
    {.name = "count",
     AT(FAULT, pick),
     .kind = FC_FIELD_COUNT_OF,
     .min = 1,
     .max = FC_SCENARIO_NODES_MAX,
     .of = GOES_WITH(FC_WITH_PICK | FC_WITH_COUNT),
     .needed_by = GOES_WITH(FC_WITH_COUNT),
     .help = "Node selection: this many random nodes; for join: how many join"},
    {.name = "nodes",
     AT(FAULT, pick),
     .kind = FC_FIELD_NODES,
     .max = FC_SCENARIO_NODES_MAX - 1,
     .of = GOES_WITH(FC_WITH_PICK),
     .help = "Node selection: these nodes, numbered from 0"},
    {.name = "countries",
     AT(FAULT, pick),
     .kind = FC_FIELD_COUNTRIES,
     .min = 1,
     .max = ALL_PPM,
     .of = GOES_WITH(FC_WITH_PICK),
     .help = "Node selection: nodes in these countries, or in a share of all countries"},
    {.name = "sites",
     AT(FAULT, pick),
     .kind = FC_FIELD_SITES,
     .of = GOES_WITH(FC_WITH_PICK),
     .help = "Node selection: nodes at these sites"},
    {.name = "edges",
     AT(FAULT, pick),
     .kind = FC_FIELD_EDGES,
     .of = 1u << FC_FAULT_EDGE_DOWN,
     .help = "The edges that go down"},
    {.name = "class",
     LABEL(FAULT, pick.class_name),
     .of = GOES_WITH(FC_WITH_PICK) | 1u << FC_FAULT_JOIN,
     .help = "Node selection: this class, or with share, count or countries a part of it; for "
             "join: the class of the new nodes"},
    {.name = "parts",
     COUNT(FAULT, parts),
     .min = 2,
     .max = 1000,
     .word = "none",
     .word_value = 0,
     .of = GOES_WITH(FC_WITH_PARTS),
     .help = "Split into this many equal random parts, instead of selected nodes against the rest"},
    {.name = "skew",
     AT(FAULT, skew_ms),
     .quantity = FC_QUANTITY_OFFSET,
     .min = (uint64_t)-(int64_t)(366LL * 86400000),
     .max = 366LL * 86400000,
     .of = GOES_WITH(FC_WITH_SKEW),
     .needed_by = GOES_WITH(FC_WITH_SKEW),
     .help = "Clock offset: positive is ahead, negative is behind"},
    {.name = "factor",
     AT(FAULT, factor_milli),
     .quantity = FC_QUANTITY_FACTOR,
     .min = 1001,
     .max = 1000000,
     .preset = 10000,
     .of = GOES_WITH(FC_WITH_FACTOR),
     .help = "Factor by which messages are slowed"},
    {.name = "loss",
     SHARE(FAULT, loss_ppm),
     .max = LOSS_PPM_MAX,
     .of = GOES_WITH(FC_WITH_LOSS),
     .needed_by = GOES_WITH(FC_WITH_LOSS),
     .help = "Share of messages lost on the nodes' links"},
    {.name = "rate",
     AT(FAULT, per_hour),
     .quantity = FC_QUANTITY_TURNOVER,
     .min = 1,
     .max = TURNOVER_PPM_MAX,
     .of = GOES_WITH(FC_WITH_TURNOVER),
     .word = "none",
     .help = "Share of the nodes that crash per unit of time; or give `session`"},
    {.name = "rate",
     AT(FAULT, per_hour),
     .quantity = FC_QUANTITY_RATE,
     .min = 1,
     .max = RATE_MAX,
     .of = GOES_WITH(FC_WITH_RATE),
     .needed_by = GOES_WITH(FC_WITH_RATE),
     .help = "Rate of random faults"},
    {.name = "down",
     TIME(FAULT, down_us),
     .min = 1,
     .max = YEAR_US,
     .preset = MINUTE_US,
     .of = GOES_WITH(FC_WITH_DOWN),
     .help = "Mean downtime of a node"},
    {.name = "down_distribution",
     WORDS(FAULT, down.distribution) = length_words,
     .of = GOES_WITH(FC_WITH_DOWN),
     .help = "Distribution of downtimes"},
    {.name = "down_shape",
     AT(FAULT, down.shape_milli),
     .quantity = FC_QUANTITY_FACTOR,
     .min = 100,
     .max = 100000,
     .word = "none",
     .of = GOES_WITH(FC_WITH_DOWN),
     .help = "Its shape: needed for weibull, and above 1 for pareto and lomax"},
    {.name = "session",
     TIME(FAULT, session_us),
     .min = 1000,
     .max = YEAR_US,
     .word = "none",
     .of = GOES_WITH(FC_WITH_DOWN),
     .help = "Mean time that a node stays up, instead of a `rate`"},
    {.name = "session_distribution",
     WORDS(FAULT, session.distribution) = length_words,
     .of = GOES_WITH(FC_WITH_DOWN),
     .help = "Distribution of session lengths"},
    {.name = "session_shape",
     AT(FAULT, session.shape_milli),
     .quantity = FC_QUANTITY_FACTOR,
     .min = 100,
     .max = 100000,
     .word = "none",
     .of = GOES_WITH(FC_WITH_DOWN),
     .help = "Its shape: needed for weibull, and above 1 for pareto and lomax"},
    {.name = "path",
     AT(FAULT, path),
     .kind = FC_FIELD_TEXT,
     .max = FC_SCENARIO_TEXT_MAX - 1,
     .min = 1,
     .of = GOES_WITH(FC_WITH_PATH),
     .needed_by = GOES_WITH(FC_WITH_PATH),
     .help = "A file of lines 'seconds node up|down'"},
};

#define DISHONEST fc_dishonest_spec
static const struct fc_field dishonest_fields[] = {
    {.name = "what",
     WORDS(DISHONEST, kind) = fc_dishonesty_words,
     .needed_by = EVERY,
     .meanings = dishonesty_meanings,
     .help = "The Byzantine behaviour"},
    {.name = "from",
     TIME(DISHONEST, from_us),
     .max = YEAR_US,
     .help = "The nodes are honest until this time"},
    {.name = "class",
     LABEL(DISHONEST, pick.class_name),
     .help = "Node selection: this class, or with share, count or countries a part of it"},
    {.name = "share",
     AT(DISHONEST, pick),
     .kind = FC_FIELD_SHARE_OF,
     .min = 1,
     .max = ALL_PPM,
     .help = "Node selection: a random share of the nodes"},
    {.name = "count",
     AT(DISHONEST, pick),
     .kind = FC_FIELD_COUNT_OF,
     .min = 1,
     .max = FC_SCENARIO_NODES_MAX,
     .help = "Node selection: this many random nodes"},
    {.name = "nodes",
     AT(DISHONEST, pick),
     .kind = FC_FIELD_NODES,
     .max = FC_SCENARIO_NODES_MAX - 1,
     .help = "Node selection: these nodes, numbered from 0"},
    {.name = "countries",
     AT(DISHONEST, pick),
     .kind = FC_FIELD_COUNTRIES,
     .min = 1,
     .max = ALL_PPM,
     .help = "Node selection: nodes in these countries, or in a share of all countries"},
};

#define BOOTSTRAP fc_bootstrap_spec
#define AS_DRAWN  .word = "drawn", .word_value = UINT32_MAX, .preset = UINT32_MAX
static const struct fc_field bootstrap_fields[] = {
    {.name = "peers",
     COUNT(BOOTSTRAP, peers),
     .min = 1,
     .max = FC_PEERS_ACTIVE_MAX,
     .word = "none",
     .word_value = 0,
     .help = "Peers in each newcomer's list, drawn from the reachable nodes; 'none': no lists, "
             "newcomers join through one honest node"},
    {.name = "honest",
     COUNT(BOOTSTRAP, honest),
     .max = FC_PEERS_ACTIVE_MAX,
     AS_DRAWN,
     .help = "Exactly this many of the peers are honest; 'drawn': left to chance"},
    {.name = "dishonest",
     COUNT(BOOTSTRAP, dishonest),
     .max = FC_PEERS_ACTIVE_MAX,
     AS_DRAWN,
     .help = "Instead of `honest`: exactly this many of the peers are dishonest"},
    {.name = "eclipsed_after",
     TIME(BOOTSTRAP, eclipsed_after_us),
     .min = 1,
     .max = YEAR_US,
     .preset = MINUTE_US,
     .help = "A newcomer is eclipsed if it has no honest head this long after it joined"},
};

static const struct fc_field run_fields[] = {
    {.name = "for",
     TIME(fc_scenario, run_us),
     .min = 1,
     .max = YEAR_US,
     .preset = MINUTE_US,
     .help = "Duration of the run, in virtual time"},
    {.name = "settle",
     TIME(fc_scenario, settle_us),
     .max = YEAR_US,
     .preset = 2 * MINUTE_US,
     .help = "Maximum extra time for all nodes to converge"},
    {.name = "probe",
     AT(fc_scenario, probe),
     .kind = FC_FIELD_FLAG,
     .help = "Whether to check the further invariants of `fedcat-sim check` at the end"},
};
static const struct fc_field measure_fields[] = {
    {.name = "from",
     TIME(fc_scenario, measure_us),
     .max = YEAR_US,
     .help = "Measure only deltas published and bytes sent from this time on"},
};

#define EXPECT fc_expect_spec
static const struct fc_field expect_fields[] = {
    {.name = "delivery",
     SHARE(EXPECT, delivery_ppm_min),
     .max = ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "At least: share of deltas delivered, over all honest nodes that are up"},
    {.name = "redundancy",
     RATIO(EXPECT, redundancy_ppm_max),
     .max = 1000 * ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "At most: copies of a delta beyond the one each node needs"},
    {.name = "bytes_ratio",
     RATIO(EXPECT, bytes_ratio_ppm_max),
     .max = 1000 * ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "At most: all bytes on all links / (deltas and documents x nodes)"},
    {.name = "last_ratio",
     RATIO(EXPECT, last_ratio_ppm_max),
     .max = 1000 * ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "At most: time to the last node (99th percentile) / direct latency to the farthest"},
    {.name = "converge",
     TIME(EXPECT, converge_us_max),
     .max = YEAR_US,
     NOT_ASKED(UINT64),
     .help = "At most: longest time to converge after a fault healed"},
    {.name = "heal_bytes",
     RATIO(EXPECT, heal_bytes_ratio_ppm_max),
     .max = 1000 * ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "At most: bytes sent after faults healed / bytes missing"},
    {.name = "growth",
     RATIO(EXPECT, growth_ppm_max),
     .max = 1000 * ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "At most: rows per replica at the end / at the midpoint of the run"},
    {.name = "memory",
     AT(EXPECT, memory_bytes_max),
     .quantity = FC_QUANTITY_SIZE,
     .min = 1000000,
     .max = 1000000000000000,
     NOT_ASKED(UINT64),
     .help = "At most: memory used by the simulator"},
    {.name = "speed",
     AT(EXPECT, speed_milli_min),
     .quantity = FC_QUANTITY_FACTOR,
     .max = 1000000000,
     NOT_ASKED(UINT32),
     .help = "At least: virtual time / wall-clock time"},
    {.name = "eclipsed",
     SHARE(EXPECT, eclipsed_ppm_max),
     .max = ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "At most: share of the newcomers that are eclipsed"},
};

#define SECTION(table) .fields = table, .field_count = COUNT_OF(table)
#define MAP(member)    .offset = offsetof(struct fc_scenario, member)
#define LIST(member, number)                                                                       \
    .offset = offsetof(struct fc_scenario, member),                                                \
    .count_offset = offsetof(struct fc_scenario, number)
_Static_assert(FC_FAULT_KINDS < 64, "a bit each");

const struct fc_section fc_sections[FC_SECTIONS] = {
    [FC_SECTION_FILE] = {"", SECTION(file_fields), .help = "Settings for the whole scenario"},
    [FC_SECTION_FEDERATION] = {"federation", SECTION(federation_fields), MAP(federation),
                               .help = "The nodes, participants and protocol modules"},
    [FC_SECTION_TOPOLOGY] = {"topology", MAP(topology),
                             .help = "Node locations, connectivity and latencies"},
    [FC_SECTION_PLACEMENT] = {"placement", SECTION(placement_fields), MAP(placement),
                              .help = "Which node is at which site of the topology"},
    [FC_SECTION_LINKS] = {"links", SECTION(links_fields), MAP(links),
                          .help = "Properties of the connections"},
    [FC_SECTION_CLASSES] =
        {"classes", SECTION(class_fields), LIST(classes, class_count),
         .item_bytes = sizeof(struct CLASS), .line_offset = offsetof(struct CLASS, line),
         .help = "A list of classes of nodes, each with its own settings and results"},
    [FC_SECTION_MODULES] = {"modules", MAP(modules),
                            .help = "Protocol modules by name, each with its file and parameters"},
    [FC_SECTION_WORKLOAD] = {"workload", SECTION(workload_fields), LIST(workload, workload_count),
                             .item_bytes = sizeof(struct WORKLOAD),
                             .line_offset = offsetof(struct WORKLOAD, line),
                             .help = "A list of publishing workloads"},
    [FC_SECTION_FAULTS] = {"faults", SECTION(fault_fields), LIST(faults, fault_count),
                           .item_bytes = sizeof(struct FAULT), .worded = true,
                           .line_offset = offsetof(struct FAULT, line),
                           .help = "A list of faults and membership changes"},
    [FC_SECTION_DISHONEST] = {"dishonest", SECTION(dishonest_fields),
                              LIST(dishonest, dishonest_count),
                              .item_bytes = sizeof(struct DISHONEST), .worded = true,
                              .line_offset = offsetof(struct DISHONEST, line),
                              .help =
                                  "A list of Byzantine behaviours and the nodes that show them"},
    [FC_SECTION_BOOTSTRAP] = {"bootstrap", SECTION(bootstrap_fields), MAP(bootstrap),
                              .help = "The bootstrap lists of nodes that join"},
    [FC_SECTION_RUN] = {"run", SECTION(run_fields), .help = "The length of the run"},
    [FC_SECTION_MEASURE] = {"measure", SECTION(measure_fields), .help = "The measurement period"},
    [FC_SECTION_EXPECT] = {"expect", SECTION(expect_fields), MAP(expect),
                           .help = "Results that the run must achieve; 'any': not checked"},
};

const struct fc_section *fc_section_find(const char *name)
{
    for (uint32_t i = FC_SECTION_FEDERATION; i < FC_SECTIONS; i++)
        if (strcmp(fc_sections[i].name, name) == 0)
            return &fc_sections[i];
    return NULL;
}

bool fc_field_fits(const struct fc_field *field, unsigned word)
{
    return field->of == 0 || (field->of >> word & 1);
}

const struct fc_field *fc_section_field(const struct fc_section *section, const char *name,
                                        unsigned word)
{
    for (uint32_t i = 0; i < section->field_count; i++)
        if (strcmp(section->fields[i].name, name) == 0 && fc_field_fits(&section->fields[i], word))
            return &section->fields[i];
    return NULL;
}

const char *fc_fault_name(enum fc_fault_kind kind)
{
    return fc_fault_words[kind];
}

bool fc_fault_has(enum fc_fault_kind kind, enum fc_fault_trait trait)
{
    return (fault_traits[kind] & trait) != 0;
}

const char *fc_dishonesty_name(enum fc_dishonesty kind)
{
    return fc_dishonesty_words[kind];
}
