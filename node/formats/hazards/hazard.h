/* Hazards: the reasons for which the review holds a change (docs/publish/review.md). */
#ifndef FC_NODE_FORMATS_HAZARDS_HAZARD_H
#define FC_NODE_FORMATS_HAZARDS_HAZARD_H

#include "store/util/bytes.h"

/* In the order in which they are reported. */
enum fc_hazard {
    FC_HAZARD_PRICE = 1 << 0,
    FC_HAZARD_LOSES = 1 << 1,
    FC_HAZARD_UNREAD = 1 << 2,
    FC_HAZARD_DUPLICATE = 1 << 3,
    FC_HAZARD_REPLACES = 1 << 4,
    FC_HAZARD_CONFLICT = 1 << 5,
    FC_HAZARD_ORPHANS = 1 << 6,
    FC_HAZARD_EXPOSES = 1 << 7,
    /* A hidden row or column. Users know it as "exposes" too, but an audience does not accept it.
     */
    FC_HAZARD_HIDDEN = 1 << 8,
    FC_HAZARD_DELETES = 1 << 9,
    FC_HAZARD_UNCONFIRMED = 1 << 10, /* no peer has confirmed the feed: the signing gate's */
    FC_HAZARD_LAST = FC_HAZARD_UNCONFIRMED,
};

typedef unsigned fc_hazards; /* a set of enum fc_hazard */

#define FC_HAZARD_NAMES                                                                            \
    "price, loses, unread, duplicate, replaces, conflict, orphans, exposes, deletes or "           \
    "unconfirmed"

const char *fc_hazard_name(enum fc_hazard hazard);

/* Adds the hazards in a list such as "price,loses" to `*set`. Returns false for any other name. */
bool fc_hazards_parse(struct fc_span names, fc_hazards *set);

#endif
