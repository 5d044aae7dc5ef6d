/* The erasure schedule of a node, kept in HOME/erasure.json so that it survives restarts.
 *
 * Text that was deleted or taken down lingers in the home's files. An erasure pass (fedcat erase)
 * removes all such text from before the pass began. The setting `erase_within` says how long the
 * text may stay. The next pass is due after half of that time, which leaves the other half for
 * retries. */
#ifndef FC_NODE_STATE_ERASURE_ERASURE_H
#define FC_NODE_STATE_ERASURE_ERASURE_H

#include "node/state/home/home.h"
#include "store/util/json/json.h"

struct fc_erasure {
    uint64_t since_ms;     /* when the schedule began, or 0 if it has not */
    uint64_t last_pass_ms; /* when the last complete pass began, or 0 if there was none */
    uint64_t attempt_ms;   /* when the last pass began, complete or not */
    uint64_t failures;     /* incomplete passes, in total */
    /* The first thing that the last pass could not erase; empty if the pass was complete. */
    char problem[600];
};

/* A missing or damaged file reads as all zero. Returns an error unless it is intact or missing. */
enum fc_err fc_erasure_read(const struct fc_home *home, struct fc_erasure *erasure);

/* Returns the errors of fc_state_file_save. */
enum fc_err fc_erasure_write(const struct fc_home *home, const struct fc_erasure *erasure);

/* The configured `erase_within`, or the default if the configuration cannot be read. */
uint64_t fc_erasure_within_ms(const struct fc_home *home);
/* Whether a pass should run now: the last one was incomplete, or half of `within_ms` has gone
 * by. */
bool fc_erasure_is_due(const struct fc_erasure *erasure, uint64_t within_ms, uint64_t now_ms);

/* Whether text may have stayed on the disk for longer than `within_ms`. */
bool fc_erasure_is_overdue(const struct fc_erasure *erasure, uint64_t within_ms, uint64_t now_ms);

/* Prints the "erasure" line of fedcat status. */
void fc_erasure_print(const struct fc_home *home, uint64_t now_ms);

/* Adds the member "erasure" to an open object. */
void fc_erasure_json(struct fc_json *json, const struct fc_home *home, uint64_t now_ms);

/* Appends the fedcat_erasure_ metrics in the Prometheus text format. */
void fc_erasure_metrics(const struct fc_home *home, uint64_t now_ms, struct fc_buf *out);

/* A replaced store is set aside as HOME/store.MILLISECONDS until erasure deletes it. This warning
 * is shown whenever that happens. */
extern const char fc_erasure_old_store_warning[];

/* Returns the time in the file name of a set-aside store, or 0 if `name` is not such a name. */
uint64_t fc_erasure_old_store_time_ms(const char *name);

#endif
