/* A publish request with an audience uses the verbs AUTHOR_FOR and PREPARE_FOR. They are verbs of
 * their own so that a node that does not know groups refuses the request instead of publishing it
 * in the clear. */
#ifndef FC_NODE_CONTROL_GROUPS_AUDIENCE_H
#define FC_NODE_CONTROL_GROUPS_AUDIENCE_H

#include "node/control/encryption/audience.h"
#include "node/control/rpc/service.h"

/* The verb to use instead of FC_VERB_AUTHOR or FC_VERB_PREPARE. */
enum fc_verb fc_audience_verb(const struct fc_audience *audience, enum fc_verb verb);

#endif
