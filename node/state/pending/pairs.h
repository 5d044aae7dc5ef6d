/* Pairs: how a member of another federation applies under its existing participant id.
 *
 * An id is the hash of the first feed key and the recovery key, so the first certificate must name
 * that feed key, which may have been lost or stolen since. The applicant therefore writes the
 * certificate itself, and sends it with a "continuation" that replaces the key at once:
 *
 * 1. a recovery of that certificate to a fresh feed key, signed with the recovery key;
 * 2. the descriptor of its node, if it has one, and a cut-off, both signed with the fresh key.
 *
 * The governors sign only the certificate, which waits for them like any other record. In a file
 * or a request, the continuation directly follows it. A node keeps the continuation in
 * HOME/forwarding/continuations until its ledger has all of it. */
#ifndef FC_NODE_STATE_PENDING_PAIRS_H
#define FC_NODE_STATE_PENDING_PAIRS_H

#include "node/state/home/home.h"
#include "node/state/home/record_file.h"
#include "store/core/ledger/ledger.h"

/* Whether the record is of a kind that continuations consist of: a recovery or a descriptor. No
 * governor signs those. */
bool fc_pair_is_continuation_record(const struct fc_record *record);

/* Returns the continuation that follows the record at `index`, borrowed from the file. It is empty
 * unless that record is a first certificate, and the next one a recovery of its participant. */
struct fc_span fc_pair_continuation_in(const struct fc_record_file *file, size_t index);

/* Sets the terms that a pair's certificate must have under this charter. Any other terms would be
 * the applicant's choice, because governors cannot change them without voiding the recovery. */
void fc_pair_set_terms(const struct fc_held *charter, uint64_t start_ms,
                       struct fc_certificate *certificate);

/* Returns the recovery of a pair's certificate to `feed_key`, unsigned. */
struct fc_certificate fc_pair_recovery(const struct fc_certificate *certificate,
                                       const struct fc_key *feed_key);

/* Checks a pair against the charter in force. Returns FC_E_FEDERATION; FC_E_STALE if it names
 * another charter or its start is too far from now; FC_E_QUOTA if it has other terms;
 * FC_E_SIGNATURE; FC_E_FORMAT; or FC_E_NOMEM. */
enum fc_err fc_pair_check(const struct fc_ledger *ledger, const struct fc_record *certificate,
                          struct fc_span continuation, uint64_t now_ms);

/* Explains an error of fc_pair_check in a clause. The text is static. */
const char *fc_pair_problem(enum fc_err err);

/* Stores the continuation of the certificate with this hash, unless one is stored already: a second
 * recovery would conflict with the first. Returns the errors of fc_file_write. */
enum fc_err fc_pair_keep(const struct fc_home *home, const struct fc_hash *certificate,
                         struct fc_span continuation);

/* Appends the record's stored continuation. Returns false if it has none. */
bool fc_pair_read(const struct fc_home *home, const struct fc_record *record, struct fc_buf *out);

/* Appends the stored records that the ledger lacks although it has their certificate, which may
 * have arrived alone. Deletes the continuations that the ledger has in full. */
enum fc_err fc_pairs_collect_due(const struct fc_home *home, const struct fc_ledger *ledger,
                                 struct fc_buf *out);

#endif
