/* Resolves the `hubs` setting, in which an operator names the hubs to stay connected to, into node
 * keys. A name is a node's key, a member's id, a prefix of either, or a member's name.
 *
 * The result is a table with one row for each node found and one for each name that has a problem.
 * A usable node is stored as FC_NAMED_HUB_CONNECTING. fc_core_hub_at reports it as
 * FC_NAMED_HUB_LINKED while it has an active link. */
#include "net/core/internal.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "net/session/core_state.h"
#include "net/session/session.h"
#include "store/core/ledger/recent.h"
#include "store/core/ledger/traits.h"

enum { PREFIX_DIGITS_MIN = 8 }; /* to abbreviate a key or id */

struct fc_named_hubs {
    char *names[FC_VIEW_NAMED_MAX];
    enum fc_named_hub_state logged[FC_VIEW_NAMED_MAX]; /* the last problem of each name */
    uint32_t name_count;
    struct fc_named_hub rows[2 * FC_VIEW_NAMED_MAX]; /* one per node, and one per problem */
    uint32_t row_count, node_count;
    struct fc_ledger_id resolved_with; /* the state of the ledger at the last check */
};

static const struct {
    const char *code, *text;
} states[] = {
    [FC_NAMED_HUB_LINKED] = {"linked", "linked"},
    [FC_NAMED_HUB_CONNECTING] = {"connecting",
                                 "not linked: it is down, unreachable or full; retrying"},
    [FC_NAMED_HUB_SELF] = {"self", "this node itself"},
    [FC_NAMED_HUB_UNKNOWN] = {"unknown",
                              "no such node or member is known; see fedcat participants"},
    [FC_NAMED_HUB_AMBIGUOUS] = {"ambiguous",
                                "matches several nodes or members; give a whole key or id"},
    [FC_NAMED_HUB_NO_ENDPOINT] = {"no_endpoint",
                                  "has announced no endpoint, so it cannot be dialled"},
    [FC_NAMED_HUB_TOO_MANY] = {"too_many",
                               "exceeds the limit of 16 named nodes; name single nodes by key"},
};

static_assert(FC_VIEW_NAMED_MAX == 16, "the text above states the limit");

const char *fc_named_hub_code(enum fc_named_hub_state state)
{
    return states[state].code;
}

const char *fc_named_hub_text(enum fc_named_hub_state state)
{
    return states[state].text;
}

void fc_named_hubs_destroy(struct fc_named_hubs *hubs)
{
    for (uint32_t i = 0; hubs && i < hubs->name_count; i++)
        free(hubs->names[i]);
    free(hubs);
}

enum fc_err fc_core_set_hubs(struct fc_core *core, const char *const *names, uint32_t count)
{
    if (count > FC_VIEW_NAMED_MAX)
        return FC_E_BOUND;
    struct fc_named_hubs *hubs = calloc(1, sizeof *hubs);
    for (uint32_t i = 0; hubs && i < count; i++) {
        hubs->names[hubs->name_count++] = strdup(names[i]);
        if (!hubs->names[i]) {
            fc_named_hubs_destroy(hubs);
            hubs = nullptr;
        }
    }
    if (!hubs)
        return FC_E_NOMEM;
    fc_named_hubs_destroy(core->named_hubs);
    core->named_hubs = hubs;
    /* Have the core run at once, so that the view asks for the new hubs. */
    core->membership_changed = true;
    core->deadline_us = core->now_us;
    return FC_OK;
}

static bool is_hex_prefix(const char *name, const uint8_t id[32])
{
    char hex[65];
    size_t len = strlen(name);
    if (len < PREFIX_DIGITS_MIN || strspn(name, "0123456789abcdefABCDEF") != len)
        return false;
    fc_hex(id, 32, hex);
    return strncasecmp(hex, name, len) == 0;
}

/* Adds the node unless it is listed already. Returns false if the list is full. */
static bool add_node(struct fc_core *core, const char *name, const struct fc_key *key)
{
    struct fc_named_hubs *hubs = core->named_hubs;
    for (uint32_t i = 0; i < hubs->row_count; i++)
        if (fc_key_eq(&hubs->rows[i].key, key))
            return true;
    if (hubs->node_count == FC_VIEW_NAMED_MAX)
        return false;
    bool self = fc_key_eq(key, &core->config.node_key);
    hubs->rows[hubs->row_count++] = (struct fc_named_hub){
        .name = name, .key = *key, .state = self ? FC_NAMED_HUB_SELF : FC_NAMED_HUB_CONNECTING};
    hubs->node_count++;
    return true;
}

/* Adds all of the member's nodes that have an endpoint. Returns FC_NAMED_HUB_CONNECTING on success,
 * or else the problem. */
static enum fc_named_hub_state add_member(struct fc_core *core, const char *name,
                                          const struct fc_hash *id)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    enum fc_named_hub_state state = FC_NAMED_HUB_NO_ENDPOINT;
    for (size_t i = 0; i < fc_ledger_participant_node_count(ledger, id); i++) {
        struct fc_node node;
        fc_ledger_participant_node_at(ledger, id, i, &node);
        if (node.endpoint_count > 0) {
            state =
                add_node(core, name, &node.key) ? FC_NAMED_HUB_CONNECTING : FC_NAMED_HUB_TOO_MANY;
        }
        if (state == FC_NAMED_HUB_TOO_MANY)
            break;
    }
    return state;
}

/* Adds the nodes that a name stands for. The name must match exactly one node or one member.
 * Returns FC_NAMED_HUB_CONNECTING on success, or else the problem. */
static enum fc_named_hub_state add_name(struct fc_core *core, const char *name)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    struct fc_node found = {};
    struct fc_hash id = {{0}};
    size_t nodes = 0, members = 0;

    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, i, &node);
        if (is_hex_prefix(name, node.key.b)) {
            found = node;
            nodes++;
        }
    }

    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        if (is_hex_prefix(name, member.id.b) ||
            (!member.revocation &&
             fc_span_eq(member.certificate->certificate.name, fc_span_str(name)))) {
            id = member.id;
            members++;
        }
    }

    if (nodes + members != 1)
        return nodes + members == 0 ? FC_NAMED_HUB_UNKNOWN : FC_NAMED_HUB_AMBIGUOUS;
    if (members == 1)
        return add_member(core, name, &id);
    if (found.endpoint_count == 0)
        return FC_NAMED_HUB_NO_ENDPOINT;
    return add_node(core, name, &found.key) ? FC_NAMED_HUB_CONNECTING : FC_NAMED_HUB_TOO_MANY;
}

/* Whether a name matches the member or one of its nodes, or may have matched it before. */
static bool may_be_named(const struct fc_named_hubs *hubs, const struct fc_ledger *ledger,
                         const struct fc_hash *id)
{
    struct fc_participant member;
    /* Traits are flags for unusual events in a member's history. A member that has any may have
     * been renamed or revoked. */
    if (fc_ledger_traits(ledger, id) != 0 || fc_ledger_participant(ledger, id, &member) != FC_OK)
        return true;
    for (uint32_t i = 0; i < hubs->name_count; i++) {
        const char *name = hubs->names[i];
        if (is_hex_prefix(name, id->b) ||
            fc_span_eq(member.certificate->certificate.name, fc_span_str(name)))
            return true;
        for (size_t k = 0; k < fc_ledger_participant_node_count(ledger, id); k++) {
            struct fc_node node;
            fc_ledger_participant_node_at(ledger, id, k, &node);
            if (is_hex_prefix(name, node.key.b))
                return true;
        }
    }
    return false;
}

/* Whether the names must be resolved again, which reads all members. That is unnecessary if no name
 * had a problem, all nodes found still exist, and the ledger has changed only for unrelated
 * members. Also advances `hubs->resolved_with` to the ledger's current state. */
static bool needs_resolving(struct fc_named_hubs *hubs, const struct fc_ledger *ledger)
{
    struct fc_ledger_updates updates;
    struct fc_node node;
    bool needed =
        !fc_ledger_updates_since(ledger, &hubs->resolved_with, &updates) || hubs->row_count == 0;
    /* The states above FC_NAMED_HUB_SELF are the problems. */
    for (uint32_t i = 0; i < hubs->row_count && !needed; i++)
        needed = hubs->rows[i].state > FC_NAMED_HUB_SELF ||
                 fc_ledger_node(ledger, &hubs->rows[i].key, &node) != FC_OK;
    for (size_t i = 0; i < updates.count && !needed; i++)
        needed = may_be_named(hubs, ledger, &updates.list[i].participant);
    return needed;
}

static void resolve_names(struct fc_core *core)
{
    struct fc_named_hubs *hubs = core->named_hubs;
    hubs->row_count = hubs->node_count = 0;
    for (uint32_t i = 0; i < hubs->name_count; i++) {
        enum fc_named_hub_state state = add_name(core, hubs->names[i]);
        if (state != FC_NAMED_HUB_CONNECTING) {
            hubs->rows[hubs->row_count++] =
                (struct fc_named_hub){.name = hubs->names[i], .state = state};
        }
        if (state != FC_NAMED_HUB_CONNECTING && state != hubs->logged[i]) {
            fc_effects_log(core->effects, FC_LOG_WARNING, "hubs: \"%s\": %s", hubs->names[i],
                           states[state].text);
        }
        hubs->logged[i] = state;
    }
}

uint32_t fc_named_hubs_resolve(void *ctx, struct fc_key keys[FC_VIEW_NAMED_MAX])
{
    struct fc_core *core = ctx;
    struct fc_named_hubs *hubs = core->named_hubs;
    uint32_t count = 0;
    if (!hubs)
        return 0;
    if (needs_resolving(hubs, fc_replica_ledger(core->config.replica)))
        resolve_names(core);
    for (uint32_t i = 0; i < hubs->row_count; i++)
        if (hubs->rows[i].state == FC_NAMED_HUB_CONNECTING)
            keys[count++] = hubs->rows[i].key;
    return count;
}

size_t fc_core_hub_count(const struct fc_core *core)
{
    return core->named_hubs ? core->named_hubs->row_count : 0;
}

void fc_core_hub_at(struct fc_core *core, size_t index, struct fc_named_hub *out)
{
    *out = core->named_hubs->rows[index];
    const struct fc_session *session = fc_session_of(core, &out->key);
    if (out->state == FC_NAMED_HUB_CONNECTING && session && session->active && !session->leaving)
        out->state = FC_NAMED_HUB_LINKED;
}
