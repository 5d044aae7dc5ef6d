/* Decides which files of an archive belong to the catalogue. */
#ifndef FC_NODE_FORMATS_INPUT_MEMBERS_H
#define FC_NODE_FORMATS_INPUT_MEMBERS_H

#include "store/util/bytes.h"

/* Whether it is a hidden file, such as those that macOS adds. */
bool fc_member_is_hidden(const char *name);
/* Whether a decoded file that no converter recognises is meant to be RDF, or is what is left of a
 * record. A README, a picture or a data file is neither. */
bool fc_member_is_catalogue(const char *name, struct fc_span text);

#endif
