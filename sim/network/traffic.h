/* Which class a message of the protocol belongs to, for measures. */
#ifndef FC_SIM_TRAFFIC_H
#define FC_SIM_TRAFFIC_H

#include "store/util/bytes.h"

enum fc_traffic {                        /* classes of message */
                  FC_TRAFFIC_PAYLOAD,    /* deltas on their way live, and contents */
                  FC_TRAFFIC_CONTROL,    /* announcements, grafts, prunes */
                  FC_TRAFFIC_MEMBERSHIP, /* hello, joins, neighbours, shuffles, keep-alives */
                  FC_TRAFFIC_SYNC,       /* catch-up, anti-entropy, checkpoints */
                  FC_TRAFFIC_OTHER,
                  FC_TRAFFIC_COUNT
};
const char *fc_traffic_name(enum fc_traffic traffic); /* "payload", ... */

enum { FC_TRAFFIC_KINDS = 128 };
/* The message's enum fc_wire_kind, which is below FC_TRAFFIC_KINDS; 0 if it has none. */
uint8_t fc_traffic_kind_of(struct fc_span message);
enum fc_traffic fc_traffic_of(struct fc_span message);

#endif
