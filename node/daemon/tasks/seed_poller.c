#include "node/daemon/tasks/seed_poller.h"

#include <string.h>

#include "node/state/config/seed_record.h"

enum {
    RETRY_DOUBLINGS = 6, /* from one second */
    REFRESH_SHORTEST_SECONDS = 60,
    REFRESH_LONGEST_SECONDS = 3600,
    ABANDON_SECONDS = 600, /* long, because an abandoned lookup keeps its thread */
};

static constexpr uint64_t second_us = 1000000;

/* Returns the time between lookups. While the seed fails or the node has no peers, that is 1, 2, 4
 * and up to 64 seconds. Otherwise it is the answer's TTL, within limits. */
static uint64_t interval_seconds(const struct fc_seed_poller *seed, bool isolated)
{
    if (isolated || seed->state != FC_SEED_RESOLVED)
        return 1u << (seed->retries > 0 ? seed->retries - 1 : 0);
    if (seed->ttl_seconds < REFRESH_SHORTEST_SECONDS)
        return REFRESH_SHORTEST_SECONDS;
    return seed->ttl_seconds < REFRESH_LONGEST_SECONDS ? seed->ttl_seconds
                                                       : REFRESH_LONGEST_SECONDS;
}

/* Records the outcome of a lookup, and logs it if it is new. Returns whether there is a new list.
 */
static bool record_outcome(struct fc_seed_poller *seed, const struct fc_dns_answer *answer,
                           const struct fc_hash *federation, const struct fc_log *log)
{
    struct fc_seed_listing listing;
    static_assert(sizeof seed->summary == sizeof listing.summary, "it is copied whole");
    fc_seed_listing_read(answer, federation, &listing);
    seed->state = listing.peers.node_count > 0 ? FC_SEED_RESOLVED : FC_SEED_FAILED;
    if (strcmp(seed->summary, listing.summary) != 0)
        fc_log_say(log, seed->state == FC_SEED_FAILED ? FC_LOG_WARNING : FC_LOG_INFO, "seed %s: %s",
                   seed->address.text, listing.summary);
    memcpy(seed->summary, listing.summary, sizeof seed->summary);
    if (!answer || answer->result == FC_DNS_FAILED)
        return false;
    fc_bootfile_finish(&seed->peers);
    seed->peers = listing.peers;
    seed->does_not_exist = answer->result == FC_DNS_NO_NAME;
    seed->ttl_seconds = answer->ttl_seconds;
    return true;
}

bool fc_seed_poller_run(struct fc_seed_poller *seed, const struct fc_hash *federation,
                        bool isolated, const struct fc_log *log, uint64_t now_us)
{
    uint64_t elapsed_us = now_us - seed->started_us;
    if (seed->lookup) {
        const struct fc_dns_answer *answer = fc_dns_poll(seed->lookup);
        if (!answer && elapsed_us < FC_SEED_TIMEOUT_MS * 1000ull)
            return false;
        /* A lookup that has timed out is reported as failed, but stays open for a late answer. */
        bool replaced = record_outcome(seed, answer, federation, log);
        if (answer || elapsed_us >= ABANDON_SECONDS * second_us) {
            fc_dns_release(seed->lookup);
            seed->lookup = nullptr;
        }
        return replaced;
    }

    if (!isolated && seed->state == FC_SEED_RESOLVED)
        seed->retries = 0;
    if (seed->started_us && elapsed_us < interval_seconds(seed, isolated) * second_us)
        return false;
    seed->started_us = now_us;
    if (seed->retries <= RETRY_DOUBLINGS)
        seed->retries++;
    seed->lookup = fc_dns_start(&seed->address.query);
    if (!seed->lookup)
        return record_outcome(seed, nullptr, federation, log);
    return false;
}

void fc_seed_poller_restart(struct fc_seed_poller *seed)
{
    fc_dns_release(seed->lookup);
    seed->lookup = nullptr;
    seed->started_us = 0;
    seed->retries = 0;
}

void fc_seed_poller_finish(struct fc_seed_poller *seed)
{
    fc_seed_poller_restart(seed);
    fc_bootfile_finish(&seed->peers);
}
