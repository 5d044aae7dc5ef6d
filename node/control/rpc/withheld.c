#include "node/control/rpc/withheld.h"

#include <stdio.h>

void fc_withheld_read(struct fc_replica *replica, const struct fc_hash *participant,
                      const struct fc_entry *entry, struct fc_withheld *out)
{
    struct fc_buf reason = {0};
    *out = (struct fc_withheld){.known = false};
    enum fc_err err =
        fc_replica_takedown_reason(replica, participant, entry, &reason, &out->record);
    if (err == FC_OK) {
        out->known = true;
        snprintf(out->reason, sizeof out->reason, "%.*s", (int)reason.len,
                 reason.len ? (const char *)reason.data : "");
    } else {
        out->record = (struct fc_hash){{0}};
    }
    fc_buf_finish(&reason);
}

char *fc_withheld_text(struct fc_replica *replica, const struct fc_hash *participant,
                       const struct fc_entry *entry, char out[FC_WITHHELD_BYTES],
                       struct fc_hash *record)
{
    struct fc_withheld withheld;
    fc_withheld_read(replica, participant, entry, &withheld);
    if (withheld.known) {
        snprintf(out, FC_WITHHELD_BYTES, "Taken down by %s: %s",
                 fc_hash_is_zero(&withheld.record) ? "this node" : "the federation's governors",
                 withheld.reason[0] ? withheld.reason : "no reason given");
    } else {
        snprintf(out, FC_WITHHELD_BYTES, "This content was taken down.");
    }
    if (record)
        *record = withheld.record;
    return out;
}
