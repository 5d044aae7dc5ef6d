#include "node/state/pending/charter_drafts.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/home/hash_folder.h"
#include "node/state/home/record_file.h"
#include "store/util/append.h"
#include "store/util/merkle.h"

struct draft {
    struct fc_record_file file;
    const struct fc_record *record; /* the charter, which is the last record of `file` */
    struct fc_charter charter;
    struct fc_signature valid[FC_SIGNATURES_MAX]; /* the signatures that have been verified */
    bool stored[FC_SIGNATURES_MAX]; /* stored[i]: a stored copy already has valid[i] */
    uint32_t valid_count;
};

bool fc_drafts_is_next_charter(const struct fc_ledger *ledger, const struct fc_record *record)
{
    const struct fc_held *current = fc_ledger_charter(ledger, nullptr);
    struct fc_charter charter;
    return current && record->type == FC_RECORD_CHARTER &&
           fc_charter_parse(record, &charter) == FC_OK &&
           fc_hash_eq(&charter.previous, &current->record.hash) &&
           !fc_ledger_find(ledger, &record->hash);
}

/* A carry list names the earlier decisions that stay in force under a new charter, which contains
 * the list's Merkle root as `carried`. Checks that the file has exactly that list, or none if the
 * charter carries nothing over. */
static bool has_its_carry_list(const struct draft *draft)
{
    struct fc_carry carry;
    if (draft->charter.carried_count == 0)
        return draft->file.count == 1;
    if (draft->file.count != 2 || draft->file.records[0].type != FC_RECORD_CARRY ||
        fc_carry_parse(&draft->file.records[0], &carry) != FC_OK)
        return false;
    struct fc_hash root = fc_merkle_root(carry.hashes);
    return carry.version == draft->charter.version &&
           fc_hash_eq(&carry.federation, &draft->charter.federation) &&
           fc_hash_eq(&root, &draft->charter.carried);
}

static enum fc_err parse_draft(const struct fc_ledger *ledger, struct fc_span bytes,
                               struct draft *draft)
{
    const struct fc_held *first_charter = fc_ledger_charter_version(ledger, 1);
    fc_buf_put(&draft->file.bytes, bytes);
    if (fc_buf_check(&draft->file.bytes) != FC_OK)
        return FC_E_NOMEM;
    if (fc_record_file_split(&draft->file) != FC_OK)
        return FC_E_FORMAT;

    draft->record = &draft->file.records[draft->file.count - 1];
    if (draft->record->type != FC_RECORD_CHARTER ||
        fc_charter_parse(draft->record, &draft->charter) != FC_OK || !has_its_carry_list(draft))
        return FC_E_FORMAT;
    if (!first_charter || !fc_hash_eq(&draft->record->federation, &first_charter->record.hash))
        return FC_E_FEDERATION;
    return fc_drafts_is_next_charter(ledger, draft->record) ? FC_OK : FC_E_STALE;
}

static bool is_governor(const struct fc_charter *charter, const struct fc_key *key)
{
    for (uint32_t i = 0; i < charter->governor_count; i++)
        if (fc_key_eq(&charter->governors[i].key, key))
            return true;
    return false;
}

/* Keeps the valid signatures of current and proposed governors. Anyone can write a charter that
 * names themselves, so at least one signer must be a current governor. */
static enum fc_err collect_signatures(const struct fc_charter *current, struct draft *draft)
{
    bool has_current_signer = false;
    for (uint32_t i = 0; i < draft->record->signature_count; i++) {
        struct fc_signature *signature = &draft->valid[draft->valid_count];
        fc_record_signature(draft->record, i, signature);
        bool is_current_governor = is_governor(current, &signature->signer);
        if ((is_current_governor || is_governor(&draft->charter, &signature->signer)) &&
            fc_verify(&signature->signer, &draft->record->hash, &signature->sig)) {
            draft->valid_count++;
            has_current_signer = has_current_signer || is_current_governor;
        }
    }
    return has_current_signer ? FC_OK : FC_E_SIGNATURE;
}

/* Reads a stored copy and returns its charter, or NULL. The caller finishes `file` in both
 * cases. */
static const struct fc_record *read_copy(const struct fc_home *home, const struct fc_hash *name,
                                         struct fc_record_file *file)
{
    *file = (struct fc_record_file){};
    if (fc_hash_folder_read(home, &fc_folder_drafts, name, &file->bytes) != FC_OK ||
        fc_record_file_split(file) != FC_OK)
        return nullptr;
    return fc_record_file_last(file, FC_RECORD_CHARTER);
}

static void mark_stored_signatures(const struct fc_record *copy, struct draft *draft)
{
    for (uint32_t i = 0; i < copy->signature_count; i++) {
        struct fc_signature signature;
        fc_record_signature(copy, i, &signature);
        for (uint32_t j = 0; j < draft->valid_count; j++)
            draft->stored[j] =
                draft->stored[j] || fc_key_eq(&draft->valid[j].signer, &signature.signer);
    }
}

/* Returns FC_E_KNOWN if the stored copies already have all of the draft's signatures, and
 * FC_E_AGAIN if no more copies can be stored. */
static enum fc_err check_adds_signature(const struct fc_home *home, struct draft *draft)
{
    struct fc_hash_files copies;
    enum fc_err err = fc_hash_folder_list(home, &fc_folder_drafts, &copies);
    for (size_t i = 0; i < copies.count; i++) {
        struct fc_record_file file;
        const struct fc_record *copy = read_copy(home, &copies.files[i].name, &file);
        if (copy && fc_hash_eq(&copy->hash, &draft->record->hash))
            mark_stored_signatures(copy, draft);
        fc_record_file_finish(&file);
    }
    free(copies.files);

    for (uint32_t i = 0; i < draft->valid_count && err == FC_OK; i++)
        if (!draft->stored[i])
            return copies.count < FC_CHARTER_DRAFTS_MAX ? FC_OK : FC_E_AGAIN;
    return err == FC_OK ? FC_E_KNOWN : err;
}

static enum fc_err write_draft(const struct fc_home *home, const struct draft *draft)
{
    struct fc_buf bytes = {};
    if (draft->file.count == 2) /* the carry list comes first */
        fc_buf_put(&bytes, draft->file.records[0].bytes);
    enum fc_err err = fc_record_write(FC_RECORD_CHARTER, draft->record->body, draft->valid,
                                      draft->valid_count, &bytes);
    if (err == FC_OK) {
        struct fc_hash name = fc_sha256(fc_buf_span(&bytes));
        err = fc_hash_folder_write(home, &fc_folder_drafts, &name, fc_buf_span(&bytes));
    }
    fc_buf_finish(&bytes);
    return err;
}

enum fc_err fc_drafts_keep(const struct fc_home *home, const struct fc_ledger *ledger,
                           struct fc_span bytes, bool forwarded, struct fc_hash *hash)
{
    struct draft *draft = calloc(1, sizeof *draft);
    if (!draft)
        return FC_E_NOMEM;
    enum fc_err err = parse_draft(ledger, bytes, draft);
    if (err == FC_OK) {
        *hash = draft->record->hash;
        err = collect_signatures(&fc_ledger_charter(ledger, nullptr)->charter, draft);
    }

    /* A direct submission brings back a draft that was dropped here; a forwarded one does not. */
    if (err == FC_OK && !forwarded)
        fc_hash_folder_remove(home, &fc_folder_dropped, hash);
    if (err == FC_OK && fc_hash_folder_has(home, &fc_folder_dropped, hash))
        err = FC_E_KNOWN;
    if (err == FC_OK)
        err = check_adds_signature(home, draft);
    if (err == FC_OK)
        err = write_draft(home, draft);

    fc_record_file_finish(&draft->file);
    free(draft);
    return err;
}
