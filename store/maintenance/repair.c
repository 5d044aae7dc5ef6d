/* Helpers for the check of a store (fc_replica_verify). They report damage, queue and apply the
 * repairs of single rows, and track which feed generations are in use. Repairs are queued because
 * the affected table is still being scanned when the damage is found. */
#include <assert.h>
#include <string.h>

#include "store/core/replica/local_rows.h"
#include "store/kv/core/scan.h"
#include "store/maintenance/priv.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

/* Reports a finding. `whole` means that a repair restores everything, with nothing to fetch. */
void fc_verify_report(struct fc_verify *verify, const char *text, const struct fc_hash *participant,
                      const struct fc_hash *key_hash, bool whole)
{
    struct fc_damage damage = {.text = text,
                               .repaired = verify->repair && whole,
                               .kind = verify->kind,
                               .needs_peer = !whole};
    if (participant)
        damage.participant = *participant;
    if (key_hash)
        damage.key_hash = *key_hash;
    verify->damages++;
    if (verify->found)
        verify->found(verify->ctx, &damage);
}

enum fc_err fc_verify_scan(struct fc_verify *verify, enum fc_table table, struct fc_span prefix,
                           enum fc_err (*each)(void *ctx, struct fc_span key, struct fc_span value),
                           void *ctx)
{
    struct fc_kv_scan scan = fc_kv_scan(verify->txn, table, prefix);
    while (fc_kv_scan_next(&scan))
        scan.err = each(ctx, scan.key, scan.value);
    return fc_kv_scan_end(&scan);
}

/* -- repairs ----------------------------------------------------------------------------------- */

/* Queues a repair of one row for fc_verify_apply_fixes, unless this run only checks. */
enum fc_err fc_verify_fix(struct fc_verify *verify, enum fc_fix_kind kind, enum fc_table table,
                          struct fc_span key)
{
    struct fc_fix fix = {
        .kind = (uint8_t)kind, .table = (uint8_t)table, .key_len = (uint8_t)key.len};
    if (!verify->repair)
        return FC_OK;
    assert(key.len <= sizeof fix.key);
    memcpy(fix.key, key.data, key.len);
    fc_buf_append(&verify->fixes, &fix, sizeof fix);
    return fc_buf_check(&verify->fixes);
}

/* Lists an entry's content as missing, so that it is fetched again. `row` is the entry's feed.
 * `key` is the entry's key in table ENTRY: the feed's generation (4 bytes), then the hash of the
 * entry's own key. With `rewrite_entry`, the entry's state is set to missing too. */
static enum fc_err mark_content_missing(struct fc_verify *verify, const struct fc_replica_row *row,
                                        struct fc_span key, bool rewrite_entry)
{
    struct fc_buf entry_buf = {}, out = {};
    struct fc_entry entry;
    struct fc_hash key_hash;
    memcpy(key_hash.b, key.data + 4, sizeof key_hash.b);
    enum fc_err err =
        fc_entry_get(verify->txn, row->feed.generation, &key_hash, &entry_buf, &entry);
    if (err == FC_OK && rewrite_entry) {
        entry.state = FC_CONTENT_MISSING;
        memset(entry.salt, 0, sizeof entry.salt);
        err = fc_entry_write(&entry, &out);
        if (err == FC_OK)
            err = fc_kv_put(verify->txn, FC_TABLE_ENTRY, key, fc_buf_span(&out));
    }
    if (err == FC_OK)
        err = fc_missing_put(verify->txn, row, &entry);
    fc_buf_finish(&entry_buf);
    fc_buf_finish(&out);
    return err;
}

static enum fc_err apply_fix(struct fc_verify *verify, const struct fc_replica_row *row,
                             const struct fc_fix *fix)
{
    struct fc_span key = fc_span(fix->key, fix->key_len);
    enum fc_table table = (enum fc_table)fix->table;
    enum fc_err err = FC_OK;
    /* A repair can remove content, so count it as a reason for the next scrub (scrub.h). */
    verify->replica->removals.count++;
    switch ((enum fc_fix_kind)fix->kind) {
    case FC_FIX_DELETE:
        err = fc_kv_del(verify->txn, table, key);
        return err == FC_E_MISSING ? FC_OK : err;
    case FC_FIX_PUT:
        return fc_kv_put(verify->txn, table, key, fc_span("", 0));
    case FC_FIX_LOSE: /* the entry's content is lost */
        return mark_content_missing(verify, row, key, true);
    case FC_FIX_MISS: /* it was missing already, but not listed */
        return mark_content_missing(verify, row, key, false);
    }
    return FC_OK;
}

/* Applies the queued repairs and empties the queue. `row` is the feed to which any repairs of
 * entries belong. */
enum fc_err fc_verify_apply_fixes(struct fc_verify *verify, const struct fc_replica_row *row)
{
    enum fc_err err = FC_OK;
    for (size_t at = 0; at < verify->fixes.len && err == FC_OK; at += sizeof(struct fc_fix)) {
        struct fc_fix fix;
        memcpy(&fix, verify->fixes.data + at, sizeof fix);
        err = apply_fix(verify, row, &fix);
    }
    fc_buf_clear(&verify->fixes);
    return err;
}

/* -- generations ------------------------------------------------------------------------------- */

/* `generations` is a sorted list of the numbers that prefix the rows of each stored feed. Returns
 * the index of the first that is not below `generation`. */
static size_t generation_position(const struct fc_verify *verify, uint32_t generation)
{
    return fc_lower_bound(i, verify->generation_count, verify->generations[i] < generation);
}

/* Returns how many feeds use this generation. */
size_t fc_verify_generation_count(const struct fc_verify *verify, uint32_t generation)
{
    size_t first = generation_position(verify, generation), at = first;
    while (at < verify->generation_count && verify->generations[at] == generation)
        at++;
    return at - first;
}

enum fc_err fc_verify_generation_add(struct fc_verify *verify, uint32_t generation)
{
    if (!fc_list_room(verify->generations, verify->generation_count, verify->generation_cap))
        return FC_E_NOMEM;
    uint32_t *slot = verify->generations + generation_position(verify, generation);
    size_t above = verify->generation_count - (size_t)(slot - verify->generations);
    memmove(slot + 1, slot, above * sizeof *slot);
    *slot = generation;
    verify->generation_count++;
    return FC_OK;
}

void fc_verify_generation_remove(struct fc_verify *verify, uint32_t generation)
{
    uint32_t *slot = verify->generations + generation_position(verify, generation);
    verify->generation_count--;
    size_t above = verify->generation_count - (size_t)(slot - verify->generations);
    memmove(slot, slot + 1, above * sizeof *slot);
}
