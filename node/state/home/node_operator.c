#include "node/state/home/node_operator.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/home/key_problems.h"
#include "node/state/home/key_set.h"

static const char operator_file[] = "operator";

static bool is_remembered(const struct fc_home *home, const struct fc_hash *participant)
{
    struct fc_buf text = {};
    const bool same = fc_home_read(home, operator_file, 128, &text) == FC_OK &&
                      fc_span_has_at(fc_buf_span(&text), 0, fc_hex_of(participant));
    fc_buf_finish(&text);
    return same;
}

enum fc_err fc_node_operator_remember(const struct fc_home *home, const struct fc_hash *participant)
{
    if (is_remembered(home, participant))
        return FC_OK;
    return fc_home_write(home, operator_file, fc_span_str(fc_hex_of(participant)), 0644);
}

static struct fc_hash choose_claimant(const struct fc_home *home, const struct fc_ledger *ledger,
                                      const struct fc_node *node)
{
    enum { REMEMBERED_SCORE = 1, LOCAL_KEY_SCORE = 2 };
    struct fc_key_set feed_keys;
    struct fc_hash best = node->participant;
    unsigned best_score = 0;
    (void)!fc_key_set_load(home, FC_KEY_FEED, &feed_keys);

    for (uint32_t i = 0; i < node->claims; i++) {
        struct fc_node claim;
        struct fc_participant claimant;
        fc_ledger_node_claim_at(ledger, &node->key, i, &claim);
        unsigned score = is_remembered(home, &claim.participant) ? REMEMBERED_SCORE : 0;
        if (fc_ledger_participant(ledger, &claim.participant, &claimant) == FC_OK &&
            fc_key_set_find(&feed_keys, &claimant.certificate->certificate.feed_key))
            score += LOCAL_KEY_SCORE;
        if (score > best_score) {
            best = claim.participant;
            best_score = score;
        }
    }
    free(feed_keys.list);
    return best;
}

struct fc_hash fc_own_operator(const struct fc_home *home, const struct fc_ledger *ledger,
                               const struct fc_key *key)
{
    struct fc_node node;
    if (fc_ledger_node(ledger, key, &node) != FC_OK)
        return (struct fc_hash){{0}};
    if (node.claims == 1 || !home)
        return node.participant;
    return choose_claimant(home, ledger, &node);
}

bool fc_node_operator(const struct fc_home *home, const struct fc_ledger *ledger,
                      const struct fc_key *key, struct fc_participant *out)
{
    const struct fc_hash id = fc_own_operator(home, ledger, key);
    if (!fc_hash_is_zero(&id))
        return fc_ledger_participant(ledger, &id, out) == FC_OK;

    const struct fc_descriptor *latest = nullptr;
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_DESCRIPTOR &&
            fc_key_eq(&held->descriptor.node_key, key) &&
            (!latest || held->descriptor.time_ms > latest->time_ms))
            latest = &held->descriptor;
    }
    return latest && fc_ledger_participant(ledger, &latest->participant, out) == FC_OK;
}
