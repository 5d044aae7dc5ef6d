/* What an export by command knows of other entries and of participants. */
#ifndef FC_NODE_CMD_EXPORT_EXPORT_OTHERS_H
#define FC_NODE_CMD_EXPORT_EXPORT_OTHERS_H

#include "node/cmd/export/holders.h"
#include "node/formats/dcat_ap/described.h"

struct fc_export_others {
    struct fc_client *client;
    const struct fc_hash *participant; /* whose feed alone is exported; NULL: all are */
    struct fc_dcat_members members;
    struct fc_holders holders;
};
/* Asks for all participants. What fc_client_participants returns; FC_E_NOMEM. Finish it either way.
 */
FC_MUST_USE enum fc_err fc_export_others_init(struct fc_export_others *others,
                                              struct fc_client *client,
                                              const struct fc_hash *participant);
void fc_export_others_finish(struct fc_export_others *others);
/* For node/formats/dcat_export/export.h; `others` stays. */
struct fc_dcat_others fc_export_others(struct fc_export_others *others);

/* Whether an export has the entry, if its content is there. */
bool fc_export_shows(const struct fc_message_entry *entry);

#endif
