/* A node announces its release and its privacy setting in a tag at the end of the region field of
 * its descriptor: "[fedcat RELEASE; private: SETTING]" (protocol.md, "Private federations"). */
#ifndef FC_STORE_CORE_RECORD_NODE_TAG_H
#define FC_STORE_CORE_RECORD_NODE_TAG_H

#include "store/util/bytes.h"

struct fc_node_tag {
    struct fc_span region;           /* without the tag */
    struct fc_span release, privacy; /* of a-z, 0-9 and ".+-"; both empty without a tag */
};

/* The spans borrow from `text`. */
struct fc_node_tag fc_node_tag_read(struct fc_span text);

/* Returns the text, which is stored in `out` and cut to fit. */
struct fc_span fc_node_tag_write(const char *region, const char *release, const char *privacy,
                                 char *out, size_t out_bytes);

#endif
