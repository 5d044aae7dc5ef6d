/* Roles in the registry view: which nodes are dial-only, and which are named hubs. They follow the
 * registry and the configuration, also while a link is open. */
#ifndef FC_NET_VIEW_ROLES_H
#define FC_NET_VIEW_ROLES_H

#include "net/view/view.h"

/* A bootstrap peer is not dial-only, whatever the registry says. */
bool fc_roles_is_dial_only(struct fc_view *view, const struct fc_key *key);
/* Reads the roles of this node and its peers again. The view may exceed its bound afterwards. */
void fc_roles_update(struct fc_view *view);

#endif
