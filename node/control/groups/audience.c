#include "node/control/groups/audience.h"

enum fc_verb fc_audience_verb(const struct fc_audience *audience, enum fc_verb verb)
{
    if (!fc_audience_is_set(audience)) {
        return verb;
    }
    return verb == FC_VERB_PREPARE ? FC_VERB_PREPARE_FOR : FC_VERB_AUTHOR_FOR;
}
