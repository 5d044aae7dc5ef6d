/* Records as they were read. */
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "store/core/ledger/priv.h"
#include "store/core/record/body.h"

/* A charter is ten times as large as the others: a fact ends where its own type does. */
static size_t fact_size(enum fc_record_type type)
{
    return offsetof(struct fact, held) + offsetof(struct fc_held, charter) +
           fc_record_layout(type)->size;
}

struct fc_hash fc_fact_id(struct fc_span record)
{
    return fc_hash("fedcat.fact.1", record);
}

enum fc_err fc_fact_make(const struct fc_record *record, struct fact **out)
{
    if (record->type == FC_RECORD_HEAD || record->type == FC_RECORD_APPLICATION)
        return FC_E_ARG;
    size_t size = fact_size(record->type);
    struct fact *fact = calloc(1, size + record->bytes.len);
    if (!fact)
        return FC_E_NOMEM;
    uint8_t *bytes = (uint8_t *)fact + size;
    memcpy(bytes, record->bytes.data, record->bytes.len);
    fact->refs = 1;
    fact->id = fc_fact_id(record->bytes);
    struct fc_record *copy = &fact->held.record;
    *copy = *record;
    copy->bytes.data = bytes;
    copy->body.data = bytes + (record->body.data - record->bytes.data);
    if (record->signatures.data)
        copy->signatures.data = bytes + (record->signatures.data - record->bytes.data);
    enum fc_err err = fc_record_read_body(copy, &fact->held.charter);
    if (err != FC_OK) {
        fc_fact_release(fact);
        return err;
    }
    *out = fact;
    return FC_OK;
}

void fc_fact_release(struct fact *fact)
{
    if (!fact || --fact->refs)
        return;
    free(fact->about);
    free(fact);
}

struct slot *fc_slot_create(struct fact *fact)
{
    struct slot *slot = calloc(1, sizeof *slot);
    if (slot)
        slot->fact = fact;
    else
        fc_fact_release(fact);
    return slot;
}

void fc_slot_destroy(struct slot *slot)
{
    if (!slot)
        return;
    fc_fact_release(slot->fact);
    free(slot);
}

/* -- what it is about -------------------------------------------------------------------------- */

void fc_fact_name(const struct fact *fact, struct fc_ledger_change *change)
{
    const struct fc_held *held = &fact->held;
    switch (held->record.type) {
    case FC_RECORD_DESCRIPTOR:
        change->participant = held->descriptor.participant;
        break;
    case FC_RECORD_CHECKPOINT:
        change->participant = held->checkpoint.participant;
        break;
    case FC_RECORD_EVIDENCE:
        change->participant = fact->about->participant;
        break;
    case FC_RECORD_CERTIFICATE:
        change->participant = held->certificate.participant;
        break;
        FC_GOVERNED_TABLE(FC_GOVERNED_CASE)
        change->participant = held->governed.participant;
        break;
    case FC_RECORD_CHARTER:
    case FC_RECORD_CARRY:
    case FC_RECORD_HEAD:
    case FC_RECORD_APPLICATION:
        break;
    }
}
