#include "node/governance/next_charter.h"

#include <stdlib.h>

#include "node/governance/governance.h"
#include "node/governance/signature_tally.h"
#include "store/util/merkle.h"
#include "store/util/os/file.h"
#include "store/util/pack.h"

/* Looks among `records` for the carry list that the draft commits to: its version, length and
 * Merkle root must match. */
static void find_carry_list(struct fc_span records, struct fc_next_charter *draft)
{
    struct fc_unpack in;
    fc_unpack_init(&in, records);
    while (!draft->has_list && in.pos < in.len && in.err == FC_OK) {
        struct fc_record record;
        struct fc_carry carry;
        if (fc_record_parse(fc_unpack_any(&in), &record) != FC_OK ||
            record.type != FC_RECORD_CARRY || fc_carry_parse(&record, &carry) != FC_OK ||
            carry.version != draft->charter.version || carry.count != draft->charter.carried_count)
            continue;
        struct fc_hash root = fc_merkle_root(carry.hashes);
        if (fc_hash_eq(&root, &draft->charter.carried)) {
            draft->has_list = true;
            draft->carry = record.bytes;
            draft->hashes = carry.hashes;
        }
    }
}

bool fc_next_charter_read(const struct fc_record *record, struct fc_span records,
                          struct fc_next_charter *out)
{
    if (record->type != FC_RECORD_CHARTER)
        return false;
    *out = (struct fc_next_charter){.record = record};
    if (fc_charter_parse(record, &out->charter) != FC_OK || out->charter.version == 1)
        return false;
    /* a charter that carries nothing needs no list */
    out->has_list = out->charter.carried_count == 0;
    find_carry_list(records, out);
    return true;
}

bool fc_next_charter_complete(const struct fc_record *record, const struct fc_ledger *ledger)
{
    struct fc_signature_tally tally = fc_tally_of(record, ledger, nullptr);
    return fc_tally_complete(&tally);
}

char *fc_drafts_path(const struct fc_cli *cli, const char *key)
{
    if (key)
        return fc_beside_key_path(cli, key, "charters");
    return fc_home_path(&cli->home, "charters.fcr");
}

char *fc_beside_key_path(const struct fc_cli *cli, const char *key, const char *suffix)
{
    char *in_home = nullptr, *path = nullptr;
    if (!fc_governance_is_file(key) &&
        fc_home_key_path(&cli->home, "governor", key, &in_home) != FC_OK)
        return nullptr;
    const char *key_path = in_home ? in_home : key;
    char *real = realpath(key_path, nullptr); /* one file for all links to a key */
    if (asprintf(&path, "%s.%s", real ? real : key_path, suffix) < 0)
        path = nullptr;
    free(real);
    free(in_home);
    return path;
}

/* Reads a drafts file, treating a missing one as empty. A NULL `path` means that building the path
 * failed. */
static enum fc_err read_drafts(const char *path, struct fc_record_file *out)
{
    enum fc_err err = path ? fc_record_file_read(path, out) : FC_E_NOMEM;
    if (err != FC_OK)
        *out = (struct fc_record_file){};
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_exit fc_drafts_read(struct fc_cli *cli, const char *path, struct fc_record_file *out)
{
    enum fc_err err = read_drafts(path, out);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_governance_unread(cli, err, path ? path : "drafts");
}

static void append_draft(struct fc_buf *bytes, struct fc_span carry, const struct fc_record *record)
{
    fc_buf_append(bytes, carry.data, carry.len);
    fc_buf_append(bytes, record->bytes.data, record->bytes.len);
}

enum fc_err fc_drafts_add(const char *path, const struct fc_next_charter *draft, bool complete)
{
    struct fc_record_file file;
    struct fc_buf bytes = {};
    const struct fc_record *best_copy = draft->record;
    struct fc_span carry = draft->carry;
    /* The file's other drafts for this federation are kept only if they have at least this version.
     * So earlier versions are always removed, and rivals of the same version are removed if `draft`
     * is complete. */
    const uint64_t oldest_kept = complete ? draft->charter.version + 1 : draft->charter.version;

    enum fc_err err = read_drafts(path, &file);
    for (size_t i = 0; i < file.count; i++) {
        struct fc_next_charter old;
        if (!fc_next_charter_read(&file.records[i], fc_buf_span(&file.bytes), &old))
            continue;
        /* Two copies of a draft have the same hash even if their signatures differ. Keep the copy
         * with more signatures, and the carry list from whichever copy has one. */
        if (fc_hash_eq(&old.record->hash, &best_copy->hash)) {
            if (old.record->signature_count > best_copy->signature_count)
                best_copy = old.record;
            if (old.has_list)
                carry = old.carry;
        } else if (old.charter.version >= oldest_kept ||
                   !fc_hash_eq(&old.charter.federation, &draft->charter.federation)) {
            append_draft(&bytes, old.carry, old.record);
        }
    }

    append_draft(&bytes, carry, best_copy);
    if (err == FC_OK)
        err = fc_buf_check(&bytes);
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&bytes), 0600, false);
    fc_buf_finish(&bytes);
    fc_record_file_finish(&file);
    return err;
}

/* Whether the file has this draft, with at least as many signatures. */
static bool has_draft(const struct fc_record_file *file, const struct fc_record *draft)
{
    for (size_t i = 0; i < file->count; i++)
        if (fc_hash_eq(&file->records[i].hash, &draft->hash))
            return file->records[i].signature_count >= draft->signature_count;
    return false;
}

enum fc_err fc_drafts_copy(const struct fc_cli *cli, const char *from, const char *to)
{
    struct fc_record_file original, copy = {};
    char *source = fc_drafts_path(cli, from), *target = fc_drafts_path(cli, to);
    enum fc_err err = read_drafts(source, &original);
    if (err == FC_OK)
        err = read_drafts(target, &copy);

    /* A key is bound by its last draft. Adding one again would move it to the end, even if the copy
     * has abandoned it since. */
    for (size_t i = 0; i < original.count && err == FC_OK; i++) {
        struct fc_next_charter draft;
        if (fc_next_charter_read(&original.records[i], fc_buf_span(&original.bytes), &draft) &&
            !has_draft(&copy, draft.record))
            err = fc_drafts_add(target, &draft, false);
    }

    fc_record_file_finish(&copy);
    fc_record_file_finish(&original);
    free(target);
    free(source);
    return err;
}
