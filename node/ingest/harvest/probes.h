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
    FC_LIVENESS_UNKNOWN, /* also if the source has no way to show it, or is filtered */
    FC_LIVENESS_LIVE,
    FC_LIVENESS_UNANSWERED, /* the server is busy or unreachable */
};

/* Borrows `download`. Returns NULL if memory runs out. */
struct fc_probes *fc_probes_create(const struct fc_download *download);

/* Accepts NULL. */
void fc_probes_destroy(struct fc_probes *probes);

/* Adds a missing entry, if it has an address and there is room. `absence` is borrowed. */
void fc_probes_add(struct fc_probes *probes, const char *key, struct fc_absence *absence);

/* Whether any added entry still needs a control. */
bool fc_probes_want_control(const struct fc_probes *probes);

/* Offers an entry that the source has as a control. */
void fc_probes_offer_control(struct fc_probes *probes, const char *key);

/* Sends the requests, and marks each absence as proven or probed. It stops at the first sign that
 * the server is busy. Only FC_E_NOMEM is an error. */
FC_MUST_USE enum fc_err fc_probes_run(struct fc_probes *probes);

/* Asks whether the source still serves an entry's record. That needs no controls, and does not
 * count towards FC_PROBES_MAX. Call it after fc_probes_run. */
enum fc_liveness fc_probes_ask_live(struct fc_probes *probes, const char *key);

#endif
