/* DNS lookups of TXT records with libc's resolver, in the background. */
#ifndef FC_NODE_OS_DNS_H
#define FC_NODE_OS_DNS_H

#include "store/util/bytes.h"

enum { FC_DNS_NAME_BYTES = 254 };

struct fc_dns_query {
    char name[FC_DNS_NAME_BYTES]; /* absolute: no search domain is appended */
    char server[46];              /* an IPv4 or IPv6 address; "": the servers in resolv.conf */
    uint16_t port;                /* of `server` */
};

enum fc_dns_result { FC_DNS_FOUND, FC_DNS_NO_NAME, FC_DNS_NO_RECORDS, FC_DNS_FAILED };

struct fc_dns_answer {
    enum fc_dns_result result;
    uint32_t ttl_seconds; /* the lowest among the records and the CNAMEs that led to them */
    struct fc_buf texts;  /* each record's strings joined, and a NUL; binary records are omitted */
};

struct fc_dns_lookup;

/* Starts a lookup. Returns NULL if there is no memory or no thread. */
struct fc_dns_lookup *fc_dns_start(const struct fc_dns_query *query);

/* NULL while the lookup runs. The resolver has no timeout for TCP, so the caller needs its own. */
const struct fc_dns_answer *fc_dns_poll(const struct fc_dns_lookup *lookup);

/* Frees the lookup and its answer, and never waits. Accepts NULL. */
void fc_dns_release(struct fc_dns_lookup *lookup);

#endif
