/* Per-client rate and memory limits, and the server's counters. The functions are declared in
 * inside.h, http.h and server.h.
 *
 * The server has three rate limiters, each with a token bucket per client:
 * - `rate` counts all requests;
 * - `relayed` counts those that make this node ask other nodes;
 * - `share` counts submissions, which store something here, such as an application.
 *
 * Large request and response bodies are charged to a memory budget. `call->claim` records how much
 * a call has reserved, and for which client.
 *
 * Harvesters rarely retry. So when one of their requests is refused for a few seconds, the server
 * may delay it instead: it discards the refusal, waits, and runs the request again. Each delayed
 * call occupies a slot in the server's `delayed` array, which holds a hash of the client's
 * address. */
#include <stdlib.h>

#include "node/http/server/inside.h"
#include "node/os/clock.h"
#include "store/util/os/entropy.h"

enum {
    SUBMISSION_BURST = 16,
    SUBMISSION_PERIOD_S = 3600,
    RATE_IPV6_PREFIX_BYTES = 8,   /* all addresses of a /64 network count as one client */
    STRICT_IPV6_PREFIX_BYTES = 6, /* for `share` and `relayed`, a whole /48 does */
    /* Smaller bodies are never refused; the limit on connections bounds their sum. */
    SMALL_BYTES_MAX = 16 * 1024,
    DELAYED_PER_CLIENT_MAX = 8,
    DELAY_SECONDS_MAX = 8,
};

enum fc_err fc_http_limits_start(struct fc_http *http)
{
    const struct fc_config_http *config = http->setup.config;
    uint64_t count = config->rate_per_second ? config->rate_per_second : FC_HTTP_RATE_DEFAULT;
    struct fc_http_rate_setup rate = {.count = count, .period_s = 1, .burst = 2 * count};
    struct fc_http_rate_setup share = {
        .count = 1, .period_s = SUBMISSION_PERIOD_S, .burst = SUBMISSION_BURST};
    struct fc_http_rate_setup relayed = {.count = FC_HTTP_RELAYED_PER_MINUTE_MAX,
                                         .period_s = 60,
                                         .burst = FC_HTTP_RELAYED_BURST_MAX};

    enum fc_err err = fc_entropy_fill(&rate.seed, sizeof rate.seed);
    /* Clients on this machine are limited only if the operator has set a rate. */
    http->rate_loopback = config->rate_per_second > 0;
    share.seed = relayed.seed = rate.seed;
    if (err == FC_OK)
        err = fc_http_rate_create(&relayed, &http->relayed);
    if (err == FC_OK)
        err = fc_http_rate_create(&rate, &http->rate);
    if (err == FC_OK)
        err = fc_memory_create(&http->memory);
    if (err != FC_OK)
        return err;
    return fc_http_rate_create(&share, &http->share);
}

/* Applies the limit on all requests. Returns false if it has answered the call with 429. */
bool fc_http_check_rate(struct fc_http_call *call)
{
    struct fc_http *http = call->server;
    struct fc_http_address address;
    if (!fc_http_connection_address(call->link, &address) ||
        (address.loopback && !http->rate_loopback) ||
        fc_http_rate_take(http->rate, fc_http_address_network(&address, RATE_IPV6_PREFIX_BYTES),
                          fc_clock_mono_us())) {
        return true;
    }
    if (call->delayed_s == 0) /* count a delayed request only once */
        fc_http_add(&http->stats.throttled, 1);
    fc_http_set(call, "Retry-After", "1");
    fc_http_fail(call, 429, "RATE", "Rate limit exceeded: too many requests from this IP address.");
    return false;
}

/* Takes a token from the client's bucket, and returns false if it is empty. Behind a proxy, the
 * client's IP address is the last value that the proxy added. Direct local clients have no
 * limit. */
static bool take_client_token(struct fc_http_call *call, struct fc_http_rate *rate)
{
    struct fc_http *http = call->server;
    struct fc_http_address address;
    struct fc_span client;
    if (!fc_http_connection_address(call->link, &address))
        return true;
    const bool is_forwarded = fc_http_forwarded(call, "X-Forwarded-For", "for", &client) &&
                              fc_http_address_forwarded(client, &address);
    if (!is_forwarded && address.loopback)
        return true;
    if (fc_http_rate_take(rate, fc_http_address_network(&address, STRICT_IPV6_PREFIX_BYTES),
                          fc_clock_mono_us())) {
        return true;
    }
    fc_http_add(&http->stats.throttled, 1);
    return false;
}

bool fc_http_may_relay(struct fc_http_call *call)
{
    if (take_client_token(call, call->server->relayed))
        return true;
    fc_http_set(call, "Retry-After", "60");
    fc_http_fail(call, 429, "RATE",
                 "Rate limit exceeded: this node asks other nodes %d times for one IP address, "
                 "then %d times a minute.",
                 FC_HTTP_RELAYED_BURST_MAX, FC_HTTP_RELAYED_PER_MINUTE_MAX);
    return false;
}

/* Applies the limit on submissions. Returns false if it has answered the call with 429. */
bool fc_http_share(struct fc_http_call *call)
{
    if (take_client_token(call, call->server->share))
        return true;
    fc_http_set(call, "Retry-After", "3600");
    fc_http_fail(call, 429, "SHARE",
                 "Rate limit exceeded: this node accepts %d such requests from one IP address, "
                 "then one per hour.",
                 SUBMISSION_BURST);
    return false;
}

/* Hashes the client's IP address. Behind a trusted proxy, that is the forwarded address. */
static struct fc_hash hash_client_address(const struct fc_http_call *call)
{
    struct fc_http_address address = {.six = false}, forwarded;
    struct fc_span client;
    if (fc_http_connection_address(call->link, &address) &&
        fc_http_forwarded(call, "X-Forwarded-For", "for", &client) &&
        fc_http_address_forwarded(client, &forwarded)) {
        address = forwarded;
    }
    return fc_hash("fedcat.by-ip", fc_http_address_network(&address, RATE_IPV6_PREFIX_BYTES));
}

/* Decides whose share of the memory budget the call uses: that of the authenticated caller, or else
 * that of the IP address. This cannot change while the call has a reservation. */
void fc_http_identify_client(struct fc_http_call *call)
{
    if (call->claim.account)
        return;
    struct fc_span bearer = fc_bearer(fc_http_header(call, "Authorization"));
    /* A bearer token is checked now. A session counts only if it has been checked already. */
    const struct fc_caller *caller = bearer.len > 0 ? fc_http_caller(call) : &call->identity.caller;
    call->claim.anonymous = caller->method == FC_CALLER_ANONYMOUS;
    call->claim.caller = call->claim.anonymous ? hash_client_address(call) : caller->id;
}

void fc_http_drop_response(struct fc_http_call *call)
{
    while (call->header_count > 0)
        free(call->headers[--call->header_count].value);
    fc_buf_finish(&call->answer);
    call->status = 0;
    call->again.given = false; /* the response no longer comes from the cache */
}

/* Charges memory to the client's budget. `bytes` is the size of a response or, with
 * FC_MEMORY_REQUEST, of the next piece of the request's body. A body costs nothing up to
 * SMALL_BYTES_MAX. Once it outgrows that, its earlier pieces are charged too. Returns false if it
 * has answered the call with 503. */
bool fc_http_hold(struct fc_http_call *call, enum fc_memory_use use, size_t bytes)
{
    struct fc_memory_limit limit;
    size_t size = bytes + (use == FC_MEMORY_REQUEST ? call->body.len : 0);
    if (size <= SMALL_BYTES_MAX)
        return true;

    fc_http_identify_client(call);
    /* `usage.requests` is the number of bytes already reserved for the request's body. */
    size_t unreserved = size - (use == FC_MEMORY_REQUEST ? call->claim.usage.requests : 0);
    enum fc_err err =
        fc_memory_reserve(call->server->memory, &call->claim, use, unreserved, &limit);
    if (err == FC_OK)
        return true;

    fc_http_release(call);
    fc_http_drop_response(call);
    fc_http_set(call, "Retry-After", "5");
    if (err == FC_E_BOUND) {
        fc_http_fail(call, 503, "MEMORY",
                     "The memory limit of %zu MiB for %s is reached; try again when those in "
                     "progress have finished.",
                     limit.bytes >> 20, limit.name);
    } else {
        fc_http_fail(call, 503, "MEMORY", "This node is out of memory; try again later.");
    }
    return false;
}

void fc_http_free_body(struct fc_http_call *call)
{
    if (call->body.len > 0 && call->route && (call->route->flags & FC_HTTP_SECRET_BODY))
        fc_wipe(call->body.data, call->body.len);
    fc_buf_finish(&call->body);
}

/* Frees the request's body, and gives back the call's memory reservation and delay slot. */
void fc_http_release(struct fc_http_call *call)
{
    fc_http_free_body(call);
    fc_memory_release(call->server->memory, &call->claim);
    if (call->delay_slot)
        __atomic_store_n(call->delay_slot, 0, __ATOMIC_SEQ_CST);
    call->delay_slot = nullptr;
}

static uint64_t load_atomic(const uint64_t *value)
{
    return __atomic_load_n(value, __ATOMIC_SEQ_CST);
}

/* Claims a free slot in the server's `delayed` array. Returns false if there is none, or if the
 * client has too many. The slot is claimed first and given back if it exceeds the client's limit.
 * If the slots were counted first, two threads could pass the check together. */
static bool take_delay_slot(struct fc_http_call *call)
{
    uint64_t *slots = call->server->delayed;
    uint64_t client = fc_get_be64(hash_client_address(call).b) | 1; /* 0 marks a free slot */
    unsigned client_slots = 0;
    for (size_t i = 0; i < FC_HTTP_DELAYED_MAX && !call->delay_slot; i++) {
        if (__atomic_compare_exchange_n(&slots[i], &(uint64_t){}, client, false, __ATOMIC_SEQ_CST,
                                        __ATOMIC_SEQ_CST)) {
            call->delay_slot = &slots[i];
        }
    }

    for (size_t i = 0; i < FC_HTTP_DELAYED_MAX; i++)
        if (load_atomic(&slots[i]) == client)
            client_slots++;
    if (client_slots > DELAYED_PER_CLIENT_MAX)
        fc_http_release(call);
    return call->delay_slot != nullptr;
}

/* Replaces a refusal with a wait for its Retry-After time, after which `retry` runs. The refusal
 * stands if the total delay would be too long, or if no slot is free. */
void fc_http_delay(struct fc_http_call *call, fc_http_handler *retry)
{
    uint64_t wait_s = 1;
    for (size_t i = 0; i < call->header_count; i++)
        if (strcmp(call->headers[i].name, "Retry-After") == 0)
            wait_s = strtoull(call->headers[i].value, nullptr, 10);
    if (call->delayed_s + wait_s > DELAY_SECONDS_MAX || fc_http_begin_reading(call) != FC_OK ||
        !take_delay_slot(call)) {
        return;
    }

    /* A wait normally also ends when the replica's log of arrivals passes a given position. This
     * one must last its full time, so it gets a position that is never reached. */
    struct fc_arrival_mark never = fc_replica_arrival_mark(call->replica);
    never.index = UINT64_MAX;
    call->delayed_s += wait_s;
    fc_http_drop_response(call);
    fc_http_keep(call, nullptr, nullptr); /* discards the handler's state */
    fc_http_wait(call, never, wait_s * 1000, retry);
}

void fc_http_stats_of(const struct fc_http_call *call, struct fc_http_stats *stats)
{
    fc_http_get_stats(call->server, stats);
}

void fc_http_get_stats(struct fc_http *http, struct fc_http_stats *stats)
{
    for (size_t i = 0; i < sizeof stats->answers / sizeof stats->answers[0]; i++)
        stats->answers[i] = load_atomic(&http->stats.answers[i]);
    stats->connections = load_atomic(&http->stats.connections);
    stats->asked = load_atomic(&http->stats.asked);
    stats->throttled = load_atomic(&http->stats.throttled);
    stats->bytes_out = load_atomic(&http->stats.bytes_out);
    stats->tls_end_ms = http->stats.tls_end_ms;
    stats->waiting = fc_http_waiters_count(http->waiters);
}
