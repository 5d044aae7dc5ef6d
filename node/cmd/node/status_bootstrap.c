#include "node/cmd/node/status_bootstrap.h"

#include <string.h>

#include "node/os/terminal.h"
#include "node/state/home/revocation.h"
#include "store/util/append.h"

enum { PEERS_SHOWN = 16 };

/* Stops the listing with FC_E_KNOWN at a descriptor that retires this node. */
static enum fc_err stop_at_retirement(void *node_key, uint64_t index,
                                      const struct fc_record *record)
{
    struct fc_descriptor descriptor;
    (void)index;
    bool found = record->type == FC_RECORD_DESCRIPTOR &&
                 fc_descriptor_parse(record, &descriptor) == FC_OK && descriptor.retired &&
                 fc_key_eq(&descriptor.node_key, node_key);
    return found ? FC_E_KNOWN : FC_OK;
}

/* Whether this node belongs to no member, and holds a descriptor that retires it. */
static bool is_retired(struct fc_client *client)
{
    struct fc_message_status status;
    return fc_client_status(client, &status) == FC_OK &&
           status.health.membership == FC_MEMBERSHIP_NONE &&
           fc_client_records(client, stop_at_retirement, &status.node_key) == FC_E_KNOWN;
}

void fc_status_bootstrap_fetch(struct fc_client *client, struct fc_status_bootstrap *out)
{
    struct fc_unpack in;
    *out = (struct fc_status_bootstrap){.retired = is_retired(client)};
    if (fc_client_call(client, FC_VERB_BOOTSTRAP_REPORT, nullptr, &in) != FC_OK)
        return;
    /* The reply is [JSON report, revocation], where the latter is nil or [participant, mode,
     * reason]. */
    fc_unpack_array(&in, 2, 2);
    fc_buf_put(&out->report, fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX));
    if (!fc_unpack_nil(&in)) {
        fc_unpack_array(&in, 3, 3);
        out->participant = fc_message_get_hash(&in);
        out->revoked = (enum fc_revocation_mode)fc_unpack_uint(&in, FC_REVOKE_REMOVE);
        fc_buf_put(&out->reason, fc_unpack_bin(&in, FC_RECORD_BYTES_MAX));
    }
    if (fc_unpack_end(&in) != FC_OK)
        fc_status_bootstrap_finish(out);
}

void fc_status_bootstrap_finish(struct fc_status_bootstrap *bootstrap)
{
    fc_buf_finish(&bootstrap->report);
    fc_buf_finish(&bootstrap->reason);
    *bootstrap = (struct fc_status_bootstrap){};
}

void fc_status_revocation_print(const struct fc_status_bootstrap *bootstrap)
{
    if (bootstrap->retired)
        puts("retired     this node was retired with its operator's feed key, so peers refuse it\n"
             "remedy      if you did not do that, the key was stolen: run fedcat repair "
             "MEMBER-URL --stolen --recovery KEY");
    if (!bootstrap->revoked)
        return;
    printf("revoked     " FC_REVOKED_TEXT "\n            its feed was %s; reason: ",
           bootstrap->revoked == FC_REVOKE_REMOVE ? "removed" : "frozen");
    fc_terminal_put(stdout, fc_buf_span(&bootstrap->reason), FC_TEXT_BYTES_MAX, false);
    puts("\nremedy      " FC_REVOKED_REMEDY);
}

void fc_status_bootstrap_json(struct fc_json *json, const struct fc_status_bootstrap *bootstrap)
{
    if (bootstrap->revoked) {
        fc_json_object(json, "revocation");
        fc_json_hash(json, "participant", &bootstrap->participant);
        fc_json_text(json, "mode", bootstrap->revoked == FC_REVOKE_REMOVE ? "remove" : "freeze");
        fc_json_span(json, "reason", fc_buf_span(&bootstrap->reason));
        fc_json_end(json);
    } else {
        fc_json_null(json, "revocation");
    }
    fc_json_bool(json, "retired", bootstrap->retired);
    if (bootstrap->report.len > 0)
        fc_json_embed(json, "bootstrap", fc_buf_span(&bootstrap->report));
    else
        fc_json_null(json, "bootstrap");
}

static const char *text_of(const struct fc_json_value *object, const char *key)
{
    const char *text = fc_json_get_text(object, key);
    return text ? text : "";
}

/* Prints each endpoint once, with the first source that lists it. */
static void print_endpoints(const struct fc_json_value *endpoints)
{
    for (size_t i = 0; i < fc_json_count(endpoints); i++) {
        const char *endpoint = text_of(fc_json_at(endpoints, i), "endpoint");
        size_t first = 0;
        while (strcmp(text_of(fc_json_at(endpoints, first), "endpoint"), endpoint) != 0)
            first++;
        if (first == i)
            printf("%s%s (%s)", i ? ", " : "            ", endpoint,
                   text_of(fc_json_at(endpoints, i), "source"));
    }
}

static void print_peers(const struct fc_json_value *peers)
{
    size_t count = fc_json_count(peers);
    for (size_t i = 0; i < count && i < PEERS_SHOWN; i++) {
        const struct fc_json_value *peer = fc_json_at(peers, i);
        print_endpoints(fc_json_get(peer, "endpoints"));
        printf(": %s\n", text_of(peer, "reason"));
    }
    if (count > PEERS_SHOWN)
        printf("            and %zu others, which --json lists\n", count - PEERS_SHOWN);
}

bool fc_status_bootstrap_print(struct fc_span report)
{
    struct fc_json_value *root = nullptr;
    if (report.len == 0 || fc_json_parse(report, &root, nullptr) != FC_OK)
        return false;
    const char *problem = text_of(root, "problem");
    const struct fc_json_value *seeds = fc_json_get(root, "seeds");
    if (problem[0]) {
        printf("bootstrap   %s\n", text_of(root, "message"));
        print_peers(fc_json_get(root, "peers"));
    }
    /* If the report has a problem, list every DNS seed under it. Otherwise list only those that
     * failed. */
    for (size_t i = 0; i < fc_json_count(seeds); i++) {
        const struct fc_json_value *seed = fc_json_at(seeds, i);
        if (problem[0] || strcmp(text_of(seed, "state"), "failed") == 0)
            printf("%-12s%s: %s\n", problem[0] ? "" : "seed", text_of(seed, "seed"),
                   text_of(seed, "reason"));
    }
    if (problem[0])
        printf("remedy      %s\n", text_of(root, "remedy"));
    bool unreachable = strcmp(problem, "unreachable") == 0;
    fc_json_free(root);
    return unreachable;
}
