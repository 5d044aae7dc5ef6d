/* The world's inside, for the files that make it up. */
#ifndef FC_SIM_WORLD_PRIV_H
#define FC_SIM_WORLD_PRIV_H

#include "net/core/signing_gate.h"
#include "net/wire/rng.h"
#include "sim/topology/numbers.h"
#include "sim/world/memo.h"
#include "sim/world/world.h"

struct fc_world_queued {
    fc_link link;
    struct fc_buf bytes;
};
struct fc_world_batch { /* all zero is empty */
    struct fc_world_queued *messages;
    uint32_t count, cap;
    uint64_t due_us; /* when it is handled, unless another event comes first */
};

struct fc_world_node {
    struct fc_world *world;
    uint32_t index;
    char name[FC_WORLD_NAME_MAX];
    char country[3];
    char endpoint[FC_WORLD_NAME_MAX + 24]; /* empty: it only dials out */
    uint32_t *contacts;                    /* whom it dials first */
    uint32_t contact_count;
    struct fc_node_protocol protocol;
    struct fc_sign_key feed_key, recovery_key;
    struct fc_key feed_public, recovery_public;
    struct fc_key node_key;
    struct fc_hash participant;
    uint64_t g;         /* of the last certificate that governors gave it */
    uint32_t keys_made; /* feed keys so far */
    uint32_t descriptors_kept; /* made by fc_world_next_descriptor */
    uint16_t opened;    /* the last incarnation that it opened by a recovery */
    fc_version counter; /* the last version signed, beside the key */
    bool was_counter_restored; /* from a snapshot, so it may be behind the feed */

    struct fc_kv *kv; /* the replica's while up, else what survived; NULL: on the disk */
    struct fc_replica *replica;
    struct fc_core *core;
    bool up, described, founder, disk_full;
    bool hosted; /* a participant without a node */
    uint32_t life; /* starts so far */
    uint32_t host; /* the node that publishes a hosted participant's feed */
    uint32_t rollbacks;
    int64_t skew_ms, jump_ms;
    struct fc_gate gate;
    struct fc_gate_memory gate_memory; /* on the disk, so it survives a crash */
    uint64_t gate_due_us;       /* its next update */
    uint64_t checkpoint_due_ms; /* with gates; 0: not planned */
    uint64_t tick_at_us, ticked_us;
    uint32_t idle_ticks; /* in a row at one moment */
    enum fc_err fail_commit;
    struct fc_world_batch batch;
};

struct fc_world_lost_dial {
    struct fc_key key;
    uint32_t life; /* of the node that dialled */
};

/* The charter that the last undisputed rotation replaced. Its version is 0 before the first. */
struct fc_world_retired {
    struct fc_sign_key governors[FC_GOVERNORS_MAX];
    struct fc_charter charter;
    struct fc_hash charter_hash, successor;
};

struct fc_world {
    struct fc_world_config config;
    struct fc_network *network;
    struct fc_rng rng;
    struct fc_world_node **nodes;
    uint32_t node_count, node_cap;
    struct fc_hash_map by_key, by_participant;
    struct fc_world_lost_dial *lost_dials; /* of keys nobody has, by the number of their alarm */
    uint32_t lost_count;
    struct fc_memo memo;
    struct fc_shared *shared; /* between all replicas */
    struct fc_kv *blank;      /* stores in memory begin as clones of it, and share what is alike */
    struct fc_hasher trace;
    bool seeding; /* the stores that all start with are being made */
    struct fc_replica *seeded; /* what the first `seeded_count` nodes start with; or NULL */
    uint32_t seeded_count;

    struct fc_sign_key governors[FC_GOVERNORS_MAX]; /* ascending by public key */
    uint32_t governor_count;
    uint32_t governors_made;
    struct fc_charter charter;
    struct fc_buf charter_record;
    struct fc_hash charter_hash, federation;
    struct fc_hash *chosen; /* among rivals, one each time */
    uint32_t chosen_count;
    struct fc_world_retired retired;
};

#define FC_WORLD_LOST_DIAL (UINT64_C(1) << 63) /* tags of alarms that are the world's own */

/* sim/world/lookup.c */
/* Seeds follow from the world's, a label and numbers. */
void fc_world_derive(const struct fc_world *world, const char *label, uint64_t a, uint64_t b,
                     uint8_t seed[32]);
void fc_world_found(struct fc_world *world);
uint64_t fc_world_wall_ms(const struct fc_world *world, const struct fc_world_node *node);
/* sim/world/step.c */
/* An event, in a transaction of its own or in a batch; what comes of it leaves after the commit. */
void fc_world_step(struct fc_world *world, uint32_t node, struct fc_event event);
/* Work of a node's own users in a transaction, then the core's step. */
enum fc_err fc_world_local(struct fc_world *world, uint32_t at,
                           enum fc_err (*work)(void *ctx, struct fc_replica *replica), void *ctx);
/* Where a node's operator has been admitted, its node's descriptor is published once. */
void fc_world_describe(struct fc_world *world, uint32_t node);

/* sim/world/batch.c */
void fc_world_batch_add(struct fc_world_batch *batch, const struct fc_event *event); /* a message */
/* Steps the core as a daemon does in one transaction: the messages, then `last`, then a tick. */
enum fc_err fc_world_batch_step(const struct fc_world_batch *batch, struct fc_core *core,
                                const struct fc_event *last, struct fc_effects *effects);
void fc_world_batch_finish(struct fc_world_batch *batch);

/* sim/world/catalogue.c: signs the member's entries into a replica with an open transaction */
enum fc_err fc_world_add_entries(struct fc_world *world, struct fc_replica *replica, uint32_t owner,
                                 const struct fc_world_member *member);

/* sim/world/node.c */
void fc_world_node_destroy(struct fc_world_node *node);
/* Sets node->kv, unless it is set. */
enum fc_err fc_world_open_store(const struct fc_world *world, struct fc_world_node *node);
enum fc_err fc_world_copy_store(struct fc_kv *from, struct fc_kv *to); /* into an empty one */
/* What a node starts from: a clone in memory, or a copy on the disk. */
enum fc_err fc_world_give_store(struct fc_world *world, struct fc_world_node *node,
                                struct fc_kv *seeded);

/* sim/world/gate.c */
void fc_world_gate_start(struct fc_world *world, struct fc_world_node *node);
void fc_world_gate_update(struct fc_world *world, struct fc_world_node *node); /* with gates only */
/* Whether the clock has jumped since the gate's last update. */
bool fc_world_has_unseen_jump(const struct fc_world *world, const struct fc_world_node *node);
/* Whether node `at` may sign a head of `owner`, and with which time. FC_E_CLOSED: it is down.
 * FC_E_AGAIN, FC_E_FUTURE. */
enum fc_err fc_world_gate_admit(const struct fc_world *world, uint32_t at, enum fc_gate_work work,
                                uint32_t owner, uint64_t *time_ms);

/* govern.c: appends a signed record. */
void fc_world_sign(struct fc_world *world, enum fc_record_type type, const struct fc_buf *body,
                   const struct fc_sign_key *secrets, uint32_t count, struct fc_buf *out);
void fc_world_certificate(struct fc_world *world, const struct fc_world_node *node,
                          struct fc_buf *record);
void fc_world_descriptor(struct fc_world *world, const struct fc_world_node *node,
                         struct fc_buf *record);

/* trace.c: what happened, into the trace's hash and, where wanted, as a line. */
void fc_trace_event(struct fc_world *world, uint32_t from, uint32_t to, uint32_t what,
                    struct fc_span bytes);
void fc_trace_arrival(struct fc_world *world, uint32_t from, uint32_t to, struct fc_span bytes);
/* A line alone. */
void fc_trace_log(struct fc_world *world, uint32_t node, struct fc_span text);

#endif
