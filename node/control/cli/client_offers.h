/* What commands ask a node about assembled and attested offers. In the background, a node completes
 * each offer with text from the entries that it links to (its supplement), and finds the labels and
 * register rows that attest it. */
#ifndef FC_NODE_CONTROL_CLI_CLIENT_OFFERS_H
#define FC_NODE_CONTROL_CLI_CLIENT_OFFERS_H

#include "node/control/cli/client.h"
#include "store/derived/offers/lookup.h"

/* Waits up to `timeout_us` for the node to process the offers that were just published; does not
 * wait if its queue is long. If no node is running, the call itself does the pending work. Returns
 * whether nothing is pending. */
bool fc_client_await_offers(struct fc_client *client, uint64_t timeout_us);

/* Timeouts for fc_client_await_offers: one before a read, which a busy node must not delay much,
 * and one before a report on labels. */
enum { FC_AWAIT_READ_US = 500 * 1000, FC_AWAIT_LABELS_US = 5 * 1000 * 1000 };

/* Fetches an offer's supplement, attestations and provenance, replacing the contents of `out`. */
enum fc_err fc_client_extras(struct fc_client *client, const struct fc_hash *participant,
                             const struct fc_hash *key_hash, struct fc_offer_extras *out);

/* Roughly how many offers wait to be assembled; 0 after an error. */
enum fc_err fc_client_pending_offers(struct fc_client *client, uint64_t *count);

#endif
