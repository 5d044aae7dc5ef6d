/* Makes a store's search index one of the version before: age_index STORE. What has to be done
 * about such a store is so tested without a program of that version. */
#include <stdio.h>
#include <string.h>

#include "store/index/postings/priv.h"
#include "store/kv/lmdb/lmdb.h"

/* FC_E_MISSING: that side of the table has none. */
static enum fc_err age_side(struct fc_txn *txn, struct fc_span key)
{
    struct fc_span value;
    uint8_t row[256];
    enum fc_err err = fc_kv_get(txn, FC_TABLE_INDEX, key, &value);
    if (err != FC_OK)
        return err;
    if (value.len > sizeof row || value.len < 4)
        return FC_E_VERSION;
    memcpy(row, value.data, value.len);
    fc_put_be32(row, fc_get_be32(row) - 1);
    return fc_kv_put(txn, FC_TABLE_INDEX, key, fc_span(row, value.len));
}

static enum fc_err age(struct fc_kv *kv)
{
    static const uint8_t key[] = {FC_INDEX_OTHER_SIDE, FC_INDEX_INFO};
    struct fc_txn *txn = NULL;
    enum fc_err err = fc_kv_begin(kv, true, &txn);
    if (err != FC_OK)
        return err;
    enum fc_err one = age_side(txn, fc_span(key + 1, 1)), other = age_side(txn, fc_span(key, 2));
    err = one == FC_E_MISSING || (one == FC_OK && other != FC_E_MISSING) ? other : one;
    if (err == FC_OK)
        return fc_kv_commit(txn);
    fc_kv_abort(txn);
    return err;
}

int main(int argc, char **argv)
{
    const struct fc_kv_lmdb_config config = {.path = argc == 2 ? argv[1] : ""};
    struct fc_kv *kv = NULL;
    enum fc_err err = argc == 2 ? fc_kv_lmdb_open(&config, &kv) : FC_E_ARG;
    if (err == FC_OK)
        err = age(kv);
    fc_kv_close(kv);
    if (err != FC_OK)
        fprintf(stderr, "age_index: %s: %s\n", config.path, fc_err_text(err));
    return err != FC_OK;
}
