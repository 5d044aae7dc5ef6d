#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#include "node/state/config/config_form.h"
#include "node/state/config/config_number.h"
#include "node/state/config/config_priv.h"
#include "node/state/config/config_syntax.h"
#include "store/os/file.h"

enum {
    FILE_BYTES_MAX = 64 * 1024,
    HTTP_THREADS_MAX = 64,
    HTTP_CONNECTIONS_MAX = 65536,
    HTTP_REQUEST_SECONDS_MAX = 3600,
    HTTP_CORS_MAX = 32,
    HTTP_PROXIES_MAX = 32,
    URL_BYTES_MAX = 200,
    ITEM_BYTES_MAX = 256,
    PATH_BYTES_MAX = 4096,
};

enum kind { SECTION, TEXT, WORD, COUNT, SECONDS, LIST };
struct field {
    const char *name;    /* after that of its section: "http.listen" */
    size_t offset;       /* in struct fc_config */
    size_t count_offset; /* of a LIST: where the number of its items stands */
    const char *const *words;
    const char *takes; /* the same words, for a message */
    enum kind kind;
    uint32_t min, max; /* of a text its bytes, of a list its items, of a number itself */
    bool unset_at_0;   /* of a number: 0 is the default */
    const struct fc_config_form *form; /* of a text, or the items of a LIST; NULL: any */
};
enum { HTTP_LISTEN, HTTP_CERTIFICATE, HTTP_KEY, OTHERS }; /* that are looked at once more */

#define AS(type, member) .kind = (type), .offset = offsetof(struct fc_config, member)
#define LIST_IN(member)  AS(LIST, member), .count_offset = offsetof(struct fc_config, member##_count)
static const struct field fields[] = {
    [HTTP_LISTEN] = {"http.listen", AS(TEXT, http.listen), .max = ITEM_BYTES_MAX,
                     .form = &fc_config_form_address},
    [HTTP_CERTIFICATE] = {"http.tls_certificate", AS(TEXT, http.tls_certificate),
                          .max = PATH_BYTES_MAX},
    [HTTP_KEY] = {"http.tls_key", AS(TEXT, http.tls_key), .max = PATH_BYTES_MAX},
    [OTHERS] = {"listen", LIST_IN(listen), .max = FC_ENDPOINTS_MAX, .form = &fc_config_form_listen},
    {"announce", LIST_IN(announce), .max = FC_ENDPOINTS_MAX, .form = &fc_config_form_announce},
    {"region", AS(TEXT, region), .max = 64, .form = &fc_config_form_region},
    {"operator", AS(TEXT, operator_name), .min = 1, .max = FC_HOME_NAME_BYTES_MAX,
     .form = &fc_config_form_key},
    {"contexts", AS(TEXT, contexts), .max = PATH_BYTES_MAX},
    {"credential_roots", AS(TEXT, credential_roots), .max = PATH_BYTES_MAX},
    {"checkpoint_seconds", AS(SECONDS, checkpoint_seconds), .max = UINT32_MAX},
    {"peers_max", AS(COUNT, peers_max), .max = UINT32_MAX},
    {"log", .kind = SECTION},
    {"log.format", AS(WORD, log.format), .words = fc_config_formats, .takes = "text or json"},
    {"log.level", AS(WORD, log.level), .words = fc_config_levels,
     .takes = "error, warning, info or debug"},
    {"http", .kind = SECTION},
    {"http.public_url", AS(TEXT, http.public_url), .max = URL_BYTES_MAX,
     .form = &fc_config_form_url},
    {"http.catalogue_url", AS(TEXT, http.catalogue_url), .max = URL_BYTES_MAX,
     .form = &fc_config_form_url},
    {"http.dsp_default_policy", AS(TEXT, http.dsp_default_policy), .max = PATH_BYTES_MAX},
    {"http.cors", LIST_IN(http.cors), .min = 1, .max = HTTP_CORS_MAX,
     .form = &fc_config_form_origin},
    {"http.proxies", LIST_IN(http.proxies), .max = HTTP_PROXIES_MAX,
     .form = &fc_config_form_network},
    {"http.threads", AS(COUNT, http.threads), .max = HTTP_THREADS_MAX, .unset_at_0 = true},
    {"http.connections_max", AS(COUNT, http.connections_max), .max = HTTP_CONNECTIONS_MAX,
     .unset_at_0 = true},
    {"http.connections_per_address_max", AS(COUNT, http.connections_per_address_max),
     .max = UINT32_MAX},
    {"http.request_seconds", AS(SECONDS, http.request_seconds), .max = HTTP_REQUEST_SECONDS_MAX,
     .unset_at_0 = true},
    {"http.rate_per_second", AS(COUNT, http.rate_per_second), .max = UINT32_MAX},
};
enum { FIELDS = sizeof fields / sizeof fields[0] };

_Static_assert((int)FC_ENDPOINTS_MAX <= (int)HTTP_CORS_MAX, "the longest list is of origins");

struct reader {
    yaml_document_t document;
    struct fc_config *config;
    size_t lines[FIELDS]; /* where each is; 0: not there */
    char *fault;
    size_t fault_bytes;
};

__attribute__((format(printf, 3, 4))) static enum fc_err fail(struct reader *reader, size_t line,
                                                              const char *format, ...)
{
    FILE *out = fmemopen(reader->fault, reader->fault_bytes, "w");
    va_list arguments;
    if (!out) {
        return FC_E_NOMEM;
    }
    va_start(arguments, format);
    (void)fprintf(out, "line %zu: ", line);
    (void)vfprintf(out, format, arguments);
    va_end(arguments);
    (void)fclose(out);
    reader->fault[reader->fault_bytes - 1] = 0; /* which a text that fills it lacks */
    return FC_E_FORMAT;
}

/* What stands there, for a message. */
struct shown {
    char text[FC_CONFIG_SHOWN_BYTES];
};
static struct shown show(const yaml_node_t *node)
{
    struct shown shown = {.text = "several values"};
    if (node->type == YAML_SCALAR_NODE) {
        fc_config_show(fc_span(node->data.scalar.value, node->data.scalar.length), shown.text);
    }
    return shown;
}

/* -- values ------------------------------------------------------------------------------------ */

/* `~`, `null` and nothing at all, which are no text unless in quotes. */
static bool is_null(const yaml_node_t *node)
{
    static const char *const nulls[] = {"", "~", "null", "Null", "NULL"};
    for (size_t i = 0; i < sizeof nulls / sizeof nulls[0]; i++) {
        if (node->type == YAML_SCALAR_NODE && node->data.scalar.style == YAML_PLAIN_SCALAR_STYLE &&
            strcmp((const char *)node->data.scalar.value, nulls[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* The text of a scalar of `min` to `max` bytes, in the field's form. */
static enum fc_err read_text(struct reader *reader, const yaml_node_t *node,
                             const struct field *field, size_t min, size_t max, const char **out)
{
    size_t line = node->start_mark.line + 1, len = node->data.scalar.length;
    const char *name = field->name;
    *out = NULL;
    if (node->type != YAML_SCALAR_NODE) {
        return fail(reader, line, "%s takes one value, not several", name);
    }
    *out = (const char *)node->data.scalar.value;
    if (is_null(node) && (min > 0 || len > 0)) {
        return fail(reader, line, "%s has no value; leave the line out, or write one", name);
    }
    if (strlen(*out) != len) {
        return fail(reader, line, "%s has a zero byte in it", name);
    }
    if (len < min || len > max) {
        return fail(reader, line, "%s takes %zu to %zu bytes, not %zu", name, min, max, len);
    }
    if (field->form && len > 0 && !field->form->fits(*out)) {
        return fail(reader, line, "%s: \"%s\" is %s; one looks like %s", name, show(node).text,
                    field->form->noun, field->form->like);
    }
    return FC_OK;
}

static enum fc_err read_number(struct reader *reader, const yaml_node_t *node,
                               const struct field *field, uint32_t *out)
{
    const char *text;
    uint64_t value;
    bool seconds = field->kind == SECONDS;
    enum fc_err err = read_text(reader, node, field, 1, PATH_BYTES_MAX, &text);
    if (err != FC_OK) {
        return err;
    }
    size_t line = node->start_mark.line + 1;
    if (!(seconds ? fc_config_seconds : fc_config_count)(text, &value)) {
        return fail(reader, line, "%s: '%s' is no %s", field->name, show(node).text,
                    seconds ? "time in whole seconds; write it like 90, 90 s or 2 min"
                            : "whole number; write it in digits alone, like 1024");
    }
    if (value > field->max) {
        return fail(reader, line, "%s is at most %" PRIu32 ", not '%s'", field->name, field->max,
                    show(node).text);
    }
    if (value != 0 || !field->unset_at_0) {
        *out = (uint32_t)value;
    }
    return FC_OK;
}

static enum fc_err read_word(struct reader *reader, const yaml_node_t *node,
                             const struct field *field, unsigned *out)
{
    const char *text;
    enum fc_err err = read_text(reader, node, field, 1, PATH_BYTES_MAX, &text);
    if (err != FC_OK) {
        return err;
    }
    for (unsigned i = 0; field->words[i]; i++) {
        if (strcmp(text, field->words[i]) == 0) {
            *out = i;
            return FC_OK;
        }
    }
    return fail(reader, node->start_mark.line + 1, "%s is %s, not '%s'", field->name, field->takes,
                show(node).text);
}

static enum fc_err read_list(struct reader *reader, const yaml_node_t *node,
                             const struct field *field, char ***list, uint32_t *count)
{
    size_t line = node->start_mark.line + 1;
    const char *items[HTTP_CORS_MAX];
    if (node->type != YAML_SEQUENCE_NODE) {
        return fail(reader, line,
                    is_null(node) ? "%s has no value%.0s; write it like %s: ['%s']"
                                  : "%s is a list, not '%s'; write it like %s: ['%s']",
                    field->name, show(node).text,
                    strrchr(field->name, '.') ? strrchr(field->name, '.') + 1 : field->name,
                    field->form->like);
    }
    const yaml_node_item_t *start = node->data.sequence.items.start;
    size_t given = (size_t)(node->data.sequence.items.top - start);
    if (given < field->min || given > field->max) {
        return fail(reader, line, "%s takes %" PRIu32 " to %" PRIu32 " items, not %zu", field->name,
                    field->min, field->max, given);
    }
    for (size_t i = 0; i < given; i++) {
        const yaml_node_t *item = yaml_document_get_node(&reader->document, start[i]);
        enum fc_err err = read_text(reader, item, field, 1, ITEM_BYTES_MAX, &items[i]);
        if (err != FC_OK) {
            return err;
        }
    }
    char **copy = fc_config_list_copy(items, (uint32_t)given);
    if (!copy) {
        return FC_E_NOMEM;
    }
    fc_home_names_free(*list, *count);
    *list = copy;
    *count = (uint32_t)given;
    return FC_OK;
}

/* -- the file ---------------------------------------------------------------------------------- */

static enum fc_err read_section(struct reader *reader, const yaml_node_t *node,
                                const char *section);

static enum fc_err read_field(struct reader *reader, const yaml_node_t *node,
                              const struct field *field)
{
    uint8_t *at = (uint8_t *)reader->config + field->offset;
    const char *text = "";
    enum fc_err err;
    switch (field->kind) {
    case SECTION:
        return read_section(reader, node, field->name);
    case COUNT:
    case SECONDS:
        return read_number(reader, node, field, (uint32_t *)(void *)at);
    case WORD:
        return read_word(reader, node, field, (unsigned *)(void *)at);
    case LIST:
        return read_list(reader, node, field, (char ***)(void *)at,
                         (uint32_t *)(void *)((uint8_t *)reader->config + field->count_offset));
    case TEXT:
        break;
    }
    err = read_text(reader, node, field, field->min, field->max, &text);
    char *copy = err == FC_OK ? strdup(text) : NULL;
    if (copy) {
        char **held = (char **)(void *)at;
        free(*held);
        *held = copy;
    }
    return err == FC_OK && !copy ? FC_E_NOMEM : err;
}

/* A field's name within a section; NULL: it is in another one. */
static const char *name_in(const struct field *field, const char *section)
{
    const char *dot = strchr(field->name, '.'), *name = dot ? dot + 1 : field->name;
    size_t len = dot ? (size_t)(dot - field->name) : 0;
    return len == strlen(section) && strncmp(field->name, section, len) == 0 ? name : NULL;
}

/* The field of a section that a key names; NULL: there is none. */
static const struct field *find_field(const char *section, const yaml_node_t *key)
{
    for (size_t i = 0; key->type == YAML_SCALAR_NODE && i < FIELDS; i++) {
        const char *name = name_in(&fields[i], section);
        if (name && strcmp(name, (const char *)key->data.scalar.value) == 0) {
            return &fields[i];
        }
    }
    return NULL;
}

/* Where else the key belongs, or which ones there are. */
static enum fc_err fail_at_key(struct reader *reader, const char *section, const yaml_node_t *key)
{
    static const char *const sections[] = {"", "log", "http"};
    size_t line = key->start_mark.line + 1, len = 0;
    char names[400];
    for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++) {
        if (find_field(sections[i], key)) {
            return fail(reader, line, "%s belongs %s%s", show(key).text,
                        sections[i][0] ? "under " : "to the left margin, under no other key",
                        sections[i]);
        }
    }
    for (size_t i = 0; i < FIELDS && len < sizeof names; i++) {
        const char *name = name_in(&fields[i], section);
        if (name) {
            len += (size_t)snprintf(names + len, sizeof names - len, "%s%s", len ? ", " : "", name);
        }
    }
    return fail(reader, line, "there is no %s%s%s; there are %s", section, section[0] ? "." : "",
                key->type == YAML_SCALAR_NODE ? show(key).text : "key that is a list", names);
}

static enum fc_err read_section(struct reader *reader, const yaml_node_t *node, const char *section)
{
    if (is_null(node)) {
        return FC_OK; /* all of its lines are comments */
    }
    if (node->type != YAML_MAPPING_NODE) {
        return fail(reader, node->start_mark.line + 1,
                    node->type == YAML_SCALAR_NODE
                        ? "%s takes fields with values, like %s, not '%s'"
                        : "%s takes fields with values, like %s, and this is a list",
                    section[0] ? section : "the file",
                    strcmp(section, "http") == 0  ? "threads: 2"
                    : strcmp(section, "log") == 0 ? "level: info"
                                                  : "region: 'DE'",
                    show(node).text);
    }
    enum fc_err err = FC_OK;
    for (const yaml_node_pair_t *pair = node->data.mapping.pairs.start;
         err == FC_OK && pair < node->data.mapping.pairs.top; pair++) {
        const yaml_node_t *key = yaml_document_get_node(&reader->document, pair->key);
        const struct field *field = find_field(section, key);
        size_t line = key->start_mark.line + 1;
        if (!field) {
            return fail_at_key(reader, section, key);
        }
        size_t *first = &reader->lines[field - fields];
        if (*first) {
            return fail(reader, line, "%s is there twice, first in line %zu", field->name, *first);
        }
        *first = line;
        err = read_field(reader, yaml_document_get_node(&reader->document, pair->value), field);
    }
    return err;
}

/* Links go on behind it with a slash of their own. */
static void cut_slash(char *url)
{
    size_t len = strlen(url);
    if (len > 0 && url[len - 1] == '/') {
        url[len - 1] = 0;
    }
}

/* What one field says of another. */
static enum fc_err check_http(struct reader *reader)
{
    const struct fc_config_http *http = &reader->config->http;
    reader->config->http.listen_given = reader->lines[HTTP_LISTEN] != 0;
    cut_slash(http->public_url);
    cut_slash(http->catalogue_url);
    if (!http->tls_certificate[0] != !http->tls_key[0]) {
        return fail(reader, reader->lines[http->tls_key[0] ? HTTP_KEY : HTTP_CERTIFICATE],
                    "http: tls_certificate and tls_key go together, and here is one alone");
    }
    return FC_OK;
}

static enum fc_err fail_to_parse(struct reader *reader, const yaml_parser_t *parser,
                                 struct fc_span text)
{
    char why[FC_CONFIG_SYNTAX_ERROR_BYTES];
    const struct fc_config_syntax_error unread = {
        .letter = parser->error == YAML_READER_ERROR,
        .offset = parser->problem_offset,
        .value = parser->problem_value,
        .problem = parser->problem,
        .context = parser->context,
        .line = parser->problem_mark.line + 1,
        .context_line = parser->context_mark.line + 1,
    };
    if (parser->error == YAML_MEMORY_ERROR) {
        return FC_E_NOMEM;
    }
    size_t line = fc_config_syntax_error(&unread, text, why);
    return fail(reader, line, "%s", why);
}

/* A document after the first would be left out in silence. */
static enum fc_err check_end(struct reader *reader, yaml_parser_t *parser, struct fc_span text)
{
    yaml_document_t next;
    if (!yaml_parser_load(parser, &next)) {
        return fail_to_parse(reader, parser, text);
    }
    const yaml_node_t *root = yaml_document_get_root_node(&next);
    enum fc_err err = !root || is_null(root)
                          ? FC_OK
                          : fail(reader, root->start_mark.line + 1,
                                 "the file is one document, and a line of --- or ... ends it "
                                 "before this: take that out");
    yaml_document_delete(&next);
    return err;
}

static enum fc_err read_document(struct reader *reader, struct fc_span text)
{
    yaml_parser_t parser;
    if (!yaml_parser_initialize(&parser)) {
        return FC_E_NOMEM;
    }
    yaml_parser_set_input_string(&parser, text.len ? text.data : (const uint8_t *)"", text.len);
    enum fc_err err = FC_OK;
    if (yaml_parser_load(&parser, &reader->document)) {
        const yaml_node_t *root = yaml_document_get_root_node(&reader->document);
        err = root ? read_section(reader, root, "") : FC_OK; /* none: comments at most */
        err = err == FC_OK ? check_http(reader) : err;
        err = err == FC_OK ? check_end(reader, &parser, text) : err;
        yaml_document_delete(&reader->document);
    } else {
        err = fail_to_parse(reader, &parser, text);
    }
    yaml_parser_delete(&parser);
    return err;
}

enum fc_err fc_config_parse(struct fc_span text, struct fc_config **config, char *fault,
                            size_t fault_bytes)
{
    struct reader reader = {.fault = fault, .fault_bytes = fault_bytes};
    fault[0] = 0;
    enum fc_err err = fc_config_default(config);
    if (err != FC_OK) {
        return err;
    }
    reader.config = *config;
    err = read_document(&reader, text);
    if (err != FC_OK) {
        fc_config_free(*config);
        *config = NULL;
    }
    return err;
}

enum fc_err fc_config_load(const struct fc_home *home, struct fc_config **config, char *fault,
                           size_t fault_bytes)
{
    struct fc_buf text = {0};
    char *path = fc_home_path(home, "fedcat.yaml");
    *config = NULL;
    fault[0] = 0;
    enum fc_err err = path ? fc_file_read(path, FILE_BYTES_MAX, &text) : FC_E_NOMEM;
    if (err == FC_E_MISSING) {
        err = fc_config_default(config);
    } else if (err == FC_OK) {
        err = fc_config_parse(fc_buf_span(&text), config, fault, fault_bytes);
    }
    free(path);
    fc_buf_finish(&text);
    return err;
}
