#include "node/state/config/config_notify.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "net/transport/endpoint.h"
#include "store/util/text.h"

enum endpoint_scope { INVALID, LOCAL, NETWORK };

/* Host names are refused: only an IP address shows whether it is local. Abstract sockets (@name)
 * are refused because they have no permissions, and wildcard ports because nobody could find them.
 */
static enum endpoint_scope classify_endpoint(const char *endpoint)
{
    const struct fc_span text = fc_span_str(endpoint);
    struct fc_endpoint_parts parts;
    char host[FC_HOST_BYTES_MAX + 1];
    struct in_addr ipv4;
    struct in6_addr ipv6;
    if (strncmp(endpoint, "ipc://", strlen("ipc://")) == 0) {
        const char first = endpoint[strlen("ipc://")];
        const bool is_file_path = first != '\0' && first != '@' && first != '*';
        return is_file_path && fc_text_valid(text, 1, SIZE_MAX) ? LOCAL : INVALID;
    }

    if (!fc_endpoint_bindable(text) || !fc_endpoint_split(text, &parts) ||
        parts.port.data[0] == '*' || parts.port.data[0] == '0')
        return INVALID;

    snprintf(host, sizeof host, "%.*s", (int)parts.host.len, (const char *)parts.host.data);
    if (inet_pton(AF_INET, host, &ipv4) == 1)
        return ntohl(ipv4.s_addr) >> 24 == 127 ? LOCAL : NETWORK;
    if (inet_pton(AF_INET6, host, &ipv6) == 1)
        return memcmp(&ipv6, &in6addr_loopback, sizeof ipv6) == 0 ? LOCAL : NETWORK;
    return strcmp(host, "*") == 0 ? NETWORK : INVALID;
}

static bool is_endpoint(const char *text)
{
    return classify_endpoint(text) != INVALID;
}

const struct fc_config_form fc_config_form_notify = {is_endpoint,
                                                     "ipc://PATH or tcp://IP-ADDRESS:PORT",
                                                     "ipc://notify.sock or tcp://127.0.0.1:7490"};

bool fc_config_notify_is_exposed(const struct fc_config_notify *config)
{
    return fc_config_notify_is_on(config) && !config->curve &&
           classify_endpoint(config->listen) != LOCAL;
}
