/* A federation in one process: nodes that run the real core over memory stores, a virtual network
 * and a virtual clock. All of it follows from one seed: the same calls give the same trace.
 *
 * Links keep the order of messages, as TCP does; a link that is cut loses what is under way. What a
 * step decided to send leaves after its commit. */
#ifndef FC_SIM_WORLD_H
#define FC_SIM_WORLD_H

#include "net/core/core.h"
#include "net/wire/rng.h"
#include "sim/light/protocol.h"
#include "sim/network/network.h"

enum { FC_WORLD_NONE = 0xffffffff, FC_WORLD_NAME_MAX = 24 };
#define FC_WORLD_EPOCH_MS 1790000000000u /* wall clock at the virtual time 0; a day in 2026 */

/* What happens, for those who measure it. All may be NULL. */
struct fc_world_observer {
    void *ctx;
    void (*sent)(void *ctx, uint32_t from, uint32_t to, struct fc_span message);
    void (*arrived)(void *ctx, uint32_t from, uint32_t to, struct fc_span message);
    /* A delta was pushed to a node; it may be held there already. */
    void (*pushed)(void *ctx, uint32_t node, uint32_t from, uint32_t owner, fc_version version);
    /* A head is held at a node now; `from` is FC_WORLD_NONE for its own users'. */
    void (*accepted)(void *ctx, uint32_t node, uint32_t from, uint32_t owner,
                     const struct fc_arrival *head);
    /* A head was signed by the world: nobody else can sign. */
    void (*signed_head)(void *ctx, uint32_t owner, fc_version version, const struct fc_hash *hash);
    /* A record was submitted to a node, which has stored it. */
    void (*handed_in)(void *ctx, uint32_t node, enum fc_record_type type,
                      const struct fc_hash *hash);
    /* A node has stored records from its peers. */
    void (*stored)(void *ctx, uint32_t node);
    /* A node signed a head or a checkpoint with this date. */
    void (*dated)(void *ctx, uint32_t node, enum fc_record_type type, uint64_t time_ms);
    /* A node's signing gate may be about to weigh what its peers have told it. */
    void (*gate_evidence)(void *ctx, uint32_t node);
    /* Started (true) or crashed. */
    void (*life)(void *ctx, uint32_t node, bool up);
    /* A node reached a limit of its protocol. */
    void (*limit)(void *ctx, const char *code, uint64_t value);
    /* An alarm of fc_world_alarm. */
    void (*alarm)(void *ctx, uint64_t tag);
};

/* Whether nodes run signing gates (gate.h). Ignored gates run, but hold nothing back. */
enum fc_world_gates { FC_WORLD_GATES_OFF, FC_WORLD_GATES_ON, FC_WORLD_GATES_IGNORED };

struct fc_world_config {
    uint64_t seed;
    /* Latency, bandwidth, loss and so on; seed, node_count, ctx and the callbacks but latency_us
     * are not read. latency_us gets this ctx. */
    struct fc_network_config links;
    uint32_t governors; /* 0: 3 */
    uint32_t pace;      /* of the wall clock beside the virtual one; 0: 1 */
    /* Nodes collect messages for this long, and handle them in one transaction as daemons do.
     * 0: each event has its own. */
    uint64_t batch_us;
    uint32_t quota_nodes;
    uint32_t feeds; /* nodes below this number sign a heartbeat once admitted, as daemons do */
    uint32_t peers_active_max;          /* of each node; 0: the view's own */
    const struct fc_view_ops *view;     /* of each node; NULL: the core's own choice */
    const struct fc_spread_ops *spread; /* the same */
    uint32_t spread_fanout;             /* of spreads that have one; 0: their own */
    const char
        *lmdb_dir; /* a directory for LMDB replicas, one below it for each node; NULL: memory */
    void *ctx;
    /* Called for each line of the trace; NULL: none is made. */
    void (*line)(void *ctx, const char *text);
    /* May change a message on its way, or drop it (false); NULL: honest. */
    bool (*tamper)(void *ctx, uint32_t from, uint32_t to, struct fc_buf *message);
    struct fc_world_observer observer;
    enum fc_world_gates gates;
    bool counters; /* owners never sign twice at one version, wherever they publish */
    bool log;      /* put the core's log lines into the trace */
};
struct fc_world;

enum fc_err fc_world_create(const struct fc_world_config *config,
                            struct fc_world **world);
void fc_world_destroy(struct fc_world *world); /* NULL is fine */

/* A node and the participant that operates it, not admitted yet. `bootstrap`: whom it dials first,
 * or FC_WORLD_NONE: it begins with the charter in its store. `dials_only`: has no endpoint.
 * It is down until fc_world_start. */
uint32_t fc_world_prepare(struct fc_world *world, const char *name, uint32_t bootstrap,
                          bool dials_only);
/* Replaces the protocol of the world's config for one node, from its next start. */
void fc_world_set_protocol(struct fc_world *world, uint32_t node,
                           const struct fc_node_protocol *protocol);
/* Where a node stands: its certificate's country. Before it is admitted. */
void fc_world_country(struct fc_world *world, uint32_t node, const char country[3]);
/* Bootstrap peers, in place of the one it was added with; heeded when it starts. Copied. */
void fc_world_contacts(struct fc_world *world, uint32_t node, const uint32_t *list, uint32_t count);
/* Whether `peer` is among the bootstrap peers of `node`. */
bool fc_world_is_contact(const struct fc_world *world, uint32_t node, uint32_t peer);
/* With what `fedcat bootstrap` writes at a member: one that cannot be dialled names others that
 * can. */
void fc_world_join_through(struct fc_world *world, uint32_t node, uint32_t at);
/* Members from the start: certificates and descriptors of all, and a first head of each of the
 * first `feeds` of them, are in every store. Into an empty world; all are down at first. */
struct fc_world_member {
    char name[FC_WORLD_NAME_MAX];
    char country[3];
    bool dials_only;
    bool hosted; /* it has no node, and so no descriptor or store: others publish its feed */
    uint32_t host; /* the node that does, if it is hosted */
    uint32_t entries, entry_bytes; /* that its feed has besides the first, with serials from 0 */
};
void fc_world_seed(struct fc_world *world, const struct fc_world_member *members, uint32_t count,
                   uint32_t feeds);
/* The first start of a seeded node, or one after a crash. */
void fc_world_start(struct fc_world *world, uint32_t node);
/* The network under the nodes, for faults of links. */
struct fc_network *fc_world_network(const struct fc_world *world);
/* Governors admit the operator of `node`; the certificate is handed in at `at`. */
void fc_world_admit(struct fc_world *world, uint32_t node, uint32_t at);
/* The same with a certificate that ends after so long; 0: one that never does. */
void fc_world_admit_for(struct fc_world *world, uint32_t node, uint32_t at, uint64_t valid_ms);
/* Submits the certificate of an admitted node, as `at` has it, to each of its bootstrap peers. */
void fc_world_introduce(struct fc_world *world, uint32_t node, uint32_t at);
/* Whether the node is up, and knows that its operator has been admitted. */
bool fc_world_is_admitted(const struct fc_world *world, uint32_t node);
/* The size of the head that fc_world_seed gave a feed; 0 if it gave none. */
uint32_t fc_world_seeded_head_bytes(const struct fc_world *world, uint32_t owner);
uint32_t fc_world_count(const struct fc_world *world);
const char *fc_world_name(const struct fc_world *world, uint32_t node);
struct fc_replica *fc_world_replica(const struct fc_world *world, uint32_t node);
struct fc_core *fc_world_core(const struct fc_world *world, uint32_t node);
struct fc_hash fc_world_participant(const struct fc_world *world, uint32_t node);
struct fc_key fc_world_node_key(const struct fc_world *world, uint32_t node);
/* FC_WORLD_NONE: of nobody here. */
uint32_t fc_world_node_of(const struct fc_world *world, const struct fc_key *key);
uint32_t fc_world_owner_of(const struct fc_world *world, const struct fc_hash *participant);
const char *fc_world_owner_name(const struct fc_world *world, const struct fc_hash *participant);
bool fc_world_is_up(const struct fc_world *world, uint32_t node);

/* -- what users do ---------------------------------------------------------------------------- */

struct fc_world_op {
    const char *key;
    const char *content; /* NULL: delete */
    size_t content_len;  /* 0: strlen */
};
enum { FC_WORLD_KEY_SIZE = 48 };
void fc_world_entry_key(uint32_t feed, uint32_t serial, char key[FC_WORLD_KEY_SIZE]);
/* Random bytes stand for what is left of a document after compression. With `out` NULL, the same
 * numbers are drawn and dropped. */
void fc_world_random_content(struct fc_rng *rng, uint8_t *out, size_t len);
fc_version fc_world_last_signed(const struct fc_world *world, uint32_t owner);
/* Publishes operations of `owner`'s feed at node `at` (usually the same). */
enum fc_err fc_world_publish(struct fc_world *world, uint32_t at, uint32_t owner,
                             const struct fc_world_op *ops, uint32_t count);
/* The next head of a feed, in a replica that is nobody's, with its write transaction open. */
enum fc_err fc_world_author(struct fc_world *world, uint32_t owner, struct fc_replica *replica,
                            const struct fc_world_op *ops, uint32_t count, uint64_t now_ms);
/* A replica over a store that is nobody's; the store is taken over. */
enum fc_err fc_world_open_aside(struct fc_world *world, struct fc_kv *kv,
                                struct fc_replica **replica);
/* A head at this time of the node's clock, further ahead by so much. */
void fc_world_skew(struct fc_world *world, uint32_t node, int64_t skew_ms);
/* Signs a node's descriptor again, with a higher number, and gives it to no node. */
void fc_world_next_descriptor(struct fc_world *world, uint32_t index, struct fc_buf *record);
/* A record made elsewhere is handed in at a node. */
enum fc_err fc_world_hand_in(struct fc_world *world, uint32_t at, struct fc_span record);
/* A node signs what it holds now, and publishes it. */
enum fc_err fc_world_checkpoint(struct fc_world *world, uint32_t at);
/* FC_E_UNKNOWN: the node does not know the certificate that this one follows; nothing changed. */
enum fc_err fc_world_recover(struct fc_world *world, uint32_t owner, uint32_t at);
void fc_world_revoke(struct fc_world *world, uint32_t owner, uint32_t at, fc_version last_valid,
                     enum fc_revocation_mode mode);
/* As the daemon does: the owner signs a first head of an incarnation that it hears of, at its own
 * node. Where it signed one elsewhere that never came, it recovers once more, as its operator is
 * told to. False: it has not heard, or is down. */
bool fc_world_open_incarnation(struct fc_world *world, uint32_t owner);
/* Of the first document that the node holds of the owner; nothing when it holds none. */
void fc_world_takedown(struct fc_world *world, uint32_t owner, uint32_t at);
/* A new charter that replaces one governor and carries all certificates and revocations over. */
void fc_world_rotate(struct fc_world *world, uint32_t at);
/* The same, and then another next to it of the same version, handed in at `other`: rivals. The
 * world goes on under the first. */
void fc_world_rotate_twice(struct fc_world *world, uint32_t at, uint32_t other);
/* Operators settle it: the world's charter counts at this node. */
void fc_world_pin(struct fc_world *world, uint32_t at);
/* The same at each node that is up and sees governance disputed. */
void fc_world_pin_all(struct fc_world *world);
/* Signs a head of `owner` over nothing that exists: its root leads nowhere. Appends the record. */
void fc_world_false_head(struct fc_world *world, uint32_t owner, uint32_t at, struct fc_buf *out);

/* -- what happens to them --------------------------------------------------------------------- */

void fc_world_crash(struct fc_world *world, uint32_t node);
/* While its disk is full, what would add to a node's store fails. */
void fc_world_disk_full(struct fc_world *world, uint32_t node, bool full);
/* It is up, has room, and knows the charter that governors act under. */
bool fc_world_can_govern(const struct fc_world *world, uint32_t node);
/* Bytes that the far end of a link takes for a message of `from`. */
void fc_world_inject(struct fc_world *world, uint32_t from, uint32_t to, struct fc_span message);
/* The next commit of the node fails with this error. */
void fc_world_fail_commit(struct fc_world *world, uint32_t node, enum fc_err err);

/* -- time ------------------------------------------------------------------------------------- */

uint64_t fc_world_now_us(const struct fc_world *world);
/* Calls the observer's alarm at that time. */
void fc_world_alarm(struct fc_world *world, uint64_t at_us, uint64_t tag);

/* Over every line of the trace so far, whether or not it was shown. */
struct fc_hash fc_world_trace_hash(const struct fc_world *world);
/* Adds a line of one's own. */
void fc_world_say(struct fc_world *world, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif
