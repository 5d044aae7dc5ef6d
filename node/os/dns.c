#include "node/os/dns.h"

#include <arpa/inet.h>
#include <arpa/nameser.h>
#include <netdb.h>
#include <resolv.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "node/os/call_queue.h"

enum { CNAME_HOPS = 8, TIMEOUT_SECONDS = 3, ATTEMPTS = 2 };

struct fc_dns_lookup {
    struct fc_background_call call;
    struct fc_dns_query query;
    struct fc_dns_answer answer;
    /* Set by the background thread once `answer` is complete. */
    atomic_bool done;
    atomic_int references; /* the caller and the thread; the last one frees it */
    uint8_t packet[NS_MAXMSG];
};

/* Makes the resolver ask only the query's server. glibc keeps IPv4 servers in `nsaddr_list`. An
 * item with the family 0 there refers to the IPv6 server in `_u._ext.nsaddrs`. That address is on
 * the heap, and res_nclose frees it. */
static bool use_server(res_state resolver, const struct fc_dns_query *query)
{
    struct sockaddr_in v4 = {.sin_family = AF_INET, .sin_port = htons(query->port)};
    struct sockaddr_in6 v6 = {.sin6_family = AF_INET6, .sin6_port = htons(query->port)};
    for (int i = 0; i < resolver->nscount; i++) {
        free(resolver->_u._ext.nsaddrs[i]);
        resolver->_u._ext.nsaddrs[i] = nullptr;
    }
    resolver->nscount = 1;
    resolver->retrans = TIMEOUT_SECONDS;
    resolver->retry = ATTEMPTS;
    if (inet_pton(AF_INET, query->server, &v4.sin_addr) == 1) {
        resolver->nsaddr_list[0] = v4;
        return true;
    }
    struct sockaddr_in6 *copy = malloc(sizeof *copy);
    if (!copy || inet_pton(AF_INET6, query->server, &v6.sin6_addr) != 1) {
        free(copy);
        return false;
    }
    *copy = v6;
    resolver->nsaddr_list[0].sin_family = 0;
    resolver->_u._ext.nsaddrs[0] = copy;
    return true;
}

/* Appends a TXT record's text and a NUL, or nothing if it is malformed or contains a NUL. Its data
 * is a sequence of strings, each after its length (RFC 1035, 3.3.14). */
static void append_text(struct fc_buf *texts, const uint8_t *data, size_t len)
{
    size_t start = texts->len;
    for (size_t at = 0; at < len; at += 1u + data[at]) {
        if (data[at] >= len - at || memchr(data + at + 1, 0, data[at])) {
            texts->len = start;
            return;
        }
        fc_buf_append(texts, data + at + 1, data[at]);
    }
    fc_buf_append(texts, "", 1);
}

/* Collects the TXT records, and sets `alias` to the target of the last CNAME, if any. */
static enum fc_dns_result read_packet(struct fc_dns_lookup *lookup, int len, char *alias)
{
    struct fc_dns_answer *answer = &lookup->answer;
    enum fc_dns_result result = FC_DNS_NO_RECORDS;
    ns_msg message;
    if (len > (int)sizeof lookup->packet || ns_initparse(lookup->packet, len, &message) != 0)
        return FC_DNS_FAILED;
    for (int i = 0; i < ns_msg_count(message, ns_s_an); i++) {
        ns_rr record;
        if (ns_parserr(&message, ns_s_an, i, &record) != 0)
            return FC_DNS_FAILED;
        if (ns_rr_ttl(record) < answer->ttl_seconds)
            answer->ttl_seconds = ns_rr_ttl(record);
        if (ns_rr_type(record) == ns_t_txt) {
            append_text(&answer->texts, ns_rr_rdata(record), ns_rr_rdlen(record));
            result = FC_DNS_FOUND;
        } else if (ns_rr_type(record) == ns_t_cname &&
                   dn_expand(ns_msg_base(message), ns_msg_end(message), ns_rr_rdata(record), alias,
                             NS_MAXDNAME) < 0) {
            return FC_DNS_FAILED;
        }
    }
    return fc_buf_check(&answer->texts) == FC_OK ? result : FC_DNS_FAILED;
}

/* A recursive server follows CNAMEs itself; an authoritative one may return just the CNAME. */
static enum fc_dns_result resolve(struct fc_dns_lookup *lookup, res_state resolver)
{
    char name[NS_MAXDNAME];
    memcpy(name, lookup->query.name, sizeof lookup->query.name);
    for (int hop = 0; hop < CNAME_HOPS; hop++) {
        char alias[NS_MAXDNAME] = "";
        int len =
            res_nquery(resolver, name, ns_c_in, ns_t_txt, lookup->packet, sizeof lookup->packet);
        if (len < 0 && resolver->res_h_errno == HOST_NOT_FOUND)
            return FC_DNS_NO_NAME;
        if (len < 0)
            return resolver->res_h_errno == NO_DATA ? FC_DNS_NO_RECORDS : FC_DNS_FAILED;
        enum fc_dns_result result = read_packet(lookup, len, alias);
        if (result != FC_DNS_NO_RECORDS || !alias[0])
            return result;
        memcpy(name, alias, sizeof name);
    }
    return FC_DNS_FAILED;
}

static void run_lookup(void *arg)
{
    struct fc_dns_lookup *lookup = arg;
    struct __res_state resolver = {};
    if (res_ninit(&resolver) == 0) {
        if (!lookup->query.server[0] || use_server(&resolver, &lookup->query))
            lookup->answer.result = resolve(lookup, &resolver);
        res_nclose(&resolver);
    }
    atomic_store(&lookup->done, true);
}

static void release_lookup(struct fc_background_call *call)
{
    fc_dns_release(call->arg);
}

struct fc_dns_lookup *fc_dns_start(const struct fc_dns_query *query)
{
    static const struct fc_call_kind kind = {"seed-lookup", FC_THREAD_BLOCKING};
    struct fc_dns_lookup *lookup = calloc(1, sizeof *lookup);
    if (!lookup)
        return nullptr;
    lookup->query = *query;
    lookup->answer = (struct fc_dns_answer){.result = FC_DNS_FAILED, .ttl_seconds = UINT32_MAX};
    atomic_init(&lookup->done, false);
    atomic_init(&lookup->references, 2);
    lookup->call = (struct fc_background_call){&kind, run_lookup, lookup, release_lookup};
    if (fc_call_submit(&lookup->call) != FC_OK) {
        free(lookup);
        return nullptr;
    }
    return lookup;
}

const struct fc_dns_answer *fc_dns_poll(const struct fc_dns_lookup *lookup)
{
    return atomic_load(&lookup->done) ? &lookup->answer : nullptr;
}

void fc_dns_release(struct fc_dns_lookup *lookup)
{
    if (lookup && atomic_fetch_sub(&lookup->references, 1) == 1) {
        fc_buf_finish(&lookup->answer.texts);
        free(lookup);
    }
}
