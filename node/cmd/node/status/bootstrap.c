#include "node/cmd/node/status/bootstrap.h"

#include <string.h>

#include "node/control/cli/client_status.h"
#include "node/os/terminal.h"
#include "node/state/home/revocation.h"
#include "store/util/json/members.h"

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

struct fc_status_bootstrap fc_status_bootstrap_fetch(struct fc_client *client,
                                                     const struct fc_json_value *status)
{
    struct fc_client_status node = fc_client_status_read(status);
    const bool is_retired =
        node.membership == FC_MEMBERSHIP_NONE &&
        fc_client_records(client, stop_at_retirement, &node.node_key) == FC_E_KNOWN;
    return (struct fc_status_bootstrap){fc_client_report(client, FC_VERB_BOOTSTRAP_REPORT),
                                        is_retired};
}

void fc_status_revocation_print(const struct fc_status_bootstrap *bootstrap)
{
    const struct fc_json_value *revocation = fc_json_get(bootstrap->answer, "revocation");
    if (bootstrap->retired)
        puts("retired     this node was retired with its operator's feed key, so peers refuse it\n"
             "remedy      if you did not do that, the key was stolen: run fedcat repair "
             "MEMBER-URL --stolen --recovery KEY");
    if (!fc_json_has(bootstrap->answer, "revocation"))
        return;
    printf("revoked     " FC_REVOKED_TEXT "\n            its feed was %s; reason: ",
           fc_json_text_is(revocation, "mode", "remove") ? "removed" : "frozen");
    fc_terminal_put(stdout, fc_json_span_of(revocation, "reason"), FC_TEXT_BYTES_MAX, false);
    puts("\nremedy      " FC_REVOKED_REMEDY);
}

void fc_status_bootstrap_json(struct fc_json *json, struct fc_client *client,
                              const struct fc_json_value *status)
{
    const struct fc_status_bootstrap bootstrap = fc_status_bootstrap_fetch(client, status);
    fc_json_copy(json, "revocation", fc_json_get(bootstrap.answer, "revocation"));
    fc_json_bool(json, "retired", bootstrap.retired);
    fc_json_copy(json, "bootstrap", fc_json_get(bootstrap.answer, "bootstrap"));
    fc_json_free(bootstrap.answer);
}

/* Prints each endpoint once, with the first source that lists it. */
static void print_endpoints(const struct fc_json_value *endpoints)
{
    for (size_t i = 0; i < fc_json_count(endpoints); i++) {
        const char *endpoint = fc_json_text_of(fc_json_at(endpoints, i), "endpoint");
        size_t first = 0;
        while (strcmp(fc_json_text_of(fc_json_at(endpoints, first), "endpoint"), endpoint) != 0)
            first++;
        if (first == i)
            printf("%s%s (%s)", i ? ", " : "            ", endpoint,
                   fc_json_text_of(fc_json_at(endpoints, i), "source"));
    }
}

static void print_peers(const struct fc_json_value *peers)
{
    size_t count = fc_json_count(peers);
    for (size_t i = 0; i < count && i < PEERS_SHOWN; i++) {
        const struct fc_json_value *peer = fc_json_at(peers, i);
        print_endpoints(fc_json_get(peer, "endpoints"));
        printf(": %s\n", fc_json_text_of(peer, "reason"));
    }
    if (count > PEERS_SHOWN)
        printf("            and %zu others, which --json lists\n", count - PEERS_SHOWN);
}

bool fc_status_bootstrap_print(const struct fc_status_bootstrap *bootstrap)
{
    const struct fc_json_value *root = fc_json_get(bootstrap->answer, "bootstrap");
    const char *problem = fc_json_text_of(root, "problem");
    const struct fc_json_value *seeds = fc_json_get(root, "seeds");
    if (problem[0]) {
        printf("bootstrap   %s\n", fc_json_text_of(root, "message"));
        print_peers(fc_json_get(root, "peers"));
    }
    /* If the report has a problem, list every DNS seed under it. Otherwise list only those that
     * failed. */
    for (size_t i = 0; i < fc_json_count(seeds); i++) {
        const struct fc_json_value *seed = fc_json_at(seeds, i);
        if (problem[0] || strcmp(fc_json_text_of(seed, "state"), "failed") == 0)
            printf("%-12s%s: %s\n", problem[0] ? "" : "seed", fc_json_text_of(seed, "seed"),
                   fc_json_text_of(seed, "reason"));
    }
    if (problem[0])
        printf("remedy      %s\n", fc_json_text_of(root, "remedy"));
    return strcmp(problem, "unreachable") == 0;
}
