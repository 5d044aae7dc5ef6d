#include "node/governance/member_client.h"

#include <string.h>

#include "node/governance/governance.h"
#include "node/state/config/config.h"
#include "node/state/home/record_file.h"
#include "store/core/record/record.h"
#include "store/util/json/base64.h"

enum { NODES_WANTED = 16, LOG_PAGES_MAX = 10000 };

static enum fc_exit get(struct fc_member_client *member, const char *path, struct fc_buf *out)
{
    return fc_member_send(member, &(struct fc_member_request){path}, out);
}

static enum fc_exit get_json(struct fc_member_client *member, const char *path,
                             struct fc_json_value **value)
{
    return fc_member_send_json(member, &(struct fc_member_request){path}, value);
}

enum fc_exit fc_member_fetch_federation(struct fc_member_client *member, struct fc_bootfile *out)
{
    struct fc_json_value *charter = nullptr;
    struct fc_buf record = {};
    char path[96] = "/v1/records/";
    struct fc_error error = {};
    *out = (struct fc_bootfile){};
    enum fc_exit status = get_json(member, "/v1/charter", &charter);
    if (status == FC_EXIT_OK &&
        fc_json_get_hex32(charter, "federation", out->federation.b) != FC_OK)
        status = fc_member_fail_as_stranger(member, "");
    fc_json_free(charter);

    /* The id is the hash of the first charter, so fetch that record. Parsing it overwrites
     * `out->federation` with the record's real hash, which must match the claimed id. */
    struct fc_hash claimed_id = out->federation;
    fc_hex(claimed_id.b, 32, path + strlen(path));
    if (status == FC_EXIT_OK)
        status = get(member, path, &record);
    if (status == FC_EXIT_OK) {
        enum fc_err err = fc_bootfile_parse(fc_buf_span(&record), out, &error);
        if (err != FC_OK || !fc_hash_eq(&claimed_id, &out->federation)) {
            fc_cli_warn(member->cli, "%s: invalid first charter: %s", member->base,
                        error.text[0] ? error.text : "it belongs to another federation");
            status = FC_EXIT_REFUSED;
        }
    }
    fc_buf_finish(&record);
    return status;
}

enum fc_exit fc_member_fetch_charter(struct fc_member_client *member, struct fc_member_charter *out)
{
    struct fc_json_value *response = nullptr;
    *out = (struct fc_member_charter){};
    enum fc_exit status = get_json(member, "/v1/charter", &response);
    if (status == FC_EXIT_OK &&
        fc_json_get_hex32(response, "federation", out->federation.b) != FC_OK)
        status = fc_member_fail_as_stranger(member, "");
    if (fc_json_get_hex32(response, "hash", out->hash.b) != FC_OK)
        out->hash = (struct fc_hash){{0}};
    out->is_disputed = fc_json_as_bool(fc_json_get(response, "disputed"));
    fc_json_free(response);
    return status;
}

static bool read_feed(const struct fc_json_value *participant, struct fc_member_feed *out)
{
    const char *version = fc_json_get_text(participant, "version");
    out->is_revoked = fc_json_as_bool(fc_json_get(participant, "revoked"));
    out->is_contested = fc_json_as_bool(fc_json_get(participant, "contested"));
    if (fc_json_get_uint(participant, "g", &out->g) != FC_OK ||
        fc_json_get_uint(participant, "r", &out->r) != FC_OK)
        return false;
    return !version || (fc_governance_version(version, &out->version) == FC_OK &&
                        fc_json_get_hex32(participant, "head", out->head.b) == FC_OK);
}

enum fc_exit fc_member_fetch_feed(struct fc_member_client *member,
                                  const struct fc_hash *participant, struct fc_member_feed *out)
{
    char path[128];
    struct fc_json_value *json = nullptr;
    struct fc_member_request request = {path, .may_be_missing = true};
    *out = (struct fc_member_feed){};
    (void)snprintf(path, sizeof path, "/v1/participants/%s", fc_hex_of(participant));
    enum fc_exit status = fc_member_send_json(member, &request, &json);
    if (json && !read_feed(json, out))
        status = fc_member_fail_as_stranger(member, path);
    fc_json_free(json);
    return status;
}

bool fc_member_shows_participant(struct fc_member_client *member, const struct fc_hash *participant)
{
    struct fc_member_charter charter;
    struct fc_member_feed feed;
    return fc_member_fetch_charter(member, &charter) == FC_EXIT_OK &&
           !fc_hash_is_zero(&charter.hash) &&
           fc_member_fetch_feed(member, participant, &feed) == FC_EXIT_OK && feed.g != 0;
}

enum fc_exit fc_member_fetch_head_proof(struct fc_member_client *member,
                                        const struct fc_hash *participant, struct fc_buf *out)
{
    /* The proof that some key is absent has the head in it, and no document. */
    char path[160];
    (void)snprintf(path, sizeof path, "/v1/participants/%s/proof?key=urn:fedcat:none",
                   fc_hex_of(participant));
    return get(member, path, out);
}

/* Fetches the charter with this hash, inserts it at the start of `chain`, and sets `*hash` to its
 * predecessor. Returns false on failure, and `chain` must then be discarded. */
static bool prepend_charter(struct fc_member_client *member, struct fc_hash *hash,
                            struct fc_buf *chain)
{
    char path[96] = "/v1/records/";
    struct fc_buf bytes = {};
    struct fc_record record;
    struct fc_charter charter;
    fc_hex(hash->b, 32, path + strlen(path));
    const bool valid = get(member, path, &bytes) == FC_EXIT_OK &&
                       fc_record_parse(fc_buf_span(&bytes), &record) == FC_OK &&
                       record.type == FC_RECORD_CHARTER && fc_hash_eq(&record.hash, hash) &&
                       fc_charter_parse(&record, &charter) == FC_OK;
    if (valid)
        *hash = charter.previous;
    fc_buf_append(&bytes, chain->data, chain->len);
    fc_buf_finish(chain);
    *chain = bytes;
    return valid && !bytes.failed && bytes.len <= FC_BOOTFILE_CHARTERS_BYTES_MAX;
}

bool fc_member_fetch_charters(struct fc_member_client *member, struct fc_bootfile *out)
{
    struct fc_member_charter charter;
    bool valid = true;
    const bool has_hash =
        fc_member_fetch_charter(member, &charter) == FC_EXIT_OK && !fc_hash_is_zero(&charter.hash);
    struct fc_hash hash = charter.hash;

    /* Walk back from the charter in force to the first, whose hash is the federation's id. */
    while (has_hash && valid && !fc_hash_eq(&hash, &out->federation))
        valid = prepend_charter(member, &hash, &out->charters);
    if (!valid) {
        fc_cli_warn(member->cli, "%s: cannot get its charters; going on without them",
                    member->base);
        fc_buf_finish(&out->charters);
    }
    return has_hash && valid && !charter.is_disputed;
}

/* Adds the nodes that have a public endpoint, up to the limit. */
static void add_nodes(const struct fc_json_value *page, struct fc_bootfile *out)
{
    const struct fc_json_value *nodes = fc_json_get(page, "nodes");
    for (size_t i = 0; i < fc_json_count(nodes) && out->node_count < NODES_WANTED; i++) {
        const struct fc_json_value *node = fc_json_at(nodes, i);
        const char *endpoint = fc_json_as_text(fc_json_at(fc_json_get(node, "endpoints"), 0));
        struct fc_key key;
        if (!endpoint || !fc_config_endpoint_fits(endpoint) ||
            fc_json_get_hex32(node, "key", key.b) != FC_OK)
            continue;
        if (fc_bootfile_add(out, &key, fc_span_str(endpoint)) != FC_OK)
            return;
    }
}

enum fc_exit fc_member_fetch_nodes(struct fc_member_client *member, const struct fc_key *from,
                                   struct fc_bootfile *out)
{
    char after[96] = "/v1/nodes?after=";
    fc_hex(from->b, 32, after + strlen(after));
    /* If too few nodes follow `from`, wrap around to the start of the list. */
    const char *const paths[] = {after, "/v1/nodes"};
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < 2 && status == FC_EXIT_OK && out->node_count < NODES_WANTED; i++) {
        struct fc_json_value *page = nullptr;
        status = get_json(member, paths[i], &page);
        add_nodes(page, out);
        fc_json_free(page);
    }
    if (status == FC_EXIT_OK && out->node_count == 0) {
        fc_cli_warn(member->cli, "%s: no node of this federation accepts connections yet",
                    member->base);
        status = FC_EXIT_MISSING;
    }
    return status;
}

/* Appends the record of one item of /v1/changes, unless it is a head. */
static enum fc_exit append_record(struct fc_member_client *member,
                                  const struct fc_json_value *change, struct fc_buf *out)
{
    const char *type = fc_json_get_text(change, "type");
    const char *bytes = fc_json_get_text(fc_json_get(change, "as_signed"), "record");
    struct fc_buf record = {};
    if (type && strcmp(type, "head") == 0)
        return FC_EXIT_OK;

    enum fc_err err = bytes ? fc_base64_decode(fc_span_str(bytes), &record) : FC_E_FORMAT;
    fc_buf_append(out, record.data, record.len);
    fc_buf_finish(&record);
    if (err == FC_OK)
        err = out->len > FC_RECORD_FILE_BYTES_MAX ? FC_E_BOUND : fc_buf_check(out);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(member->cli, err, "%s: records", member->base);
}

static enum fc_exit read_records(struct fc_member_client *member, struct fc_buf *out)
{
    char path[128] = "/v1/changes?signed=1&limit=1000";
    for (int pages = 0; pages < LOG_PAGES_MAX; pages++) {
        struct fc_json_value *page = nullptr;
        enum fc_exit status = get_json(member, path, &page);
        const struct fc_json_value *changes = fc_json_get(page, "changes");
        for (size_t i = 0; i < fc_json_count(changes) && status == FC_EXIT_OK; i++)
            status = append_record(member, fc_json_at(changes, i), out);
        const char *cursor = fc_json_get_text(page, "cursor");
        bool more = cursor && fc_json_as_bool(fc_json_get(page, "more"));
        if (more)
            snprintf(path, sizeof path, "/v1/changes?signed=1&limit=1000&after=%.64s", cursor);
        fc_json_free(page);
        if (status != FC_EXIT_OK || !more)
            return status;
    }
    return fc_cli_fail(member->cli, FC_E_BOUND, "%s: the list of records does not end",
                       member->base);
}

enum fc_exit fc_member_fetch_records(struct fc_member_client *member, const char *token_file,
                                     struct fc_buf *out, struct fc_hash *charter)
{
    struct fc_member_charter in_force;
    enum fc_exit status = FC_EXIT_OK;
    if (token_file)
        status = fc_member_use_token(member, token_file);
    if (status == FC_EXIT_OK)
        status = read_records(member, out);
    if (status == FC_EXIT_OK && charter) {
        status = fc_member_fetch_charter(member, &in_force);
        *charter = in_force.hash;
    }
    fc_buf_finish(&member->authorization);
    return status;
}

static enum fc_exit post_record(struct fc_member_client *member, const char *path,
                                struct fc_span record)
{
    struct fc_buf response = {};
    enum fc_exit status =
        fc_member_send(member, &(struct fc_member_request){path, &record}, &response);
    fc_buf_finish(&response);
    return status;
}

enum fc_exit fc_member_submit_for_review(struct fc_member_client *member, struct fc_span record)
{
    return post_record(member, "/v1/applications", record);
}

enum fc_exit fc_member_propose_charter(struct fc_member_client *member, struct fc_span records)
{
    return post_record(member, "/v1/charter/drafts", records);
}

enum fc_exit fc_member_submit(struct fc_member_client *member, struct fc_span record)
{
    return post_record(member, "/v1/records", record);
}

enum fc_exit fc_member_submit_delta(struct fc_member_client *member, struct fc_span bundle)
{
    return post_record(member, "/v1/deltas", bundle);
}
