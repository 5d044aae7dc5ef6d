/* Verdicts and reports of violations (store/derived/rules), for commands and for the HTTP server.
 */
#ifndef FC_NODE_CONTROL_RPC_VERDICTS_H
#define FC_NODE_CONTROL_RPC_VERDICTS_H

#include "node/control/rpc/service.h"
#include "node/state/sources/source.h"
#include "store/derived/rules/report.h"

/* fc_verdict_report on the entries that a source has published. FC_E_MISSING: its participant is
 * not known. Errors of fc_source_keys. */
FC_MUST_USE enum fc_err fc_source_violations(struct fc_replica *replica, const struct fc_home *home,
                                             const struct fc_source *source, uint32_t rows,
                                             bool wait, struct fc_buf *out);

/* Judges the pending entries if no node is running that would. Store errors. */
FC_MUST_USE enum fc_err fc_service_judge_pending(const struct fc_service *service);

#endif
