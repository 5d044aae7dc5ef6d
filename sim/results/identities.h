/* Verifies that the figures of a run agree with each other: no part exceeds its total, and each
 * table adds up to the summary. A contradiction is a bug in the simulator, not in the protocol. */
#ifndef FC_SIM_RESULTS_IDENTITIES_H
#define FC_SIM_RESULTS_IDENTITIES_H

#include "sim/results/results.h"

/* Call once the summary is complete. Returns false, with the first contradiction in `error`, if
 * there is one. */
bool fc_identities_hold(const struct fc_results *results, const struct fc_summary *summary,
                        struct fc_error *error);

/* Whether no fewer bytes were sent than the deliveries needed. This holds unless the scenario lets
 * a version arrive without its documents. Reports a contradiction in the same way. */
bool fc_identities_floor_holds(const struct fc_results *results, const struct fc_summary *summary,
                               struct fc_error *error);

#endif
