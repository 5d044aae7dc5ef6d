/* Inside the HTTP server: what its files share. From the bottom up: connection, proxy, reply,
 * limits, request, again, call, loops, link, server; a file calls those before it. */
#ifndef FC_NODE_HTTP_SERVER_INSIDE_H
#define FC_NODE_HTTP_SERVER_INSIDE_H

#include "node/http/limits/address.h"
#include "node/http/limits/daemon_queue.h"
#include "node/http/limits/memory.h"
#include "node/http/limits/rate.h"
#include "node/http/limits/response_cache.h"
#include "node/http/limits/waiters.h"
#include "node/http/limits/watch.h"
#include "node/http/server/access.h"
#include "node/http/server/http.h"
#include "node/http/server/server.h"
#include "node/http/server/site_branding.h"
#include "node/http/syntax/text.h"
#include "node/http/sockets/tls_files.h"
#include "node/http/server/tools.h"
#include "node/http/sockets/worker_threads.h"
#include "node/http/server/write.h"
#include "node/os/call_queue.h"
#include "node/state/access/audit_log.h"
#include "node/state/home/token.h"
#include "node/state/restricted/private_views.h"

enum { FC_HTTP_FIELDS_MAX = 32, FC_HTTP_HEADERS_MAX = 16, FC_HTTP_DELAYED_MAX = 64 };

struct fc_http {
    struct fc_http_setup setup;
    struct fc_http_loops *loops;
    int listening; /* the socket, or -1 */
    struct fc_http_toolbox *toolbox;
    struct fc_response_cache *answers;
    struct fc_http_queue *queue;
    struct fc_http_waiters *waiters;
    struct fc_call_group jobs;
    struct fc_sessions *sessions;
    struct fc_oidc *oidc; /* NULL: there is no identity provider */
    struct fc_hash oidc_settings;
    struct fc_http_rate *rate, *share; /* of requests; of what strangers may leave here */
    struct fc_http_rate *relayed;      /* of requests that make this node ask others */
    bool rate_loopback;                /* holds for clients of this machine as well */

    uint64_t delayed[FC_HTTP_DELAYED_MAX]; /* the client of each delayed call, or 0; atomic */
    char url[FC_HTTP_BASE_BYTES - FC_HTTP_ROOT_BYTES];
    struct fc_tls_files tls;
    bool moved; /* the wanted port was in use */
    struct fc_logo logo;
    bool caught_up; /* atomic: node/http/server/call.c need not look again */
    struct fc_watches *watches;
    struct fc_memory *memory;
    bool replaced;   /* atomic: another server takes the new connections */
    bool stopping;   /* atomic, as the counts below */
    uint64_t active; /* calls */
    uint64_t swept_us;
    uint64_t told_us; /* of a client without TLS; atomic */
    const char *sync; /* atomic; NULL before the daemon has said it */
    bool heads_in_place;
    struct fc_http_stats stats;
};

static inline bool fc_http_is_stopping(const struct fc_http *http)
{
    return __atomic_load_n(&http->stopping, __ATOMIC_ACQUIRE);
}

static inline void fc_http_add(uint64_t *value, uint64_t more)
{
    __atomic_fetch_add(value, more, __ATOMIC_RELAXED);
}

enum fc_http_outcome {
    FC_HTTP_NOTHING, /* the handler has not said anything yet */
    FC_HTTP_REPLY,
    FC_HTTP_QUESTION,
    FC_HTTP_WAITING,
    FC_HTTP_WORKING,
    FC_HTTP_STREAMING,
};

struct fc_http_call {
    struct fc_http *server;
    void *link; /* the library's connection */
    struct fc_http_loop *loop;
    struct fc_watch *watch;
    uint64_t now_ms;
    int fd;               /* the connection's socket */
    uint64_t complete_us; /* when the whole request had arrived */

    /* the request */
    bool started, complete, head;
    bool is_subrequest;         /* node/http/server/subrequest.h */
    enum fc_http_method method; /* 0: one that no route has */
    struct fc_buf uri, decoded, body;
    char root[FC_HTTP_ROOT_BYTES]; /* below which clients have this server; empty: below none */
    struct fc_span authority;      /* of a target that names it, instead of Host */
    struct fc_span path, query;
    const struct fc_http_group *group;
    const struct fc_http_route *route;
    size_t body_bytes_max;
    struct fc_memory_claim claim;
    struct fc_pattern_param params[FC_PATTERN_PARAMS_MAX]; /* values decoded */
    size_t param_count;
    struct fc_pattern_param fields[FC_HTTP_FIELDS_MAX]; /* of the query, both decoded */
    size_t field_count;
    struct fc_api_audience audience;
    struct fc_identity identity;
    bool awaits_keys; /* the access check is repeated once the identity provider's keys are here */
    struct {
        struct fc_hash participant, key;
        struct fc_audit_access access;
        bool signs_in, logged;
    } audit;
    struct fc_http_tools *tools; /* while a handler runs */
    struct fc_replica *replica;
    struct fc_private_snapshot views; /* beside `replica`, if `has_views` */
    bool has_views;
    bool touched_views; /* at any time: the response is for this reader alone */

    /* what the handler decided */
    enum fc_http_outcome outcome;
    fc_http_handler *next; /* after a wait or a job */
    fc_http_then *then;    /* after a question */
    fc_http_node_handler *with_node; /* after a new snapshot */
    struct fc_buf question;
    struct fc_http_queued *queued;
    struct fc_http_waiter waiter;
    struct fc_background_call job;
    void (*work)(void *arg); /* of the job */
    void *work_arg;
    bool has_worked;
    struct fc_arrival_mark after;
    uint64_t wait_ms;
    uint64_t *delay_slot; /* in the server's `delayed`, while the call is delayed */
    uint64_t delayed_s;   /* so far */
    struct fc_http_review *review; /* of fc_http_write; or NULL */
    const struct fc_plan *plan; /* of that review, once it is complete; or NULL */
    void *kept;
    void (*kept_destroy)(void *kept);

    /* the answer */
    unsigned status;
    bool closes; /* the connection with it */
    const char *media_type;
    char *media_copy;
    struct fc_buf answer;
    struct fc_span still; /* bytes that outlive the server, instead */
    struct fc_http_header {
        const char *name;
        char *value;
    } headers[FC_HTTP_HEADERS_MAX];
    size_t header_count;
    char tag[80];          /* the entity's; empty: none */
    bool held;             /* by the client, whatever its If-None-Match says */
    enum fc_coding coding; /* of the answer, once it is finished */
    struct {
        struct fc_hash question;
        bool keeps; /* the answer, for the next who asks the same */
        bool given; /* one that was kept, and is in its coding already */
    } again;
    void (*produce)(struct fc_http_call *call, struct fc_buf *out);
    struct fc_buf chunk; /* of a stream, not sent yet */
    size_t chunk_sent;
    bool stream_waits, stream_ended;
    bool stream_unfinished; /* a download that has not reached its end */
};

/* node/http/server/connection_info.c: what the library knows of a call's connection */
bool fc_http_connection_address(void *link, struct fc_http_address *out);
/* Call when the request line has arrived, to keep the library from parsing cookies. */
void fc_http_connection_hide_cookies(void *link);
/* Whether a header is the placeholder that does this. */
bool fc_http_connection_is_placeholder(const char *name);
/* Whether the client has closed the connection. One that only closes its sending side looks the
 * same, so a request has a second before this is true. From any thread. */
bool fc_http_connection_is_abandoned(const struct fc_http_call *call);
/* Of several headers of that name the last; NULL: there is none. */
const char *fc_http_connection_last(const struct fc_http_call *call, const char *name);

/* node/http/server/proxy.c: what a proxy that is believed says in a header ("X-Forwarded-Proto"),
 * or without that under a name of Forwarded ("proto"). False: nothing. */
bool fc_http_forwarded(const struct fc_http_call *call, const char *header, const char *name,
                       struct fc_span *value);
/* Finds out below which path clients have this server. */
void fc_http_find_root(struct fc_http_call *call);

/* node/http/server/limits.c */
enum fc_err fc_http_limits_start(struct fc_http *http);
/* Counts the request against its client's rate limit. False: the call was answered with 429. */
bool fc_http_check_rate(struct fc_http_call *call);
/* Turns a refusal into a wait of its Retry-After, followed by `retry`, if the limits on delays
 * allow that. `retry` must call fc_http_release. */
void fc_http_delay(struct fc_http_call *call, fc_http_handler *retry);
/* Discards a response, with headers that would not describe the one that replaces it. */
void fc_http_drop_response(struct fc_http_call *call);
/* Sets the claim's caller: the token, on any route, or the IP address if there is no valid one. */
void fc_http_identify_client(struct fc_http_call *call);
/* Reserves memory for `bytes` more of the request's body, or for the response. False: the call was
 * answered with 503. */
bool fc_http_hold(struct fc_http_call *call, enum fc_memory_use use, size_t bytes);
/* Frees the request's body, and wipes it first if the route says that it is secret. */
void fc_http_free_body(struct fc_http_call *call);
/* Frees the request's body and releases all reservations. */
void fc_http_release(struct fc_http_call *call);

/* node/http/server/microhttpd.c: the library's side */
enum fc_err fc_http_link_start(struct fc_http *http, int fd,
                               struct fc_error *fault); /* has `fd` from here on */
void fc_http_link_yield(struct fc_http *http);                      /* takes no more connections */
/* No call sleeps, or ever will again. */
void fc_http_link_end(struct fc_http *http);
void fc_http_link_wake(void *sleeper); /* a call */

/* node/http/server/call.c: finds the route and reads the request; answers the call when that fails.
 */
struct fc_http_call *fc_http_call_create(struct fc_http *server, const char *uri, uint64_t now_ms);
void fc_http_call_destroy(struct fc_http_call *call);
void fc_http_call_route(struct fc_http_call *call, const struct fc_http_group *const *groups,
                        const char *method);
/* Runs a handler; afterwards the outcome is not FC_HTTP_NOTHING. */
void fc_http_call_run(struct fc_http_call *call, fc_http_handler *handler);
/* Runs what was to come after a question. */
void fc_http_call_answered(struct fc_http_call *call);
/* Reserves memory for a finished response, and delays the call instead if it refuses a harvester.
 */
void fc_http_call_check_reply(struct fc_http_call *call);
/* Gives back the view of the replica, and what works on it. */
void fc_http_call_leave(struct fc_http_call *call);

/* node/http/server/respond_from_cache.c: of an answer that is finished, where that was asked for.
 */
void fc_http_again_keep(const struct fc_http_call *call);

/* node/http/server/reply.c: chooses a coding for the answer and sets the headers that follow from
 * it. */
void fc_http_reply_finish(struct fc_http_call *call);

/* Sets call->replica as fc_http_replica does, but does not answer the call on an error. */
enum fc_err fc_http_begin_reading(struct fc_http_call *call);

/* Puts a text in front of what the header Fedcat-Note already says. */
void fc_http_prepend_note(struct fc_http_call *call, struct fc_span text);

#endif
