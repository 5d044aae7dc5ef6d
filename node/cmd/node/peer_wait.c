#include "node/cmd/node/peer_wait.h"

#include <unistd.h>

#include "node/control/cli/client_status.h"
#include "node/os/clock.h"

enum { POLL_US = 200 * 1000 };

/* Pauses before the next attempt; returns false if the time is up. */
static bool sleep_unless_expired(const struct fc_peer_wait *wait, uint64_t start_us)
{
    if ((fc_clock_mono_us() - start_us) / 1000 >= wait->timeout_ms)
        return false;
    usleep(POLL_US);
    return true;
}

/* Chooses a peer from the node's list. A peer is eligible if it is connected and does not belong to
 * `wait->except`. Sets `*count` to the number of eligible peers and, if there are any, `*key` to
 * one of them. The caller raises `turn` to move through the list, which wraps around. */
static enum fc_err select_peer(const struct fc_peer_wait *wait, uint32_t turn, uint32_t *count,
                               struct fc_key *key)
{
    struct fc_json_value *answer;
    const enum fc_err err = fc_client_answer(wait->client, FC_VERB_PEERS, nullptr, &answer);
    const struct fc_json_value *peers = fc_json_get(answer, "peers");
    *count = 0;
    for (size_t i = 0; i < fc_json_count(peers); i++) {
        const struct fc_json_value *peer = fc_json_at(peers, i);
        if (!fc_client_peer_is_open(peer) ||
            fc_json_text_is(peer, "participant", fc_hex_of(&wait->except)))
            continue;
        (*count)++;
        /* Take the last eligible peer up to this turn's index, or else the first one. */
        if (*count == 1 || i <= turn % fc_json_count(peers))
            *key = fc_json_key_of(peer, "key");
    }
    fc_json_free(answer);
    return err;
}

enum fc_err fc_peer_wait_connection(const struct fc_peer_wait *wait, bool connected)
{
    uint64_t start_us = fc_clock_mono_us();
    do {
        struct fc_key key;
        uint32_t count;
        enum fc_err err = select_peer(wait, 0, &count, &key);
        if (err != FC_OK || (count > 0) == connected)
            return err;
    } while (sleep_unless_expired(wait, start_us));
    return FC_E_AGAIN;
}

/* Asks the node to compare its replica with the peer's. A peer that has disconnected is not an
 * error. */
static enum fc_err start_comparison(const struct fc_peer_wait *wait, const struct fc_key *key)
{
    struct fc_buf arguments = {};
    fc_pack_array(&arguments, 1);
    fc_pack_bin(&arguments, fc_span(key->b, sizeof key->b));
    enum fc_err err = fc_client_call(wait->client, FC_VERB_COMPARE, &arguments, nullptr);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* On every poll, this asks the node to compare itself with one peer. After POLLS_PER_PEER polls, it
 * moves to the next peer.
 *
 * The node's status reports only the latest finished comparison, as `audit`. `audit.count` rises
 * with each comparison, and `audit.ahead` is 0 if the peer lacked nothing.
 *
 * The first result for a peer may come from a comparison that began before this call. A result
 * therefore counts only if the previous one was for the same peer (`last_compared`). */
enum fc_err fc_peer_wait_replicated(const struct fc_peer_wait *wait)
{
    enum { POLLS_PER_PEER = 25 };
    struct fc_client_status status;
    uint64_t start_us = fc_clock_mono_us();
    struct fc_key key = {{0}}, last_compared = {{0}};
    enum fc_err err = fc_client_status(wait->client, &status);
    uint64_t audits_seen = err == FC_OK ? status.audit.count : 0;
    for (uint32_t poll = 0; err == FC_OK; poll++) {
        uint32_t count;
        err = select_peer(wait, poll / POLLS_PER_PEER, &count, &key);
        if (err == FC_OK && count > 0)
            err = start_comparison(wait, &key);
        if (err == FC_OK && !sleep_unless_expired(wait, start_us))
            err = FC_E_AGAIN;
        if (err == FC_OK)
            err = fc_client_status(wait->client, &status);

        /* Poll again unless there is a new result for the selected peer. */
        const struct fc_core_audit *audit = &status.audit;
        if (err != FC_OK || audit->count == audits_seen || !fc_key_eq(&audit->peer, &key))
            continue;
        if (audit->ahead == 0 && fc_key_eq(&last_compared, &key))
            return FC_OK;
        audits_seen = audit->count;
        last_compared = key;
    }
    return err;
}
