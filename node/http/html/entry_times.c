#include "node/http/html/entry_times.h"

uint64_t fc_entry_times_changed_ms(struct fc_entry_times *times, struct fc_replica *replica,
                                   const struct fc_hash *participant, fc_version version)
{
    struct fc_feed_times *heads = &times->heads;
    if (!times->known || !fc_hash_eq(participant, &times->participant)) {
        heads->count = 0;
        times->participant = *participant;
        times->known = fc_feed_times_read(heads, replica, participant) == FC_OK;
    }
    /* The replica keeps only a feed's recent heads, which are listed newest first. The time of an
     * entry that is older than all of them is reported as unknown. Using the oldest head's time
     * instead would make the entry seem newer each time a head is dropped. */
    bool is_covered =
        times->known && heads->count > 0 && version >= heads->versions[heads->count - 1];
    return is_covered ? fc_feed_times_of(heads, version) : 0;
}
