/* Thesaurus snapshot: a copy of its tables that loads much faster than the SKOS files. It is a
 * cache for this machine and this program, with a checksum against damage. */
#ifndef FC_STORE_SEARCH_THESAURUS_SNAPSHOT_H
#define FC_STORE_SEARCH_THESAURUS_SNAPSHOT_H

#include "store/search/thesaurus/thesaurus.h"

/* Appends the snapshot to an empty buffer. `source` identifies the SKOS files. Fails with
 * FC_E_NOMEM. */
enum fc_err fc_thesaurus_encode(const struct fc_thesaurus *thesaurus, struct fc_span source,
                                struct fc_buf *out);

/* Makes a thesaurus, which the caller destroys. Fails with FC_E_NOMEM, or with FC_E_STALE if the
 * snapshot is damaged, or was made from other files or by a program that stems differently. */
enum fc_err fc_thesaurus_decode(struct fc_span snapshot, struct fc_span source,
                                struct fc_thesaurus **thesaurus);

#endif
