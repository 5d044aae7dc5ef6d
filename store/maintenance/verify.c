#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/core/replica/observer.h"
#include "store/core/replica/tables.h"
#include "store/maintenance/priv.h"
#include "store/maintenance/repair_steps.h"
#include "store/maintenance/slow_check.h"

/* -- records ----------------------------------------------------------------------------------- */

static enum fc_err check_record(void *ctx, struct fc_span key, struct fc_span value)
{
    struct fc_verify *verify = ctx;
    struct fc_record record;
    if (fc_record_parse(value, &record) == FC_OK &&
        fc_span_eq(key, fc_span(record.hash.b, sizeof record.hash.b)))
        return FC_OK;
    fc_verify_report(verify, "a record is damaged", NULL, NULL, false);
    return fc_verify_fix(verify, FC_FIX_DELETE, FC_TABLE_RECORD, key);
}

static bool signed_by_its_signers(struct fc_verify *verify, const struct fc_record *record)
{
    const struct fc_verifier *verifier = &verify->replica->verifier;
    for (uint32_t i = 0; i < record->signature_count; i++) {
        struct fc_signature signature;
        fc_record_signature(record, i, &signature);
        struct fc_verify_job job = {
            .key = signature.signer, .hash = record->hash, .sig = signature.sig};
        verifier->verify(verifier->ctx, &job, 1);
        if (!job.valid)
            return false;
    }
    return true;
}

/* A record that no ledger takes may wait for another that is not here, which is no damage, or be
 * taken for another's because its signature is hurt. */
static enum fc_err check_left_out(void *ctx, struct fc_span key, struct fc_span value)
{
    struct fc_verify *verify = ctx;
    struct fc_record record;
    if (fc_record_parse(value, &record) != FC_OK || fc_ledger_find(verify->ledger, &record.hash) ||
        signed_by_its_signers(verify, &record))
        return FC_OK;
    fc_verify_report(verify, "a record's signatures are invalid", NULL, NULL, false);
    return fc_verify_fix(verify, FC_FIX_DELETE, FC_TABLE_RECORD, key);
}

/* Fills a ledger anew, and with that checks every signature but those of heads. */
static enum fc_err check_signatures(struct fc_verify *verify)
{
    enum fc_err err = fc_replica_ledger_load(verify->replica, verify->txn,
                                             verify->replica->verifier, &verify->ledger);
    if (err == FC_OK)
        err = fc_verify_scan(verify, FC_TABLE_RECORD, (struct fc_span){0}, check_left_out, verify);
    return err == FC_OK ? fc_verify_apply_fixes(verify, NULL) : err;
}

static enum fc_err check_records(struct fc_verify *verify)
{
    enum fc_err err =
        fc_verify_scan(verify, FC_TABLE_RECORD, (struct fc_span){0}, check_record, verify);
    if (err == FC_OK)
        err = fc_verify_apply_fixes(verify, NULL);
    return err == FC_OK ? check_signatures(verify) : err;
}

/* -- feeds ------------------------------------------------------------------------------------- */

static enum fc_err check_row(void *ctx, struct fc_span key, struct fc_span value)
{
    struct fc_verify *verify = ctx;
    struct fc_replica_row row;
    struct fc_hash participant = {{0}};
    if (key.len == sizeof participant.b) {
        memcpy(participant.b, key.data, sizeof participant.b);
        if (fc_replica_row_parse(&participant, value, &row) == FC_OK)
            return FC_OK;
    }
    fc_verify_report(verify, "a feed's row is damaged", &participant, NULL, false);
    return fc_verify_fix(verify, FC_FIX_DELETE, FC_TABLE_FEED, key);
}

static enum fc_err check_stray_head(void *ctx, struct fc_span key, struct fc_span value)
{
    struct fc_verify *verify = ctx;
    struct fc_hash participant;
    struct fc_replica_row row;
    (void)value;
    if (key.len == sizeof(struct fc_head_key)) {
        memcpy(participant.b, key.data, sizeof participant.b);
        enum fc_err err = fc_replica_row_get(verify->replica, &participant, &row);
        if (err != FC_E_MISSING)
            return err;
    }
    fc_verify_report(verify, "a head does not belong to any feed", NULL, NULL, true);
    return fc_verify_fix(verify, FC_FIX_DELETE, FC_TABLE_HEAD, key);
}

static enum fc_err check_feed(void *ctx, const struct fc_replica_row *row)
{
    return fc_verify_feed(ctx, row);
}

static enum fc_err check_rows(struct fc_verify *verify)
{
    const struct fc_span all = {0};
    enum fc_err err = fc_verify_scan(verify, FC_TABLE_FEED, all, check_row, verify);
    if (err == FC_OK)
        err = fc_verify_scan(verify, FC_TABLE_HEAD, all, check_stray_head, verify);
    return err == FC_OK ? fc_verify_apply_fixes(verify, NULL) : err;
}

/* Against the ledger as it is held. */
static enum fc_err check_one_feed(struct fc_verify *verify, const struct fc_hash *participant)
{
    struct fc_replica_row row;
    enum fc_err err = fc_replica_row_get(verify->replica, participant, &row);
    verify->ledger = verify->replica->ledger;
    if (err == FC_OK)
        err = fc_verify_feed(verify, &row);
    verify->ledger = NULL;
    return err == FC_E_MISSING ? FC_OK : err;
}

/* -- generations ------------------------------------------------------------------------------- */

static bool feed_has_generation(const struct fc_verify *verify, uint32_t generation)
{
    return fc_verify_generation_count(verify, generation) > 0;
}

static bool generation_dropped(struct fc_verify *verify, uint32_t generation)
{
    uint8_t key[9] = "drop:";
    struct fc_span value;
    fc_put_be32(key + 5, generation);
    return fc_kv_get(verify->txn, FC_TABLE_META, fc_span(key, sizeof key), &value) == FC_OK;
}

/* Rows that were found under a generation. */
static enum fc_err check_generation(struct fc_verify *verify, uint32_t generation)
{
    struct fc_replica *replica = verify->replica;
    if (generation < FC_GENERATION_NAMED && generation > replica->state.generation) {
        fc_verify_report(verify, "a generation number was never allocated", NULL, NULL, true);
        if (verify->repair) {
            replica->state.generation = generation;
            replica->state_changed = true;
        }
    }
    if (feed_has_generation(verify, generation) || fc_load_uses_generation(replica, generation) ||
        generation_dropped(verify, generation))
        return FC_OK;
    fc_verify_report(verify, "some rows do not belong to any feed", NULL, NULL, true);
    return verify->repair ? fc_replica_generation_drop(replica, generation) : FC_OK;
}

static enum fc_err check_generations(struct fc_verify *verify, enum fc_table table)
{
    uint8_t from[4] = {0};
    enum fc_err err = FC_OK;
    while (err == FC_OK) {
        struct fc_kv_cursor *cursor = NULL;
        struct fc_span key, value;
        uint32_t generation = 0;
        err = fc_kv_cursor_open(verify->txn, table, &cursor);
        if (err != FC_OK)
            return err;
        err = fc_kv_seek(cursor, fc_span(from, sizeof from), &key, &value);
        if (err == FC_OK && key.len >= 4)
            generation = fc_get_be32(key.data);
        fc_kv_cursor_close(cursor);
        if (err == FC_OK)
            err = check_generation(verify, generation);
        if (generation == UINT32_MAX)
            break;
        fc_put_be32(from, generation + 1);
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err check_drop(void *ctx, struct fc_span key, struct fc_span value)
{
    struct fc_verify *verify = ctx;
    (void)value;
    if (key.len != 9 || !feed_has_generation(verify, fc_get_be32(key.data + 5)))
        return FC_OK;
    fc_verify_report(verify, "a live feed's rows are marked for deletion", NULL, NULL, true);
    return fc_verify_fix(verify, FC_FIX_DELETE, FC_TABLE_META, key);
}

static enum fc_err check_orphans(struct fc_verify *verify)
{
    static const enum fc_table tables[] = {FC_TABLE_ENTRY, FC_TABLE_BYVER, FC_TABLE_DELETED,
                                           FC_TABLE_CONTENT, FC_TABLE_TREE};
    enum fc_err err =
        fc_verify_scan(verify, FC_TABLE_META, fc_span_str("drop:"), check_drop, verify);
    if (err == FC_OK)
        err = fc_verify_apply_fixes(verify, NULL);
    for (unsigned i = 0; i < sizeof tables / sizeof tables[0] && err == FC_OK; i++)
        err = check_generations(verify, tables[i]);
    return err;
}

/* -- search index ------------------------------------------------------------------------------ */

static enum fc_err check_index(struct fc_verify *verify)
{
    enum fc_err err = FC_OBSERVE(verify->replica, check);
    if (err != FC_E_CORRUPT)
        return err;
    verify->kind = FC_DAMAGE_IN_INDEX;
    fc_verify_report(verify, FC_DAMAGE_INDEX, NULL, NULL, true);
    return FC_OK;
}

/* -- the whole --------------------------------------------------------------------------------- */

static enum fc_err check_what_is_no_feeds(struct fc_verify *verify)
{
    enum fc_err err = check_records(verify);
    if (err == FC_OK)
        err = check_orphans(verify);
    return err == FC_OK ? check_rows(verify) : err;
}

/* Verification of the arrival log and its subjects. */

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

/* The arrival log with its notes of when heads came. */
static enum fc_err verify_arrivals(struct fc_verify *verify)
{
    const struct fc_span all = {0};
    verify->kind = FC_DAMAGE_IN_ARRIVALS;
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

static enum fc_err verify_all(struct fc_verify *verify)
{
    enum fc_err err = fc_kv_check(verify->replica->kv);
    if (err == FC_E_CORRUPT) {
        fc_verify_report(verify, FC_DAMAGE_STRUCTURE, NULL, NULL, false);
        verify->lost = true;
        return FC_OK;
    }
    if (err == FC_OK)
        err = check_what_is_no_feeds(verify);
    if (err == FC_OK && !verify->skips_feeds)
        err = fc_replica_rows_each(verify->replica, check_feed, verify);
    if (err == FC_OK)
        err = verify_arrivals(verify);
    return err == FC_OK ? check_index(verify) : err;
}

static enum fc_err verify_part(struct fc_verify *verify, enum fc_verify_part part,
                               const struct fc_hash *participant)
{
    switch (part) {
    case FC_VERIFY_ALL:
        return verify_all(verify);
    case FC_VERIFY_RECORDS:
        return check_what_is_no_feeds(verify);
    case FC_VERIFY_FEED:
        return check_one_feed(verify, participant);
    case FC_VERIFY_ARRIVALS:
        return verify_arrivals(verify);
    case FC_VERIFY_INDEX:
        fc_verify_report(verify, FC_DAMAGE_INDEX, NULL, NULL, true);
        return FC_OK;
    }
    return FC_OK;
}

/* Repairs change rows under the index: it is made again by whoever asked for them. And what peers
 * were told of the arrival log may not be true any more. */
static enum fc_err settle(struct fc_verify *verify)
{
    struct fc_replica *replica = verify->replica;
    if (!verify->repair || verify->damages == 0 || verify->lost)
        return FC_OK;
    enum fc_err err = FC_OBSERVE(replica, discard);
    return err == FC_OK ? fc_replica_new_epoch(replica) : err;
}

/* The ledger that was filled anew takes the place of the one that may hold what is gone now. */
static void take_ledger(struct fc_verify *verify)
{
    struct fc_replica *replica = verify->replica;
    if (verify->repair && verify->damages > 0 && verify->ledger) {
        fc_ledger_destroy(replica->ledger);
        replica->ledger = verify->ledger;
        if (replica->shared)
            fc_ledger_pool_join(replica->shared->ledgers, replica->ledger);
        replica->ledger_changed = true;
        verify->ledger = NULL;
    }
    fc_ledger_destroy(verify->ledger);
}

static enum fc_err count_row(void *ctx, const struct fc_replica_row *row)
{
    struct fc_verify *verify = ctx;
    verify->at.total += row->feed.entries;
    return fc_verify_generation_add(verify, row->feed.generation);
}

static enum fc_err go_through(struct fc_verify *verify, enum fc_verify_part part,
                              const struct fc_hash *participant)
{
    struct fc_replica *replica = verify->replica;
    struct fc_replica_read read;
    assert(!verify->repair || replica->txn);
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    verify->txn = read.txn;
    err = fc_replica_rows_each(replica, count_row, verify);
    if (err == FC_OK || err == FC_E_CORRUPT) /* which is reported with the rows */
        err = verify_part(verify, part, participant);
    if (err == FC_OK)
        err = settle(verify);
    take_ledger(verify);
    fc_replica_read_end(&read);
    fc_buf_finish(&verify->fixes);
    free(verify->generations);
    return err;
}

enum fc_err fc_replica_verify(struct fc_replica *replica, bool repair,
                              void (*found)(void *ctx, const struct fc_damage *damage),
                              void (*progress)(void *ctx, const struct fc_verify_progress *at),
                              void *ctx)
{
    struct fc_verify verify = {
        .replica = replica, .repair = repair, .found = found, .progress = progress, .ctx = ctx};
    return go_through(&verify, FC_VERIFY_ALL, NULL);
}

enum fc_err fc_replica_verify_besides_feeds(struct fc_replica *replica,
                                            void (*found)(void *ctx, const struct fc_damage *damage),
                                            void *ctx)
{
    struct fc_verify verify = {.replica = replica, .skips_feeds = true, .found = found, .ctx = ctx};
    return go_through(&verify, FC_VERIFY_ALL, NULL);
}

enum fc_err fc_replica_repair(struct fc_replica *replica, enum fc_verify_part part,
                              const struct fc_hash *participant,
                              void (*found)(void *ctx, const struct fc_damage *damage), void *ctx)
{
    struct fc_verify verify = {.replica = replica, .repair = true, .found = found, .ctx = ctx};
    return go_through(&verify, part, participant);
}
