#include "node/state/config/public_address.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "store/util/limits.h"
#include "store/util/text.h"

enum { LABEL_BYTES = 63, FIRST_MULTICAST_OCTET = 224, HOST_BYTES = FC_TEXT_BYTES_MAX + 1 };

/* Compares without regard to case, or to spaces, quotes and punctuation around the text. */
static bool is_one_of(const char *text, const char *const *words)
{
    static const char padding[] = " \t\r\n\"'().";
    text += strspn(text, padding);
    size_t len = strlen(text);
    while (len > 0 && strchr(padding, text[len - 1]))
        len--;
    for (; *words; words++)
        if (strlen(*words) == len && strncasecmp(text, *words, len) == 0)
            return true;
    return false;
}

bool fc_address_is_none(const char *text)
{
    static const char *const words[] = {"",      "none",    "no",       "n",     "off",  "-",  "--",
                                        "false", "null",    "nil",      "empty", "n/a",  "na", "~",
                                        "skip",  "nothing", "disabled", "unset", nullptr};
    return is_one_of(text, words);
}

/* Returns false if the endpoint does not have the form tcp://HOST:PORT. */
static bool extract_host(struct fc_span endpoint, char host[HOST_BYTES])
{
    const size_t scheme_len = strlen("tcp://");
    if (endpoint.len <= scheme_len || endpoint.len >= HOST_BYTES)
        return false;
    snprintf(host, HOST_BYTES, "%.*s", (int)(endpoint.len - scheme_len),
             (const char *)endpoint.data + scheme_len);
    char *colon = strrchr(host, ':');
    if (colon)
        *colon = 0;
    return colon != nullptr;
}

bool fc_public_address_is_placeholder(struct fc_span endpoint)
{
    static const char *const answers[] = {"yes",  "y",       "true",      "on",   "any",
                                          "auto", "default", "undefined", nullptr};
    char host[HOST_BYTES];
    return extract_host(endpoint, host) && (fc_address_is_none(host) || is_one_of(host, answers));
}

static bool is_unicast_v4(const uint8_t octets[4])
{
    return octets[0] != 0 && octets[0] < FIRST_MULTICAST_OCTET;
}

static bool is_unicast_v6(const char *text)
{
    struct in6_addr address;
    if (inet_pton(AF_INET6, text, &address) != 1)
        return false;
    if (IN6_IS_ADDR_V4MAPPED(&address))
        return is_unicast_v4(address.s6_addr + 12);
    return !IN6_IS_ADDR_UNSPECIFIED(&address) && !IN6_IS_ADDR_MULTICAST(&address);
}

/* RFC 1123, 2.1. A numeric last label is a mistyped IP address, or a port without a host. */
static bool is_host_name(const char *label)
{
    for (;;) {
        size_t len = strcspn(label, ".");
        if (len == 0 || len > LABEL_BYTES || label[0] == '-' || label[len - 1] == '-')
            return false;
        if (!label[len] || !label[len + 1]) /* the last label, with or without a final dot */
            return strspn(label, "0123456789") < len;
        label += len + 1;
    }
}

bool fc_public_address_is_valid(struct fc_span endpoint)
{
    char host[HOST_BYTES];
    uint8_t octets[4];
    if (!fc_endpoint_valid(endpoint) || fc_public_address_is_placeholder(endpoint) ||
        !extract_host(endpoint, host))
        return false;
    if (host[0] == '[') {
        host[strlen(host) - 1] = 0;
        return is_unicast_v6(host + 1);
    }
    if (inet_pton(AF_INET, host, octets) == 1)
        return is_unicast_v4(octets);
    return is_host_name(host);
}
