/* Verification of the arrival log and its subjects. */
#include <string.h>

#include "store/maintenance/priv.h"

static void subject_of(const struct fc_arrival *arrival, uint8_t key[33])
{
    key[0] = (uint8_t)arrival->type;
    memcpy(key + 1, arrival->subject.b, 32);
}

static bool arrival_stands(struct fc_verify *verify, struct fc_span key, struct fc_span value)
{
    struct fc_arrival arrival;
    struct fc_record record;
    uint8_t subject[33];
    struct fc_span index;
    if (fc_replica_arrival_parse(key, value, &arrival) != FC_OK ||
        fc_replica_arrival_record(verify->txn, &arrival) != FC_OK ||
        fc_record_parse(arrival.record, &record) != FC_OK || record.type != arrival.type ||
        !fc_hash_eq(&record.hash, &arrival.hash))
        return false;
    subject_of(&arrival, subject);
    if (arrival.index > verify->replica->state.index)
        return false;
    struct fc_replica_row row;
    if (arrival.type == FC_RECORD_HEAD &&
        (fc_replica_row_get(verify->replica, &arrival.subject, &row) != FC_OK || row.feed.damaged ||
         row.feed.version != arrival.version))
        return false;
    return fc_kv_get(verify->txn, FC_TABLE_SUBJECT, fc_span(subject, sizeof subject), &index) ==
               FC_OK &&
           index.len >= key.len && fc_span_eq(fc_span(index.data, key.len), key);
}

static enum fc_err check_arrival(void *ctx, struct fc_span key, struct fc_span value)
{
    struct fc_verify *verify = ctx;
    if (arrival_stands(verify, key, value))
        return FC_OK;
    fc_verify_report(verify, "an arrival log entry is damaged or refers to missing data", NULL,
                     NULL, true);
    return fc_verify_fix(verify, FC_FIX_DELETE, FC_TABLE_ARRIVAL, key);
}

static enum fc_err check_subject(void *ctx, struct fc_span key, struct fc_span value)
{
    struct fc_verify *verify = ctx;
    struct fc_span arrival;
    if (key.len == 33 && value.len == (key.data[0] == FC_RECORD_HEAD ? 14 : 8)) {
        enum fc_err err =
            fc_kv_get(verify->txn, FC_TABLE_ARRIVAL, fc_span(value.data, 8), &arrival);
        if (err != FC_E_MISSING)
            return err;
    }
    fc_verify_report(verify, "a subject refers to a missing arrival log entry", NULL, NULL, true);
    return fc_verify_fix(verify, FC_FIX_DELETE, FC_TABLE_SUBJECT, key);
}

/* Adds an arrival for everything stored that lacks one. */
static enum fc_err arrive(struct fc_verify *verify, enum fc_record_type type,
                          const struct fc_hash *subject, const struct fc_hash *hash,
                          fc_version version)
{
    struct fc_arrival arrival = {.type = type, .subject = *subject};
    uint8_t key[33];
    struct fc_span index;
    subject_of(&arrival, key);
    enum fc_err err = fc_kv_get(verify->txn, FC_TABLE_SUBJECT, fc_span(key, sizeof key), &index);
    if (err != FC_E_MISSING)
        return err;
    fc_verify_report(verify, "a record is missing from the arrival log", NULL, NULL, true);
    return verify->repair ? fc_replica_arrival_add(verify->replica, type, subject, hash, version, 0)
                          : FC_OK;
}

static enum fc_err check_arrived(void *ctx, struct fc_span key, struct fc_span value)
{
    struct fc_record record;
    (void)key;
    if (fc_record_parse(value, &record) != FC_OK)
        return FC_OK; /* reported with the records */
    return arrive(ctx, record.type, &record.hash, &record.hash, 0);
}

static enum fc_err check_head_arrived(void *ctx, const struct fc_replica_row *row)
{
    const struct fc_feed *feed = &row->feed;
    if (feed->damaged)
        return FC_OK;
    return arrive(ctx, FC_RECORD_HEAD, &feed->participant, &feed->head_hash, feed->version);
}

enum fc_err fc_verify_arrivals(struct fc_verify *verify)
{
    const struct fc_span all = {0};
    enum fc_err err = fc_verify_scan(verify, FC_TABLE_ARRIVAL, all, check_arrival, verify);
    if (err == FC_OK)
        err = fc_verify_apply_fixes(verify, NULL);
    if (err == FC_OK)
        err = fc_verify_scan(verify, FC_TABLE_SUBJECT, all, check_subject, verify);
    if (err == FC_OK)
        err = fc_verify_apply_fixes(verify, NULL);
    if (err == FC_OK)
        err = fc_verify_scan(verify, FC_TABLE_RECORD, all, check_arrived, verify);
    if (err == FC_OK)
        err = fc_replica_rows_each(verify->replica, check_head_arrived, verify);
    return err == FC_OK ? fc_verify_steps(verify) : err;
}
