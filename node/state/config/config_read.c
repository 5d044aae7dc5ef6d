/* Reads fedcat.yaml into a struct fc_config (see config.h). The `fields` table describes every
 * setting, and drives parsing, validation, freeing and the comparison after a reload. */
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/os/outbound_proxy.h"
#include "node/state/config/bootfile.h"
#include "node/state/config/config.h"
#include "node/state/config/config_validators.h"
#include "store/core/proof/receipt.h"
#include "store/util/config/quantity.h"
#include "store/util/config/yaml.h"
#include "store/util/os/file.h"

enum {
    FILE_BYTES_MAX = 64 * 1024,
    BOOTSTRAP_PEERS_MAX = 32,
    HTTP_THREADS_MAX = 64,
    HTTP_CONNECTIONS_MAX = 65536,
    HTTP_REQUEST_SECONDS_MAX = 3600,
    HTTP_CORS_MAX = 32,
    HTTP_PROXIES_MAX = 32,
    THESAURI_MAX = 32,
    URL_BYTES_MAX = 200,
    ITEM_BYTES_MAX = 256,
    PATH_BYTES_MAX = 4096,
};

/* A WORD is one of a fixed set of words, stored as its index. SIGN_IN has a parser of its own. */
enum kind { SECTION, TEXT, WORD, COUNT, SECONDS, LIST, SIGN_IN };

/* When a change takes effect in a running node. RESTART is the default. */
enum effect { RESTART, RELOAD };

struct field {
    const char *name; /* with its section: "http.listen" */
    enum effect effect;
    size_t offset;            /* in struct fc_config */
    size_t count_offset;      /* for a LIST, the offset of its item count */
    const char *const *words; /* for a WORD, the NULL-terminated choices */
    const char *words_text;   /* the same words, for a message */
    const char *default_text; /* for a TEXT that is never NULL */
    enum kind kind;
    uint32_t min, max;       /* bytes of a string, items of a list, or the value of a number */
    bool zero_means_default; /* for a number: 0 leaves the default in place */
    bool allows_never;       /* for a duration: "never" is stored as FC_CONFIG_NEVER */
    bool secret;             /* its value is never quoted in a message */
    /* The syntax of a TEXT, or of a LIST's items. NULL accepts any text. */
    const struct fc_config_form *form;
};

/* The first three fields have fixed indexes, by which check_http finds their line numbers. The
 * remaining fields begin at OTHERS. */
enum { HTTP_LISTEN, HTTP_CERTIFICATE, HTTP_KEY, OTHERS };

static const char *const booleans[] = {"false", "true", nullptr};

/* These macros initialise a field's kind and its place in struct fc_config. The length of a list
 * `x` is in the member `x_count`. */
#define FLAG(member) STORED_AS(WORD, member), .words = booleans, .words_text = "true or false"
#define STORED_AS(type, member) .kind = (type), .offset = offsetof(struct fc_config, member)
#define LIST_IN(member)                                                                            \
    STORED_AS(LIST, member), .count_offset = offsetof(struct fc_config, member##_count)

static const struct field fields[] = {
    [HTTP_LISTEN] = {"http.listen", RELOAD, STORED_AS(TEXT, http.listen), .max = ITEM_BYTES_MAX,
                     .form = &fc_config_form_address},
    [HTTP_CERTIFICATE] = {"http.tls_certificate", RELOAD, STORED_AS(TEXT, http.tls_certificate),
                          .default_text = "", .max = PATH_BYTES_MAX},
    [HTTP_KEY] = {"http.tls_key", RELOAD, STORED_AS(TEXT, http.tls_key), .default_text = "",
                  .max = PATH_BYTES_MAX},
    [OTHERS] = {"listen", RESTART, LIST_IN(listen), .max = FC_ENDPOINTS_MAX,
                .form = &fc_config_form_listen},
    {"announce", RELOAD, LIST_IN(announce), .max = FC_ENDPOINTS_MAX,
     .form = &fc_config_form_announce},
    {"region", RELOAD, STORED_AS(TEXT, region), .default_text = "", .max = 64,
     .form = &fc_config_form_region},
    {"operator", RELOAD, STORED_AS(TEXT, operator_name), .default_text = "operator", .min = 1,
     .max = FC_HOME_NAME_BYTES_MAX, .form = &fc_config_form_key},
    {"contexts", RESTART, STORED_AS(TEXT, contexts), .default_text = "", .max = PATH_BYTES_MAX},
    {"credential_roots", RELOAD, STORED_AS(TEXT, credential_roots), .default_text = "",
     .max = PATH_BYTES_MAX},
    {"outbound_proxy", RELOAD, STORED_AS(TEXT, outbound_proxy), .max = FC_OUTBOUND_SETTING_BYTES},
    {"no_proxy", RELOAD, STORED_AS(TEXT, no_proxy), .max = FC_OUTBOUND_SETTING_BYTES},
    {"thesauri", RELOAD, LIST_IN(thesauri), .max = THESAURI_MAX, .form = &fc_config_form_thesaurus},
    {"checkpoint_seconds", RELOAD, STORED_AS(SECONDS, checkpoint_seconds), .max = UINT32_MAX},
    {"sign_alone_after", RELOAD, STORED_AS(SECONDS, sign_alone_after_seconds), .max = UINT32_MAX,
     .allows_never = true},
    {"verify_every", RELOAD, STORED_AS(SECONDS, verify_every_seconds), .min = 1, .max = UINT32_MAX,
     .allows_never = true},
    {"erase_within", RELOAD, STORED_AS(SECONDS, erase_within_seconds), .min = 2, .max = UINT32_MAX},
    {"backup_within", RELOAD, STORED_AS(SECONDS, backup_within_seconds), .max = UINT32_MAX},
    {"peers_max", RESTART, STORED_AS(COUNT, peers_max), .max = UINT32_MAX},
    {"dial_only_max", RESTART, STORED_AS(COUNT, dial_only_max),
     .max = FC_LINKS_MAX - FC_LINKS_MAX / 8},
    {"hubs", RELOAD, LIST_IN(hubs), .max = FC_VIEW_NAMED_MAX, .form = &fc_config_form_hub},
    {"bootstrap", .kind = SECTION},
    {"bootstrap.peers", RELOAD, LIST_IN(bootstrap.peers), .max = BOOTSTRAP_PEERS_MAX,
     .form = &fc_config_form_peer},
    {"bootstrap.seeds", RELOAD, LIST_IN(bootstrap.seeds), .max = FC_BOOTFILE_SEEDS_MAX,
     .form = &fc_config_form_seed},
    {"governance", .kind = SECTION},
    {"governance.forward_to", RELOAD, LIST_IN(governance.forward_to), .max = FC_FORWARD_TO_MAX,
     .form = &fc_config_form_url},
    {"governance.settle_after", RELOAD, STORED_AS(SECONDS, governance.settle_after_seconds),
     .max = UINT32_MAX},
    {"governance.webhook", RELOAD, STORED_AS(TEXT, governance.webhook), .max = PATH_BYTES_MAX,
     .form = &fc_config_form_link, .secret = true},
    {"notify", .kind = SECTION},
    {"notify.listen", RELOAD, STORED_AS(TEXT, notify.listen), .max = FC_NOTIFY_LISTEN_BYTES,
     .form = &fc_config_form_notify},
    {"notify.curve", RELOAD, FLAG(notify.curve)},
    {"notify.allow_private", RELOAD, FLAG(notify.allow_private)},
    {"notify.heartbeat_seconds", RELOAD, STORED_AS(SECONDS, notify.heartbeat_seconds), .min = 1,
     .max = 3600},
    {"sparql", .kind = SECTION},
    {"sparql.update", RELOAD, STORED_AS(TEXT, sparql.update), .min = 1, .max = URL_BYTES_MAX,
     .form = &fc_config_form_url, .secret = true},
    {"sparql.query", RELOAD, STORED_AS(TEXT, sparql.query), .min = 1, .max = URL_BYTES_MAX,
     .form = &fc_config_form_url, .secret = true},
    {"sparql.graph_store", RELOAD, STORED_AS(TEXT, sparql.graph_store), .min = 1,
     .max = URL_BYTES_MAX, .form = &fc_config_form_url, .secret = true},
    {"sparql.user", RELOAD, STORED_AS(TEXT, sparql.user), .min = 1, .max = ITEM_BYTES_MAX},
    {"sparql.password_file", RELOAD, STORED_AS(TEXT, sparql.password_file), .min = 1,
     .max = PATH_BYTES_MAX},
    {"sparql.token_file", RELOAD, STORED_AS(TEXT, sparql.token_file), .min = 1,
     .max = PATH_BYTES_MAX},
    {"sparql.graph_prefix", RELOAD, STORED_AS(TEXT, sparql.graph_prefix), .min = 1,
     .max = FC_CONFIG_GRAPH_PREFIX_BYTES, .form = &fc_config_form_graph_prefix},
    {"sparql.allow_private", RELOAD, FLAG(sparql.allow_private)},
    {"log", .kind = SECTION},
    {"log.format", RELOAD, STORED_AS(WORD, log.format), .words = fc_config_formats,
     .words_text = "text or json"},
    {"log.level", RELOAD, STORED_AS(WORD, log.level), .words = fc_config_levels,
     .words_text = "error, warning, info or debug"},
    {"http", .kind = SECTION},
    {"http.public_url", RELOAD, STORED_AS(TEXT, http.public_url), .default_text = "",
     .max = URL_BYTES_MAX, .form = &fc_config_form_url},
    {"http.catalogue_url", RELOAD, STORED_AS(TEXT, http.catalogue_url), .default_text = "",
     .max = URL_BYTES_MAX, .form = &fc_config_form_url},
    {"http.witnesses", RELOAD, LIST_IN(http.witnesses), .max = FC_RECEIPTS_MAX,
     .form = &fc_config_form_url},
    {"http.logo", RELOAD, STORED_AS(TEXT, http.site.logo), .max = PATH_BYTES_MAX},
    {"http.admin_email", RELOAD, STORED_AS(TEXT, http.site.admin_email), .max = URL_BYTES_MAX,
     .form = &fc_config_form_email},
    {"http.about_url", RELOAD, STORED_AS(TEXT, http.site.about_url), .max = PATH_BYTES_MAX,
     .form = &fc_config_form_link},
    {"http.imprint_url", RELOAD, STORED_AS(TEXT, http.site.imprint_url), .max = PATH_BYTES_MAX,
     .form = &fc_config_form_link},
    {"http.privacy_url", RELOAD, STORED_AS(TEXT, http.site.privacy_url), .max = PATH_BYTES_MAX,
     .form = &fc_config_form_link},
    {"http.accessibility_url", RELOAD, STORED_AS(TEXT, http.site.accessibility_url),
     .max = PATH_BYTES_MAX, .form = &fc_config_form_link},
    {"http.dsp_default_policy", RELOAD, STORED_AS(TEXT, http.dsp_default_policy),
     .default_text = "", .max = PATH_BYTES_MAX},
    {"http.private", RELOAD, STORED_AS(WORD, http.privacy), .words = fc_config_privacy_words,
     .words_text = "rule, true or false"},
    {"http.sign_in", RELOAD, STORED_AS(SIGN_IN, http.sign_in)},
    {"http.cors", RELOAD, LIST_IN(http.cors), .min = 1, .max = HTTP_CORS_MAX,
     .form = &fc_config_form_origin},
    {"http.proxies", RELOAD, LIST_IN(http.proxies), .max = HTTP_PROXIES_MAX,
     .form = &fc_config_form_network},
    {"http.threads", RELOAD, STORED_AS(COUNT, http.threads), .max = HTTP_THREADS_MAX,
     .zero_means_default = true},
    {"http.connections_max", RELOAD, STORED_AS(COUNT, http.connections_max),
     .max = HTTP_CONNECTIONS_MAX, .zero_means_default = true},
    {"http.connections_per_address_max", RELOAD, STORED_AS(COUNT, http.connections_per_address_max),
     .max = UINT32_MAX},
    {"http.request_seconds", RELOAD, STORED_AS(SECONDS, http.request_seconds),
     .max = HTTP_REQUEST_SECONDS_MAX, .zero_means_default = true},
    {"http.rate_per_second", RELOAD, STORED_AS(COUNT, http.rate_per_second), .max = UINT32_MAX},
};

enum { FIELD_COUNT = sizeof fields / sizeof fields[0] };

/* read_list collects the items of any list in an array of HTTP_CORS_MAX. */
static_assert((int)FC_ENDPOINTS_MAX <= (int)HTTP_CORS_MAX, "the longest list is of origins");
static_assert((int)FC_FORWARD_TO_MAX <= (int)HTTP_CORS_MAX, "read_list has room for forward_to");
static_assert(THESAURI_MAX <= HTTP_CORS_MAX, "read_list has room for the thesauri");
static_assert(BOOTSTRAP_PEERS_MAX <= HTTP_CORS_MAX &&
                  (int)FC_BOOTFILE_SEEDS_MAX <= (int)HTTP_CORS_MAX,
              "read_list has room for the bootstrap lists");

/* A deep copy; NULL when out of memory. */
static char **list_copy(const char *const *list, uint32_t count)
{
    char **copy = calloc(count ? count : 1, sizeof *copy);
    for (uint32_t i = 0; copy && i < count; i++) {
        copy[i] = strdup(list[i]);
        if (!copy[i]) {
            fc_home_names_free(copy, i);
            return nullptr;
        }
    }
    return copy;
}

enum fc_err fc_config_default(struct fc_config **out)
{
    static const char *const everyone[] = {"*"};
    static const char *const loopback[] = {"127.0.0.0/8", "::1"};
    struct fc_config *config = *out = calloc(1, sizeof *config);
    if (!config)
        return FC_E_NOMEM;

    config->log = (struct fc_config_log){FC_LOG_TEXT, FC_LOG_INFO};
    config->checkpoint_seconds = 600;
    config->sign_alone_after_seconds = 24 * 3600;
    config->verify_every_seconds = 7 * 24 * 3600;
    config->governance.settle_after_seconds = FC_CONFIG_SETTLE_AFTER_SECONDS;
    config->erase_within_seconds = FC_CONFIG_ERASE_WITHIN_SECONDS;
    config->backup_within_seconds = FC_CONFIG_BACKUP_WITHIN_SECONDS;
    config->notify.heartbeat_seconds = FC_NOTIFY_HEARTBEAT_SECONDS;
    config->http.threads = 2;
    config->http.connections_max = 1024;
    config->http.request_seconds = 30;

    config->listen = list_copy(nullptr, 0);
    config->announce = list_copy(nullptr, 0);
    config->http.cors = list_copy(everyone, 1);
    config->http.cors_count = config->http.cors ? 1 : 0;
    config->http.proxies = list_copy(loopback, 2);
    config->http.proxies_count = config->http.proxies ? 2 : 0;

    const char *listen = getenv("FEDCAT_HTTP_LISTEN"); /* for containers */
    config->http.listen_from_environment = listen && listen[0];
    config->http.listen = strdup(listen && listen[0] ? listen : "127.0.0.1:7480");

    bool allocated = config->listen && config->announce && config->http.cors &&
                     config->http.proxies && config->http.listen;
    for (size_t i = 0; allocated && i < FIELD_COUNT; i++) {
        if (!fields[i].default_text)
            continue;
        char **text = (void *)((uint8_t *)config + fields[i].offset);
        *text = strdup(fields[i].default_text);
        allocated = *text != nullptr;
    }
    if (allocated)
        return FC_OK;
    fc_config_free(config);
    *out = nullptr;
    return FC_E_NOMEM;
}

void fc_config_free(struct fc_config *config)
{
    for (size_t i = 0; config && i < FIELD_COUNT; i++) {
        void *member = (uint8_t *)config + fields[i].offset;
        const void *count = (uint8_t *)config + fields[i].count_offset;
        if (fields[i].kind == TEXT)
            free(*(char **)member);
        else if (fields[i].kind == LIST)
            fc_home_names_free(*(char ***)member, *(const uint32_t *)count);
        else if (fields[i].kind == SIGN_IN)
            fc_config_sign_in_finish(member);
    }
    if (config)
        free(config);
}

struct reader {
    struct fc_config *config;
    size_t lines[FIELD_COUNT]; /* where each field was set, or 0 if it was not */
    struct fc_error *error;
};

__attribute__((format(printf, 3, 4))) static enum fc_err fail(struct reader *reader, size_t line,
                                                              const char *format, ...)
{
    va_list arguments;
    struct fc_error problem;
    va_start(arguments, format);
    (void)fc_error_vset(&problem, FC_E_FORMAT, format, arguments);
    va_end(arguments);
    return fc_error_set(reader->error, FC_E_FORMAT, "line %zu: %s", line, problem.text);
}

/* A YAML node's text, shortened for an error message. */
struct excerpt {
    char text[64];
};

static struct excerpt excerpt_of(const struct fc_yaml_node *node)
{
    struct excerpt excerpt;
    const char *collection = node->kind == FC_YAML_LIST ? "[...]" : "{...}";
    fc_yaml_show(node->text ? node->text : collection, excerpt.text, sizeof excerpt.text);
    return excerpt;
}

/* Checks that a node is a scalar of `min` to `max` bytes in the field's form. */
static enum fc_err check_text(struct reader *reader, const struct fc_yaml_node *node,
                              const struct field *field, size_t min, size_t max)
{
    const char *name = field->name;
    if (node->kind != FC_YAML_SCALAR)
        return fail(reader, node->line, "%s must be a single value, not a list or a map", name);
    size_t len = strlen(node->text);
    /* An empty value is accepted if `min` is 0. A null that is spelt out, such as "~", never is. */
    if (fc_yaml_is_null(node) && (min > 0 || len > 0))
        return fail(reader, node->line, "%s has no value; add one or remove the line", name);
    if (len < min || len > max) {
        return fail(reader, node->line, "%s must be %zu to %zu bytes long, not %zu", name, min, max,
                    len);
    }
    if (field->form && len > 0 && !field->form->is_valid(node->text)) {
        return fail(reader, node->line, "%s: \"%s\" is not %s, such as %s", name,
                    field->secret ? "..." : excerpt_of(node).text, field->form->description,
                    field->form->example);
    }
    return FC_OK;
}

/* Parses a YAML integer (1024, +1024, 0x400; clamped to 64 bits). With `allow_duration`, also
 * accepts a duration such as "2 min", and converts it to seconds. */
static bool parse_number(const char *text, bool allow_duration, uint64_t *out)
{
    const char *digits = text + strspn(text, " ");
    if (*digits == '+')
        digits++;
    const bool is_hex = digits[0] == '0' && (digits[1] == 'x' || digits[1] == 'X');
    const size_t hex_prefix_len = is_hex ? 2 : 0;
    const char *alphabet = is_hex ? "0123456789abcdefABCDEF" : "0123456789";
    const size_t len = hex_prefix_len + strspn(digits + hex_prefix_len, alphabet);
    const bool only_spaces_follow = digits[len + strspn(digits + len, " ")] == 0;
    if (len > hex_prefix_len && only_spaces_follow) {
        *out = strtoumax(digits, nullptr, 0);
        /* A leading zero is ambiguous: 010 is 8 in YAML 1.1, and 10 in 1.2. */
        return is_hex || len == 1 || digits[0] != '0';
    }

    /* FC_QUANTITY_OFFSET reads a duration in milliseconds. Refuse signs and fractions of a
     * second. */
    if (!allow_duration || strpbrk(text, "+-.") ||
        fc_quantity_read(FC_QUANTITY_OFFSET, FC_QUANTITY_SPACED, text, INT64_MAX, out) != FC_OK ||
        *out % 1000 != 0) {
        return false;
    }
    *out /= 1000;
    return true;
}

static enum fc_err read_number(struct reader *reader, const struct fc_yaml_node *node,
                               const struct field *field, uint32_t *out)
{
    uint64_t value = FC_CONFIG_NEVER;
    const bool is_never = field->allows_never && strcmp(node->text, "never") == 0;
    if (!is_never && !parse_number(node->text, field->kind == SECONDS, &value)) {
        return fail(reader, node->line, "%s: '%s' is not %s", field->name, excerpt_of(node).text,
                    field->kind == SECONDS
                        ? "a duration in whole numbers, such as 90, 90 s, 2 min, 1 h or 2 d"
                        : "a whole number; use digits only, such as 1024");
    }
    if (value > field->max) {
        return fail(reader, node->line, "%s must be at most %" PRIu32 ", not '%s'", field->name,
                    field->max, excerpt_of(node).text);
    }
    if (value < field->min) {
        return fail(reader, node->line, "%s must be at least %" PRIu32 ", not '%s'", field->name,
                    field->min, excerpt_of(node).text);
    }
    if (value != 0 || !field->zero_means_default)
        *out = (uint32_t)value;
    return FC_OK;
}

static enum fc_err read_word(struct reader *reader, const struct fc_yaml_node *node,
                             const struct field *field, unsigned *out)
{
    int index = fc_span_index(fc_span_str(node->text), field->words);
    if (index < 0)
        return fail(reader, node->line, "%s must be %s, not '%s'", field->name, field->words_text,
                    excerpt_of(node).text);
    *out = (unsigned)index;
    return FC_OK;
}

static enum fc_err read_text(struct reader *reader, const struct fc_yaml_node *node,
                             const struct field *field, char **out)
{
    enum fc_err err = check_text(reader, node, field, field->min, field->max);
    if (err != FC_OK)
        return err;
    char *copy = strdup(node->text);
    if (!copy)
        return FC_E_NOMEM;
    free(*out);
    *out = copy;
    return FC_OK;
}

static enum fc_err read_list(struct reader *reader, const struct fc_yaml_node *node,
                             const struct field *field, char ***list, uint32_t *count)
{
    const char *items[HTTP_CORS_MAX]; /* no list is longer: see the assertions after `fields` */
    if (node->kind != FC_YAML_LIST) {
        /* "%.0s" skips an argument, so that both formats take the same ones. */
        return fail(reader, node->line,
                    fc_yaml_is_null(node) ? "%s has no value%.0s; expected a list such as ['%s']"
                                          : "%s must be a list, not '%s'; for example ['%s']",
                    field->name, excerpt_of(node).text, field->form->example);
    }
    if (node->count < field->min || node->count > field->max) {
        return fail(reader, node->line,
                    "%s must have %" PRIu32 " to %" PRIu32 " items, not %" PRIu32, field->name,
                    field->min, field->max, node->count);
    }

    for (uint32_t i = 0; i < node->count; i++) {
        enum fc_err err = check_text(reader, &node->nodes[i], field, 1, ITEM_BYTES_MAX);
        if (err != FC_OK)
            return err;
        items[i] = node->nodes[i].text;
    }

    char **copy = list_copy(items, node->count);
    if (!copy)
        return FC_E_NOMEM;
    fc_home_names_free(*list, *count);
    *list = copy;
    *count = node->count;
    return FC_OK;
}

static enum fc_err read_section(struct reader *reader, const struct fc_yaml_node *node,
                                const char *section);

static enum fc_err read_field(struct reader *reader, const struct fc_yaml_node *node,
                              const struct field *field)
{
    uint8_t *config = (uint8_t *)reader->config;
    void *member = config + field->offset, *count = config + field->count_offset;
    if (field->kind == SECTION)
        return read_section(reader, node, field->name);
    if (field->kind == SIGN_IN)
        return fc_config_sign_in_read(node, member, reader->error);
    if (field->kind == LIST)
        return read_list(reader, node, field, member, count);
    if (field->kind == TEXT)
        return read_text(reader, node, field, member);

    enum fc_err err = check_text(reader, node, field, 1, PATH_BYTES_MAX);
    if (err != FC_OK)
        return err;
    if (field->kind == WORD)
        return read_word(reader, node, field, member);
    return read_number(reader, node, field, member);
}

/* A field's name within a section; NULL if it belongs to another section. */
static const char *name_in_section(const struct field *field, const char *section)
{
    const char *dot = strchr(field->name, '.'), *name = dot ? dot + 1 : field->name;
    size_t len = dot ? (size_t)(dot - field->name) : 0;
    return len == strlen(section) && strncmp(field->name, section, len) == 0 ? name : nullptr;
}

static const struct field *find_field(const char *section, const char *key)
{
    for (size_t i = 0; i < FIELD_COUNT; i++) {
        const char *name = name_in_section(&fields[i], section);
        if (name && strcmp(name, key) == 0)
            return &fields[i];
    }
    return nullptr;
}

/* Reports the section in which the key belongs, or else the valid keys. */
static enum fc_err fail_unknown_key(struct reader *reader, const char *section,
                                    const struct fc_yaml_node *key)
{
    static const char *const sections[] = {"",     "bootstrap", "governance", "log",
                                           "http", "notify",    "sparql"};
    size_t len = 0;
    char names[400];
    for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++) {
        if (find_field(sections[i], key->text)) {
            return fail(reader, key->line, "%s belongs %s%s", key->text,
                        sections[i][0] ? "under " : "at the top level, without indentation",
                        sections[i]);
        }
    }

    const char *dot = strchr(key->text, '.');
    for (size_t i = 0; dot && i < FIELD_COUNT; i++)
        if (strcmp(fields[i].name, key->text) == 0)
            return fail(reader, key->line,
                        "unknown key %s; write %s indented under %.*s:", key->text, dot + 1,
                        (int)(dot - key->text), key->text);

    for (size_t i = 0; i < FIELD_COUNT && len < sizeof names; i++) {
        const char *name = name_in_section(&fields[i], section);
        if (name)
            len += (size_t)snprintf(names + len, sizeof names - len, "%s%s", len ? ", " : "", name);
    }
    return fail(reader, key->line, "unknown key %s%s%s; valid keys: %s", section,
                section[0] ? "." : "", excerpt_of(key).text, names);
}

static const char *example_setting(const char *section)
{
    if (strcmp(section, "http") == 0)
        return "threads: 2";
    if (strcmp(section, "governance") == 0)
        return "forward_to: ['https://node.example']";
    if (strcmp(section, "notify") == 0)
        return "listen: 'ipc://notify.sock'";
    if (strcmp(section, "log") == 0)
        return "level: info";
    if (strcmp(section, "bootstrap") == 0)
        return "seeds: ['seed.example.org']";
    return "region: 'DE'";
}

static enum fc_err read_section(struct reader *reader, const struct fc_yaml_node *node,
                                const char *section)
{
    /* A section that has only comments is null. */
    if (node->kind != FC_YAML_MAP && !fc_yaml_is_null(node)) {
        return fail(reader, node->line, "%s must contain keys with values, such as %s, not '%s'",
                    section[0] ? section : "the file", example_setting(section),
                    excerpt_of(node).text);
    }

    enum fc_err err = FC_OK;
    for (uint32_t i = 0; err == FC_OK && i < node->count; i++) {
        const struct field *field = find_field(section, node->keys[i].text);
        if (!field)
            return fail_unknown_key(reader, section, &node->keys[i]);
        reader->lines[field - fields] = node->keys[i].line;
        err = read_field(reader, &node->nodes[i], field);
    }
    return err;
}

/* The paths that are appended to a base URL begin with a slash. */
static void strip_trailing_slash(char *url)
{
    size_t len = strlen(url);
    if (len > 0 && url[len - 1] == '/')
        url[len - 1] = 0;
}

/* Normalises the http section, and checks the fields that depend on each other. */
static enum fc_err check_http(struct reader *reader)
{
    const struct fc_config_http *http = &reader->config->http;
    reader->config->http.listen_given = reader->lines[HTTP_LISTEN] != 0;
    reader->config->is_sign_alone_after_given =
        reader->lines[find_field("", "sign_alone_after") - fields] != 0;
    if (http->listen_given)
        reader->config->http.listen_from_environment = false;
    strip_trailing_slash(http->public_url);
    strip_trailing_slash(http->catalogue_url);

    const bool has_certificate = http->tls_certificate[0] != '\0';
    const bool has_key = http->tls_key[0] != '\0';
    if (has_certificate != has_key) {
        return fail(reader, reader->lines[has_key ? HTTP_KEY : HTTP_CERTIFICATE],
                    "http: tls_certificate and tls_key go together; set both or neither");
    }
    return FC_OK;
}

static enum fc_err check_notify(struct reader *reader)
{
    if (!fc_config_notify_is_exposed(&reader->config->notify))
        return FC_OK;
    return fail(reader, reader->lines[find_field("notify", "listen") - fields],
                "notify.listen: other machines could connect to this address; set notify.curve: "
                "true, or use 127.0.0.1 or ipc://");
}

static enum fc_err check_sparql(struct reader *reader)
{
    const char *problem = fc_config_sparql_problem(&reader->config->sparql);
    /* Report the problem at the line of one of the section's keys. If none is set, the mirror is
     * off and there is no problem. */
    for (size_t i = 0; problem && i < FIELD_COUNT; i++)
        if (reader->lines[i] && name_in_section(&fields[i], "sparql"))
            return fail(reader, reader->lines[i], "%s", problem);
    return FC_OK;
}

enum fc_err fc_config_parse(struct fc_span text, struct fc_config **config, struct fc_error *error)
{
    struct reader reader = {.error = error};
    struct fc_yaml_node root;
    struct fc_yaml_fault syntax;
    fc_error_clear(error);
    *config = nullptr;
    enum fc_err err = fc_yaml_parse_lenient(text, &root, &syntax);
    if (err == FC_E_NOMEM)
        return err;
    if (err != FC_OK)
        return fail(&reader, syntax.cause_line, "%s", syntax.text);

    err = fc_config_default(config);
    reader.config = *config;
    if (err == FC_OK)
        err = read_section(&reader, &root, "");
    if (err == FC_OK)
        err = check_http(&reader);
    if (err == FC_OK)
        err = check_sparql(&reader);
    if (err == FC_OK)
        err = check_notify(&reader);
    fc_yaml_finish(&root);
    if (err != FC_OK) {
        fc_config_free(*config);
        *config = nullptr;
    }
    return err;
}

/* For all other path settings, the code that uses them calls fc_home_resolve itself. */
static enum fc_err resolve_paths(const struct fc_home *home, struct fc_config *config)
{
    char **const paths[] = {&config->contexts, &config->credential_roots,
                            &config->http.tls_certificate, &config->http.tls_key,
                            &config->http.dsp_default_policy};
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        if ((*paths[i])[0] == '\0')
            continue;
        char *resolved = fc_home_resolve(home, *paths[i]);
        if (!resolved)
            return FC_E_NOMEM;
        free(*paths[i]);
        *paths[i] = resolved;
    }
    return FC_OK;
}

enum fc_err fc_config_load(const struct fc_home *home, struct fc_config **config,
                           struct fc_error *error)
{
    struct fc_buf text = {};
    *config = nullptr;
    fc_error_clear(error);
    enum fc_err err = fc_home_read(home, "fedcat.yaml", FILE_BYTES_MAX, &text);
    if (err == FC_E_MISSING)
        err = fc_config_default(config);
    else if (err == FC_OK)
        err = fc_config_parse(fc_buf_span(&text), config, error);
    fc_buf_finish(&text);
    if (err == FC_OK && *config)
        err = resolve_paths(home, *config);
    if (err != FC_OK) {
        fc_config_free(*config);
        *config = nullptr;
    }
    return err;
}

static bool is_field_equal(const struct field *field, const uint8_t *a, const uint8_t *b)
{
    const void *a_member = a + field->offset, *b_member = b + field->offset;
    /* Numbers and words have 32 bits. A SECTION has no value of its own. */
    if (field->kind != TEXT && field->kind != LIST)
        return field->kind == SECTION || memcmp(a_member, b_member, sizeof(uint32_t)) == 0;

    uint32_t count = 1, b_count = 1;
    /* A TEXT is compared as a list of one item. */
    char *const *a_texts = a_member, *const *b_texts = b_member;
    if (field->kind == LIST) {
        memcpy(&count, a + field->count_offset, sizeof count);
        memcpy(&b_count, b + field->count_offset, sizeof b_count);
        a_texts = *(char **const *)a_member;
        b_texts = *(char **const *)b_member;
    }
    bool same = count == b_count;
    for (uint32_t i = 0; same && i < count; i++)
        same = strcmp(a_texts[i] ? a_texts[i] : "", b_texts[i] ? b_texts[i] : "") == 0;
    return same;
}

/* Returns the name of the next setting that differs from `started` and takes effect only after a
 * restart, or NULL at the end. `*position` starts at 0. */
const char *fc_config_next_restart_key(const struct fc_config *started,
                                       const struct fc_config *config, size_t *position)
{
    while (*position < FIELD_COUNT) {
        const struct field *field = &fields[(*position)++];
        if (field->effect == RESTART &&
            !is_field_equal(field, (const uint8_t *)started, (const uint8_t *)config))
            return field->name;
    }
    return nullptr;
}
