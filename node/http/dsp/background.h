/* The work that catalogue requests hand over to the background scanner
 * (node/http/interop/scanner.h). */
#ifndef FC_NODE_HTTP_DSP_BACKGROUND_H
#define FC_NODE_HTTP_DSP_BACKGROUND_H

#include "node/http/dsp/scan.h"
#include "node/http/interop/scanner.h"

/* Both start a task, which the caller releases, and return the errors of fc_scanner_add. */
/* Locates the rest of a scan's page. */
FC_MUST_USE enum fc_err fc_dsp_locate_start(struct fc_scanner *scanner,
                                            const struct fc_dsp_scan *scan,
                                            struct fc_scanner_task **task);
/* Brings the index of policy ids up to date (node/http/dsp/sharing.h). */
FC_MUST_USE enum fc_err fc_dsp_indexing_start(struct fc_scanner *scanner,
                                              struct fc_name_index *index,
                                              struct fc_scanner_task **task);

/* The result of a finished fc_dsp_locate_start. It lives as long as the task. */
const struct fc_dsp_scan *fc_dsp_located(const struct fc_scanner_task *task);

#endif
