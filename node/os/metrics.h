/* Writes Prometheus's text format. `type` is "gauge" or "counter". */
#ifndef FC_NODE_OS_METRICS_H
#define FC_NODE_OS_METRICS_H

#include <inttypes.h>

#include "store/util/bytes.h"

/* The lines that precede a metric's samples. */
static inline void fc_metric_family(struct fc_buf *out, const char *name, const char *type,
                                    const char *help)
{
    fc_buf_format(out, "# HELP %s %s\n# TYPE %s %s\n", name, help, name, type);
}

static inline void fc_metric(struct fc_buf *out, const char *name, const char *type,
                             const char *help, uint64_t value)
{
    fc_metric_family(out, name, type, help);
    fc_buf_format(out, "%s %" PRIu64 "\n", name, value);
}

#endif
