#include "node/state/config/config_sign_in.h"

#include <arpa/inet.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#include "node/os/address.h"
#include "store/util/config/quantity.h"
#include "store/util/config/yaml.h"
#include "store/util/url.h"

enum { SIGN_IN_VALUE_BYTES_MAX = 255, SESSION_SECONDS_MAX = 30 * 24 * 3600 };

struct reader {
    struct fc_error *error;
    enum fc_err err; /* the first error; once set, later steps do nothing */
};

__attribute__((format(printf, 3, 4))) static void fail(struct reader *reader,
                                                       const struct fc_yaml_node *node,
                                                       const char *format, ...)
{
    va_list arguments;
    struct fc_error problem;
    if (reader->err != FC_OK)
        return;
    va_start(arguments, format);
    (void)fc_error_vset(&problem, FC_E_FORMAT, format, arguments);
    va_end(arguments);
    reader->err = fc_error_set(reader->error, FC_E_FORMAT, "line %u: %s", node->line, problem.text);
}

/* Whether `key` is in a comma-separated list such as "a, b, c". */
static bool is_listed(const char *list, const char *key)
{
    for (const char *item = list; *item; item += strspn(item, ", ")) {
        size_t len = strcspn(item, ",");
        if (fc_span_eq(fc_span(item, len), fc_span_str(key)))
            return true;
        item += len;
    }
    return false;
}

/* Checks that all keys of `map` are in `valid_keys`, a comma-separated list. */
static void check_keys(struct reader *reader, const struct fc_yaml_node *map, const char *section,
                       const char *valid_keys)
{
    char excerpt[64];
    if (map->kind != FC_YAML_MAP) {
        if (!fc_yaml_is_null(map))
            fail(reader, map, "%s must contain keys with values; valid keys: %s", section,
                 valid_keys);
        return;
    }
    for (uint32_t i = 0; i < map->count; i++) {
        fc_yaml_show(map->keys[i].text, excerpt, sizeof excerpt);
        if (!is_listed(valid_keys, map->keys[i].text))
            fail(reader, &map->keys[i], "unknown key %s.%s; valid keys: %s", section, excerpt,
                 valid_keys);
    }
}

/* The scalar under `key`; NULL if there is none, or after an error. */
static const struct fc_yaml_node *find_scalar(struct reader *reader, const struct fc_yaml_node *map,
                                              const char *key)
{
    const struct fc_yaml_node *node = fc_yaml_find(map, key);
    if (!node)
        return nullptr;
    if (node->kind != FC_YAML_SCALAR)
        fail(reader, node, "%s must be a single value, not a list or a map", key);
    else if (fc_yaml_is_null(node) || !node->text[0])
        fail(reader, node, "%s has no value; add one or remove the line", key);
    else if (strlen(node->text) > SIGN_IN_VALUE_BYTES_MAX)
        fail(reader, node, "%s must be at most %d bytes long", key, SIGN_IN_VALUE_BYTES_MAX);
    return reader->err == FC_OK ? node : nullptr;
}

static void read_text(struct reader *reader, const struct fc_yaml_node *map, const char *key,
                      char **out)
{
    const struct fc_yaml_node *node = find_scalar(reader, map, key);
    if (!node)
        return;
    *out = strdup(node->text);
    if (!*out)
        reader->err = FC_E_NOMEM;
}

static void read_bool(struct reader *reader, const struct fc_yaml_node *map, const char *key,
                      bool *out)
{
    const struct fc_yaml_node *node = find_scalar(reader, map, key);
    if (!node)
        return;
    *out = is_listed("true, True, TRUE, yes, on", node->text);
    if (!*out && !is_listed("false, False, FALSE, no, off", node->text))
        fail(reader, node, "%s must be true or false", key);
}

static void read_duration(struct reader *reader, const struct fc_yaml_node *map, const char *key,
                          uint32_t *out_seconds)
{
    const struct fc_yaml_node *node = find_scalar(reader, map, key);
    uint64_t seconds = 0, ms = 0;
    if (!node)
        return;

    /* A bare number is in seconds. FC_QUANTITY_OFFSET reads one with a unit, in milliseconds. */
    if (node->text[strspn(node->text, "0123456789")] == 0)
        seconds = strtoull(node->text, nullptr, 10);
    else if (fc_quantity_read(FC_QUANTITY_OFFSET, FC_QUANTITY_SPACED, node->text, INT64_MAX, &ms) ==
             FC_OK)
        seconds = ms % 1000 == 0 ? ms / 1000 : 0;
    if (seconds == 0 || seconds > SESSION_SECONDS_MAX)
        fail(reader, node, "%s must be a duration from 1 s to %d days, such as 30 min or 8 h", key,
             SESSION_SECONDS_MAX / (24 * 3600));
    *out_seconds = (uint32_t)seconds;
}

/* Returns false unless `node` exists and is a participant's id in hex. */
static bool parse_participant(const struct fc_yaml_node *node, struct fc_hash *out)
{
    return node && strlen(node->text) == 2 * sizeof out->b &&
           fc_unhex(node->text, out->b, sizeof out->b) == FC_OK;
}

static void read_role(struct reader *reader, const struct fc_yaml_node *map,
                      struct fc_config_role *role)
{
    check_keys(reader, map, "http.sign_in.oidc.roles", "claim, value, role, participant");
    read_text(reader, map, "claim", &role->claim);
    read_text(reader, map, "value", &role->value);
    const struct fc_yaml_node *name = find_scalar(reader, map, "role");
    const struct fc_yaml_node *participant = find_scalar(reader, map, "participant");
    if (!role->claim || !role->value || !name) {
        fail(reader, map,
             "each item of roles needs a claim, a value and a role, such as "
             "{claim: groups, value: board, role: governor}");
        return;
    }

    role->governor = strcmp(name->text, "governor") == 0;
    role->reader = strcmp(name->text, "reader") == 0;
    role->reads_restricted = role->reader && participant;
    bool publisher = strcmp(name->text, "publisher") == 0;
    if (!role->governor && !role->reader && !publisher)
        fail(reader, name, "role must be governor, publisher or reader");
    else if (role->governor && participant)
        fail(reader, participant, "a governor has no participant; add a publisher role for it");
    else if ((publisher || role->reads_restricted) &&
             !parse_participant(participant, &role->participant))
        fail(reader, participant ? participant : map,
             "a %s needs a participant: its id of 64 hexadecimal digits, as in "
             "fedcat participants --json",
             publisher ? "publisher" : "reader of restricted offers");
}

static void read_roles(struct reader *reader, const struct fc_yaml_node *list,
                       struct fc_config_oidc *oidc)
{
    if (list && list->kind != FC_YAML_LIST && !fc_yaml_is_null(list))
        fail(reader, list, "roles must be a list; begin each item with \"- claim:\"");
    if (!list || reader->err != FC_OK || list->count == 0)
        return;
    oidc->roles = calloc(list->count, sizeof *oidc->roles);
    if (!oidc->roles)
        reader->err = FC_E_NOMEM;
    for (uint32_t i = 0; reader->err == FC_OK && i < list->count; i++)
        read_role(reader, &list->nodes[i], &oidc->roles[oidc->role_count++]);
}

static void read_oidc(struct reader *reader, const struct fc_yaml_node *map,
                      struct fc_config_oidc *oidc)
{
    check_keys(
        reader, map, "http.sign_in.oidc",
        "issuer, client_id, client_secret_file, scopes, audience, participants_claim, roles");
    read_text(reader, map, "issuer", &oidc->issuer);
    read_text(reader, map, "client_id", &oidc->client_id);
    read_text(reader, map, "client_secret_file", &oidc->client_secret_file);
    read_text(reader, map, "scopes", &oidc->scopes);
    read_text(reader, map, "audience", &oidc->audience);
    read_text(reader, map, "participants_claim", &oidc->participants_claim);
    read_roles(reader, fc_yaml_find(map, "roles"), oidc);

    if (!oidc->issuer || !oidc->client_id)
        fail(reader, map, "http.sign_in.oidc needs an issuer and a client_id");
    else if (!fc_url_is_secure(oidc->issuer) || strpbrk(oidc->issuer, "?# \t\r\n") ||
             strstr(oidc->issuer, "/.well-known/"))
        fail(reader, fc_yaml_find(map, "issuer"),
             "issuer must be an https URL without /.well-known/ or a query, such as "
             "https://login.example.org/realms/main");
}

static void read_networks(struct reader *reader, const struct fc_yaml_node *list,
                          struct fc_config_sign_in *out)
{
    static const char usage[] = "source_networks must be a list of networks, such as [10.2.0.0/16]";
    struct fc_ip_network network;
    if (!list || fc_yaml_is_null(list) || reader->err != FC_OK)
        return;
    if (list->kind != FC_YAML_LIST) {
        fail(reader, list, "%s", usage);
        return;
    }

    out->source_networks = calloc(list->count + 1, sizeof *out->source_networks);
    reader->err = out->source_networks ? FC_OK : FC_E_NOMEM;
    for (uint32_t i = 0; i < list->count && out->source_networks && reader->err == FC_OK; i++) {
        const struct fc_yaml_node *item = &list->nodes[i];
        if (item->kind != FC_YAML_SCALAR || !fc_network_read(item->text, &network)) {
            fail(reader, item, "%s", usage);
            return;
        }
        out->source_networks[out->source_networks_count++] = strdup(item->text);
        reader->err = out->source_networks[i] ? FC_OK : FC_E_NOMEM;
    }
}

enum fc_err fc_config_sign_in_read(const struct fc_yaml_node *node, struct fc_config_sign_in *out,
                                   struct fc_error *error)
{
    struct reader reader = {.error = error};
    const struct fc_yaml_node *oidc = fc_yaml_find(node, "oidc");
    check_keys(&reader, node, "http.sign_in",
               "offers, apply, review, read, session_idle, session_lifetime, allow_plain_http, "
               "source_networks, oidc");
    read_bool(&reader, node, "offers", &out->offers);
    read_bool(&reader, node, "apply", &out->apply);
    read_bool(&reader, node, "review", &out->review);
    read_bool(&reader, node, "read", &out->read);
    read_bool(&reader, node, "allow_plain_http", &out->allow_plain_http);
    read_duration(&reader, node, "session_idle", &out->idle_seconds);
    read_duration(&reader, node, "session_lifetime", &out->lifetime_seconds);
    read_networks(&reader, fc_yaml_find(node, "source_networks"), out);
    if (oidc && !fc_yaml_is_null(oidc))
        read_oidc(&reader, oidc, &out->oidc);
    return reader.err;
}

void fc_config_sign_in_finish(struct fc_config_sign_in *config)
{
    struct fc_config_oidc *oidc = &config->oidc;
    for (uint32_t i = 0; i < oidc->role_count; i++) {
        free(oidc->roles[i].claim);
        free(oidc->roles[i].value);
    }
    for (uint32_t i = 0; i < config->source_networks_count; i++)
        free(config->source_networks[i]);
    free(config->source_networks);
    free(oidc->roles);
    free(oidc->issuer);
    free(oidc->client_id);
    free(oidc->client_secret_file);
    free(oidc->scopes);
    free(oidc->audience);
    free(oidc->participants_claim);
    *config = (struct fc_config_sign_in){};
}

bool fc_url_is_secure(const char *url)
{
    char host[INET6_ADDRSTRLEN];
    struct in_addr address;
    const struct fc_url parts = fc_url_split(fc_span_str(url));
    if (strncmp(url, "https://", 8) == 0)
        return parts.host.len > 0;

    /* Plain http must have no user name, a numeric port if any, and a loopback host. */
    (void)snprintf(host, sizeof host, "%.*s", (int)parts.host.len, (const char *)parts.host.data);
    const char *port = (const char *)parts.port.data;
    if (strncmp(url, "http://", 7) != 0 || parts.user.data || parts.host.len >= sizeof host ||
        strspn(port, "0123456789") != parts.port.len)
        return false;
    if (strcasecmp(host, "localhost") == 0 || strcmp(host, "[::1]") == 0)
        return true;
    return inet_pton(AF_INET, host, &address) == 1 && (ntohl(address.s_addr) >> 24) == 127;
}
