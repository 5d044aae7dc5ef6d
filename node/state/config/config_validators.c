#include "node/state/config/config_validators.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "node/os/address.h"
#include "node/state/config/bootfile.h"
#include "node/state/config/config.h"
#include "node/state/home/home.h"
#include "store/util/text.h"

static bool can_be_dialled(const char *text)
{
    static const char *const wildcards[] = {"tcp://0.0.0.0:", "tcp://[::]:"};
    for (size_t i = 0; i < sizeof wildcards / sizeof wildcards[0]; i++)
        if (strncmp(text, wildcards[i], strlen(wildcards[i])) == 0)
            return false;
    return fc_endpoint_valid(fc_span_str(text));
}

static bool is_peer(const char *text)
{
    struct fc_bootfile_node node;
    return fc_bootfile_node_parse(text, &node) && can_be_dialled(node.endpoint);
}

static bool is_seed(const char *text)
{
    struct fc_seed_address seed;
    return fc_seed_address_parse(text, &seed);
}

static bool is_network(const char *text)
{
    struct fc_ip_network network;
    return fc_network_read(text, &network);
}

/* Browsers send origins without a trailing slash (RFC 6454, 6.2); one is accepted here. */
static bool is_origin(const char *text)
{
    static const char scheme_chars[] = "abcdefghijklmnopqrstuvwxyz0123456789+-.";
    static const char *const words[] = {"*", "none", "null", nullptr};
    if (fc_is_one_of(text, words))
        return true;
    size_t len = strspn(text, scheme_chars);
    if (len == 0 || strncmp(text + len, "://", 3) != 0)
        return false;
    const char *host = text + len + 3, *end = host + strcspn(host, "/?#@ ");
    return end > host && (*end == 0 || strcmp(end, "/") == 0);
}

/* Checks the port of HOST:PORT, which is a number or a service name (/etc/services). The range is
 * checked here because the resolver would take the low sixteen bits of any number. */
static bool is_address(const char *text)
{
    const char *colon = strrchr(text, ':');
    if (!colon)
        return false;
    const char *port = colon + 1;
    if (!isdigit((unsigned char)port[0]))
        return isalpha((unsigned char)port[0]);
    size_t digits = strspn(port, "0123456789");
    return port[digits] == 0 && digits <= 5 && strtoul(port, nullptr, 10) <= 65535;
}

/* A hub is named by key, id or name. Endpoints belong under bootstrap.peers. */
static bool is_hub(const char *text)
{
    return fc_text_valid(fc_span_str(text), 1, FC_TEXT_BYTES_MAX) && !strstr(text, "://");
}

/* Unlike a base URL, a link may have a query and a fragment. */
static bool is_link(const char *text)
{
    size_t scheme_len = 0;
    if (strncmp(text, "https://", 8) == 0)
        scheme_len = 8;
    else if (strncmp(text, "http://", 7) == 0)
        scheme_len = 7;
    return scheme_len > 0 && text[scheme_len] && !strchr(text, ' ') &&
           fc_text_valid(fc_span_str(text), 1, SIZE_MAX);
}

static bool is_email(const char *text)
{
    const char *at = strchr(text, '@'), *dot = strrchr(text, '.');
    const bool has_local_part = at && at > text;
    const bool has_dotted_domain = at && dot && dot > at + 1 && dot[1];
    return has_local_part && has_dotted_domain && !strpbrk(text, " :<>") &&
           fc_text_valid(fc_span_str(text), 1, SIZE_MAX);
}

/* Refuses URLs: the node does not download thesauri. */
static bool is_path(const char *text)
{
    return !strstr(text, "://");
}

static bool is_region(const char *text)
{
    return fc_text_valid(fc_span_str(text), 0, FC_TEXT_BYTES_MAX);
}

const struct fc_config_form
    fc_config_form_listen = {fc_config_endpoint_fits, "an endpoint", "tcp://host:7400"},
    fc_config_form_announce = {can_be_dialled, "an endpoint that peers can connect to",
                               "tcp://node.example:7400"},
    fc_config_form_peer = {is_peer, "an endpoint with a node key of 64 hexadecimal digits",
                           "tcp://node.example:7400#NODE-KEY"},
    fc_config_form_seed = {is_seed, "a DNS name or dns://SERVER-IP:PORT/NAME", "seed.example.org"},
    fc_config_form_network = {is_network, "an IP address or network", "192.0.2.7"},
    fc_config_form_origin = {is_origin, "an origin", "https://catalogue.example"},
    fc_config_form_address = {is_address, "an address with a port", "127.0.0.1:7480"},
    fc_config_form_url = {fc_config_url_fits, "an http or https URL",
                          "https://data.example/catalogue/"},
    fc_config_form_link = {is_link, "an http or https URL", "https://www.example.org/path"},
    fc_config_form_email = {is_email, "an e-mail address", "data@example.org"},
    fc_config_form_hub = {is_hub, "a node key, or a member's id or name", "Example Hub GmbH"},
    fc_config_form_thesaurus = {is_path, "the path of a downloaded file or folder", "eurovoc.rdf"},
    fc_config_form_region = {is_region, "a string without control characters", "DE"},
    fc_config_form_graph_prefix = {fc_config_sparql_prefix_is_valid,
                                   "an IRI that ends with / or :", "https://data.example/graphs/"},
    fc_config_form_key = {fc_home_name_fits, "a valid key name", "operator"};
