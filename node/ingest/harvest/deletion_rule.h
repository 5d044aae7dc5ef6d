/* The deletion rule for all kinds of sources. An entry that a harvest did not deliver may still
 * exist: a list that is paged by offset shifts when it is edited. So an entry is deleted only on
 * positive evidence, of one of three kinds:
 *
 * - The source reports its deletion.
 * - Its own address answers 404 or 410 (node/ingest/harvest/probes.h).
 * - It is absent from two complete harvests (node/ingest/harvest/coverage.h).
 *
 * Those harvests must match the announced total, if there is one. Even that can mislead: if record
 * A is withdrawn and another is added during a harvest, the pages shift and record B is skipped,
 * while the total stays the same. The next harvest then lacks A. So if a paged source has just lost
 * other entries, a third absence is required.
 *
 * Absence does not count while the record's own address serves it, or while it may be a record that
 * was skipped without an identifier. It never counts in a source whose records expire.
 *
 * If more entries are missing than the limit allows (node/control/change/deletion_limit.h), or a
 * page is missing, nothing is deleted. */
#ifndef FC_NODE_INGEST_HARVEST_DELETION_RULE_H
#define FC_NODE_INGEST_HARVEST_DELETION_RULE_H

#include "node/ingest/harvest/coverage.h"
#include "node/ingest/import/import.h"
#include "node/state/sources/missing_entries.h"

/* The inputs to the rule, all borrowed. */
struct fc_deletion_rule {
    /* The import that has just published the delivered records. The rule removes the keys that it
     * deletes from `harvest->now`, which is the source's new key list. */
    const struct fc_harvest *harvest;
    const struct fc_download *download;
    const struct fc_coverage *coverage;
    /* The evidence from earlier harvests. The rule updates it, and the caller saves it. */
    struct fc_harvest_state *state;
};

struct fc_deletion_result {            /* all zero is empty */
    uint64_t deleted;                  /* the number of entries deleted */
    struct fc_harvest_names kept;      /* missing, but not deleted */
    bool too_many;                     /* the limit prevented the deletions */
    char reason[FC_SOURCE_TEXT_BYTES]; /* why entries were kept */
};

/* Deletes the missing entries for which there is evidence. The caller finishes `result->kept`.
 * Returns the errors of calls to the node, or FC_E_NOMEM. */
enum fc_err fc_deletion_rule_apply(const struct fc_deletion_rule *rule,
                                   struct fc_deletion_result *result);

#endif
