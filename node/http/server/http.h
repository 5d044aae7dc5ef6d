/* The HTTP server as a group of routes sees it. A group is a file that defines one
 * `const struct fc_http_group` and is listed in node/daemon/loop/http_groups.c; that is all there
 * is to adding routes. What is a protocol's own (Dataspace Protocol, DCAT, a web page) stays in its
 * group.
 *
 * Handlers run on the server's few threads and must not block: they read the replica as of the last
 * commit (fc_http_replica), and what only the daemon can do they ask of it (fc_http_ask) and go on
 * in a function of their own when the answer has come. Every handler, and every such function, ends
 * in exactly one of: a reply, a question, a wait, a job, a stream. */
#ifndef FC_NODE_HTTP_SERVER_HTTP_H
#define FC_NODE_HTTP_SERVER_HTTP_H

#include "node/control/rpc/service.h"
#include "node/state/access/caller.h"
#include "node/state/config/config_sign_in.h"
#include "store/core/replica/replica.h"
#include "store/util/json/json.h"

enum fc_http_method {
    FC_HTTP_GET = 1, /* and HEAD */
    FC_HTTP_POST = 2,
    FC_HTTP_PUT = 4,
    FC_HTTP_DELETE = 8,
};
/* Who may use a route. The server checks this before the handler runs (access.c). */
enum fc_http_access {
    FC_HTTP_READER,    /* whoever may read the catalogue; the route changes nothing */
    FC_HTTP_PUBLISHER, /* of the path's {participant}; without one, of any: see fc_http_may */
    FC_HTTP_GOVERNOR,
    FC_HTTP_APPLICANT,     /* signed in, but not with a publisher's token */
    FC_HTTP_SIGNED_IN,     /* with any role or none */
    FC_HTTP_SIGNED_BODY,   /* anyone: the change carries its own signatures */
    FC_HTTP_OPEN,          /* anyone, always: health checks and signing in */
    FC_HTTP_JOINING,       /* anyone, but without fc_http_may_read only what joining needs */
    FC_HTTP_ADMINISTRATOR, /* of the path's {participant}, over a secure connection */
};
enum {
    FC_HTTP_ACCESS_MASK = 0xf,
    /* The route exists only if one of the named switches of http.sign_in is on. */
    FC_HTTP_IF_OFFERS = 0x10,
    FC_HTTP_IF_APPLY = 0x20,
    FC_HTTP_IF_REVIEW = 0x40,
    FC_HTTP_IF_SIGN_IN = FC_HTTP_IF_OFFERS | FC_HTTP_IF_APPLY | FC_HTTP_IF_REVIEW,
    FC_HTTP_NO_CHANGE = 0x80,    /* not a GET, but changes nothing: left out of the audit log */
    FC_HTTP_MONITORING = 0x8000, /* shows no entry: open while a new node waits for the rules */
    FC_HTTP_SECRET_BODY = 0x100, /* the server wipes its copies of the body */
    FC_HTTP_VIEWS = 0x1000,      /* may show restricted offers: node/http/server/views.h */
};

struct fc_http_call; /* one request and its answer */
typedef void fc_http_handler(struct fc_http_call *call);

struct fc_http_route {
    enum fc_http_method method;
    /* "/v1/participants/{id}/entries/{key}": a name in braces stands for one segment that is not
     * empty, "{rest*}" at the end for what is left, slashes and all, also when nothing is. Of two
     * patterns that fit, the one listed first has the request. */
    const char *pattern;
    fc_http_handler *handle;
    size_t body_bytes_max; /* 0: takes none. A larger one is answered 413 */
    unsigned flags;        /* one enum fc_http_access, and any of the flags after it */
    /* The query parameters of a route that writes, ending with NULL; or NULL for none. The
     * server refuses all others. GET routes and those for FC_HTTP_READER check their own. */
    const char *const *parameters;
};
struct fc_http_group {
    const char *name;
    const struct fc_http_route *routes;
    size_t count;
    /* Has what asks for a page (Accept names text/html) and has no route; NULL: a problem answers.
     * Of several groups that have one, the first counts. */
    const struct fc_http_route *nowhere;
    /* Below this path ("/xfsc/") clients know errors of their protocol's form alone: what the
     * server itself refuses there is a problem with these members as well, sent as application/json
     * but to who names application/problem+json in Accept. NULL: a problem and no more. */
    const char *below;
    void (*fault)(struct fc_json *json, const char *detail);
    bool own_faults; /* they have of a problem no more than its code */
    /* Words a 401 or 403 of the access check in the group's protocol; NULL: a problem. */
    void (*refuse)(struct fc_http_call *call, unsigned status, const char *detail);
    /* The clients are harvesters, which rarely retry, and delete what a list lacks. So a GET that
     * is refused for a few seconds is delayed and run again, and a new node answers 503 until its
     * first sync is complete. */
    bool harvested;
    /* Whether the client of a GET may take this error for an empty last page if it is JSON. It is
     * then sent as plain text, unless Accept names JSON. NULL: never. */
    bool (*misreads)(const struct fc_http_call *call, unsigned status);
};

/* -- the request: spans are valid until the reply ---------------------------------------------- */

bool fc_http_is_head(const struct fc_http_call *call);
/* The path as it was sent, without the query. */
struct fc_span fc_http_path(const struct fc_http_call *call);
/* The query as it was sent, without the "?". */
struct fc_span fc_http_query_string(const struct fc_http_call *call);
/* A named segment, percent-decoded. */
struct fc_span fc_http_param(const struct fc_http_call *call, const char *name);
/* The first value of a query's field, percent-decoded ('+' is a space); false: it is not there. */
bool fc_http_query(const struct fc_http_call *call, const char *name, struct fc_span *value);
/* The value at `index` of a field that may come again and again; false: there are no more. */
bool fc_http_query_at(const struct fc_http_call *call, const char *name, size_t index,
                      struct fc_span *value);
/* NULL when there is no such header. */
const char *fc_http_header(const struct fc_http_call *call, const char *name);
struct fc_span fc_http_body(const struct fc_http_call *call);
/* Where others find this server, without a slash at its end: what every absolute link begins with.
 * That is http.public_url ("https://data.example/catalogue") or, without it, what the client called
 * this server by, as a proxy that is believed says. Returns `out`, cut to fit. */
enum { FC_HTTP_ROOT_BYTES = 200, FC_HTTP_BASE_BYTES = 272 + FC_HTTP_ROOT_BYTES };
char *fc_http_base(const struct fc_http_call *call, char out[FC_HTTP_BASE_BYTES]);
/* The path of that, which links without a host begin with: "/catalogue", or "" where there is none.
 * Without http.public_url it is what a proxy that is believed says in X-Forwarded-Prefix. */
const char *fc_http_root(const struct fc_http_call *call);
/* http.catalogue_url: the catalogue's main page, if the operator named another node's; else "". */
const char *fc_http_catalogue(const struct fc_http_call *call);
/* Who made the request; never NULL. A route that needs no sign-in treats invalid credentials as
 * none. The response to a signed-in caller is private and is not cached. */
const struct fc_caller *fc_http_caller(struct fc_http_call *call);
/* On an FC_HTTP_JOINING route: answers a caller who may not read, as the access check would. */
void fc_http_refuse_reader(struct fc_http_call *call);
/* http.sign_in of the configuration. */
const struct fc_config_sign_in *fc_http_sign_in(const struct fc_http_call *call);
/* Names what the request changes in the audit log, where the path does not. `participant` may be
 * NULL. `key` is an entry's key, of which only the hash is logged, or a hash in hexadecimal, or
 * empty. */
void fc_http_audit(struct fc_http_call *call, const struct fc_hash *participant,
                   struct fc_span key);
/* The same with the hash of a key or a record. */
void fc_http_audit_hash(struct fc_http_call *call, const struct fc_hash *participant,
                        const struct fc_hash *hash);
/* The same with the user whose access the request changes. */
struct fc_audit_access;
void fc_http_audit_access(struct fc_http_call *call, const struct fc_audit_access *access);
/* On a route that needs a sign-in: whether the caller may publish for this participant. */
bool fc_http_may(const struct fc_http_call *call, const struct fc_hash *participant);

/* Takes one of what the client's address may leave at this node: 16 at once, then one an hour. One
 * on this machine may leave any number, unless it is a proxy that says for whom it asks. False: the
 * call has been answered 429. */
bool fc_http_share(struct fc_http_call *call);
/* The same for a request that makes this node ask others. */
enum { FC_HTTP_RELAYED_BURST_MAX = 20, FC_HTTP_RELAYED_PER_MINUTE_MAX = 10 };
bool fc_http_may_relay(struct fc_http_call *call);

/* A query's or segment's value read as a number or hash. False: it does not fit, and the call has
 * been answered 400. An absent query field leaves `*out` as it is. */
bool fc_http_query_uint(struct fc_http_call *call, const char *name, uint64_t max, uint64_t *out);
/* The same of a number that is 1 at least. */
bool fc_http_query_count(struct fc_http_call *call, const char *name, uint64_t max, uint64_t *out);
/* The same of a boolean. */
bool fc_http_query_bool(struct fc_http_call *call, const char *name, bool *out);
/* What every boolean parameter accepts: true or 1, false or 0, in any letter case. For a protocol
 * with its own error form. False: it is none of these, and `*out` is as it was. */
bool fc_http_parse_bool(struct fc_span text, bool *out);
#define FC_HTTP_BOOL_WORDS "true or false (or 1 or 0)"
bool fc_http_param_hash(struct fc_http_call *call, const char *name, struct fc_hash *out);
/* Whether the query has no field but these, the last of which is NULL. False: it has, and the call
 * has been answered 400. */
bool fc_http_query_only(struct fc_http_call *call, const char *const names[]);

/* -- what there is to tell --------------------------------------------------------------------- */

/* The replica at the last commit, the same for the whole of this handler, and gone after it; of
 * replica.h what store/core/replica/reader.h lists. NULL: it cannot be had and the call has been
 * answered. */
struct fc_replica *fc_http_replica(struct fc_http_call *call);
/* The same for a handler that can do without: NULL leaves the call unanswered. */
struct fc_replica *fc_http_replica_if_readable(struct fc_http_call *call);
/* The request's time, Unix milliseconds. */
uint64_t fc_http_now_ms(const struct fc_http_call *call);
/* Whatever the server's owner set at its creation. */
const struct fc_home *fc_http_home(const struct fc_http_call *call);
/* The conditions that the running node has posted (node/state/conditions/board.h); or NULL. */
struct fc_board *fc_http_board(const struct fc_http_call *call);
/* What the header Fedcat-Sync says, such as "in sync"; NULL if the node has not said yet. */
const char *fc_http_sync(const struct fc_http_call *call);
/* Whether the request's time may be put into something that lasts (FC_GATE_TIMESTAMP). */
bool fc_http_trusts_clock(const struct fc_http_call *call);
/* NAME in keys/feed-NAME.key of the node's operator; or NULL. */
const char *fc_http_operator_name(const struct fc_http_call *call);
/* http.witnesses of the configuration. */
char *const *fc_http_witnesses(const struct fc_http_call *call, uint32_t *count);
/* credential_roots (node/formats/vc_jwt/certificate.h); NULL: none are set. */
struct fc_roots;
const struct fc_roots *fc_http_roots(const struct fc_http_call *call);
/* What the groups that speak others' protocols share (node/http/interop/interop.h). */
struct fc_interop;
struct fc_interop *fc_http_interop(const struct fc_http_call *call);
struct fc_scanner; /* node/http/interop/scanner.h */
struct fc_scanner *fc_http_scanner(const struct fc_http_call *call);

struct fc_http_stats; /* node/http/server/server.h */
void fc_http_stats_of(const struct fc_http_call *call, struct fc_http_stats *stats);

/* Hands a request of node/control/rpc/service.h to the daemon. `then` runs with what came of it;
 * `code` is the answer's, FC_E_AGAIN when the daemon is too busy, FC_E_CLOSED when it is stopping;
 * spans are valid until `then` returns. `arguments` is a packed array and is copied. */
typedef void fc_http_then(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                          struct fc_span body);
void fc_http_ask(struct fc_http_call *call, enum fc_verb verb, struct fc_span arguments,
                 fc_http_then *then);
/* Runs `then` with the daemon's last snapshot and this handler's replica, whatever the daemon is
 * at. A daemon that has left none for long is asked for one first, so that a halt shows. */
typedef void fc_http_node_handler(struct fc_http_call *call, const struct fc_service *node);
void fc_http_look(struct fc_http_call *call, fc_http_node_handler *then);
/* The same at once, for a handler that has the replica and can do without. FC_E_AGAIN: there is no
 * recent snapshot. Finish `snapshot` in any case. */
struct fc_snapshot;
enum fc_err fc_http_recent_snapshot(struct fc_http_call *call, struct fc_service *node,
                                    struct fc_snapshot *snapshot);
/* Runs `then` when something arrived after `index` in the arrival log's epoch, when `wait_ms` have
 * passed, or when the server stops, whichever is first. A wait of a second or more takes a place
 * (node/http/limits/waiters.h), and is answered 503 if there is none. If the client has left, the
 * call ends instead of waiting. */
void fc_http_wait(struct fc_http_call *call, struct fc_arrival_mark after, uint64_t wait_ms,
                  fc_http_handler *then);
/* How long a handler works at a time. Then it lets others have their turn, and `then` goes on in a
 * moment. The replica was had. */
enum { FC_HTTP_SLICE_US = 25 * 1000 };
void fc_http_pause(struct fc_http_call *call, fc_http_handler *then);
/* Runs `work` on a job thread with what fc_http_keep holds, and afterwards `then` as a handler.
 * `work` may block, but must not use the call or the replica; the request's spans stay valid. If
 * too many jobs wait, or the client leaves before its turn, neither runs and the call is answered.
 */
void fc_http_work(struct fc_http_call *call, void (*work)(void *kept), fc_http_handler *then);
/* The same for a request to the identity provider, whose delays must not hold up other jobs. */
void fc_http_call_provider(struct fc_http_call *call, void (*work)(void *arg), void *arg,
                           fc_http_handler *then);
/* Each for the identity provider, for signed-in callers and for anonymous ones. */
enum { FC_HTTP_JOB_THREADS = 4, FC_HTTP_JOBS_MAX = 64 /* waiting */ };
bool fc_http_stopping(const struct fc_http_call *call);
/* Something of a handler's own that lives as long as the call; freed with `destroy`, if not NULL.
 */
void fc_http_keep(struct fc_http_call *call, void *kept, void (*destroy)(void *kept));
/* Zeroed memory that fc_http_keep holds. NULL: there is none, and the call is answered. */
void *fc_http_keep_new(struct fc_http_call *call, size_t size, void (*destroy)(void *kept));
void *fc_http_kept(const struct fc_http_call *call);

/* -- the answer -------------------------------------------------------------------------------- */

/* `value` is copied. A Location that is a path is one of this server's and goes below its root. */
void fc_http_set(struct fc_http_call *call, const char *header, const char *value);
/* Takes over what is in `body` and leaves it empty. Compressed on the way when the client takes
 * that and it is worth it. `media_type` must outlive the call. */
void fc_http_reply(struct fc_http_call *call, unsigned status, const char *media_type,
                   struct fc_buf *body);
/* The same for a copy of a media type that is no constant. */
void fc_http_reply_as(struct fc_http_call *call, unsigned status, struct fc_span media_type,
                      struct fc_buf *body);
/* Bytes that outlive the server, as they are: static assets. */
void fc_http_reply_static(struct fc_http_call *call, unsigned status, const char *media_type,
                          struct fc_span body);
/* Prints and destroys `json`. */
void fc_http_reply_json(struct fc_http_call *call, unsigned status, struct fc_json *json);
void fc_http_reply_empty(struct fc_http_call *call, unsigned status);
/* A problem (RFC 9457): title from the status, `code` names it for programs ("MISSING"), the rest
 * is one sentence for people. */
void fc_http_fail(struct fc_http_call *call, unsigned status, const char *code, const char *format,
                  ...) __attribute__((format(printf, 4, 5)));
/* The same for an error of ours, under the status that stands for it. `what` may be NULL. */
void fc_http_fail_err(struct fc_http_call *call, enum fc_err err, const char *what);
unsigned fc_http_status_of(enum fc_err err);
/* There is no search index to ask, for it is being made again: how far that is, and when to come
 * back. */
void fc_http_fail_index(struct fc_http_call *call, struct fc_replica *replica);
/* Only sets its Retry-After, and returns the progress that it is from. */
struct fc_index_progress fc_http_retry_after_index(struct fc_http_call *call,
                                                   struct fc_replica *replica);

/* Sets the ETag, strong, over `tag` (hexadecimal digits, say) and whatever encoding the answer will
 * have. The handler answers 200 either way: of a client that holds that answer it becomes 304, and
 * 412 where the client wants another. */
void fc_http_etag(struct fc_http_call *call, const char *tag);
/* For what is dear to make, after fc_http_etag: true when it is sure already that the client holds
 * it, and then the call has been answered 304, which costs the connection. */
bool fc_http_spared(struct fc_http_call *call);
/* For a GET whose answer is dear to make, has no ETag, and follows from the last commit, the target
 * and Accept-Language alone. True: the call has been answered, with what others were told who asked
 * the same in the last seconds (node/http/limits/response_cache.h). False: the handler goes on, and
 * may be spared that next time. `media_type` is that of its 200; headers are for it to set either
 * way. */
bool fc_http_again(struct fc_http_call *call, const char *media_type);
/* The answer changes at this time of the wall clock, even without a commit. */
void fc_http_again_until(struct fc_http_call *call, uint64_t until_ms);
/* The client holds the answer, as something else than its ETag says: a date. */
void fc_http_held(struct fc_http_call *call);

/* An answer without end. `produce` is called again and again: it appends to `out` what there is to
 * send, or calls fc_http_stream_wait when that is nothing, or fc_http_stream_end. */
void fc_http_stream(struct fc_http_call *call, const char *media_type,
                    void (*produce)(struct fc_http_call *call, struct fc_buf *out));
/* A stream that has an end. If it stops before fc_http_stream_end, because `produce` appends
 * nothing or the server stops, the connection is aborted so that the client sees a failed download.
 */
void fc_http_stream_download(struct fc_http_call *call, const char *media_type,
                             void (*produce)(struct fc_http_call *call, struct fc_buf *out));
void fc_http_stream_wait(struct fc_http_call *call, struct fc_arrival_mark after, uint64_t wait_ms);
void fc_http_stream_end(struct fc_http_call *call);

#endif
