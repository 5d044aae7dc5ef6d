/* Gaps that a pin leaves in a ledger (docs/reference/protocol.md, section 11.14).
 *
 * A node refuses the successors of a charter that its pin has excluded, and so never holds what was
 * signed under them. A node that saw them before it pinned does. Those records do not count on
 * either node, but one that does count can depend on them. The first node then lacks it. */
#ifndef FC_STORE_CORE_LEDGER_GAPS_H
#define FC_STORE_CORE_LEDGER_GAPS_H

#include "store/core/ledger/ledger.h"

/* These values are stored, so they must not change. */
enum fc_ledger_gap_kind {
    FC_LEDGER_GAP_FIRST_CERTIFICATE = 1, /* a certificate counts, but the first is missing */
    FC_LEDGER_GAP_REPLACED_KEY = 2,      /* the owner has replaced the feed key that is in force */
    FC_LEDGER_GAP_EVIDENCE = 3,          /* that key signed contradictory heads */
};

struct fc_ledger_gap {
    enum fc_ledger_gap_kind kind;
    struct fc_hash participant;
    struct fc_hash record;  /* the one that waits */
    struct fc_hash charter; /* for FC_LEDGER_GAP_FIRST_CERTIFICATE, the one that the record names */
    uint64_t number;        /* the record's g for that kind, and otherwise its incarnation */
};

/* Whether a record that fc_ledger_add has left waiting shows a gap. It does only if a rival charter
 * is known, and the record is signed by those who have a say in it. */
bool fc_ledger_gap_find(const struct fc_ledger *ledger, const struct fc_record *record,
                        struct fc_ledger_gap *out);

/* Whether a gap that was found earlier still affects the outcome. */
bool fc_ledger_gap_is_open(const struct fc_ledger *ledger, const struct fc_ledger_gap *gap);

#endif
