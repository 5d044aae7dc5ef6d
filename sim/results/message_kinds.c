#include "sim/results/message_kinds.h"

#include "net/wire/wire.h"
#include "sim/results/csv.h"
#include "sim/results/priv.h"

static void add_message(struct fc_message_count *count, uint64_t bytes)
{
    count->messages++;
    count->bytes += bytes;
}

void fc_message_kinds_add(struct fc_results *results, uint32_t from, uint32_t to,
                          enum fc_traffic traffic, uint8_t kind, uint64_t bytes)
{
    struct fc_result_class *sender = results->nodes[from].class;
    struct fc_result_class *receiver = results->nodes[to].class;
    add_message(&results->kinds.sent[traffic][kind], bytes);
    add_message(&results->kinds.received[traffic][kind], bytes);
    if (sender)
        add_message(&sender->kinds.sent[traffic][kind], bytes);
    if (receiver)
        add_message(&receiver->kinds.received[traffic][kind], bytes);
}

static void write_class(const char *name, const struct fc_message_kinds *kinds, struct fc_buf *out)
{
    for (int traffic = 0; traffic < FC_TRAFFIC_COUNT; traffic++) {
        for (int kind = 0; kind < FC_TRAFFIC_KINDS; kind++) {
            const struct fc_message_count *sent = &kinds->sent[traffic][kind];
            const struct fc_message_count *received = &kinds->received[traffic][kind];
            if (sent->messages == 0 && received->messages == 0)
                continue;
            fc_csv_text(out, name);
            fc_csv_text(out, fc_traffic_name((enum fc_traffic)traffic));
            fc_csv_text(out, kind != 0 ? fc_wire_kind_name((enum fc_wire_kind)kind) : "");
            fc_csv_uint(out, sent->messages);
            fc_csv_uint(out, sent->bytes);
            fc_csv_uint(out, received->messages);
            fc_csv_uint(out, received->bytes);
            fc_csv_end(out);
        }
    }
}

void fc_message_kinds_write_rows(const struct fc_results *results, uint32_t *next,
                                 struct fc_buf *out)
{
    if (*next > 0)
        return;
    *next = 1;
    write_class("all", &results->kinds, out);
    for (uint32_t i = 0; i < results->class_count; i++)
        write_class(results->classes[i]->summary.name, &results->classes[i]->kinds, out);
}
