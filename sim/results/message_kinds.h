/* The measured traffic by kind of message, for each class of nodes and in total: traffic.csv. */
#ifndef FC_SIM_RESULTS_MESSAGE_KINDS_H
#define FC_SIM_RESULTS_MESSAGE_KINDS_H

#include "sim/results/results.h"

#define FC_MESSAGE_KIND_COLUMNS                                                                    \
    "class,traffic,message,sent_messages,sent_bytes,received_messages,received_bytes"

struct fc_message_count {
    uint64_t messages, bytes;
};

/* All zero at first. Light nodes' messages all have the kind 0, so the traffic is an index too. */
struct fc_message_kinds {
    struct fc_message_count sent[FC_TRAFFIC_COUNT][FC_TRAFFIC_KINDS];
    struct fc_message_count received[FC_TRAFFIC_COUNT][FC_TRAFFIC_KINDS];
};

void fc_message_kinds_add(struct fc_results *results, uint32_t from, uint32_t to,
                          enum fc_traffic traffic, uint8_t kind, uint64_t bytes);

/* Appends all rows if `*next` is 0, and advances it. */
void fc_message_kinds_write_rows(const struct fc_results *results, uint32_t *next,
                                 struct fc_buf *out);

#endif
