/* What a node knows of itself at one moment. Its spans point into the ledger and the snapshot. */
#ifndef FC_NODE_CONTROL_RPC_NODE_STATUS_H
#define FC_NODE_CONTROL_RPC_NODE_STATUS_H

#include "net/core/core.h"
#include "node/control/rpc/future_heads.h"
#include "node/control/rpc/health.h"

/* A node whose checkpoints are not this node's states. */
enum { FC_STATUS_WITNESSES_MAX = 16 };
struct fc_status_witness {
    struct fc_core_witness about;
    struct fc_span name; /* of its operator */
};
/* A participant hosted here whose certificate ends soon, or has. */
enum { FC_STATUS_ENDINGS_MAX = 16 };
struct fc_status_ending {
    struct fc_hash participant;
    struct fc_span name;
    uint64_t until_ms;
};
struct fc_node_status {
    struct fc_span version;    /* of the program */
    struct fc_hash federation; /* and its charter in force; version 0: none held */
    struct fc_hash charter;
    uint64_t charter_version;
    struct fc_span charter_name;
    bool disputed;
    struct fc_key node_key;
    struct fc_hash operator_id; /* zero: not admitted */
    bool running;
    uint64_t started_ms, now_ms;
    struct fc_digest digest;
    uint64_t participants, contested, missing, records;
    uint64_t newest_ms; /* latest time a participant signed */
    struct fc_core_status core;
    struct fc_clock_standing clock;
    struct fc_held_back held_back;
    struct fc_span store_fault;     /* why the store takes no writes; empty: it does */
    uint32_t unanswered;            /* hosts whose addresses no name server tells, */
    struct fc_span unanswered_host; /* and one of them */
    uint64_t links, handshakes, refused, bytes_in, bytes_out; /* of the transport */
    uint64_t used_bytes, map_bytes, epoch, arrivals;
    struct fc_span audit_name; /* operator of the node last compared with; empty: not known */
    uint32_t witness_count;    /* of those below; others are left out */
    struct fc_status_witness witnesses[FC_STATUS_WITNESSES_MAX];
    bool index_ready;        /* else the search index is to be made again */
    uint64_t indexed;        /* entries in it by now */
    uint64_t certificate_ms; /* until when the operator's is valid; 0: not admitted */
    uint64_t ending_total;   /* of the participants hosted here; the first ones are below */
    uint32_t ending_count;
    struct fc_status_ending endings[FC_STATUS_ENDINGS_MAX];
    struct fc_health health;
    uint64_t new_nodes; /* seen in the name of its operator or of a hosted participant */
};

#endif
