/* The inside of a run, for the files that make it up. */
#ifndef FC_SIM_RUN_PRIV_H
#define FC_SIM_RUN_PRIV_H

#include "net/wire/rng.h"
#include "net/wire/wire.h"
#include "sim/network/traffic.h"
#include "sim/run/churn.h"
#include "sim/run/decisions.h"
#include "sim/run/delta_sizes.h"
#include "sim/run/fleet.h"
#include "sim/run/signing.h"
#include "sim/run/withhold.h"
#include "sim/topology/numbers.h"
#include "sim/underlay/sites.h"

/* What alarms are for: kind and number share the tag. */
enum fc_action {
    FC_ACTION_START,      /* a node */
    FC_ACTION_PUBLISH,    /* a workload's next */
    FC_ACTION_FAULT,      /* begins */
    FC_ACTION_FAULT_NEXT, /* goes on, as it asked to */
    FC_ACTION_FAULT_END,
    FC_ACTION_RETURN,     /* a node that churned is back */
    FC_ACTION_SESSION,    /* a churner's session or downtime ends */
    FC_ACTION_LIE,        /* a dishonest group acts */
    FC_ACTION_CHECKPOINT, /* a node's next */
    FC_ACTION_STAGE,      /* a withholding group stages a finding */
    FC_ACTION_SIGN,       /* all nodes sign what is due, in a run with gates */
};

struct fc_feed_work { /* what a feed has published */
    uint32_t *live;   /* serials of its entries */
    uint32_t count, cap, next;
    fc_version acknowledged; /* the last version that was acknowledged to its owner */
    struct fc_feed_sizes sizes;
    bool has_joined; /* it is the feed of a joiner, and a workload publishes it */
};
struct fc_publishers { /* the feeds that a workload may publish */
    uint32_t *feeds;   /* NULL: all */
    uint32_t count;
};
struct fc_churn_row {
    uint64_t at_us;
    uint32_t node;
    bool up;
};
struct fc_active_fault {
    struct fc_fault_spec spec;
    uint32_t index;  /* among the run's */
    uint32_t *nodes; /* picked */
    uint32_t count;
    uint32_t number; /* in the results */
    bool begun, ended;
    struct fc_outage outage;   /* of site-down and edge-down */
    bool is_down;              /* the outage is in force */
    struct fc_churn_row *rows; /* of a trace */
    uint32_t row_count, row_next;
    bool *keeps_down; /* for each node, whether the trace has it down */
    struct fc_snapshot **snapshots; /* of a rollback, for each of `nodes` */
};
struct fc_liar {
    enum fc_dishonesty kind;
    uint32_t group;
    uint64_t from_us;
    struct fc_kv *before; /* its store as it was before it published: to publish otherwise */
};
struct fc_signed { /* every head that was signed */
    uint32_t owner;
    fc_version version;
    struct fc_hash hash;
};

struct fc_run {
    struct fc_run_config config;
    const struct fc_scenario *scenario; /* `own` */
    struct fc_scenario own;             /* with as many nodes as a topology's file has */
    struct fc_error *error;
    struct fc_warnings warnings; /* add with fc_warn(); they end up in the summary */
    struct fc_topology topology;
    struct fc_sites sites;
    bool *usable_sites; /* NULL: all */
    uint32_t *site_of;  /* of each node */
    uint32_t *first_at; /* of each site: its first node, or FC_TOPOLOGY_NONE */
    struct fc_underlay *underlay;
    struct fc_classes classes;
    struct fc_run_modules modules;
    struct fc_fleet fleet;
    struct fc_results *results;
    struct fc_results *events; /* the same, where a raw trace is asked for; else NULL */
    struct fc_rng rng;         /* of everything the run itself chooses */
    struct fc_hasher trace;    /* of light nodes; a world has its own */
    uint32_t total;            /* nodes and feeds, those that join later too */

    struct fc_feed_work *feeds;
    double *popularity; /* cumulative, of feeds, for the workload it was made for */
    uint32_t popularity_milli;
    struct fc_publishers *publishers; /* of each workload */
    uint64_t *published_by;           /* of each workload */
    uint64_t published;
    uint32_t traced_node;      /* the number of config.node */
    uint64_t last_start_us;    /* of the initial nodes */
    uint64_t startup_check_us; /* when to check next whether start-up is over; UINT64_MAX: it is */
    uint64_t turn;             /* of feeds that publish in turn */

    struct fc_active_fault **faults;
    uint32_t fault_count, fault_cap;
    struct fc_decisions decisions;
    struct fc_churner *churners;
    uint32_t churner_count, churner_cap;
    uint8_t *faulty; /* of each node: how many faults keep it down */

    struct fc_bootstrap_run *bootstrap; /* sim/run/bootstrap.h; NULL: no lists */
    uint32_t light_newcomers;           /* that have joined */

    struct fc_liar *liars; /* one for each node; NULL: all are honest */
    struct fc_withholding *withholding; /* one for each dishonest group */
    uint8_t *honest;       /* of each node */
    uint8_t *left;         /* of each node: its operator was revoked */
    double rows_midway;    /* of a replica */
    bool settled;          /* operators know which of two rival charters counts */
    uint8_t *checkpointed; /* the first is drawn */
    struct fc_run_signing signing;

    struct fc_signed *heads;
    uint64_t head_count, head_cap;
    struct fc_hash_map head_index; /* by hash */
    struct fc_hash_map first_head; /* by owner and version: the first signed there */
    struct fc_hash_map verified;   /* heads whose signatures were looked at, at the end */
    char failure[256];             /* the first broken promise */
    uint32_t apart[2];             /* honest nodes that did not hold the same at the last look */
};

static inline uint64_t fc_run_now_us(const struct fc_run *run)
{
    return fc_network_now_us(fc_fleet_network(&run->fleet));
}
static inline void fc_run_alarm(struct fc_run *run, uint64_t at_us, enum fc_action action,
                                uint32_t number)
{
    fc_fleet_alarm(&run->fleet, at_us, (uint64_t)action << 32 | number);
}

/* sim/run/place.c */
/* Settles the numbers of nodes that depend on the topology, and checks the scenario with them.
 * FC_E_ARG with a line; FC_E_NOMEM. */
enum fc_err fc_run_count_nodes(struct fc_run *run);
/* Gives each initial node a site and creates the underlay. Errors as above. */
enum fc_err fc_run_place_nodes(struct fc_run *run);
/* Gives a site to a node that is about to join, and has its class. */
void fc_run_place_newcomer(struct fc_run *run, uint32_t node);
/* A unique name for an initial node: "Paris" for the first at its site, then "Paris#17". */
enum { FC_RUN_NAME_SIZE = FC_TOPOLOGY_NAME_MAX + 16 };
void fc_run_name_node(struct fc_run *run, uint32_t node, char name[FC_RUN_NAME_SIZE]);
/* Enters a node into the results, with its site, country and coordinates. */
void fc_run_describe_node(struct fc_run *run, uint32_t node, const char *name);
void fc_run_unplace(struct fc_run *run);

/* sim/run/countries.c */
/* The countries that need a site on a generated map, as in struct fc_topology_spec. */
uint64_t fc_countries_required(const struct fc_scenario *scenario);
/* Warns if nodes are placed in each country, but some countries of the map have no site. */
void fc_countries_warn_of_missing(struct fc_run *run);
/* Warns if `hubs_by: country` has given a node no hub, or more than a node can name. */
void fc_countries_warn_of_hubs(struct fc_run *run);

/* sim/run/faults/fault_underlay.c */
/* Chooses the sites or edges of a fault, and lists the nodes there. FC_E_ARG, FC_E_NOMEM. */
enum fc_err fc_fault_select_outage(struct fc_run *run, struct fc_active_fault *fault,
                                   struct fc_topology_fault *why);
/* FC_E_ARG: the selection of any fault names something unknown, or matches nothing. */
enum fc_err fc_fault_check_selection(struct fc_run *run,
                                     const struct fc_active_fault *fault,
                                     struct fc_topology_fault *why);
void fc_fault_end_outages(struct fc_run *run);
/* Warns if routes of other nodes pass through the sites that a partition or isolation separates. */
void fc_fault_warn_of_transit(struct fc_run *run, const struct fc_active_fault *fault);

/* sim/run/faults/fault_node.c */
/* Unless a fault keeps it down; later, when it cannot be let in yet. */
void fc_run_start(struct fc_run *run, uint32_t node);
/* Several faults may keep a node down; it is back when the last lets go. */
void fc_run_take_down(struct fc_run *run, uint32_t node);
void fc_run_bring_back(struct fc_run *run, uint32_t node);

/* sim/run/event.c */
/* A line of the trace. */
void fc_run_say(struct fc_run *run, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* The same, as it is, of light nodes, whose trace hash is over arrivals alone. */
void fc_run_tell(const struct fc_run *run, const char *text);
/* Into the raw trace, where there is one. Kinds are those of docs/simulate/results.md. */
void fc_event_message(struct fc_run *run, const char *kind, uint32_t node, uint32_t peer,
                      enum fc_traffic traffic, uint64_t bytes);
void fc_event_accepted(struct fc_run *run, uint32_t node, uint32_t from, uint32_t feed,
                       fc_version version);
void fc_event_life(struct fc_run *run, uint32_t node, bool up);
void fc_event_leave(struct fc_run *run, uint32_t node);
void fc_event_fault(struct fc_run *run, const char *kind, const struct fc_active_fault *fault);

/* sim/run/driver/conclude.c: fills the summary, and writes it where that was asked for. FC_E_NOMEM,
 * FC_E_IO, FC_E_FULL, with a line. */
enum fc_err fc_run_conclude(struct fc_run *run, const struct fc_results_cost *start,
                            struct fc_summary *summary);

/* Rows of a replica now, mean; whole nodes only. */
double fc_run_rows(const struct fc_run *run);

/* sim/run/driver/files.c: the files of results, into the directory that was asked for. FC_E_IO, FC_E_FULL,
 * FC_E_NOMEM, with a line. */
enum fc_err fc_run_write(struct fc_run *run, const struct fc_summary *summary);

/* sim/run/pick.c: what the run itself chooses */
/* An exponential time with this mean. */
uint64_t fc_run_wait_us(struct fc_run *run, uint64_t mean_us);
/* The nodes a pick names, ascending, among those that `may` (one byte for each
 * node; NULL: all). NULL: out of memory. */
uint32_t *fc_run_pick(struct fc_run *run, const struct fc_pick *pick, const uint8_t *may,
                      uint32_t *count);
/* What is wrong with a pick that names countries and found so many: one of them is neither on the
 * map nor in the topology's file, or nobody is there. NULL: nothing. */
const char *fc_run_pick_fault(const struct fc_run *run, const struct fc_pick *pick, uint32_t found,
                              struct fc_topology_fault *why);
/* How many it wants; of countries one at least. */
uint32_t fc_run_pick_asks(const struct fc_run *run, const struct fc_pick *pick);

/* sim/run/classes.c: puts the classes and the initial nodes, or one joiner, in the results */
void fc_run_record_classes(struct fc_run *run);
void fc_run_record_class(struct fc_run *run, uint32_t node);

/* sim/run/work.c */
enum fc_err fc_work_begin(struct fc_run *run);
void fc_work_alarm(struct fc_run *run, uint32_t workload);
void fc_work_finish(struct fc_run *run);
/* Adds the feed of a node that is about to join to the workloads that name its class. */
void fc_work_add_joiner(struct fc_run *run, uint32_t node);
/* Whether workloads can publish this feed: it is an initial one, or such a joiner's. */
static inline bool fc_work_has_feed(const struct fc_run *run, uint32_t feed)
{
    return feed < run->fleet.feeds || (feed < run->total && run->feeds[feed].has_joined);
}

/* What each kind of fault does as it begins, whenever it asked to go on, and as it ends. */
enum fc_phase { FC_PHASE_BEGIN, FC_PHASE_NEXT, FC_PHASE_END };
#define FC_FAULT_PLAY(with, id, name, word, traits, text)                                          \
    void fc_fault_##name(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase);
FC_FAULT_TABLE(FC_FAULT_PLAY, )
#undef FC_FAULT_PLAY
static inline void fc_fault_go_on(struct fc_run *run, const struct fc_active_fault *fault,
                                  uint64_t at_us)
{
    fc_run_alarm(run, at_us, FC_ACTION_FAULT_NEXT, fault->index);
}
/* The file of a fault that has one. FC_E_MISSING, FC_E_FORMAT, FC_E_NOMEM. */
enum fc_err fc_fault_read_trace(struct fc_run *run, struct fc_active_fault *fault);
/* By then all clocks have come to where others were ahead of them. */
uint64_t fc_fault_due_us(const struct fc_run *run);

/* sim/run/faults/fault_machine.c */
void fc_fault_free_snapshots(struct fc_active_fault *fault);

/* sim/run/faults/churn.c */
void fc_churn_alarm(struct fc_run *run, uint32_t churner);

/* sim/run/faults/fault.c */
enum fc_err fc_fault_begin_all(struct fc_run *run);
void fc_fault_alarm(struct fc_run *run, enum fc_action action, uint32_t number);
void fc_fault_end_all(struct fc_run *run); /* the network is whole, all are up */
/* Tells the results that another fault has undone all faults of this kind. */
void fc_fault_note_lifted(struct fc_run *run, enum fc_fault_kind kind);
void fc_fault_finish(struct fc_run *run);

/* sim/run/lie.c */
enum fc_err fc_lie_begin(struct fc_run *run);
void fc_lie_alarm(struct fc_run *run, uint32_t group);
bool fc_lie_tamper(void *ctx, uint32_t from, uint32_t to, struct fc_buf *message);
/* Around each publication at a node. */
void fc_lie_publishing(struct fc_run *run, uint32_t node);
void fc_lie_published(struct fc_run *run, uint32_t node, uint32_t feed);
#define FC_LIE_FORK_KEY "urn:example:fork" /* the entry that a second head adds */
void fc_lie_finish(struct fc_run *run);
bool fc_lies_now(const struct fc_run *run, uint32_t node);
/* Replaces the bytes by the encoded message, which may point into them. */
static inline void fc_lie_replace(struct fc_buf *bytes, const struct fc_wire *message)
{
    struct fc_buf lied = {0};
    if (fc_wire_encode(message, &lied) == FC_OK) {
        fc_buf_finish(bytes);
        *bytes = lied;
    } else {
        fc_buf_finish(&lied);
    }
}
/* Corrupts one message in twenty. */
void fc_lie_garble(struct fc_run *run, uint8_t *bytes, size_t len);

/* sim/run/lie_light.c: callbacks of light nodes; `ctx` is the run */
bool fc_lie_light_tamper(void *ctx, struct fc_light_sending *message);
unsigned fc_lie_light_reveals(void *ctx, uint32_t from, uint32_t to, unsigned knowledge);

/* sim/run/promise.c: what a federation promises */
void fc_promise_signed(struct fc_run *run, uint32_t owner, fc_version version,
                       const struct fc_hash *hash);
void fc_promise_accepted(struct fc_run *run, uint32_t node, uint32_t owner, fc_version version,
                         const struct fc_hash *hash);
void fc_promise_started(struct fc_run *run, uint32_t node);
/* All honest nodes that are up and reach each other hold the same. */
bool fc_promise_is_converged(struct fc_run *run);
bool fc_promise_all_know(struct fc_run *run); /* that they are in sync */
/* Whether some member claims the node under the charter in force, so that peers may serve it. */
bool fc_promise_is_member(struct fc_run *run, uint32_t node);
/* Whether the invariants apply: the node is honest, up, a member's, and can reach another. */
bool fc_promise_counts(struct fc_run *run, uint32_t node);
/* What a node says of the head that another one holds: an error's text. */
const char *fc_promise_verdict(const struct fc_run *run, uint32_t node, uint32_t holder,
                               const struct fc_hash *participant);
void fc_promise_end(struct fc_run *run, bool converged);
void fc_promise_broken(struct fc_run *run, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void fc_promise_finish(struct fc_run *run);

/* sim/run/driver/limit_warnings.c: warnings about limits that were reached */
/* The nodes' `limit` callback; `ctx` is the run. */
void fc_run_limit(void *ctx, const char *code, uint64_t value);
void fc_run_network_limits(struct fc_run *run);
void fc_run_warn_if_idle(struct fc_run *run, const struct fc_summary *summary);

/* sim/run/driver/unused_keys.c: at the end, warns of each key that had no effect on the run */
void fc_run_warn_of_unused_keys(struct fc_run *run);

/* sim/run/modules.c */
/* Loads the modules that the run's nodes use. FC_E_NOMEM; FC_E_ARG, with the run's error set. */
enum fc_err fc_run_modules_begin(struct fc_run *run);
/* Adds the modules' counters to the summary, as NAME.COUNTER. */
void fc_run_modules_conclude(struct fc_run *run, struct fc_summary *summary);

/* sim/run/node_names.c: nodes have the names of nodes.csv in all output */
/* Renames the sites n1, n2, ... of a generated topology to n0, n1, ..., as nodes are numbered. */
void fc_names_number_sites(struct fc_topology *topology);
/* Looks up config.node, once the nodes have their names. FC_E_ARG, with a line. */
enum fc_err fc_names_select(struct fc_run *run);
/* Both replace the internal names that fc_fleet_name returns. */
void fc_names_print(const struct fc_run *run, const char *line);
void fc_names_copy(const struct fc_run *run, const char *message, char *out, size_t out_bytes);

/* sim/run/driver/probe.c */
void fc_probe(struct fc_run *run);

#endif
