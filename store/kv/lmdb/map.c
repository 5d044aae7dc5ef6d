/* LMDB's memory map: its free space, its growth, and read-ahead advice. The map can move when it
 * grows, so that happens only while no transaction is open and readers are locked out. */
#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "store/kv/lmdb/files.h"
#include "store/kv/lmdb/internal.h"

static constexpr uint64_t map_bytes_ceiling = (uint64_t)1 << 45;

/* The margin is the map space that should be free when a write transaction begins. It is a quarter
 * of the map, up to this size. */
static constexpr uint64_t margin_bytes_max = (uint64_t)64 << 20;

uint64_t fc_lmdb_used_bytes(const struct lmdb *lmdb)
{
    MDB_envinfo info;
    MDB_stat stat;
    int rc = mdb_env_info(lmdb->env, &info);
    if (!rc)
        rc = mdb_env_stat(lmdb->env, &stat);
    assert(!rc);
    return (info.me_last_pgno + 1) * (uint64_t)stat.ms_psize;
}

static uint64_t margin_bytes(const struct lmdb *lmdb)
{
    uint64_t quarter = lmdb->map_bytes / 4;
    return quarter < margin_bytes_max ? quarter : margin_bytes_max;
}

uint64_t fc_lmdb_map_limit(const struct lmdb *lmdb)
{
    return lmdb->map_bytes_max ? lmdb->map_bytes_max : map_bytes_ceiling;
}

/* Turns off read-ahead once the store is large. madvise() needs the address of the map, which LMDB
 * does not reveal. So this reads a row that always exists, and rounds its address down to the start
 * of its page. A page begins with its own number, and the map starts that many pages earlier. */
void fc_lmdb_advise(struct lmdb *lmdb)
{
    MDB_txn *txn;
    MDB_dbi dbi;
    MDB_stat stat;
    MDB_val value, key = val(fc_span_str(format_name));
    size_t page_bytes = (size_t)sysconf(_SC_PAGESIZE), page_number;
    if (lmdb->advised || fc_lmdb_used_bytes(lmdb) < lmdb->large_bytes)
        return;
    if (mdb_txn_begin(lmdb->env, nullptr, MDB_RDONLY, &txn) != 0)
        return;

    const bool has_system_pages =
        mdb_env_stat(lmdb->env, &stat) == 0 && stat.ms_psize == page_bytes;
    if (has_system_pages && mdb_dbi_open(txn, nullptr, 0, &dbi) == 0 &&
        mdb_get(txn, dbi, &key, &value) == 0) {
        uint8_t *page = (uint8_t *)value.mv_data - (uintptr_t)value.mv_data % page_bytes;
        memcpy(&page_number, page, sizeof page_number);
        if (page_number < fc_lmdb_used_bytes(lmdb) / page_bytes)
            fc_lmdb_advice_set_map(&lmdb->advice, page - page_number * page_bytes, lmdb->map_bytes);
    }
    mdb_txn_abort(txn);
    lmdb->advised = true;
}

void fc_lmdb_lock_out_readers(struct lmdb *lmdb)
{
    fc_lmdb_gate_shut(&lmdb->gate);
    fc_lmdb_advice_set_map(&lmdb->advice, nullptr, 0);
    lmdb->advised = false;
    pthread_mutex_lock(&lmdb->readers_mutex);
}

void fc_lmdb_admit_readers(struct lmdb *lmdb)
{
    pthread_mutex_unlock(&lmdb->readers_mutex);
    fc_lmdb_gate_open(&lmdb->gate);
}

bool fc_lmdb_has_room(const struct lmdb *lmdb, uint64_t bytes)
{
    return !lmdb->must_grow &&
           lmdb->map_bytes - fc_lmdb_used_bytes(lmdb) >= bytes + margin_bytes(lmdb);
}

static enum fc_err grow_map(struct lmdb *lmdb, uint64_t bytes)
{
    uint64_t limit = fc_lmdb_map_limit(lmdb);
    bytes = bytes < limit ? bytes : limit;
    if (bytes <= lmdb->map_bytes)
        return FC_OK;

    assert(!lmdb->open);
    /* The journal protects old pages by keeping read transactions open, and these must end before
     * the map moves. Settling the journal syncs the data file and ends them. */
    int rc = lmdb->journal ? fc_journal_settle(lmdb->journal) : 0;
    if (rc)
        return fc_lmdb_translate(rc);

    fc_lmdb_lock_out_readers(lmdb);
    rc = mdb_env_set_mapsize(lmdb->env, bytes);
    if (rc) /* the old map may be gone */
        lmdb->must_reopen = true;
    else
        lmdb->map_bytes = bytes;
    if (!rc)
        fc_lmdb_advise(lmdb);
    fc_lmdb_admit_readers(lmdb);
    return fc_lmdb_translate(rc);
}

enum fc_err fc_lmdb_grow_for(struct lmdb *lmdb, uint64_t bytes)
{
    uint64_t used = fc_lmdb_used_bytes(lmdb), new_bytes = lmdb->map_bytes;
    while (new_bytes < fc_lmdb_map_limit(lmdb) && new_bytes - used < bytes + margin_bytes(lmdb))
        new_bytes *= 2;
    return grow_map(lmdb, new_bytes);
}

/* Schedules growth of a full map and returns FC_E_MAP_FULL, or FC_E_FULL if the map is at its
 * limit. */
static enum fc_err handle_map_full(struct lmdb *lmdb)
{
    if (lmdb->map_bytes >= fc_lmdb_map_limit(lmdb))
        return FC_E_FULL;
    lmdb->must_grow = true;
    return FC_E_MAP_FULL;
}

enum fc_err fc_lmdb_grow_when_idle(struct lmdb *lmdb)
{
    if (lmdb->open || !lmdb->must_grow)
        return FC_OK;
    enum fc_err err = grow_map(lmdb, lmdb->map_bytes * 2);
    if (!err)
        lmdb->must_grow = false;
    return err;
}

enum fc_err fc_lmdb_write_error(struct lmdb *lmdb, int rc)
{
    if (rc == MDB_MAP_FULL)
        return handle_map_full(lmdb);
    if (rc == EIO && fc_lmdb_is_full(lmdb->dir)) /* LMDB reports a short write as EIO */
        return FC_E_FULL;
    return fc_lmdb_translate(rc);
}
