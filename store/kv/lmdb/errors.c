/* Converts LMDB's error codes to ours. */
#include <errno.h>

#include "store/kv/lmdb/files.h"
#include "store/kv/lmdb/internal.h"

enum fc_err fc_lmdb_translate(int rc)
{
    switch (rc) {
    case MDB_SUCCESS:
        return FC_OK;
    case MDB_NOTFOUND:
        return FC_E_MISSING;
    case MDB_MAP_FULL:
        return FC_E_MAP_FULL;
    case MDB_PAGE_NOTFOUND:
    case MDB_CORRUPTED:
    case MDB_INVALID:
    case MDB_CURSOR_FULL:
    case MDB_PAGE_FULL:
    case MDB_INCOMPATIBLE:
        return FC_E_CORRUPT;
    case MDB_VERSION_MISMATCH:
        return FC_E_VERSION;
    case MDB_TXN_FULL:
    case MDB_READERS_FULL:
    case MDB_DBS_FULL:
        return FC_E_NOMEM;
    case MDB_BAD_TXN:
    case MDB_PANIC:
        return FC_E_IO;
    default:
        return fc_lmdb_errno(rc);
    }
}
