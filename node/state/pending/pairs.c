#include "node/state/pending/pairs.h"

#include <stdlib.h>

#include "node/state/config/public_address.h"
#include "node/state/home/certificate_expiry.h"
#include "node/state/home/hash_folder.h"
#include "store/core/ledger/cut_off.h"
#include "store/util/append.h"

static constexpr uint64_t day_ms = 24ULL * 3600 * 1000;

static bool parse_certificate(const struct fc_record *record, struct fc_certificate *out)
{
    return record->type == FC_RECORD_CERTIFICATE && fc_certificate_parse(record, out) == FC_OK;
}

bool fc_pair_is_continuation_record(const struct fc_record *record)
{
    struct fc_certificate certificate;
    return record->type == FC_RECORD_DESCRIPTOR ||
           (parse_certificate(record, &certificate) && certificate.r > 0);
}

static bool is_descriptor_of(const struct fc_record *record, const struct fc_hash *participant,
                             struct fc_descriptor *out)
{
    return record->type == FC_RECORD_DESCRIPTOR && fc_descriptor_parse(record, out) == FC_OK &&
           fc_hash_eq(&out->participant, participant);
}

struct fc_span fc_pair_continuation_in(const struct fc_record_file *file, size_t index)
{
    struct fc_certificate first, recovery;
    struct fc_descriptor descriptor;
    if (index + 1 >= file->count || !parse_certificate(&file->records[index], &first) ||
        first.g != 1 || first.r != 0 || !parse_certificate(&file->records[index + 1], &recovery) ||
        recovery.r == 0 || !fc_hash_eq(&recovery.participant, &first.participant))
        return fc_span(nullptr, 0);

    struct fc_span continuation = file->records[index + 1].bytes;
    for (size_t i = index + 2;
         i < file->count && is_descriptor_of(&file->records[i], &first.participant, &descriptor);
         i++)
        continuation.len += file->records[i].bytes.len;
    return continuation;
}

void fc_pair_set_terms(const struct fc_held *charter, uint64_t start_ms,
                       struct fc_certificate *certificate)
{
    certificate->g = 1;
    certificate->r = 0;
    certificate->incarnation = 1;
    certificate->floor = 0;
    certificate->charter = charter->record.hash;
    certificate->heartbeat_ms = charter->charter.heartbeat_ms;
    certificate->quota_entries = charter->charter.quota_entries;
    certificate->quota_bytes = charter->charter.quota_bytes;
    certificate->quota_ops = charter->charter.quota_ops;
    certificate->quota_nodes = charter->charter.quota_nodes;
    certificate->not_before_ms = start_ms;
    certificate->not_after_ms = start_ms + (FC_ADMISSION_DAYS * day_ms);
}

struct fc_certificate fc_pair_recovery(const struct fc_certificate *certificate,
                                       const struct fc_key *feed_key)
{
    struct fc_certificate recovery = *certificate;
    recovery.r = 1;
    recovery.incarnation = 2;
    recovery.feed_key = *feed_key;
    return recovery;
}

/* -- checking ---------------------------------------------------------------------------------- */

/* Returns `otherwise` unless the record's body is exactly this certificate. */
static enum fc_err check_equal(const struct fc_record *record, const struct fc_certificate *wanted,
                               enum fc_err otherwise)
{
    struct fc_buf body = {};
    enum fc_err err = fc_certificate_body(wanted, &body);
    if (err == FC_OK && !fc_span_eq(fc_buf_span(&body), record->body))
        err = otherwise;
    fc_buf_finish(&body);
    return err;
}

static enum fc_err check_certificate(const struct fc_ledger *ledger, const struct fc_record *record,
                                     const struct fc_certificate *certificate, uint64_t now_ms)
{
    const struct fc_held *first_charter = fc_ledger_charter_version(ledger, 1);
    const struct fc_held *charter = fc_ledger_charter(ledger, nullptr);
    if (!first_charter || !charter ||
        !fc_hash_eq(&certificate->federation, &first_charter->record.hash))
        return FC_E_FEDERATION;
    if (!fc_hash_eq(&certificate->charter, &charter->record.hash) ||
        !fc_certificate_start_is_plausible(certificate->not_before_ms, now_ms))
        return FC_E_STALE;

    const struct fc_hash id = fc_participant_id(&certificate->feed_key, &certificate->recovery_key);
    if (!fc_hash_eq(&id, &certificate->participant))
        return FC_E_SIGNATURE;
    for (uint32_t i = 0; i < certificate->endpoint_count; i++)
        if (!fc_public_address_is_valid(certificate->endpoints[i]))
            return FC_E_FORMAT;

    struct fc_certificate usual = *certificate;
    fc_pair_set_terms(charter, certificate->not_before_ms, &usual);
    return check_equal(record, &usual, FC_E_QUOTA);
}

/* The continuation must be the recovery, at most one node's descriptor, and the cut-off. */
static enum fc_err check_continuation(const struct fc_certificate *certificate,
                                      const struct fc_record_file *file)
{
    struct fc_certificate recovery;
    if (file->count < 2 || file->count > 3 || !parse_certificate(&file->records[0], &recovery))
        return FC_E_FORMAT;
    if (!fc_record_signed_by(&file->records[0], &certificate->recovery_key))
        return FC_E_SIGNATURE;

    for (size_t i = 1; i < file->count; i++) {
        struct fc_descriptor descriptor;
        if (!is_descriptor_of(&file->records[i], &certificate->participant, &descriptor) ||
            !fc_hash_eq(&descriptor.federation, &certificate->federation))
            return FC_E_FORMAT;
        const bool is_expected = i + 1 == file->count
                                     ? fc_cut_off_is(&descriptor)
                                     : fc_key_eq(&descriptor.node_key, &certificate->node_key);
        if (!is_expected)
            return FC_E_FORMAT;
        if (!fc_record_signed_by(&file->records[i], &recovery.feed_key))
            return FC_E_SIGNATURE;
    }

    /* A recovery of anything else, such as a certificate with another name, would not count. */
    const struct fc_certificate wanted = fc_pair_recovery(certificate, &recovery.feed_key);
    return check_equal(&file->records[0], &wanted, FC_E_SIGNATURE);
}

enum fc_err fc_pair_check(const struct fc_ledger *ledger, const struct fc_record *certificate,
                          struct fc_span continuation, uint64_t now_ms)
{
    struct fc_certificate parsed;
    struct fc_record_file file = {};
    if (!parse_certificate(certificate, &parsed))
        return FC_E_FORMAT;
    fc_buf_put(&file.bytes, continuation);
    enum fc_err err = fc_buf_check(&file.bytes);
    if (err == FC_OK)
        err = check_certificate(ledger, certificate, &parsed, now_ms);
    if (err == FC_OK)
        err = fc_record_file_split(&file);
    if (err == FC_OK)
        err = check_continuation(&parsed, &file);
    fc_record_file_finish(&file);
    return err;
}

const char *fc_pair_problem(enum fc_err err)
{
    if (err == FC_E_FEDERATION)
        return "it is for another federation";
    if (err == FC_E_STALE)
        return "it was written under another charter, or its date is too far from today; the "
               "member applies again with fedcat move";
    if (err == FC_E_QUOTA)
        return "its quotas or its validity are not the charter's";
    if (err == FC_E_SIGNATURE)
        return "it was not signed with the participant's recovery key";
    if (err == FC_E_QUORUM)
        return "its certificate is signed, but by no current governor";
    return "it is not complete, or was not written by fedcat move";
}

/* -- storing ----------------------------------------------------------------------------------- */

enum fc_err fc_pair_keep(const struct fc_home *home, const struct fc_hash *certificate,
                         struct fc_span continuation)
{
    if (fc_hash_folder_has(home, &fc_folder_continuations, certificate))
        return FC_OK;
    return fc_hash_folder_write(home, &fc_folder_continuations, certificate, continuation);
}

bool fc_pair_read(const struct fc_home *home, const struct fc_record *record, struct fc_buf *out)
{
    return record->type == FC_RECORD_CERTIFICATE &&
           fc_hash_folder_read(home, &fc_folder_continuations, &record->hash, out) == FC_OK;
}

/* Appends the records of one continuation that are still to be submitted, and returns whether
 * there are any. A record that the node has refused as outdated is marked as dropped. */
static bool append_missing(const struct fc_home *home, const struct fc_ledger *ledger,
                           const struct fc_record_file *file, struct fc_buf *out)
{
    bool has_missing = false;
    for (size_t i = 0; i < file->count; i++) {
        const struct fc_record *record = &file->records[i];
        if (fc_ledger_find(ledger, &record->hash) ||
            fc_hash_folder_has(home, &fc_folder_dropped, &record->hash))
            continue;
        fc_buf_put(out, record->bytes);
        has_missing = true;
    }
    return has_missing;
}

enum fc_err fc_pairs_collect_due(const struct fc_home *home, const struct fc_ledger *ledger,
                                 struct fc_buf *out)
{
    struct fc_hash_files stored;
    const enum fc_err err = fc_hash_folder_list(home, &fc_folder_continuations, &stored);
    for (size_t i = 0; i < stored.count && err == FC_OK; i++) {
        const struct fc_hash *certificate = &stored.files[i].name;
        struct fc_record_file file = {};
        if (fc_ledger_find(ledger, certificate) &&
            fc_hash_folder_read(home, &fc_folder_continuations, certificate, &file.bytes) ==
                FC_OK &&
            fc_record_file_split(&file) == FC_OK && !append_missing(home, ledger, &file, out))
            fc_hash_folder_remove(home, &fc_folder_continuations, certificate);
        fc_record_file_finish(&file);
    }
    free(stored.files);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}
