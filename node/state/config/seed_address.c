#include "node/state/config/seed_address.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DNS_PORT = 53, LABEL_BYTES = 63 };

/* Validates a DNS name and copies it to `out`, which must be zeroed, in lower case and without a
 * final dot. The last label must not be a number: an IP address is not a name. */
static bool parse_name(const char *text, char out[FC_DNS_NAME_BYTES])
{
    size_t len = strlen(text), label_len = 0;
    bool label_has_non_digit = false;
    if (len > 0 && text[len - 1] == '.')
        len--;
    if (len >= FC_DNS_NAME_BYTES)
        return false;

    for (size_t i = 0; i < len; i++) {
        unsigned char c = (unsigned char)text[i];
        if (c == '.') {
            if (label_len == 0)
                return false;
            label_len = 0;
            label_has_non_digit = false;
        } else {
            const bool is_label_char = c < 0x80 && (isalnum(c) || c == '-' || c == '_');
            if (!is_label_char || label_len == LABEL_BYTES)
                return false;
            label_len++;
            if (!isdigit(c))
                label_has_non_digit = true;
        }
        out[i] = (char)tolower(c);
    }
    return label_has_non_digit;
}

/* Parses "IP[:PORT]/", and returns what follows it, or NULL. */
static const char *parse_server(const char *text, struct fc_dns_query *out)
{
    uint8_t address[16];
    bool ipv6 = text[0] == '[';
    const size_t bracket_len = ipv6 ? 1 : 0;
    const char *host = text + bracket_len;
    size_t len = strcspn(host, ipv6 ? "]" : ":/");
    if (len >= sizeof out->server || !host[len])
        return nullptr;
    memcpy(out->server, host, len);

    const char *rest = host + len + bracket_len;
    unsigned long port = DNS_PORT;
    if (*rest == ':') {
        size_t digits = strspn(++rest, "0123456789");
        port = digits > 0 ? strtoul(rest, nullptr, 10) : 0;
        rest += digits;
    }
    out->port = (uint16_t)port;
    bool valid = *rest == '/' && port > 0 && port <= UINT16_MAX &&
                 inet_pton(ipv6 ? AF_INET6 : AF_INET, out->server, address) == 1;
    return valid ? rest + 1 : nullptr;
}

bool fc_seed_address_parse(const char *text, struct fc_seed_address *out)
{
    struct fc_dns_query query = {};
    if (strncmp(text, "dns://", 6) == 0)
        text = parse_server(text + 6, &query);
    else if (strncmp(text, "dns:", 4) == 0)
        text += 4;
    if (!text || !parse_name(text, query.name))
        return false;

    *out = (struct fc_seed_address){.query = query};
    if (!query.server[0])
        snprintf(out->text, sizeof out->text, "dns:%s", query.name);
    else
        snprintf(out->text, sizeof out->text,
                 strchr(query.server, ':') ? "dns://[%s]:%u/%s" : "dns://%s:%u/%s", query.server,
                 (unsigned)query.port, query.name);
    return true;
}
