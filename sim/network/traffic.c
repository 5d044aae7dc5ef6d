#include "sim/network/traffic.h"

#include "net/wire/wire.h"

const char *fc_traffic_name(enum fc_traffic traffic)
{
    static const char *const names[FC_TRAFFIC_COUNT] = {"payload", "control", "membership", "sync",
                                                        "other"};
    return names[traffic];
}

/* A message is an array whose first item is its kind, below 128: the second byte. */
uint8_t fc_traffic_kind_of(struct fc_span message)
{
    if (message.len < 2 || !fc_wire_kind_name((enum fc_wire_kind)message.data[1]))
        return 0;
    return message.data[1];
}

enum fc_traffic fc_traffic_of(struct fc_span message)
{
    switch ((enum fc_wire_kind)fc_traffic_kind_of(message)) {
    case FC_WIRE_DELTA:
    case FC_WIRE_RECORD:
    case FC_WIRE_WANT:
    case FC_WIRE_CONTENTS:
        return FC_TRAFFIC_PAYLOAD;
    case FC_WIRE_SPREAD:
    case FC_WIRE_ANNOUNCE:
        return FC_TRAFFIC_CONTROL;
    case FC_WIRE_HELLO:
    case FC_WIRE_GOODBYE:
    case FC_WIRE_CHARTERS:
    case FC_WIRE_PING:
    case FC_WIRE_PONG:
    case FC_WIRE_CLOCK:
    case FC_WIRE_VIEW:
        return FC_TRAFFIC_MEMBERSHIP;
    case FC_WIRE_SYNC:
    case FC_WIRE_PAGE:
    case FC_WIRE_FETCH:
    case FC_WIRE_RECORDS:
    case FC_WIRE_FEED:
    case FC_WIRE_REST:
    case FC_WIRE_MORE:
    case FC_WIRE_BLOCK:
    case FC_WIRE_WALK:
    case FC_WIRE_NODES:
    case FC_WIRE_COMPARE:
    case FC_WIRE_SKETCH:
        return FC_TRAFFIC_SYNC;
    }
    return FC_TRAFFIC_OTHER;
}
