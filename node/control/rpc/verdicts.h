/* Verdicts and reports of violations (store/derived/rules), for commands and for the HTTP server.
 */
#ifndef FC_NODE_CONTROL_RPC_VERDICTS_H
#define FC_NODE_CONTROL_RPC_VERDICTS_H

#include "node/control/rpc/service.h"
#include "node/state/sources/source.h"
#include "store/derived/rules/verdict_report.h"

/* Appends a JSON report on the violations in the entries that were harvested from `source`. It
 * lists at most `rows` kinds of violation. `wait` says whether to wait for rules that are still
 * being loaded.
 *
 * Returns FC_E_MISSING if the source's participant is not known, or an error of fc_source_keys_read
 * or fc_verdict_report. */
enum fc_err fc_verdicts_report_source(struct fc_replica *replica, const struct fc_home *home,
                                      const struct fc_source *source, uint32_t rows, bool wait,
                                      struct fc_buf *out);

/* If no node is running, validates the pending entries now. Returns the store's errors. */
enum fc_err fc_service_judge_pending(const struct fc_service *service);

#endif
