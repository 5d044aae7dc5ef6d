/* Shows what a rolled-back node has forgotten. From this, a person must tell the node's own past
 * from the work of a thief. */
#include "node/cmd/node/repair/internal.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/control/cli/client_status.h"
#include "node/control/cli/history_item.h"
#include "node/control/render/record_text.h"
#include "node/state/access/grant.h"
#include "node/state/home/feed_skip.h"
#include "node/state/home/token.h"
#include "store/core/record/restricted.h"
#include "store/util/date.h"
#include "store/util/list.h"
#include "store/util/sorted.h"
#include "store/util/sorted_set.h"

enum { VERSIONS_SHOWN = 8, ENTRIES_SHOWN = 20, ACCESS_SHOWN = 20, ABSENT_KEYS_MAX = 10000 };

/* -- reading the history ----------------------------------------------------------------------- */

/* `ops` is NULL for a head that came by catch-up. */
typedef void visit_head(void *ctx, const struct fc_head *head, struct fc_ops *ops);

static enum fc_err read_head(struct fc_unpack *in, visit_head *visit, void *ctx,
                             fc_version *version)
{
    struct fc_history_item item;
    struct fc_ops ops;
    enum fc_err err = fc_history_item_read(in, &item);
    if (err == FC_OK && item.ops.len > 0)
        err = fc_ops_init(&ops, item.ops);
    if (err != FC_OK)
        return err;
    *version = item.head.version;
    visit(ctx, &item.head, item.ops.len > 0 ? &ops : nullptr);
    return FC_OK;
}

/* Visits the stored heads below a version (0: all), newest first. */
static enum fc_err walk_history(struct fc_client *client, const struct fc_hash *participant,
                                fc_version below, visit_head *visit, void *ctx)
{
    enum fc_err err = FC_OK;
    for (bool has_more = true; has_more && err == FC_OK;) {
        struct fc_unpack in;
        err = fc_client_history(client, participant, below, FC_HEADS_KEPT, &in);
        if (err != FC_OK)
            break;
        const uint32_t count = fc_unpack_array(&in, 0, FC_HEADS_KEPT);
        for (uint32_t i = 0; i < count && err == FC_OK; i++)
            err = read_head(&in, visit, ctx, &below);
        has_more = fc_unpack_uint(&in, 1) == 1 && count > 0;
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

/* -- versions ---------------------------------------------------------------------------------- */

struct versions {
    fc_version since;                 /* the counter's */
    uint64_t started_ms;              /* of the node's process; 0 if it is stopped */
    uint64_t since_ms, since_entries; /* of the counter's head, if it is stored; else 0 */
    uint32_t count;
    uint64_t unknown;       /* versions whose operations are not stored */
    fc_version without_ops; /* the last head visited, if it lacks them; else 0 */
};

/* A head without operations stands for all versions back to the one before it. */
static void count_unknown(struct versions *versions, fc_version before)
{
    const fc_version later = versions->without_ops;
    if (later == 0)
        return;
    if (before < versions->since)
        before = versions->since;
    const bool can_subtract = fc_version_incarnation(before) == fc_version_incarnation(later) &&
                              !fc_skip_is_between(before, later);
    versions->unknown += can_subtract ? later - before : 1;
    versions->without_ops = 0;
}

static void print_version(void *ctx, const struct fc_head *head, struct fc_ops *ops)
{
    struct versions *versions = ctx;
    char version[FC_VERSION_TEXT_BYTES], date[FC_DATE_TEXT_BYTES];
    count_unknown(versions, head->version);
    if (head->version == versions->since) {
        versions->since_ms = head->time_ms;
        versions->since_entries = head->entries;
    }
    if (head->version <= versions->since)
        return;
    if (!ops)
        versions->without_ops = head->version;
    const bool is_foreign = versions->started_ms != 0 && head->time_ms > versions->started_ms;
    if (versions->count++ < VERSIONS_SHOWN || is_foreign)
        fc_repair_say("", "version %s of %s%s", fc_version_text(head->version, version),
                      fc_date_text(head->time_ms, date),
                      is_foreign ? ", SIGNED BY ANOTHER MACHINE after this node had started" : "");
}

static void print_last_signed(const struct fc_own_feed *feed, const struct versions *versions)
{
    char last[FC_VERSION_TEXT_BYTES], held[FC_VERSION_TEXT_BYTES], date[FC_DATE_TEXT_BYTES];
    fc_version_text(feed->last_signed, last);
    fc_version_text(feed->held.version, held);
    if (feed->last_signed == 0)
        fc_repair_say("", "the node cannot tell which of these versions it has signed");
    else if (feed->last_signed > feed->held.version)
        fc_repair_say("",
                      "the key has signed version %s, but no node that was heard has more than "
                      "%s. The changes in between are lost",
                      last, held);
    else if (versions->since_ms != 0)
        fc_repair_say("",
                      "the node remembers signing version %s of %s, with %" PRIu64
                      " %s; there are %" PRIu64 " now",
                      last, fc_date_text(versions->since_ms, date), versions->since_entries,
                      fc_cli_entries(versions->since_entries), feed->held.entries);
    else
        fc_repair_say("", "the node remembers signing version %s", last);
}

/* -- entries ----------------------------------------------------------------------------------- */

struct current_entry {
    struct fc_hash key_hash; /* must be first, for bsearch */
    fc_version version;
    bool is_seen; /* a later operation on it has been visited */
};

struct entries {
    fc_version since;
    struct current_entry *list; /* in order of key hash */
    size_t count, cap;
    struct fc_buf absent; /* a sorted set of the hashes of visited keys that the feed lacks */
    uint64_t differing;
};

/* Groups and reading keys decide who can read restricted offers, so they are never left out. */
static void print_entry(uint64_t *count, const char *change, struct fc_span key)
{
    const enum fc_restricted_kind kind = fc_restricted_kind(key);
    if (kind == FC_RESTRICTED_READING_KEY)
        fc_repair_say("", "%-8s the READING KEY", change);
    else if (kind == FC_RESTRICTED_GROUP)
        fc_repair_say("", "%-8s a GROUP, or the list of groups", change);
    else if (++*count > ENTRIES_SHOWN)
        return;
    else if (kind == FC_RESTRICTED_OFFER)
        fc_repair_say("", "%-8s a restricted offer", change);
    else
        fc_repair_say("", "%-8s %.*s", change, (int)key.len, (const char *)key.data);
}

static void print_rest(uint64_t count)
{
    if (count > ENTRIES_SHOWN)
        fc_repair_say("", "and %" PRIu64 " more entries", count - ENTRIES_SHOWN);
}

static enum fc_err add_entry(void *ctx, const struct fc_message_entry *message)
{
    struct entries *entries = ctx;
    const struct fc_entry *entry = &message->entry;
    if (!fc_list_room(entries->list, entries->count, entries->cap))
        return FC_E_NOMEM;
    entries->list[entries->count++] =
        (struct current_entry){entry->key_hash, entry->version, false};
    if (entry->version > entries->since)
        print_entry(&entries->differing, "changed", entry->key);
    return FC_OK;
}

static int compare_key_hashes(const void *a, const void *b)
{
    return fc_hash_cmp(a, b);
}

/* Compares the last known operation on each key with the feed. An entry that is older than that
 * operation was signed on a branch that has been replaced. */
static void compare_ops(void *ctx, const struct fc_head *head, struct fc_ops *ops)
{
    struct entries *entries = ctx;
    for (struct fc_op op; ops && fc_ops_next(ops, &op);) {
        struct current_entry *entry = nullptr;
        if (entries->count > 0)
            entry = bsearch(&op.key_hash, entries->list, entries->count, sizeof *entries->list,
                            compare_key_hashes);
        if (entry && !entry->is_seen && entry->version < head->version)
            print_entry(&entries->differing, "undone", op.key);
        if (entry) {
            entry->is_seen = true;
            continue;
        }
        const bool is_first = entries->absent.len < ABSENT_KEYS_MAX * sizeof op.key_hash &&
                              fc_sorted_set_add(&entries->absent, &op.key_hash, sizeof op.key_hash);
        if (is_first && (op.kind != FC_OP_DELETE || head->version > entries->since))
            print_entry(&entries->differing, "deleted", op.key);
    }
}

static enum fc_err print_entries(struct fc_client *client, const struct fc_own_feed *feed)
{
    struct entries entries = {.since = feed->last_signed};
    enum fc_err err = fc_client_entries_all(client, &feed->participant, add_entry, &entries);
    if (err == FC_OK)
        err = walk_history(client, &feed->participant, 0, compare_ops, &entries);
    print_rest(entries.differing);
    free(entries.list);
    fc_buf_finish(&entries.absent);
    return err;
}

/* -- the whole --------------------------------------------------------------------------------- */

/* A descriptor's date is its signer's claim, so all nodes are listed. */
static void print_nodes(const struct fc_ledger *ledger, const struct fc_own_feed *feed,
                        const struct fc_key *own_key)
{
    char date[FC_DATE_TEXT_BYTES];
    for (size_t i = 0; i < fc_ledger_participant_node_count(ledger, &feed->participant); i++) {
        struct fc_node node;
        fc_ledger_participant_node_at(ledger, &feed->participant, i, &node);
        if (fc_key_eq(&node.key, own_key))
            continue;
        const struct fc_span endpoint =
            node.endpoint_count > 0 ? node.endpoints[0] : fc_span_str("no address");
        fc_repair_say("", "has the node %.12s (%.*s), announced %s", fc_hex_of(&node.key),
                      (int)endpoint.len, (const char *)endpoint.data,
                      node.descriptor ? fc_date_text(node.descriptor->descriptor.time_ms, date)
                                      : "in its certificate");
    }
}

enum fc_exit fc_forgotten_print_feed(const struct fc_repair *repair, struct fc_client *client,
                                     const struct fc_ledger *ledger, const struct fc_own_feed *feed)
{
    struct fc_client_status status;
    struct versions versions = {.since = feed->last_signed};
    enum fc_err err = fc_client_status(client, &status);
    /* Without a counter, this process may have signed the latest versions itself. */
    if (err == FC_OK && status.running && feed->has_counter)
        versions.started_ms = status.started_ms;
    if (err == FC_OK)
        err = walk_history(client, &feed->participant, 0, print_version, &versions);
    count_unknown(&versions, 0);
    if (versions.count > VERSIONS_SHOWN)
        fc_repair_say("", "and earlier ones, which fedcat history lists");
    if (err == FC_OK) {
        print_last_signed(feed, &versions);
        err = print_entries(client, feed);
    }
    if (err != FC_OK)
        return fc_client_fail(repair->cli, client, err, "cannot read the feed");
    if (versions.unknown > 0)
        fc_repair_say("",
                      "the operations of %" PRIu64 " version%s are unknown, so deleted entries "
                      "may be missing from this list",
                      versions.unknown, versions.unknown == 1 ? "" : "s");
    print_nodes(ledger, feed, &status.node_key);
    return FC_EXIT_OK;
}

enum fc_exit fc_forgotten_print_access(const struct fc_repair *repair)
{
    const struct fc_home *home = &repair->cli->home;
    struct fc_token *tokens = nullptr;
    struct fc_grant *grants = nullptr;
    size_t token_count = 0, grant_count = 0;
    enum fc_err err = fc_token_list(home, &tokens, &token_count);
    if (err == FC_OK)
        err = fc_grant_list(home, &grants, &grant_count);
    if (err == FC_OK && token_count + grant_count > 0)
        fc_repair_say("check", "a rollback brings back tokens and grants that were revoked since. "
                               "These work now:");
    for (size_t i = 0; err == FC_OK && i < token_count && i < ACCESS_SHOWN; i++)
        fc_repair_say("", "token %s (%s)", tokens[i].name, fc_token_role_names[tokens[i].role]);
    for (size_t i = 0; err == FC_OK && i < grant_count && i < ACCESS_SHOWN; i++)
        fc_repair_say("", "grant to %s (%s of %.12s)",
                      grants[i].name[0] ? grants[i].name : grants[i].subject,
                      fc_grant_role_names[grants[i].role], fc_hex_of(&grants[i].participant));
    if (err == FC_OK && (token_count > ACCESS_SHOWN || grant_count > ACCESS_SHOWN))
        fc_repair_say("", "and more: see fedcat token list and fedcat grant list");
    free(tokens);
    free(grants);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(repair->cli, err, "cannot list the tokens");
}

struct unsent {
    fc_version since;
    uint64_t count;
};

static void print_unsent_ops(void *ctx, const struct fc_head *head, struct fc_ops *ops)
{
    struct unsent *unsent = ctx;
    for (struct fc_op op; head->version > unsent->since && ops && fc_ops_next(ops, &op);)
        print_entry(&unsent->count,
                    op.kind == FC_OP_DELETE ? "unsent deletion of" : "unsent change to", op.key);
}

enum fc_exit fc_forgotten_print_unsent(const struct fc_repair *repair, struct fc_client *client,
                                       const struct fc_hash *participant, fc_version since)
{
    struct unsent unsent = {.since = since};
    const enum fc_err err = walk_history(client, participant, 0, print_unsent_ops, &unsent);
    print_rest(unsent.count);
    return err == FC_OK ? FC_EXIT_OK
                        : fc_client_fail(repair->cli, client, err, "cannot read the feed");
}
