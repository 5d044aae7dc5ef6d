/* Lookups of participants and other entries for `fedcat export`. */
#ifndef FC_NODE_CMD_CATALOGUE_EXPORT_EXPORT_OTHERS_H
#define FC_NODE_CMD_CATALOGUE_EXPORT_EXPORT_OTHERS_H

#include "node/cmd/catalogue/export/holders.h"
#include "node/formats/dcat_ap/described.h"

struct fc_export_others {
    struct fc_client *client;
    const struct fc_hash *participant; /* the only feed to export; NULL: all */
    struct fc_dcat_members members;
    struct fc_holders holders;
};
/* Loads all participants. Errors: those of fc_client_participants, FC_E_NOMEM. Call finish even
 * after a failure. */
FC_MUST_USE enum fc_err fc_export_others_init(struct fc_export_others *others,
                                              struct fc_client *client,
                                              const struct fc_hash *participant);
void fc_export_others_finish(struct fc_export_others *others);
/* The callbacks for node/formats/dcat_export/export.h; `others` must outlive them. */
struct fc_dcat_others fc_export_others(struct fc_export_others *others);

/* Whether the export includes the entry, provided that its content is available. */
bool fc_export_shows(const struct fc_message_entry *entry);

#endif
