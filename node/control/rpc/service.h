/* What a node does for its own users: the one implementation of every command over an open replica.
 * A running node answers requests that come through its socket; when none runs, a command opens the
 * store and calls the same handler (node/control/cli/client.h).
 *
 * A request is the canonical array [release, verb, arguments], a response [code, text, body];
 * `arguments` is binary that holds a canonical array, and `body` holds JSON or such an array. Their
 * fields stand beside the verbs below. A name in capitals is a structure of node/control/rpc/message.h. Long answers are
 * asked for page by page: nothing is kept between two requests.
 *
 * A node answers only requests of its own release, so verbs and their fields may change freely from
 * one release to the next. The two outer arrays and the framing may not. */
#ifndef FC_NODE_CONTROL_RPC_SERVICE_H
#define FC_NODE_CONTROL_RPC_SERVICE_H

#include "net/core/reachability.h"
#include "net/core/signing_gate.h"
#include "net/transport/transport.h"
#include "node/control/rpc/early_lists.h"
#include "node/state/home/author.h"
#include "store/core/replica/replica.h"
#include "store/util/json/json.h"

/* What the node answers, and what a command prints, whichever of them is newer. */
#define FC_OTHER_RELEASE                                                                           \
    "the running node and this command are of different releases: restart the node"

/* The member of a JSON answer with what only the command needs. --json leaves it out. */
#define FC_ANSWER_DETAILS "details"

enum { FC_SERVICE_PAGE_BYTES = 512 * 1024 };
enum {
    /* Before the arguments come the array's header, the release with its header, and the verb. */
    FC_REQUEST_PREFIX_BYTES = 1 + 1 + (sizeof FEDCAT_VERSION - 1) + 1,
    /* A batch of documents with their frames' overhead, and room. */
    FC_REQUEST_BYTES_MAX = 8 * 1024 * 1024,
    FC_RESPONSE_BYTES_MAX = 8 * 1024 * 1024,
    /* Of a whole body. A page of hits is as large as in the API, whatever its documents hold. */
    FC_RESPONSE_BODY_BYTES_MAX = 1024 * 1024 * 1024,
};

/* clang-format off */
/*  verb, its handler and number, whether it writes; arguments -> body */

/* These only read, and answer with a JSON object. */
#define FC_JSON_VERBS(X)                                                                           \
    X(HELLO, hello, 31, false)                  /* [] -> no body; shows that the releases are      \
                                                   equal */                                        \
    X(STATUS, status, 1, false)                 /* [] */                                           \
    X(PEERS, peers, 2, false)                   /* [] */                                           \
    X(HUBS, hubs, 30, false)                    /* [] */                                           \
    X(SNAPSHOT, snapshot, 13, false)            /* [] -> no body; renews the status for other      \
                                                   threads */                                      \
    X(TRANSFER, transfer, 43, false)            /* [] */                                           \
    X(BOOTSTRAP_REPORT, bootstrap_report, 29, false) /* [] */                                      \
    X(BOOTSTRAP, bootstrap, 15, false)          /* [] -> a bootstrap file */                       \
    X(PORTS, ports, 46, false)                  /* [] */                                           \
    X(CONDITIONS, conditions, 44, false)        /* [] */                                           \
    X(GOVERNANCE, governance, 78, false)        /* [] */                                           \
    X(KEY_PROBLEMS, key_problems, 41, false)    /* [] */                                           \
    X(KEY_GAPS, key_gaps, 88, false)            /* [] */                                           \
    X(STALE_GROUPS, stale_groups, 86, false)    /* [] */                                           \
    X(VIEWS, views, 91, false)                  /* [] */                                           \
    X(DIGEST, digest, 3, false)                 /* [] */                                           \
    X(SIGNING, signing, 95, false)              /* [whether to open the gate] */                   \
    X(SEARCH, search, 24, false)                /* as fc_search_arguments_pack */                  \
    X(NEWS, news, 28, false)                    /* [query, cursor or "" for now] -> new matches    \
                                                   */                                              \
    X(REINDEX, reindex, 25, false)              /* []; a running node only begins */               \
    X(INDEX_RENEWAL, index_renewal, 27, false)  /* [] */                                           \
    X(PENDING_OFFERS, pending_offers, 73, false) /* [] */                                          \
    X(SCRUB, scrub, 50, false)                  /* [ticket, or 0 to begin a pass] */               \
    X(BLOCKS, blocks, 60, false)                /* [participant or nil, hosted only, skip] */      \
    X(LIFTED, lifted, 100, false)               /* [participant, H(key)] */                        \
    X(STRAY_COUNT, stray_count, 66, false)      /* [participant] */                                \
    X(DECISION, decision, 79, false)            /* [hash of a record] */                           \
    X(RULESET, ruleset, 64, false)              /* [] */                                           \
    X(VERDICT, verdict, 70, false)              /* [participant, H(key)] */                        \
    X(VIOLATIONS, violations, 71, false)        /* [participant or nil, source, rows] */           \
    X(LABELS, labels, 75, false)                /* [participant, only problems, view, position]    \
                                                   */                                              \
    X(LABEL_ALERTS, label_alerts, 76, false)    /* [remaining participants or "", position] */     \
    X(ROW_HOLDERS, row_holders, 98, false)      /* [[[name, website, number...]...]] */            \
    X(LINKED_DIGEST, linked_digest, 99, false)  /* [participant, H(key)] */                        \
    X(GROUPS, groups, 84, false)                /* [participant] */                                \
    X(GROUP, group, 85, false)                  /* [participant, name] */                          \
    X(COMPARE, compare, 47, false)              /* [node key] -> no body */                        \
    X(SURVEY, survey, 48, false)                /* [afresh] */                                     \
    X(BRANCH, branch, 96, false)                /* [node key, participant, afresh] */              \
    X(OFFERED, offered, 102, false)             /* [participant] */

/* These read records, entries and copies, from which commands sign, prove and plan changes. */
#define FC_RECORD_VERBS(X)                                                                         \
    X(PARTICIPANTS, participants, 4, false)     /* [after id or nil, max] -> [[PARTICIPANT...],    \
                                                   more] */                                        \
    X(PARTICIPANT, participant, 5, false)       /* [id] -> PARTICIPANT */                          \
    X(BY_FEED_KEY, by_feed_key, 6, false)       /* [feed key] -> PARTICIPANT */                    \
    X(LIST, list, 7, false)                     /* [participant, after H(key) or nil, max] and     \
                                                   maybe a FILTER -> [[ENTRY...], more] */         \
    X(FIND, find, 8, false)                     /* [participant or nil, key] -> [ENTRY...] of      \
                                                   every feed */                                   \
    X(CONTENT, content, 9, false)               /* [participant, H(key)] -> [content] */           \
    X(HISTORY, history, 10, false)              /* [participant, below, max] -> [[[head record,    \
                                                   ops]...], more] */                              \
    X(PROVE, prove, 11, false)                  /* [participant, key] -> [proof] */                \
    X(RECORDS, records, 12, false)              /* [after index, max, type mask] -> [[[index,      \
                                                   type, record]...], more] */                     \
    X(CHARTER, charter, 14, false)              /* [version, 0: in force] -> [record, disputed]    \
                                                   */                                              \
    X(COPY, copy, 26, false)                    /* [] -> of a running node, the store as           \
                                                   fc_kv_copy writes it: no array but bytes, in    \
                                                   as many responses as it takes; the last has     \
                                                   none */                                         \
    X(COVERED, covered, 61, false)              /* [participant, H(key), its parts instead, after  \
                                                   or nil] -> [[ENTRY...], more] */                \
    X(STRAYS, strays, 65, false)                /* [participant, cursor or nil, max] ->            \
                                                   [[[ENTRY...], more], cursor] */                 \
    X(PIECE, piece, 62, false)                  /* [hash] -> [piece of a section of the rules] */  \
    X(ISSUERS, issuers, 72, false)              /* [] -> [state, the issuers that count, written   \
                                                   as a section] */                                \
    X(MIRRORS, mirrors, 97, false)              /* [] -> [the mirrors that count, as a section]    \
                                                   */                                              \
    X(EXTRAS, extras, 74, false)                /* [participant, H(key)] -> [supplement,           \
                                                   attestations, provenance, is assembled] */      \
    X(LABEL_LOSSES, label_losses, 77, false)    /* [participant, [CHANGE...]] -> [0 if none of     \
                                                   its offers is attested, LOSSES] */              \
    X(OWN_OFFERS, own_offers, 82, false)        /* as LIST -> [[OWN_OFFER...], more] */            \
    X(OWN_OFFER, own_offer, 83, false)          /* [participant, H(real key)] -> OWN_OFFER */      \
    X(OWN_ENTRIES, own_entries, 105, false)     /* [participant, H(real key)..., with documents]   \
                                                   -> [[OWN_OFFER or nil...], more] */             \
    X(LOOKUP, lookup, 106, false)               /* [participant, enum fc_lookup_field, sorted      \
                                                   values, from] -> [H(key)..., next from or 0]    \
                                                   */                                              \
    X(OWN_EXPORT, own_export, 89, false)        /* [participant, after or nil] -> [NDJSON, count,  \
                                                   failed, a problem, last or nil at the end] */   \
    X(AS_READER, as_reader, 90, false)          /* [participant, verb, arguments] -> as SEARCH,    \
                                                   LIST, FIND, CONTENT, EXTRAS or VERDICT, with    \
                                                   the offers that its reading keys open; as       \
                                                   LABELS, with only those */                      \
    X(ENCRYPTED_KEYS, encrypted_keys, 92, false) /* [participant, H(real key)...] -> [the H(key)   \
                                                    that each has as a restricted offer...] */     \
    X(KEPT_LIST, kept_list, 104, false)         /* [index] -> [a status list that the node         \
                                                   keeps]; FC_E_MISSING after the last */

#define FC_WRITING_VERBS(X)                                                                        \
    X(SUBMIT_RECORD, submit_record, 16, true)   /* [record] -> [hash, type] */                     \
    X(SUBMIT_DELTA, submit_delta, 17, true)     /* [delta, [CONTENT...]] -> [version, whether it   \
                                                   waits for a later one] */                       \
    X(SUBMIT_PART, submit_part, 107, true)      /* [participant, upload id, part] -> [the feed's   \
                                                   version, bytes received of the part's] */       \
    X(AUTHOR, author, 18, true)                 /* as fc_write_pack -> [version, ops] */           \
    X(PREPARE, prepare, 19, true)               /* the same -> [head body, ops, [CONTENT...], how  \
                                                   many ops the node added] */                     \
    X(TAKEDOWN_LOCAL, takedown_local, 20, true) /* [participant, H(key), reason, on] -> [] */      \
    X(PIN, pin, 21, true)                       /* [charter hash, whether to pin it when it        \
                                                   arrives] -> [] */                               \
    X(VERIFY, verify, 22, true)                 /* [repair] -> [[[text, participant, H(key),       \
                                                   repaired]...], n] */                            \
    X(REPAIR_PART, repair_part, 23, true)       /* [part, participant or zero] -> as VERIFY        \
                                                   (store/maintenance/repair_steps.h) */           \
    X(KEEP_PIECE, keep_piece, 63, true)         /* [piece] -> [] */                                \
    X(PREPARE_SKIP, prepare_skip, 103, true)    /* [participant, its held head's hash, version in  \
                                                   its counter] -> [head body, ops] */

#define FC_VERB_TABLE(X) FC_JSON_VERBS(X) FC_RECORD_VERBS(X) FC_WRITING_VERBS(X)
/* clang-format on */

enum { FC_ROW_HOLDERS_MAX = 200 }; /* rows in one request */

enum fc_verb {
#define FC_VERB_ENUM(name, handler, number, writes) FC_VERB_##name = number,
    FC_VERB_TABLE(FC_VERB_ENUM)
#undef FC_VERB_ENUM
};
/* "status"...; NULL for a number that is none. */
const char *fc_verb_name(enum fc_verb verb);
bool fc_verb_writes(enum fc_verb verb); /* of a verb that has a name */

/* The text of a write that failed after it was signed. The argument is the cause. */
#define FC_OUTCOME_UNKNOWN                                                                         \
    "the outcome is unknown: a signed change could not be stored (%s) and may be published "       \
    "later; it is safe to try again"

struct fc_signed_change {
    fc_version version;
    uint32_t ops; /* as reported: without those that the node added */
};

struct fc_service {
    struct fc_replica *replica;           /* borrowed, as all of these */
    const struct fc_home *home;           /* whose unsealed feed keys AUTHOR may use */
    struct fc_author_places *key_places;  /* where those were found; or NULL */
    struct fc_group_checks *group_checks; /* whose groups are up to date; or NULL */
    struct fc_key node_key;
    struct fc_hash operator_id;     /* zero before it is admitted */
    struct fc_core *core;           /* NULL: the node does not run */
    struct fc_transport *transport; /* NULL: the node does not run */
    /* Instead of both where others than the loop answer (node/control/rpc/status_snapshot.h). */
    const struct fc_snapshot *snapshot;
    const char *const *announced; /* this node's endpoints as others dial them */
    uint32_t announced_count;
    const char *http_url; /* where it answers HTTP; or NULL */
    uint64_t started_ms;        /* 0: does not run */
    struct fc_clock_standing clock; /* as of late */
    struct fc_gate gate;        /* ask it through node/control/rpc/signing.h */
    enum fc_reachable reachable;
    enum fc_err store_fault;    /* why the store takes no writes just now; FC_OK: it does */
    enum fc_err index_fault;    /* why the search index cannot be built; FC_OK: it can */
    uint64_t new_nodes;         /* seen in the name of its operator or of a hosted participant */
    uint64_t settle_after_ms;   /* until it pins an undisputed charter; 0: never, or it is stopped */
    struct fc_early_lists early_lists; /* whoever answers requests that write finishes them */
    bool expects_peers;         /* it knows of other nodes that run, or have run */
    bool is_assembling;         /* see fc_offer_worker_is_complete */
    bool is_catching_up;        /* a command has started it, and will stop it again */
    bool changed;               /* set by a handler that took something in */
    bool has_spent_uploads;     /* set by a handler that applied one, until they are swept */
    /* What the request at hand has signed, or zero: a second attempt must only store it. */
    struct fc_signed_change signed_change;
    void (*progress)(void *ctx, uint64_t done, uint64_t total); /* of a verify; or NULL */
    void *progress_ctx;
    /* Describes the bootstrap peers and seeds; NULL unless the event loop answers. */
    void (*bootstrap_report)(const void *ctx, struct fc_json *json, const char *key);
    const void *bootstrap_ctx;
    /* Starts or polls a background pass; FC_E_AGAIN until it is done. NULL unless the node runs. */
    enum fc_err (*scrub)(void *ctx, uint64_t *ticket);
    void *scrub_ctx;
    struct fc_snapshots *snapshots; /* where other threads find its status; NULL: it is stopped */
    struct fc_private_views *private_views; /* node/state/restricted/private_views.h; or NULL */
    struct fc_board *board;                 /* node/state/conditions/board.h; NULL: the node is stopped */
};

/* Writes a request around packed arguments. Appends. */
void fc_service_request(enum fc_verb verb, struct fc_span arguments, struct fc_buf *out);
/* FC_E_FORMAT; FC_E_DENIED if the request does not name this release. */
enum fc_err fc_service_parse(struct fc_span request, enum fc_verb *verb,
                             struct fc_span *arguments);
void fc_service_response(enum fc_err code, const char *text, struct fc_span body,
                         struct fc_buf *out);
/* The code of a response and what came with it. FC_E_FORMAT when it is none. */
enum fc_err fc_service_read(struct fc_span response, enum fc_err *code,
                            struct fc_span *text, struct fc_span *body);

/* Answers one request: appends a response, also for an error. What writes has a transaction of its
 * own, tried again when the map had to grow. Two AUTHOR requests never share one: a counter keeps
 * one delta, so the one before must be durable. Returned is FC_OK, or the store error after which
 * the transaction was aborted. */
enum fc_err fc_service_run(struct fc_service *service, struct fc_span request,
                           uint64_t now_ms, struct fc_buf *response);
/* The same for the node's own tasks. It frees `arguments`; `*code` is that of the response. */
enum fc_err fc_service_call(struct fc_service *service, enum fc_verb verb,
                            struct fc_buf *arguments, uint64_t now_ms,
                            enum fc_err *code);
/* Begins a write transaction with room to grow. */
enum fc_err fc_service_begin(struct fc_replica *replica, uint64_t room_bytes);
/* Commits it if `err` is FC_OK; otherwise aborts it and returns `err`. */
enum fc_err fc_service_end(struct fc_replica *replica, enum fc_err err);
/* Ends a request that writes. After a store error, replaces the response from `start` on with one
 * that says whether the change may still take effect. fc_service_run calls this itself. */
void fc_service_conclude(struct fc_service *service, enum fc_verb verb, enum fc_err err,
                         size_t start, struct fc_buf *response);
/* Answers a request that writes nothing over a reader's replica, on that reader's thread; or one
 * that writes, in the transaction that the caller has begun and will commit. */
enum fc_err fc_service_look(struct fc_service *service, struct fc_span request,
                            uint64_t now_ms, struct fc_buf *response);

/* As the version in CHARTER, asks for the latest undisputed charter, even if it is not in force here
 * yet. A new node gets the charters from `join`, but their carry lists only once it is admitted. */
#define FC_CHARTER_LATEST UINT64_MAX

#endif
