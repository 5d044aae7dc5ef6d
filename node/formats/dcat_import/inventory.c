#include "node/formats/dcat_import/inventory.h"

#include <stdlib.h>

#include "store/core/record/record.h"
#include "store/util/list.h"

void fc_inventory_report_total(struct fc_inventory *inventory, uint64_t total)
{
    if (!inventory->has_total || total < inventory->total_min)
        inventory->total_min = total;
    if (total > inventory->total_max)
        inventory->total_max = total;
    inventory->has_total = true;
}

void fc_inventory_report_size(struct fc_inventory *inventory, uint64_t size)
{
    inventory->has_size = true;
    inventory->size = size;
}

static bool add_record(struct fc_inventory_records *records, const char *id, const char *key)
{
    struct fc_inventory_record record = {.id = fc_key_hash(fc_span_str(id))};
    if (key)
        record.key = fc_key_hash(fc_span_str(key));
    if (!fc_list_room(records->list, records->count, records->cap))
        return false;
    records->list[records->count++] = record;
    return true;
}

void fc_inventory_record(struct fc_inventory *inventory, const char *id, const char *key)
{
    if (!add_record(&inventory->records, id, key))
        inventory->failed = true;
}

void fc_inventory_report_deletion(struct fc_inventory *inventory, const char *id)
{
    if (!add_record(&inventory->deleted, id, nullptr))
        inventory->failed = true;
}

void fc_inventory_report_time(struct fc_inventory *inventory, uint64_t time_ms)
{
    if (time_ms > inventory->time_ms)
        inventory->time_ms = time_ms;
}

void fc_inventory_finish(struct fc_inventory *inventory)
{
    free(inventory->records.list);
    free(inventory->deleted.list);
    *inventory = (struct fc_inventory){.failed = false};
}
