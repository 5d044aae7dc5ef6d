/* Applies the change that one proposal makes to a section on top of another version of it.
 *
 * A proposal holds a section's whole data. Its change is how it differs from the version that was
 * in force when it was drafted: the issuers, mirrors, identities or files that it adds, replaces or
 * removes. Any other section has no items, so its change is all of its data. */
#ifndef FC_NODE_GOVERNANCE_SECTION_MERGE_H
#define FC_NODE_GOVERNANCE_SECTION_MERGE_H

#include "store/util/bytes.h"

struct fc_section_versions {
    struct fc_span base; /* in force when the proposal was drafted; empty if none was */
    struct fc_span proposed;
    struct fc_span in_force;
};

/* Appends the merged data of the section `name`, and sets `*changes` to whether it differs from the
 * version in force. If both have changed an item, the proposal's version of it wins. Equal input
 * gives equal bytes, so that signatures from several nodes can be merged. Returns FC_E_FORMAT if a
 * version is malformed, FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_section_merge(const char *name, const struct fc_section_versions *versions,
                             struct fc_buf *out, bool *changes);

#endif
