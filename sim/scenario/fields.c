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
    "with mean 0 and standard deviation `jitter`; a message's total delay is never negative",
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
     .help = "Settings that shorten the run to a few seconds when you give --small. Write each one "
             "as for --set"},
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
     .help = "Number of nodes at the start. With 'file', the number follows from the topology's "
             "sites and the placement"},
    {.name = "kind",
     WORDS(FEDERATION, kind) = node_words,
     .help = "A full node runs the whole protocol and stores the catalogue. A light node runs only "
             "the membership and broadcast protocols, and so takes less time and memory"},
    {.name = "store",
     WORDS(FEDERATION, store) = store_words,
     .help = "Where full nodes store their data. lmdb stores it on disk, and works for up to 500 "
             "nodes"},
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
     .help = "Number of participants that publish. They are assigned to the nodes in turn; "
             "'nodes' means one per node"},
    {.name = "governors",
     COUNT(FEDERATION, governors),
     .min = 1,
     .max = FC_GOVERNORS_MAX,
     .preset = 3,
     .help = "Number of governors. More than half of them must sign each decision"},
    {.name = "view",
     NAMES(FEDERATION, view) = view_names,
     .meanings = view_meanings,
     .help = "The membership protocol, by which nodes choose their peers"},
    {.name = "active",
     COUNT(FEDERATION, active),
     .min = 1,
     .max = FC_PEERS_ACTIVE_MAX,
     .word = "view",
     .word_value = 0,
     .help = "Maximum number of broadcast links per node. 'view' uses the membership protocol's "
             "default"},
    {.name = "spread",
     NAMES(FEDERATION, spread) = spread_names,
     .meanings = spread_meanings,
     .or_module = true,
     .help =
         "The broadcast protocol. You can also give the name or path of your own protocol module"},
    {.name = "fanout",
     COUNT(FEDERATION, fanout),
     .min = 1,
     .max = FC_PEERS_ACTIVE_MAX,
     .preset = 4,
     .help = "Number of peers to which each node pushes a delta. Only `eager` and protocol "
             "modules use it"},
    {.name = "dials_only",
     SHARE(FEDERATION, dials_only_ppm),
     .max = 999000,
     .help = "Share of the nodes that make outgoing connections but accept none"},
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
     .help = "How many times faster than simulated time the calendar runs. Dates and heartbeats "
             "follow the calendar. At 52560, a year passes in ten simulated minutes"},
    {.name = "batch",
     TIME(FEDERATION, batch_us),
     .max = SECOND_US,
     .help = "How long a full node may collect messages before it applies them in one transaction, "
             "as a real node does. With 0, it applies each message separately"},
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
     .help = "Stored (compressed) size of each initial entry's document"},
};

static const char *const place_words[] = {"site", "country", "even", "random", NULL};
static const char *const class_place_words[] = {"site",   "country",   "even",
                                                "random", "placement", NULL};
static const char *const place_meanings[] = {
    "Nodes go to the sites in turn, in the topology's order",
    ("Nodes go to the countries in turn. Within a country, they go to the sites in turn, starting "
     "with the site that has the most edges"),
    "Nodes are spaced evenly over the topology's list of sites",
    "Each node goes to a random site",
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
     .help = "Number of nodes at each site, or in each country with `by: country`. Use it "
             "instead of federation.nodes"},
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
     .help = "One-way latency between two nodes at the same site. The default is 250 us if the "
             "topology has edges. Otherwise it is the topology's latency for a distance of 0"},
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
     .help = "For lognormal jitter, the standard deviation of the logarithm (default: 1). For "
             "pareto jitter, the tail index, which must be above 1 (default: 2.5)"},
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
     .help = "Share of messages that are lost. As in TCP, they are retransmitted, so the loss "
             "appears as delay"},
    {.name = "duplicate",
     SHARE(LINKS, duplicate_ppm),
     .max = ALL_PPM,
     .help = "Share of messages that arrive twice. As in TCP, the second copy is dropped"},
    {.name = "reorder",
     SHARE(LINKS, reorder_ppm),
     .max = ALL_PPM,
     .help = "Share of messages that arrive out of order. As in TCP, later messages wait for them"},
    {.name = "queue",
     COUNT(LINKS, queue_max),
     .min = 1,
     .max = 1000000,
     ANY,
     .help = "Number of messages that can be in flight before a link blocks"},
    {.name = "silence",
     TIME(LINKS, silence_us),
     .min = 1,
     .max = YEAR_US,
     .word = "pings",
     .word_value = 0,
     .help = "Time after which a perfect failure detector closes a link that no longer carries "
             "messages. With 'pings', nodes detect the failure by pinging, as real nodes do"},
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
     .help = "Number of nodes in the class, chosen at random. A class without `count`, `share`, "
             "`nodes` or `each` takes the remaining nodes"},
    {.name = "share",
     AT(CLASS, pick),
     .kind = FC_FIELD_SHARE_OF,
     .max = ALL_PPM,
     .help = "Share of all nodes that are in the class, chosen at random"},
    {.name = "nodes",
     AT(CLASS, pick),
     .kind = FC_FIELD_NODES,
     .max = FC_SCENARIO_NODES_MAX - 1,
     .help = "The nodes in the class, numbered from 0"},
    {.name = "each",
     COUNT(CLASS, place.each),
     .min = 1,
     .max = FC_SCENARIO_NODES_MAX,
     ANY,
     .help = "Number of the class's nodes at each site. If `place` is `country`, the number in "
             "each country. The default sets no such number"},
    {.name = "place",
     WORDS(CLASS, place.rule) = class_place_words,
     .preset = FC_PLACE_INHERITED,
     .help = "How the nodes are assigned to sites. Overrides placement.by"},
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
     .help = "Inverts `countries` and `sites`: the nodes are placed everywhere else"},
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
    {.name = "view", LABEL(CLASS, view), .help = "Membership protocol, instead of federation.view"},
    {.name = "active",
     COUNT(CLASS, active),
     .min = 1,
     .max = FC_PEERS_ACTIVE_MAX,
     .word = "federation",
     .word_value = 0,
     .help = "Maximum broadcast links per node, instead of federation.active"},
    {.name = "spread",
     LABEL(CLASS, spread),
     .help = "Broadcast protocol, instead of federation.spread"},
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
     .help = "Maximum number of dial-only nodes that each node of this class serves. 'view' uses "
             "the membership protocol's default"},
    {.name = "hubs",
     LABEL(CLASS, hubs),
     .help = "Name of a class of hubs. Each node stays linked to up to 16 of these hubs, as with "
             "a real node's `hubs` setting"},
    {.name = "hubs_by",
     WORDS(CLASS, hubs_by) = hubs_by_words,
     .help = "With 'class', each node uses all the hubs that `hubs` names. With 'country', it "
             "uses only those in its own country"},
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
     .help = "How long publishing lasts. 'rest' means until the end of the run"},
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
     .help = "Whether deltas are evenly spaced in time. Otherwise they follow a Poisson process"},
    {.name = "in_turn",
     AT(WORKLOAD, in_turn),
     .kind = FC_FIELD_FLAG,
     .help = "Whether the feeds take turns to publish, so that each builds its broadcast tree "
             "early. Otherwise a feed is chosen at random"},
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
     .help = "Zipf exponent for choosing the feed that publishes. With 0, all feeds are equally "
             "likely"},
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
    {.name = "shared",
     SHARE(WORKLOAD, shared_ppm),
     .max = ALL_PPM,
     .help = "Share of each document that is the same in all documents of its feed. This lets "
             "large deltas compress. In a price list, it is about 95 %"},
    {.name = "updates",
     SHARE(WORKLOAD, update_ppm),
     .max = ALL_PPM,
     .help = "Share of operations that replace an entry; the rest add new ones"},
    {.name = "deletes",
     SHARE(WORKLOAD, delete_ppm),
     .max = ALL_PPM,
     .help = "Share of operations that delete an entry"},
    {.name = "class",
     LABEL(WORKLOAD, class_name),
     .help = "Publish only at nodes of this class. If the class has `count: 0`, the nodes that "
             "join it later publish"},
};

#define FAULT fc_fault_spec
static const struct fc_field fault_fields[] = {
    {.name = "what",
     WORDS(FAULT, kind) = fc_fault_words,
     .needed_by = EVERY,
     .meanings = fault_meanings,
     .help = "The kind of fault"},
    {.name = "at", TIME(FAULT, at_us), .max = YEAR_US, .help = "When the fault begins"},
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
     .help = "How long the fault lasts. With 'good', it lasts until the end of the run"},
    {.name = "share",
     AT(FAULT, pick),
     .kind = FC_FIELD_SHARE_OF,
     .max = ALL_PPM,
     .of = GOES_WITH(FC_WITH_PICK),
     .help = "Selects this share of the nodes at random. A fault without a selection affects all "
             "nodes"},
    {.name = "count",
     AT(FAULT, pick),
     .kind = FC_FIELD_COUNT_OF,
     .max = FC_SCENARIO_NODES_MAX,
     .of = GOES_WITH(FC_WITH_PICK | FC_WITH_COUNT),
     .needed_by = GOES_WITH(FC_WITH_COUNT),
     .help = "Selects this many nodes at random. In a `join` fault, it is the number of new nodes"},
    {.name = "nodes",
     AT(FAULT, pick),
     .kind = FC_FIELD_NODES,
     .max = FC_SCENARIO_NODES_MAX - 1,
     .of = GOES_WITH(FC_WITH_PICK),
     .help = "Selects these nodes, numbered from 0"},
    {.name = "countries",
     AT(FAULT, pick),
     .kind = FC_FIELD_COUNTRIES,
     .max = ALL_PPM,
     .of = GOES_WITH(FC_WITH_PICK),
     .help = "Selects the nodes in these countries, or in a share of all countries"},
    {.name = "sites",
     AT(FAULT, pick),
     .kind = FC_FIELD_SITES,
     .of = GOES_WITH(FC_WITH_PICK),
     .help = "Selects the nodes at these sites"},
    {.name = "edges",
     AT(FAULT, pick),
     .kind = FC_FIELD_EDGES,
     .of = GOES_WITH(FC_FAULT_OF_EDGES),
     .help = "The edges that go down or change"},
    {.name = "class",
     LABEL(FAULT, pick.class_name),
     .of = GOES_WITH(FC_WITH_PICK) | 1u << FC_FAULT_JOIN,
     .help = "Selects the nodes of this class. Add `share`, `count` or `countries` to select "
             "only some of them. In a `join` fault, it is the class of the new nodes"},
    {.name = "parts",
     COUNT(FAULT, parts),
     .min = 2,
     .max = 1000,
     .word = "none",
     .word_value = 0,
     .of = GOES_WITH(FC_WITH_PARTS),
     .help = "Split the network into this many random parts, instead of cutting off selected "
             "nodes"},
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
     .of = GOES_WITH(FC_WITH_LOSS | FC_WITH_QUALITY),
     .needed_by = GOES_WITH(FC_WITH_LOSS),
     .help = "Share of messages lost on the nodes' links, or on each edge. A `loss` fault must "
             "have this key"},
    {.name = "latency",
     TIME(FAULT, latency_us),
     .min = 1,
     .max = MINUTE_US,
     .word = "same",
     .word_value = 0,
     .of = GOES_WITH(FC_WITH_QUALITY),
     .help = "One-way latency of each edge"},
    {.name = "jitter",
     TIME(FAULT, jitter_us),
     .max = MINUTE_US,
     .of = GOES_WITH(FC_WITH_QUALITY),
     .help = "Random extra delay on each edge, distributed as links.jitter_kind says"},
    {.name = "rate",
     AT(FAULT, per_hour),
     .quantity = FC_QUANTITY_TURNOVER,
     .min = 1,
     .max = TURNOVER_PPM_MAX,
     .of = GOES_WITH(FC_WITH_TURNOVER),
     .word = "none",
     .help = "Share of the nodes that crash per unit of time. Give either this or `session`"},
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
     .help = "Shape parameter of `down_distribution`. It is required for weibull, pareto and "
             "lomax, and must be above 1 for pareto and lomax"},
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
     .help = "Shape parameter of `session_distribution`. It is required for weibull, pareto and "
             "lomax, and must be above 1 for pareto and lomax"},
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
#define WITHHOLD_ONLY (1u << FC_DISHONEST_WITHHOLD)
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
     .help = "Selects the nodes of this class. Add `share`, `count` or `countries` to select "
             "only some of them"},
    {.name = "share",
     AT(DISHONEST, pick),
     .kind = FC_FIELD_SHARE_OF,
     .max = ALL_PPM,
     .help = "Selects this share of the nodes at random"},
    {.name = "count",
     AT(DISHONEST, pick),
     .kind = FC_FIELD_COUNT_OF,
     .max = FC_SCENARIO_NODES_MAX,
     .help = "Selects this many nodes at random"},
    {.name = "nodes",
     AT(DISHONEST, pick),
     .kind = FC_FIELD_NODES,
     .max = FC_SCENARIO_NODES_MAX - 1,
     .help = "Selects these nodes, numbered from 0"},
    {.name = "countries",
     AT(DISHONEST, pick),
     .kind = FC_FIELD_COUNTRIES,
     .max = ALL_PPM,
     .help = "Selects the nodes in these countries, or in a share of all countries"},
    {.name = "to_class",
     LABEL(DISHONEST, to.class_name),
     .of = WITHHOLD_ONLY,
     .help = "Withhold only from the nodes of this class"},
    {.name = "to_countries",
     AT(DISHONEST, to),
     .kind = FC_FIELD_COUNTRIES,
     .min = 1,
     .max = ALL_PPM,
     .of = WITHHOLD_ONLY,
     .help = "Withhold only from the nodes in these countries"},
    {.name = "of_class",
     LABEL(DISHONEST, of.class_name),
     .of = WITHHOLD_ONLY,
     .help = "Withhold only the feeds that this class publishes"},
    {.name = "of_countries",
     AT(DISHONEST, of),
     .kind = FC_FIELD_COUNTRIES,
     .min = 1,
     .max = ALL_PPM,
     .of = WITHHOLD_ONLY,
     .help = "Withhold only the feeds that are published in these countries"},
    {.name = "of_feeds",
     AT(DISHONEST, of),
     .kind = FC_FIELD_NODES,
     .max = FC_SCENARIO_NODES_MAX - 1,
     .of = WITHHOLD_ONLY,
     .help = "Withhold only these feeds, numbered from 0"},
    {.name = "stage",
     AT(DISHONEST, stages),
     .kind = FC_FIELD_FLAG,
     .of = WITHHOLD_ONLY,
     .help = "Try to seem useful: whenever a victim without an open port connects, give it a "
             "valid record that no other node has"},
    {.name = "stall",
     AT(DISHONEST, stalls),
     .kind = FC_FIELD_FLAG,
     .of = WITHHOLD_ONLY,
     .help =
         "Tell peers of the withheld changes, but do not answer their requests for the entries"},
};

#define BOOTSTRAP fc_bootstrap_spec
#define AS_DRAWN  .word = "drawn", .word_value = UINT32_MAX, .preset = UINT32_MAX
static const struct fc_field bootstrap_fields[] = {
    {.name = "class",
     LABEL(BOOTSTRAP, class_name),
     .help = "The class from which bootstrap peers are taken. Its nodes are listed even when "
             "they are down"},
    {.name = "peers",
     COUNT(BOOTSTRAP, peers),
     .min = 1,
     .max = FC_PEERS_ACTIVE_MAX,
     .word = "none",
     .word_value = 0,
     .help = "Number of peers on each list. They are drawn from `class` if it is set, and "
             "otherwise from all reachable nodes. With 'none', a list has the whole class, or "
             "one honest node if no class is set"},
    {.name = "honest",
     COUNT(BOOTSTRAP, honest),
     .max = FC_PEERS_ACTIVE_MAX,
     AS_DRAWN,
     .help = "Exact number of honest peers on each list. 'drawn' leaves it to chance"},
    {.name = "dishonest",
     COUNT(BOOTSTRAP, dishonest),
     .max = FC_PEERS_ACTIVE_MAX,
     AS_DRAWN,
     .help = "Exact number of dishonest peers on each list. Give either this or `honest`"},
    {.name = "eclipsed_after",
     TIME(BOOTSTRAP, eclipsed_after_us),
     .min = 1,
     .max = YEAR_US,
     .preset = MINUTE_US,
     .help = "A new node counts as eclipsed if, this long after joining, it has no up-to-date "
             "version of any other honest node's feed"},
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
     .help = "How much longer the run may continue so that all nodes can converge"},
    {.name = "probe",
     AT(fc_scenario, probe),
     .kind = FC_FIELD_FLAG,
     .help = "Whether the run ends with the additional checks that `fedcat-sim check` makes"},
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
     .help = "Lower limit for the share of deltas delivered to the honest nodes that are up"},
    {.name = "redundancy",
     RATIO(EXPECT, redundancy_ppm_max),
     .max = 1000 * ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "Upper limit for the mean number of surplus copies of a delta that a node receives"},
    {.name = "bytes_ratio",
     RATIO(EXPECT, bytes_ratio_ppm_max),
     .max = 1000 * ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "Upper limit for the total traffic, as a multiple of the minimum possible traffic"},
    {.name = "last_ratio",
     RATIO(EXPECT, last_ratio_ppm_max),
     .max = 1000 * ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "Upper limit for the time that a delta takes to reach its last node, as a multiple "
             "of the direct latency to the farthest node. It applies to the 99th percentile"},
    {.name = "converge",
     TIME(EXPECT, converge_us_max),
     .max = YEAR_US,
     NOT_ASKED(UINT64),
     .help = "Upper limit for the time that the nodes take to converge after any fault ends"},
    {.name = "heal_bytes",
     RATIO(EXPECT, heal_bytes_ratio_ppm_max),
     .max = 1000 * ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "Upper limit for the traffic of recovering from faults, as a multiple of the data "
             "that the nodes lacked"},
    {.name = "growth",
     RATIO(EXPECT, growth_ppm_max),
     .max = 1000 * ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "Upper limit for the factor by which the number of rows in a node's database grows "
             "in the second half of the run"},
    {.name = "memory",
     AT(EXPECT, memory_bytes_max),
     .quantity = FC_QUANTITY_SIZE,
     .min = 1000000,
     .max = 1000000000000000,
     NOT_ASKED(UINT64),
     .help = "Upper limit for the memory that the simulator uses"},
    {.name = "speed",
     AT(EXPECT, speed_milli_min),
     .quantity = FC_QUANTITY_FACTOR,
     .max = 1000000000,
     NOT_ASKED(UINT32),
     .help = "Lower limit for the simulator's speed: simulated time divided by wall-clock time"},
    {.name = "eclipsed",
     SHARE(EXPECT, eclipsed_ppm_max),
     .max = ALL_PPM,
     NOT_ASKED(UINT32),
     .help = "Upper limit for the share of new nodes that attackers cut off from the honest nodes"},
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
                              .help = "The lists of peers that new nodes contact first when they "
                                      "join"},
    [FC_SECTION_RUN] = {"run", SECTION(run_fields), .help = "The length of the run"},
    [FC_SECTION_MEASURE] = {"measure", SECTION(measure_fields), .help = "The measurement period"},
    [FC_SECTION_EXPECT] = {"expect", SECTION(expect_fields), MAP(expect),
                           .help = "Results that the run must achieve. A key that is set to "
                                   "'any' is not checked"},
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
