/* What a run is made of: a scenario file and a seed are the whole input of a run.
 *
 * Files are YAML, a few lines with comments; anything that is not known or does not fit is refused
 * with file, line, column and what to write instead. All values have a default.
 * Times carry units (250 us, 20 ms, 10 s, 5 min, 1 h, 2 d), sizes too (512, 4 KB, 1 MiB), shares
 * are percent or parts (20 %, 0.2), rates are events per time (10/s, 1/min, 20 %/h of the nodes).
 * sim/scenario/fields.h has the tables that all of this follows: reading, checking, writing, --set
 * and the reference of the keys.
 * An error is one line: "path:line:column: what is wrong; what to do". */
#ifndef FC_SIM_SCENARIO_H
#define FC_SIM_SCENARIO_H

#include "sim/import/import.h"
#include "sim/network/distributions.h"
#include "sim/scenario/faults.h"
#include "sim/scenario/module_spec.h"
#include "sim/topology/topology.h"

enum {
    FC_SCENARIO_NODES_MAX = 1000000,
    FC_SCENARIO_FULL_NODES_MAX = 200000,
    FC_SCENARIO_LMDB_NODES_MAX = 500,
    FC_SCENARIO_ENTRIES_MAX = 900000, /* at the start; one feed's quota is a million */
    FC_SCENARIO_CATALOGUE_BYTES_MAX = 2000000000,
    FC_SCENARIO_LIST_MAX = 256,   /* workloads, faults, dishonest groups, each */
    FC_SCENARIO_CLASSES_MAX = 250, /* classes of nodes */
    FC_SCENARIO_PICK_MAX = 1024,  /* nodes or countries named one by one */
    FC_SCENARIO_SMALL_MAX = 32,   /* assignments */
    FC_SCENARIO_NAME_MAX = 64,    /* bytes, with the NUL */
    FC_SCENARIO_LABEL_MAX = 32,   /* bytes of a class name, with the NUL */
    FC_SCENARIO_TEXT_MAX = 512,   /* bytes of `about`, of a path, of an assignment */
    FC_SCENARIO_BYTES_MAX = 256 * 1024,
    FC_SCENARIO_LIGHT_BYTES_MAX = 1024 * 1024 * 1024, /* of a delta of light nodes */
};
#define FC_SCENARIO_ANY UINT64_MAX /* of an expectation: not asked for; in 32 bits UINT32_MAX */

enum fc_scenario_size {
    FC_SIZE_SMALL, /* seconds */
    FC_SIZE_LARGE, /* minutes and gigabytes */
};
enum fc_node_kind {
    FC_NODE_FULL,  /* the whole core over a replica, as the daemon runs it */
    FC_NODE_LIGHT, /* view and spread modules only, messages without content: for 100,000 nodes */
};
enum fc_store_kind { FC_STORE_MEMORY, FC_STORE_LMDB };
enum fc_start_kind {
    FC_START_SEEDED, /* all are members from the start and share one registry */
    FC_START_JOIN,   /* they come in one after the other, over join_over_us, through node 0 */
};
struct fc_federation_spec {
    uint32_t nodes; /* 12; 0: as many as topology_file has, known when it is loaded */
    bool nodes_set; /* by fc_scenario_set: a topology.file that is set later leaves it alone */
    enum fc_node_kind kind;
    enum fc_store_kind store;
    enum fc_start_kind start;
    uint64_t join_over_us;
    uint32_t feeds;     /* participants that publish, node i mod nodes hosts feed i; 0: as nodes */
    uint32_t governors; /* 3 */
    char view[24];      /* registry, hyparview, all, static (the topology's own edges) */
    uint32_t active;    /* 0: the view's own */
    char spread[24];    /* plumtree, plumtree-shared, eager, flood, or a module */
    uint32_t fanout;    /* of eager */
    uint32_t dials_only_ppm; /* share of nodes without an endpoint */
    bool checkpoints;
    uint32_t pace; /* of the calendar: 1 */
    uint64_t batch_us;             /* see struct fc_world_config */
    uint32_t entries, entry_bytes; /* of the catalogue at the start */
};

/* One-way latency is the topology's. */
struct fc_links_spec {
    uint64_t jitter_us; /* these three: see struct fc_jitter */
    enum fc_jitter_kind jitter_kind;
    uint32_t jitter_shape_milli;
    /* Ranges, in bits per second; 0: unlimited. */
    uint64_t bandwidth_bps, bandwidth_bps_max; /* of each link and direction */
    uint64_t access_bps, access_bps_max;       /* of each node's uplink */
    uint64_t downlink_bps, downlink_bps_max;   /* of each node's downlink */
    uint32_t loss_ppm;      /* of messages: seen as delay on ordered links (retransmission) */
    uint32_t duplicate_ppm; /* ordered links drop the copy */
    uint32_t reorder_ppm;   /* ordered links wait for what was overtaken, as TCP does */
    uint32_t queue_max;     /* messages under way before a link is blocked; 0: any */
    uint64_t silence_us;    /* see struct fc_network_config */
};

/* Nodes a fault or a behaviour is for. Chosen once, by the run's seed. */
enum fc_pick_kind {
    FC_PICK_ALL,
    FC_PICK_SHARE,
    FC_PICK_COUNT,
    FC_PICK_LIST,
    FC_PICK_COUNTRIES,
    FC_PICK_SITES,
    FC_PICK_EDGES,
};
struct fc_pick {
    enum fc_pick_kind kind;
    uint32_t share_ppm, count;
    uint32_t *list;       /* count of them, ascending, each once */
    char (*countries)[3]; /* ISO 3166-1 alpha-2, count of them, ascending; with count 0 share_ppm of
                             all countries, chosen at random */
    char **names;         /* of `count` sites, or of both ends of `count` edges */
    char class_name[FC_SCENARIO_LABEL_MAX]; /* only nodes of this class; empty: of any class */
};

/* Whether it asks for nothing: a count or share of zero, as at the control point of a sweep. */
static inline bool fc_pick_is_zero(const struct fc_pick *pick)
{
    return (pick->kind == FC_PICK_SHARE || pick->kind == FC_PICK_COUNT ||
            pick->kind == FC_PICK_COUNTRIES) &&
           pick->count == 0 && pick->share_ppm == 0;
}

/* How a group of nodes is placed at the sites of the topology. */
enum fc_place_rule {
    FC_PLACE_SITE,      /* at the sites in turn */
    FC_PLACE_COUNTRY,   /* in the countries in turn, the best-connected site first */
    FC_PLACE_EVEN,      /* evenly spaced over the list of sites */
    FC_PLACE_RANDOM,    /* each at a random site */
    FC_PLACE_INHERITED, /* of a class: by the rule of `placement` */
};
struct fc_place_spec {
    enum fc_place_rule rule;
    uint32_t each;        /* the group has this many nodes per site or country; 0: not set */
    struct fc_pick where; /* sites or countries; FC_PICK_ALL: not restricted */
    bool outside;         /* of a class: everywhere but there */
};
struct fc_placement_spec {
    struct fc_place_spec place;
    uint32_t site_latency_us; /* between two nodes at one site; 0: the topology's default */
    bool largest_part;        /* use only the largest connected component */
};

enum fc_hubs_by {
    FC_HUBS_BY_CLASS,   /* a node names all nodes of the class */
    FC_HUBS_BY_COUNTRY, /* only those in its own country */
};
/* An item of `classes:`. fc_scenario_class() fills in what it inherits. */
struct fc_class_spec {
    char name[FC_SCENARIO_LABEL_MAX];
    struct fc_pick pick;             /* a count, share or list; FC_PICK_ALL: the remaining nodes */
    uint64_t up_bps[2], down_bps[2]; /* ranges; 0: inherited; FC_SCENARIO_ANY: unlimited */
    uint64_t verify_us[2];           /* a range */
    char view[FC_SCENARIO_LABEL_MAX], spread[FC_SCENARIO_LABEL_MAX]; /* empty: inherited */
    uint32_t active, fanout;                                         /* 0: inherited */
    uint32_t dial_only_max; /* 0: the view's default */
    char hubs[FC_SCENARIO_LABEL_MAX]; /* the class of the hubs that its nodes name; may be empty */
    enum fc_hubs_by hubs_by;
    struct fc_place_spec place;
    bool dials_only, publishes;
    uint32_t line; /* in the scenario file; 0: from elsewhere */
};

struct fc_workload_spec {     /* an item of `workload:` */
    uint64_t from_us, for_us; /* for 0: to the end of the run */
    uint64_t per_hour;        /* deltas in the federation, Poisson; exactly even when `even` */
    bool even;
    bool in_turn;        /* each feed in turn */
    uint64_t count;      /* stop after so many; 0: any */
    uint32_t zipf_milli; /* exponent x 1000 of feed popularity; 0: all alike */
    uint32_t burst;      /* deltas at once each time; 1 */
    uint32_t ops;        /* operations in a delta; 1 */
    uint64_t content_bytes, content_bytes_max; /* as stored, after compression; uniform between */
    uint32_t shared_ppm;                       /* of each document: common to its feed */
    uint32_t update_ppm, delete_ppm;           /* else a new entry */
    char class_name[FC_SCENARIO_LABEL_MAX];    /* of the publishers; empty: any */
    uint32_t line;                             /* in the scenario file; 0: from elsewhere */
};

enum fc_length_distribution {
    FC_LENGTH_EXPONENTIAL,
    FC_LENGTH_WEIBULL,
    FC_LENGTH_PARETO,
    FC_LENGTH_LOMAX,
};
struct fc_length_spec { /* of sessions or downtimes */
    enum fc_length_distribution distribution;
    uint32_t shape_milli; /* x 1000; 0: none */
};

struct fc_fault_spec { /* an item of `faults:` */
    enum fc_fault_kind kind;
    uint64_t at_us, for_us; /* for 0: for good */
    uint64_t every_us;      /* 0: once */
    struct fc_pick pick;
    uint32_t parts;
    int64_t skew_ms;
    uint32_t factor_milli, loss_ppm;
    uint64_t latency_us, jitter_us; /* of EDGE_CHANGE; latency 0: as it was */
    uint64_t per_hour; /* of RANDOM: events; of CHURN: parts per million of the nodes an hour */
    uint64_t down_us, session_us; /* means; session 0: churn at a rate */
    struct fc_length_spec down, session;
    char *path;
    uint32_t line; /* in the scenario file; 0: from elsewhere */
};

/* An item of `dishonest:`. Groups do not overlap, and node 0 is in none. */
struct fc_dishonest_spec {
    enum fc_dishonesty kind;
    struct fc_pick pick;
    struct fc_pick to, of; /* WITHHOLD: from which nodes, and whose feeds; a list is of feeds */
    bool stages;           /* WITHHOLD: findings, as in sim/run/withhold.c */
    bool stalls;           /* WITHHOLD: it passes heads on, and does not answer requests */
    uint64_t from_us;
    uint32_t line; /* in the scenario file; 0: from elsewhere */
};

/* The bootstrap lists of newcomers. At most one of `honest` and `dishonest` is given. */
struct fc_bootstrap_spec {
    /* The class whose nodes are on the lists, whether they are up or not. Empty: the lists are
     * drawn from all reachable nodes. */
    char class_name[FC_SCENARIO_LABEL_MAX];
    uint32_t peers;             /* in each list; 0: the whole class, or else there are no lists */
    uint32_t honest, dishonest; /* exactly this many of them; UINT32_MAX: as drawn */
    uint64_t eclipsed_after_us; /* a newcomer without an honest head by then is eclipsed */
};

/* Without lists, each newcomer gets one honest peer. */
static inline bool fc_bootstrap_has_lists(const struct fc_bootstrap_spec *spec)
{
    return spec->peers != 0 || spec->class_name[0] != 0;
}

/* What the run must show; each is checked at the end and a miss is said and ends with status 1.
 * FC_SCENARIO_ANY, in 32 bits UINT32_MAX: not asked for. */
struct fc_expect_spec {
    uint32_t delivery_ppm_min;    /* of (delta, honest live node) pairs */
    uint32_t redundancy_ppm_max;  /* payload pushes beyond one for each node */
    uint32_t bytes_ratio_ppm_max; /* all bytes / ((delta + documents) x nodes) */
    uint32_t last_ratio_ppm_max;  /* p99 of time to the last node / direct latency to farthest */
    uint64_t converge_us_max;     /* after the last fault healed */
    uint32_t heal_bytes_ratio_ppm_max; /* bytes after healing / bytes missing */
    uint32_t growth_ppm_max;           /* rows of replicas at the end / in the middle of the run */
    uint64_t memory_bytes_max;         /* of the process; not part of the trace */
    uint32_t speed_milli_min;          /* virtual time / time here; not part of the trace */
    uint32_t eclipsed_ppm_max;         /* of the newcomers */
};

struct fc_scenario {
    char name[FC_SCENARIO_NAME_MAX]; /* the file's name without directory and .yaml */
    char *about;                     /* one line; never NULL */
    enum fc_scenario_size size;
    uint64_t seed;
    struct fc_federation_spec federation;
    struct fc_topology_spec topology; /* nodes: as federation.nodes, kept so by parse and set */
    char *topology_file;              /* in its place; NULL: none */
    struct fc_import_options topology_import; /* how to read that file */
    uint32_t topology_sites;                  /* of a generated topology; 0: as many as nodes */
    struct fc_placement_spec placement;
    struct fc_links_spec links;
    struct fc_modules_spec modules;
    struct fc_class_spec *classes;
    uint32_t class_count;
    struct fc_workload_spec *workload;
    uint32_t workload_count;
    struct fc_fault_spec *faults;
    uint32_t fault_count;
    struct fc_dishonest_spec *dishonest;
    uint32_t dishonest_count;
    struct fc_bootstrap_spec bootstrap;
    uint64_t run_us;     /* `run: for` */
    uint64_t settle_us;  /* at most so long after it until all have converged; 120 s */
    bool probe;          /* then check links, bootstrap lists and the broadcast: sim/run/driver/probe.c */
    uint64_t measure_us; /* `measure: from`: figures are of deltas published from then on */
    struct fc_expect_spec expect;
    char **small; /* assignments that make it a matter of seconds */
    uint32_t small_count;
};

/* A scenario of defaults alone: no workload, no faults. FC_E_NOMEM. */
enum fc_err fc_scenario_init(struct fc_scenario *scenario, const char *name);
/* Reads and checks a whole file; paths in it are taken from its directory. FC_E_FORMAT, FC_E_BOUND,
 * FC_E_NOMEM, FC_E_IO, FC_E_MISSING; `out` is all zero then and needs no finish. */
enum fc_err fc_scenario_load(const char *path, struct fc_scenario *out,
                             struct fc_error *error);
/* A text in place of a file. FC_E_FORMAT, FC_E_BOUND, FC_E_NOMEM; `out` as above. */
enum fc_err fc_scenario_parse(const char *name, struct fc_span text,
                              struct fc_scenario *out, struct fc_error *error);
/* A file where the name has a '/' or ends in .yaml, else a shipped scenario. As fc_scenario_load.
 */
enum fc_err fc_scenario_open(const char *name, struct fc_scenario *out,
                             struct fc_error *error);
/* FC_E_NOMEM. */
enum fc_err fc_scenario_copy(const struct fc_scenario *scenario,
                             struct fc_scenario *out);
void fc_scenario_finish(struct fc_scenario *scenario); /* all zero is fine */

/* `federation.nodes=100`, `workload.0.rate=10/s`, `faults.2={at: 5 s, what: heal}` (one more than
 * there are: added), `faults=[]`; the value is written as in a file. Not the checks across fields:
 * they come when all is set. On error the scenario is as before. */
enum fc_err fc_scenario_set(struct fc_scenario *scenario, const char *assignment,
                            struct fc_error *error);
/* The scenario's own assignments for a quick look, `small:`. */
enum fc_err fc_scenario_set_small(struct fc_scenario *scenario, struct fc_error *error);
/* The next value of a list like "3,5,7" or "[0, 1],[2]"; commas within brackets or quotes do not
 * part. False at its end. `value` is within the list, blanks around it left out. */
bool fc_scenario_next_value(const char **list, struct fc_span *value);

/* Checks across fields; load, parse and open have done it, set has not. FC_E_FORMAT. Empties
 * `small:` if it names something that assignments have removed, so that the scenario can be written
 * and read again. */
enum fc_err fc_scenario_check(struct fc_scenario *scenario, struct fc_error *error);
/* Every value, defaults included, as a file that parses to the same scenario (but for `name` and
 * lines): for replay and report. */
void fc_scenario_write(const struct fc_scenario *scenario, struct fc_buf *out);

const char *fc_fault_name(enum fc_fault_kind kind);
bool fc_fault_has(enum fc_fault_kind kind, enum fc_fault_trait trait);
const char *fc_dishonesty_name(enum fc_dishonesty kind);

/* Scenarios that come with the program, by name. */
struct fc_scenario_file {
    const char *name;
    struct fc_span text;
};
/* In the order of names; false past the last. */
bool fc_scenario_shipped(uint32_t index, struct fc_scenario_file *out);

/* The reference of all keys: for a terminal, or as Markdown for docs/. */
void fc_scenario_reference(bool markdown, struct fc_buf *out);

#endif
