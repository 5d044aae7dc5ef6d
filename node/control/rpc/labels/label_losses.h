/* Label losses: the labels that planned changes to a feed would invalidate. A label covers an offer
 * and the entries that it links to, so editing any of them invalidates it. Commands and HTTP routes
 * use this to warn the publisher. */
#ifndef FC_NODE_CONTROL_RPC_LABELS_LABEL_LOSSES_H
#define FC_NODE_CONTROL_RPC_LABELS_LABEL_LOSSES_H

#include "store/derived/offers/label_forecast.h"
#include "store/util/limits.h"
#include "store/util/pack.h"

struct fc_label_loss {
    enum fc_loss_cause cause;
    /* The keys of the labelled offer, and of the entry whose change ends the label. */
    char offer[FC_KEY_BYTES_MAX + 1], entry[FC_KEY_BYTES_MAX + 1];
    /* The names of the label's scheme and issuer. */
    char scheme[FC_TEXT_BYTES_MAX + 1], issuer[FC_TEXT_BYTES_MAX + 1];
};

enum { FC_LABEL_LOSSES_NAMED = 5 };

/* A zeroed struct is empty. */
struct fc_label_losses {
    struct fc_label_loss named[FC_LABEL_LOSSES_NAMED]; /* the first few, in detail */
    uint32_t named_count;
    struct fc_buf offers; /* the key hashes of all affected offers, with duplicates */
    struct fc_buf causes; /* likewise, of the entries whose changes end the labels */
    bool is_truncated;    /* there are more offers, which were not counted */
};

void fc_label_losses_finish(struct fc_label_losses *losses);

/* Returns the number of distinct offers affected, and removes the duplicates from `offers`. */
size_t fc_label_losses_count(struct fc_label_losses *losses);

/* Adds the losses that the forecast's changes would cause. The forecast's own callback is ignored.
 * Returns the store's errors or FC_E_NOMEM. */
enum fc_err fc_label_losses_find(struct fc_label_losses *losses, struct fc_label_forecast forecast,
                                 struct fc_replica *replica);

void fc_label_losses_pack(const struct fc_label_losses *losses, struct fc_buf *out);

/* Merges packed losses into `losses`. Errors are recorded in `in`. */
void fc_label_losses_unpack(struct fc_label_losses *losses, struct fc_unpack *in);

void fc_planned_change_pack(const struct fc_planned_change *change, struct fc_buf *out);
struct fc_planned_change fc_planned_change_unpack(struct fc_unpack *in);

#endif
