/* Narrows a list of assets by `issuers`. An asset matches by its feed's participant, or by the
 * issuer that its document names. */
#ifndef FC_NODE_HTTP_XFSC_XFSC_ISSUERS_H
#define FC_NODE_HTTP_XFSC_XFSC_ISSUERS_H

#include "store/index/postings/docs.h"
#include "store/search/read/matches.h"

/* `docs` are among the matches of `index`; `list` is the parameter's value. Store errors,
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_xfsc_issuers_keep(struct fc_replica *replica,
                                             const struct fc_query_matches *index,
                                             struct fc_span list, struct fc_docs *docs);

#endif
