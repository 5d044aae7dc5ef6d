/* Takedown records: one document is withheld on all nodes. */
#include "store/core/record/body_rows.h"

static const struct fc_body_field fields[] = {
    HASH_SET(fc_takedown, federation),  HASH_SET(fc_takedown, charter),
    HASH_SET(fc_takedown, participant), HASH_NAMED(fc_takedown, key, "key_hash"),
    HASH_SET(fc_takedown, commitment),  TEXT(fc_takedown, reason, 0),
};

static const char *const display_order[] = {"participant", "key_hash", "commitment",
                                            "charter",     "reason",   nullptr};

const struct fc_body fc_takedown_layout = {.type = FC_RECORD_TAKEDOWN,
                                           .size = sizeof(struct fc_takedown),
                                           .fields = fields,
                                           .field_count = COUNT(fields),
                                           .title = "takedown of a content",
                                           .order = display_order};
