#include "node/os/outbound_proxy.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <netdb.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/os/address.h"
#include "store/util/ascii.h"

enum { HOST_BYTES = 300 };

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER; /* guards the two settings */
static char configured_proxy[FC_OUTBOUND_SETTING_BYTES + 1];
static char configured_exceptions[FC_OUTBOUND_SETTING_BYTES + 1];

void fc_outbound_proxy_set(const char *proxy, const char *no_proxy)
{
    pthread_mutex_lock(&mutex);
    (void)snprintf(configured_proxy, sizeof configured_proxy, "%s", proxy ? proxy : "");
    (void)snprintf(configured_exceptions, sizeof configured_exceptions, "%s",
                   no_proxy ? no_proxy : "");
    pthread_mutex_unlock(&mutex);
}

/* Copies a host without its brackets, IPv6 zone and trailing dots. Returns false if the result is
 * empty or too long. */
static bool copy_bare_host(const char *host, char out[HOST_BYTES])
{
    bool bracketed = host[0] == '[';
    if (bracketed)
        host++;
    size_t len = bracketed ? strcspn(host, "%]") : strlen(host);
    while (len > 0 && host[len - 1] == '.')
        len--;
    if (len == 0 || len >= HOST_BYTES)
        return false;
    memcpy(out, host, len);
    out[len] = 0;
    return true;
}

static bool is_in_domain(const char *host, const char *domain)
{
    size_t len = strlen(host), domain_len = strlen(domain);
    return len >= domain_len && strcasecmp(host + len - domain_len, domain) == 0 &&
           (len == domain_len || host[len - domain_len - 1] == '.');
}

/* `prefix` is the network's length in bits, or NULL for a single address. Unlike in the
 * configuration, whatever follows its digits is ignored. */
static bool is_in_network(int family, const uint8_t *address, const char *base_address,
                          const char *prefix)
{
    struct fc_ip_network network;
    if (!fc_network_read(base_address, &network) || (prefix && !isdigit((unsigned char)prefix[0])))
        return false;
    unsigned long bits = prefix ? strtoul(prefix, nullptr, 10) : network.bits;
    if (bits > network.bits)
        return false;
    network.bits = (unsigned)bits;
    return fc_network_has(&network, address, family == AF_INET6);
}

/* Whether one item of a no_proxy list matches the host and port. Modifies `item`. */
static bool item_matches(char *item, const char *host, const char *port)
{
    char name[HOST_BYTES];
    uint8_t address[16];
    if (strcmp(item, "*") == 0)
        return true;

    char *slash = strchr(item, '/');
    if (slash)
        *slash = 0;
    char *colon = strrchr(item, ':');
    /* A colon starts a port if it follows "]" or is the only one; others belong to an IPv6
     * address. */
    if (colon && colon > item && (colon[-1] == ']' || strchr(item, ':') == colon)) {
        if (strcmp(colon + 1, port) != 0)
            return false;
        *colon = 0;
    }

    if (!copy_bare_host(item + strspn(item, "*."), name))
        return false;
    int family = strchr(host, ':') ? AF_INET6 : AF_INET;
    if (inet_pton(family, host, address) != 1)
        return is_in_domain(host, name);
    return is_in_network(family, address, name, slash ? slash + 1 : nullptr);
}

bool fc_outbound_proxy_excepts(const char *list, const char *host, const char *port)
{
    static const char separators[] = ", \t\r\n";
    char name[HOST_BYTES], item[HOST_BYTES];
    if (!copy_bare_host(host, name))
        return false;
    for (list += strspn(list, separators); *list; list += strspn(list, separators)) {
        size_t len = strcspn(list, separators);
        if (len < sizeof item) {
            memcpy(item, list, len);
            item[len] = 0;
            if (item_matches(item, name, port))
                return true;
        }
        list += len;
    }
    return false;
}

static const char *getenv_either(const char *lower, const char *upper)
{
    const char *value = getenv(lower);
    if (!value || !value[0])
        value = getenv(upper);
    return value && value[0] ? value : nullptr;
}

bool fc_outbound_proxy_for(const char *scheme, const char *host, const char *port,
                           char out[FC_OUTBOUND_SETTING_BYTES + 1])
{
    pthread_mutex_lock(&mutex);
    const char *proxy = configured_proxy;
    if (!proxy[0])
        proxy = strcasecmp(scheme, "https") == 0 ? getenv_either("https_proxy", "HTTPS_PROXY")
                                                 : getenv_either("http_proxy", "HTTP_PROXY");
    if (!proxy)
        proxy = getenv_either("all_proxy", "ALL_PROXY");
    const char *exceptions =
        configured_exceptions[0] ? configured_exceptions : getenv_either("no_proxy", "NO_PROXY");
    bool proxied = proxy && !(exceptions && fc_outbound_proxy_excepts(exceptions, host, port));
    (void)snprintf(out, FC_OUTBOUND_SETTING_BYTES + 1, "%s", proxied ? proxy : "");
    pthread_mutex_unlock(&mutex);
    return proxied;
}

/* Names that mean something only inside a network (RFC 6761, 6762 and 8375), names without a
 * domain, and whatever a proxy might read as an IP address in a notation of its own. */
static bool is_local_name(const char *name)
{
    static const char *const domains[] = {"localhost", "localdomain", "local",
                                          "internal",  "home.arpa",   "intranet",
                                          "lan",       "corp",        "home"};
    const char *dot = strrchr(name, '.');
    for (size_t i = 0; i < sizeof domains / sizeof domains[0]; i++)
        if (is_in_domain(name, domains[i]))
            return true;
    for (const char *at = name; *at; at++)
        if ((unsigned char)*at >= 0x80 || (!isalnum((unsigned char)*at) && !strchr("-._", *at)))
            return true;
    /* No top-level domain begins with a digit, so such a name may be an address like 0x7f.1. */
    return !dot || isdigit((unsigned char)dot[1]);
}

static enum fc_outbound_host classify_addresses(const char *name, int flags)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = flags};
    struct addrinfo *list = nullptr;
    if (getaddrinfo(name, nullptr, &hints, &list) != 0)
        return FC_OUTBOUND_UNRESOLVED;
    bool all_public = true; /* the proxy may choose any of them */
    for (const struct addrinfo *at = list; at; at = at->ai_next)
        all_public = all_public && fc_address_is_public(at->ai_addr);
    freeaddrinfo(list);
    return all_public ? FC_OUTBOUND_PUBLIC : FC_OUTBOUND_PRIVATE;
}

enum fc_outbound_host fc_outbound_host_classify(const char *host)
{
    char name[HOST_BYTES];
    if (!copy_bare_host(host, name))
        return FC_OUTBOUND_PRIVATE;
    enum fc_outbound_host literal = classify_addresses(name, AI_NUMERICHOST);
    if (literal != FC_OUTBOUND_UNRESOLVED)
        return literal;
    return is_local_name(name) ? FC_OUTBOUND_PRIVATE : classify_addresses(name, 0);
}

/* Whether a no_proxy item can match a host. A bracketed IPv6 network is accepted without a
 * check. */
static bool is_valid_exception(const char *item)
{
    struct fc_ip_network network;
    if (strchr(item, '/'))
        return item[0] == '[' || fc_network_read(item, &network);
    const char *host = item + strspn(item, "*.");
    return strcmp(item, "*") == 0 || (host[0] && host[strspn(host, FC_ASCII_ALNUM "-._:[]%")] == 0);
}

bool fc_outbound_proxy_find_bad_exception(const char *list, char out[FC_OUTBOUND_ITEM_BYTES])
{
    static const char separators[] = ", \t\r\n";
    for (list += strspn(list, separators); *list; list += strspn(list, separators)) {
        const size_t len = strcspn(list, separators);
        (void)snprintf(out, FC_OUTBOUND_ITEM_BYTES, "%.*s", (int)len, list);
        if (!is_valid_exception(out))
            return true;
        list += len;
    }
    return false;
}
