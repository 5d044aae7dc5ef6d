/* Layouts of all records but those with a file of their own, and what follows from any layout. */
#include <string.h>

#include "store/core/record/body_rows.h"

static const struct fc_body_field charter_fields[] = {
    HASH(fc_charter, federation),
    U64(fc_charter, version, 1),
    TEXT(fc_charter, name, 1),
    MANY(FC_FIELD_GOVERNORS, fc_charter, governors, governor_count, 1, FC_GOVERNORS_MAX),
    NUMBER(fc_charter, quorum, 1, FC_GOVERNORS_MAX),
    NUMBER(fc_charter, admit, 1, FC_GOVERNORS_MAX),
    NUMBER(fc_charter, format, FC_FORMAT, FC_FORMAT),
    U64(fc_charter, heartbeat_ms, 0),
    U64(fc_charter, quota_entries, 0),
    U64(fc_charter, quota_bytes, 0),
    U32(fc_charter, quota_ops),
    U32(fc_charter, quota_nodes),
    HASH(fc_charter, previous),
    NUMBER(fc_charter, carried_count, 0, FC_CARRIED_MAX),
    HASH(fc_charter, carried),
};

/* Version 1 stands alone; its hash is the federation's id, so version 2 names it twice. */
static bool charter_rule(const void *object)
{
    const struct fc_charter *charter = object;
    bool first = charter->version == 1;
    bool second = charter->version == 2;
    if (fc_hash_is_zero(&charter->federation) != first ||
        fc_hash_is_zero(&charter->previous) != first)
        return false;
    if (!first && fc_hash_eq(&charter->federation, &charter->previous) != second)
        return false;
    if ((charter->carried_count == 0) != fc_hash_is_zero(&charter->carried))
        return false;
    if (first && charter->carried_count > 0)
        return false;
    return 2 * charter->quorum > charter->governor_count &&
           charter->quorum <= charter->governor_count && charter->admit <= charter->governor_count;
}

const struct fc_body fc_charter_layout = {FC_RECORD_CHARTER, sizeof(struct fc_charter),
                                          charter_fields, COUNT(charter_fields), charter_rule};

static const struct fc_body_field carry_fields[] = {
    HASH_SET(fc_carry, federation),
    U64(fc_carry, version, 2),
    MANY(FC_FIELD_HASHES, fc_carry, hashes, count, 0, FC_CARRIED_MAX),
};

const struct fc_body fc_carry_layout = {FC_RECORD_CARRY, sizeof(struct fc_carry), carry_fields,
                                        COUNT(carry_fields), NULL};

static const struct fc_body_field certificate_fields[] = {
    HASH_SET(fc_certificate, federation),
    HASH_SET(fc_certificate, participant),
    U64(fc_certificate, g, 0),
    U64(fc_certificate, r, 0),
    HASH(fc_certificate, charter),
    TEXT(fc_certificate, name, 1),
    COUNTRY(fc_certificate, country),
    TEXT(fc_certificate, url, 1),
    HASH_SET(fc_certificate, feed_key),
    HASH_SET(fc_certificate, recovery_key),
    U16(fc_certificate, incarnation, 1),
    FIELD(FC_FIELD_NUMBER, fc_certificate, floor, 0, FC_SEQ_MAX - 1, NULL),
    U64(fc_certificate, quota_entries, 0),
    U64(fc_certificate, quota_bytes, 0),
    U32(fc_certificate, quota_ops),
    U32(fc_certificate, quota_nodes),
    U64(fc_certificate, heartbeat_ms, 0),
    HASH(fc_certificate, node_key),
    MANY(FC_FIELD_ENDPOINTS, fc_certificate, endpoints, endpoint_count, 0, FC_ENDPOINTS_MAX),
    U64(fc_certificate, not_before_ms, 0),
    U64(fc_certificate, not_after_ms, 0),
};

static bool has_first_keys(const struct fc_certificate *certificate)
{
    struct fc_hash id = fc_participant_id(&certificate->feed_key, &certificate->recovery_key);
    return fc_hash_eq(&id, &certificate->participant);
}

static bool certificate_common(const struct fc_certificate *certificate)
{
    return certificate->not_before_ms <= certificate->not_after_ms &&
           !fc_key_eq(&certificate->feed_key, &certificate->recovery_key) &&
           (certificate->endpoint_count == 0 || !fc_key_is_zero(&certificate->node_key));
}

static bool certificate_rule(const void *object)
{
    const struct fc_certificate *certificate = object;
    if (!certificate_common(certificate) || certificate->g == 0 ||
        fc_hash_is_zero(&certificate->charter))
        return false;
    return certificate->g > 1 || certificate->r > 0 || has_first_keys(certificate);
}

static bool application_rule(const void *object)
{
    const struct fc_certificate *wanted = object;
    if (!certificate_common(wanted) || wanted->g != 0 || wanted->r != 0 ||
        !fc_hash_is_zero(&wanted->charter))
        return false;
    return wanted->incarnation > 1 || has_first_keys(wanted);
}

const struct fc_body fc_certificate_layout = {FC_RECORD_CERTIFICATE, sizeof(struct fc_certificate),
                                              certificate_fields, COUNT(certificate_fields),
                                              certificate_rule};

const struct fc_body fc_application_layout = {FC_RECORD_APPLICATION, sizeof(struct fc_certificate),
                                              certificate_fields, COUNT(certificate_fields),
                                              application_rule};

static const struct fc_body_field descriptor_fields[] = {
    HASH_SET(fc_descriptor, federation),
    HASH_SET(fc_descriptor, participant),
    HASH_SET(fc_descriptor, node_key),
    MANY(FC_FIELD_ENDPOINTS, fc_descriptor, endpoints, endpoint_count, 0, FC_ENDPOINTS_MAX),
    TEXT(fc_descriptor, region, 0),
    U64(fc_descriptor, seq, 0),
    U64(fc_descriptor, time_ms, 0),
    FLAG(fc_descriptor, retired),
};

const struct fc_body fc_descriptor_layout = {FC_RECORD_DESCRIPTOR, sizeof(struct fc_descriptor),
                                             descriptor_fields, COUNT(descriptor_fields), NULL};

static const struct fc_body_field evidence_fields[] = {
    HASH_SET(fc_evidence, federation),
    BINARY(fc_evidence, first, FC_RECORD_BYTES_MAX),
    BINARY(fc_evidence, second, FC_RECORD_BYTES_MAX),
};

static bool can_be_evidence(enum fc_record_type type)
{
    return type == FC_RECORD_CHARTER || type == FC_RECORD_CERTIFICATE || type == FC_RECORD_HEAD;
}

/* Form only: whether the two contradict each other is the ledger's to say. */
static bool evidence_rule(const void *object)
{
    const struct fc_evidence *evidence = object;
    struct fc_record first, second;
    if (fc_record_parse(evidence->first, &first) != FC_OK ||
        fc_record_parse(evidence->second, &second) != FC_OK)
        return false;
    if (first.type != second.type || !can_be_evidence(first.type) ||
        fc_hash_cmp(&first.hash, &second.hash) >= 0)
        return false;
    return fc_hash_eq(&first.federation, &evidence->federation) &&
           fc_hash_eq(&second.federation, &evidence->federation) &&
           fc_record_check_body(&first) == FC_OK && fc_record_check_body(&second) == FC_OK;
}

const struct fc_body fc_evidence_layout = {FC_RECORD_EVIDENCE, sizeof(struct fc_evidence),
                                           evidence_fields, COUNT(evidence_fields), evidence_rule};

static const struct fc_body_field checkpoint_fields[] = {
    HASH_SET(fc_checkpoint, federation), HASH_SET(fc_checkpoint, participant),
    HASH_SET(fc_checkpoint, node_key),   HASH_SET(fc_checkpoint, charter),
    HASH(fc_checkpoint, digest),         U64(fc_checkpoint, feeds, 0),
    U64(fc_checkpoint, entries, 0),      TIME(fc_checkpoint, time_ms, "time"),
};

const struct fc_body fc_checkpoint_layout = {FC_RECORD_CHECKPOINT, sizeof(struct fc_checkpoint),
                                             checkpoint_fields, COUNT(checkpoint_fields), NULL};

static const struct fc_body_field head_fields[] = {
    HASH_SET(fc_head, federation),  HASH_SET(fc_head, certificate),
    HASH_SET(fc_head, participant), VERSION(fc_head, version),
    TIME(fc_head, time_ms, "time"), HASH(fc_head, previous),
    HASH_SET(fc_head, ops),         HASH(fc_head, root),
    U64(fc_head, entries, 0),       U64(fc_head, bytes, 0),
};

static bool head_rule(const void *object)
{
    const struct fc_head *head = object;
    if (!fc_version_valid(head->version))
        return false;
    if (fc_version_seq(head->version) == 1 && !fc_hash_is_zero(&head->previous))
        return false;
    if ((head->entries == 0) != fc_hash_is_zero(&head->root))
        return false;
    return head->entries > 0 || head->bytes == 0;
}

static const char *const head_order[] = {
    "participant", "version", "time", "entries", "bytes", "root", "certificate", "previous", NULL};

const struct fc_body fc_head_layout = {.type = FC_RECORD_HEAD,
                                       .size = sizeof(struct fc_head),
                                       .fields = head_fields,
                                       .field_count = COUNT(head_fields),
                                       .rule = head_rule,
                                       .order = head_order};

/* -- of any type ------------------------------------------------------------------------------- */

const struct fc_body *fc_record_layout(enum fc_record_type type)
{
#define LAYOUT(ID, number, name, ...) [number] = &fc_##name##_layout,
    static const struct fc_body *const layouts[] = {FC_RECORD_TABLE(LAYOUT)};
#undef LAYOUT
    return layouts[type];
}

enum fc_err fc_record_read_body(const struct fc_record *record, void *out)
{
    return fc_record_type_name(record->type)
               ? fc_body_read(fc_record_layout(record->type), record, out)
               : FC_E_FORMAT;
}

enum fc_err fc_record_check_body(const struct fc_record *record)
{
    union fc_record_any any;
    return fc_record_read_body(record, &any);
}

#define FUNCTIONS(ID, number, name, ...)                                                           \
    enum fc_err fc_##name##_parse(const struct fc_record *record, struct fc_##name *out)           \
    {                                                                                              \
        return fc_body_read(&fc_##name##_layout, record, out);                                     \
    }                                                                                              \
    enum fc_err fc_##name##_body(const struct fc_##name *in, struct fc_buf *out)                   \
    {                                                                                              \
        return fc_body_write(&fc_##name##_layout, in, out);                                        \
    }
FC_RECORD_TABLE(FUNCTIONS)
