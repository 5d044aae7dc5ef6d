#include "tests/support/lose_row.h"

#include <assert.h>
#include <stdlib.h>

#include "store/kv/lmdb/lmdb.h"
#include "tests/support/tempdir.h"

static void must(enum fc_err err)
{
    assert(err == FC_OK);
    (void)err;
}

void lose_first_row(const struct command_shell *shell, enum fc_table table)
{
    char *path = tempdir_path(shell->dir, "node/store");
    const struct fc_kv_lmdb_config config = {.path = path};
    struct fc_kv *kv;
    struct fc_kv_cursor *cursor;
    struct fc_txn *txn;
    struct fc_span key, value;
    must(fc_kv_lmdb_open(&config, &kv));
    must(fc_kv_begin(kv, true, &txn));
    must(fc_kv_cursor_open(txn, table, &cursor));
    must(fc_kv_seek(cursor, (struct fc_span){}, &key, &value));
    uint8_t *copy = fc_span_dup(key);
    fc_kv_cursor_close(cursor);
    must(fc_kv_del(txn, table, fc_span(copy, key.len)));
    must(fc_kv_commit(txn));
    fc_kv_close(kv);
    free(copy);
    free(path);
}
