/* What the licences of an entry and of its files say about the entry as a whole. */
#ifndef FC_STORE_MODEL_DESCRIPTION_DATASETS_OPENNESS_H
#define FC_STORE_MODEL_DESCRIPTION_DATASETS_OPENNESS_H

#include "store/model/description/description.h"

enum fc_openness {
    FC_OPENNESS_UNKNOWN, /* it names no licence */
    FC_OPENNESS_CLOSED,
    FC_OPENNESS_PARTLY,
    FC_OPENNESS_OPEN, /* all its licences are open, and they cover all its files */
};

enum fc_openness fc_openness_of(const struct fc_description *about);

/* Whether some distribution that is a file, not a service, has no licence. A licence of the entry
 * itself covers all its files. */
bool fc_openness_has_unlicensed_file(const struct fc_description *about);

#endif
