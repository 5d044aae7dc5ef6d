#include "node/state/config/bootfile.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/config/config.h"
#include "store/core/record/record.h"
#include "store/util/list.h"
#include "store/util/os/file.h"
#include "store/util/pack.h"
#include "store/util/text.h"

void fc_bootfile_finish(struct fc_bootfile *file)
{
    free(file->nodes);
    free(file->seeds);
    fc_buf_finish(&file->charter);
    fc_buf_finish(&file->charters);
    *file = (struct fc_bootfile){0};
}

enum fc_err fc_bootfile_add(struct fc_bootfile *file, const struct fc_key *key,
                            struct fc_span endpoint)
{
    if (endpoint.len > FC_TEXT_BYTES_MAX) {
        return FC_E_BOUND;
    }
    for (uint32_t i = 0; i < file->node_count; i++) {
        if (fc_key_eq(&file->nodes[i].key, key) &&
            fc_span_eq(fc_span_str(file->nodes[i].endpoint), endpoint)) {
            return FC_OK;
        }
    }
    if (file->node_count == FC_BOOTFILE_NODES_MAX) {
        return FC_E_BOUND;
    }
    if (!fc_list_room_of(file->nodes, file->node_count)) {
        return FC_E_NOMEM;
    }
    struct fc_bootfile_node *node = &file->nodes[file->node_count++];
    *node = (struct fc_bootfile_node){.key = *key};
    memcpy(node->endpoint, endpoint.data, endpoint.len);
    return FC_OK;
}

enum fc_err fc_bootfile_add_seed(struct fc_bootfile *file, const char *text)
{
    struct fc_seed_address seed;
    if (!fc_seed_address_parse(text, &seed)) {
        return FC_E_FORMAT;
    }
    for (uint32_t i = 0; i < file->seed_count; i++) {
        if (strcmp(file->seeds[i].text, seed.text) == 0) {
            return FC_OK;
        }
    }
    if (file->seed_count == FC_BOOTFILE_SEEDS_MAX) {
        return FC_E_BOUND;
    }
    if (!fc_list_room_of(file->seeds, file->seed_count)) {
        return FC_E_NOMEM;
    }
    file->seeds[file->seed_count++] = seed;
    return FC_OK;
}

/* The charter must be of version 1 and hash to the federation id. */
static enum fc_err take_charter(struct fc_span bytes, struct fc_bootfile *out, bool id_known,
                                struct fc_error *fault)
{
    struct fc_record record;
    struct fc_charter charter;
    if (fc_record_parse(bytes, &record) != FC_OK || record.type != FC_RECORD_CHARTER ||
        fc_charter_parse(&record, &charter) != FC_OK || charter.version != 1) {
        return fc_error_set(fault, FC_E_FORMAT, "contains no charter of version 1");
    }
    if (id_known && !fc_hash_eq(&out->federation, &record.hash)) {
        return fc_error_set(fault, FC_E_FEDERATION,
                            "the charter's hash does not match the federation id");
    }
    out->federation = record.hash;
    fc_buf_append(&out->charter, bytes.data, bytes.len);
    return fc_buf_check(&out->charter);
}

static enum fc_err take_nodes(const struct fc_json_value *nodes, struct fc_bootfile *out,
                              struct fc_error *fault)
{
    for (size_t i = 0; i < fc_json_count(nodes); i++) {
        const struct fc_json_value *node = fc_json_at(nodes, i);
        const char *endpoint = fc_json_get_text(node, "endpoint");
        struct fc_key key;
        if (!endpoint || !fc_config_endpoint_fits(endpoint) ||
            fc_json_get_hex32(node, "key", key.b) != FC_OK) {
            return fc_error_set(fault, FC_E_FORMAT,
                                "a node needs an endpoint (tcp://host:port) and a key");
        }
        enum fc_err err = fc_bootfile_add(out, &key, fc_span_str(endpoint));
        if (err != FC_OK) {
            return fc_error_set(fault, err, "too many nodes: the limit is 64");
        }
    }
    return FC_OK;
}

static enum fc_err read_seeds(const struct fc_json_value *seeds, struct fc_bootfile *out,
                              struct fc_error *fault)
{
    enum fc_err err = !seeds || fc_json_kind(seeds) == FC_JSON_ARRAY ? FC_OK : FC_E_FORMAT;
    for (size_t i = 0; err == FC_OK && i < fc_json_count(seeds); i++) {
        const char *text = fc_json_as_text(fc_json_at(seeds, i));
        err = text ? fc_bootfile_add_seed(out, text) : FC_E_FORMAT;
    }
    if (err != FC_OK) {
        (void)fc_error_set(
            fault, err,
            "\"seeds\" must be a list of at most %d DNS seeds, such as [\"dns:seed.example\"]",
            FC_BOOTFILE_SEEDS_MAX);
    }
    return err;
}

static enum fc_err take_charter_hex(const char *hex, struct fc_bootfile *out,
                                    struct fc_error *fault)
{
    struct fc_buf bytes = {0};
    size_t len = strlen(hex) / 2;
    uint8_t *room = fc_buf_extend(&bytes, len);
    enum fc_err err = room ? fc_unhex(hex, room, len) : FC_E_NOMEM;
    if (err == FC_OK && strlen(hex) != 2 * len) {
        err = FC_E_FORMAT;
    }
    if (err == FC_OK) {
        err = take_charter(fc_buf_span(&bytes), out, true, fault);
    } else {
        (void)fc_error_set(fault, err, "the charter is not a hexadecimal string");
    }
    fc_buf_finish(&bytes);
    return err;
}

static enum fc_err read_charters(const struct fc_json_value *list, struct fc_bootfile *out,
                                struct fc_error *fault)
{
    struct fc_hash previous = out->federation;
    bool valid = !list || fc_json_kind(list) == FC_JSON_ARRAY;
    for (size_t i = 0; valid && i < fc_json_count(list); i++) {
        const char *hex = fc_json_as_text(fc_json_at(list, i));
        const size_t len = hex ? strlen(hex) / 2 : 0;
        uint8_t *bytes = len > 0 ? fc_buf_extend(&out->charters, len) : NULL;
        struct fc_record record;
        struct fc_charter charter;
        valid = bytes && fc_unhex(hex, bytes, len) == FC_OK &&
                fc_record_parse(fc_span(bytes, len), &record) == FC_OK &&
                record.type == FC_RECORD_CHARTER && fc_charter_parse(&record, &charter) == FC_OK &&
                fc_hash_eq(&charter.previous, &previous);
        if (valid)
            previous = record.hash;
    }
    if (out->charters.failed)
        return FC_E_NOMEM;
    return valid ? FC_OK
                 : fc_error_set(fault, FC_E_FORMAT,
                                "\"charters\" must list the federation's charters from version 2 "
                                "on; get a new file from fedcat bootstrap");
}

static enum fc_err take_json(const struct fc_json_value *top, struct fc_bootfile *out,
                             struct fc_error *fault)
{
    uint64_t format = 0;
    if (fc_json_get_uint(top, "fedcat", &format) != FC_OK) {
        return fc_error_set(fault, FC_E_FORMAT, "not a bootstrap file: \"fedcat\": 1 is missing");
    }
    if (format != 1) {
        return fc_error_set(fault, FC_E_VERSION, "written in a newer format; upgrade fedcat");
    }
    if (fc_json_get_hex32(top, "federation", out->federation.b) != FC_OK) {
        return fc_error_set(fault, FC_E_FORMAT, "\"federation\" must be 64 hexadecimal digits");
    }
    enum fc_err err = take_nodes(fc_json_get(top, "nodes"), out, fault);
    if (err == FC_OK) {
        err = read_seeds(fc_json_get(top, "seeds"), out, fault);
    }
    const char *charter = fc_json_get_text(top, "charter");
    if (err == FC_OK && charter && *charter) {
        err = take_charter_hex(charter, out, fault);
    }
    out->is_private = fc_json_as_bool(fc_json_get(top, "private"));
    return err == FC_OK ? read_charters(fc_json_get(top, "charters"), out, fault) : err;
}

enum fc_err fc_bootfile_parse(struct fc_span bytes, struct fc_bootfile *out, struct fc_error *fault)
{
    *out = (struct fc_bootfile){0};
    fc_error_clear(fault);
    enum fc_err err;
    if (bytes.len > FC_BOOTFILE_BYTES_MAX) {
        return fc_error_set(fault, FC_E_BOUND,
                            "too large for a bootstrap file: the limit is 1 MiB");
    }
    if (bytes.len > 0 && bytes.data[0] == 0x93) { /* a record: an array of three */
        err = take_charter(bytes, out, false, fault);
    } else {
        struct fc_json_value *top = NULL;
        struct fc_error where = {0};
        err = fc_json_parse(bytes, &top, &where);
        if (err == FC_OK) {
            err = take_json(top, out, fault);
        } else {
            (void)fc_error_set(fault, err, "line %u: %s", where.line, where.text);
        }
        fc_json_free(top);
    }
    if (err != FC_OK) {
        fc_bootfile_finish(out);
    }
    return err;
}

/* Parses "tcp://host:port#<key>" with an optional "@<id>"; `federation` is zero without that. */
static bool parse_node(const char *text, struct fc_bootfile_node *out, struct fc_hash *federation)
{
    char digits[65] = {0};
    const char *hash = strchr(text, '#');
    size_t len = hash ? strlen(hash + 1) : 0;
    *out = (struct fc_bootfile_node){0};
    *federation = (struct fc_hash){0};
    if ((len != 64 && len != 129) || hash - text > FC_TEXT_BYTES_MAX) {
        return false;
    }
    memcpy(digits, hash + 1, 64);
    memcpy(out->endpoint, text, (size_t)(hash - text));
    return fc_unhex(digits, out->key.b, 32) == FC_OK &&
           (len == 64 || (hash[65] == '@' && fc_unhex(hash + 66, federation->b, 32) == FC_OK));
}

bool fc_bootfile_node_parse(const char *text, struct fc_bootfile_node *out)
{
    struct fc_hash federation;
    return parse_node(text, out, &federation) && fc_endpoint_valid(fc_span_str(out->endpoint));
}

enum fc_err fc_bootfile_from_endpoint(const char *text, struct fc_bootfile *out)
{
    struct fc_bootfile_node node;
    *out = (struct fc_bootfile){0};
    if (!parse_node(text, &node, &out->federation) || !strchr(text, '@') ||
        !fc_config_endpoint_fits(node.endpoint)) {
        return FC_E_FORMAT;
    }
    return fc_bootfile_add(out, &node.key, fc_span_str(node.endpoint));
}

enum fc_err fc_bootfile_from_config(const struct fc_config *config, struct fc_bootfile *out)
{
    const struct fc_config_bootstrap *lists = &config->bootstrap;
    enum fc_err err = FC_OK;
    *out = (struct fc_bootfile){0};
    for (uint32_t i = 0; i < lists->peers_count && err == FC_OK; i++) {
        struct fc_bootfile_node node;
        err = fc_bootfile_node_parse(lists->peers[i], &node)
                  ? fc_bootfile_add(out, &node.key, fc_span_str(node.endpoint))
                  : FC_E_FORMAT;
    }
    for (uint32_t i = 0; i < lists->seeds_count && err == FC_OK; i++) {
        err = fc_bootfile_add_seed(out, lists->seeds[i]);
    }
    if (err != FC_OK) {
        fc_bootfile_finish(out);
    }
    return err;
}

static void print_charters(struct fc_json *json, struct fc_span records)
{
    struct fc_unpack in;
    fc_unpack_init(&in, records);
    fc_json_array(json, "charters");
    while (in.pos < in.len && in.err == FC_OK) {
        const struct fc_span record = fc_unpack_any(&in);
        fc_json_hex(json, NULL, record.data, record.len);
    }
    fc_json_end(json);
}

void fc_bootfile_json(struct fc_json *json, const struct fc_bootfile *file)
{
    struct fc_record record;
    struct fc_charter charter;
    fc_json_uint(json, "fedcat", 1);
    fc_json_hash(json, "federation", &file->federation);
    if (file->charter.len && fc_record_parse(fc_buf_span(&file->charter), &record) == FC_OK &&
        fc_charter_parse(&record, &charter) == FC_OK) {
        fc_json_span(json, "name", charter.name);
    }
    fc_json_array(json, "nodes");
    for (uint32_t i = 0; i < file->node_count; i++) {
        fc_json_object(json, NULL);
        fc_json_text(json, "endpoint", file->nodes[i].endpoint);
        fc_json_key(json, "key", &file->nodes[i].key);
        fc_json_end(json);
    }
    fc_json_end(json);
    if (file->seed_count) {
        fc_json_array(json, "seeds");
        for (uint32_t i = 0; i < file->seed_count; i++) {
            fc_json_text(json, NULL, file->seeds[i].text);
        }
        fc_json_end(json);
    }
    if (file->charter.len) {
        fc_json_hex(json, "charter", file->charter.data, file->charter.len);
    }
    if (file->charters.len) {
        print_charters(json, fc_buf_span(&file->charters));
    }
    if (file->is_private) {
        fc_json_bool(json, "private", true);
    }
}

enum fc_err fc_bootfile_print(const struct fc_bootfile *file, FILE *out)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_bootfile_json(json, file);
    fc_json_end(json);
    enum fc_err err = fc_json_print(json, out, true);
    fc_json_destroy(json);
    return err;
}

enum fc_err fc_bootfile_load(const struct fc_home *home, struct fc_bootfile *out)
{
    struct fc_buf bytes = {0};
    *out = (struct fc_bootfile){0};
    enum fc_err err = fc_home_read(home, "bootstrap.json", FC_BOOTFILE_BYTES_MAX, &bytes);
    if (err == FC_OK) {
        err = fc_bootfile_parse(fc_buf_span(&bytes), out, NULL);
    }
    fc_buf_finish(&bytes);
    return err;
}

void fc_bootfile_merge(struct fc_bootfile *file, const struct fc_bootfile *other)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < other->node_count && err == FC_OK; i++) {
        err = fc_bootfile_add(file, &other->nodes[i].key, fc_span_str(other->nodes[i].endpoint));
    }
    err = FC_OK;
    for (uint32_t i = 0; i < other->seed_count && err == FC_OK; i++) {
        err = fc_bootfile_add_seed(file, other->seeds[i].text);
    }
    if (file->charter.len == 0) {
        fc_buf_append(&file->charter, other->charter.data, other->charter.len);
    }
}

enum fc_err fc_bootfile_save(const struct fc_home *home, struct fc_bootfile *file)
{
    struct fc_bootfile old;
    char *text = NULL, *path = fc_home_path(home, "bootstrap.json");
    size_t len = 0;
    if (fc_bootfile_load(home, &old) == FC_OK && fc_hash_eq(&file->federation, &old.federation)) {
        fc_bootfile_merge(file, &old);
    }
    fc_bootfile_finish(&old);
    FILE *memory = open_memstream(&text, &len);
    enum fc_err err = memory && path ? fc_bootfile_print(file, memory) : FC_E_NOMEM;
    if (memory && fclose(memory) != 0 && err == FC_OK) {
        err = FC_E_NOMEM;
    }
    if (err == FC_OK) {
        err = fc_file_write(path, fc_span(text, len), 0600, false);
    }
    free(text);
    free(path);
    return err;
}
