/* Chooses the proxy for an outgoing request. Also checks whether a request's host is private,
 * because with a proxy this node never sees the address that is connected to. */
#ifndef FC_NODE_OS_OUTBOUND_PROXY_H
#define FC_NODE_OS_OUTBOUND_PROXY_H

enum { FC_OUTBOUND_SETTING_BYTES = 4096 };

/* Sets this process's proxy and its exceptions; NULL or "" leaves a setting to the environment.
 * It applies to the next request of every thread. */
void fc_outbound_proxy_set(const char *proxy, const char *no_proxy);

/* Copies the proxy for a request to `out`. Returns false, and copies "", if the request needs no
 * proxy. Without a setting, the proxy is http_proxy or https_proxy, or else all_proxy, unless
 * no_proxy lists the host; upper-case names work too. */
bool fc_outbound_proxy_for(const char *scheme, const char *host, const char *port,
                           char out[FC_OUTBOUND_SETTING_BYTES + 1]);

/* Whether a no_proxy list has the host. Items are separated by commas or spaces: "*", a domain with
 * its subdomains, an IP address or a network in CIDR notation; "host:port" matches one port. */
bool fc_outbound_proxy_excepts(const char *list, const char *host, const char *port);

enum { FC_OUTBOUND_ITEM_BYTES = 320 };

/* Copies the first item of a no_proxy list that can match no host. Returns false if there is
 * none. */
bool fc_outbound_proxy_find_bad_exception(const char *list, char out[FC_OUTBOUND_ITEM_BYTES]);

enum fc_outbound_host {
    FC_OUTBOUND_PUBLIC,
    FC_OUTBOUND_PRIVATE,    /* it has a local name, or an address that is not public */
    FC_OUTBOUND_UNRESOLVED, /* only the proxy can resolve it */
};

/* Classifies a URL's host, which must be in ASCII. Blocks while it resolves a name. */
enum fc_outbound_host fc_outbound_host_classify(const char *host);

#endif
