/* Revocation records: a participant may no longer publish. */
#include "store/core/record/body_rows.h"

static_assert(sizeof(enum fc_revocation_mode) == sizeof(uint32_t), "read as a number");

static const char *const modes[] = {"freeze", "remove"};

static const struct fc_body_field fields[] = {
    HASH_SET(fc_revocation, federation),
    HASH_SET(fc_revocation, charter),
    HASH_SET(fc_revocation, participant),
    U64(fc_revocation, g, 1), /* covers the certificates up to this serial number */
    VERSION(fc_revocation, last_valid),
    HASH(fc_revocation, last_head),
    WORD(fc_revocation, mode, FC_REVOKE_FREEZE, FC_REVOKE_REMOVE, modes),
    TEXT(fc_revocation, reason, 0),
};

/* A `last_valid` of 0 means that no version of the feed is valid, so no head may be named. */
static bool is_consistent(const void *object)
{
    const struct fc_revocation *revocation = object;
    if (revocation->last_valid == 0)
        return fc_hash_is_zero(&revocation->last_head);
    return fc_version_valid(revocation->last_valid);
}

static const char *const display_order[] = {"participant", "g",       "mode",   "last_valid",
                                            "last_head",   "charter", "reason", nullptr};

const struct fc_body fc_revocation_layout = {.type = FC_RECORD_REVOCATION,
                                             .size = sizeof(struct fc_revocation),
                                             .fields = fields,
                                             .field_count = COUNT(fields),
                                             .rule = is_consistent,
                                             .order = display_order};
