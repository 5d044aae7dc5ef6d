/* Deletion probes: requests to a missing record's own address, to see whether it is gone (404 or
 * 410). Many portals answer 404 at the IRIs of live datasets, or for everything during an upgrade.
 * So an answer counts only between two controls: requests for live records with similar addresses,
 * which must succeed. Requests are anonymous, sent one at a time, and only to the source's own
 * host. */
#ifndef FC_NODE_INGEST_HARVEST_PROBES_H
#define FC_NODE_INGEST_HARVEST_PROBES_H

#include "node/ingest/harvest/download.h"
#include "node/ingest/harvest/state.h"

struct fc_probes;

enum { FC_PROBES_MAX = 20 }; /* missing records per harvest */

enum fc_liveness {
    /* The response was inconclusive, or no request was sent. None is sent if the protocol cannot
     * show that a record exists, or if the source's URL selects only some of the records. */
    FC_LIVENESS_UNKNOWN,
    FC_LIVENESS_LIVE,
    FC_LIVENESS_UNANSWERED, /* the server is busy or unreachable */
};

/* Borrows `download`. Returns NULL if memory runs out. */
struct fc_probes *fc_probes_create(const struct fc_download *download);

/* Accepts NULL. */
void fc_probes_destroy(struct fc_probes *probes);

/* Queues a probe for a missing entry. Does nothing if its record has no address, or FC_PROBES_MAX
 * are queued. `absence` is borrowed, and receives the result. */
void fc_probes_add(struct fc_probes *probes, const char *key, struct fc_absence *absence);

/* Whether any added entry still needs a control. */
bool fc_probes_want_control(const struct fc_probes *probes);

/* Proposes an entry that the source still has as a control. It is used if a queued probe with a
 * similar address needs one. */
void fc_probes_offer_control(struct fc_probes *probes, const char *key);

/* Sends the requests. Sets an absence's `proven` if the record is gone, and otherwise increments
 * its `probes`. Stops at the first sign that the server is busy. Only FC_E_NOMEM is an error. */
enum fc_err fc_probes_run(struct fc_probes *probes);

/* Asks whether the source still serves an entry's record. That needs no controls, and does not
 * count towards FC_PROBES_MAX. Call it after fc_probes_run. */
enum fc_liveness fc_probes_ask_live(struct fc_probes *probes, const char *key);

#endif
