/* Memoisation internals: the layout of struct fc_shared, which replicas share. */
#ifndef FC_STORE_MEMO_INTERNAL_H
#define FC_STORE_MEMO_INTERNAL_H

#include "store/base/content.h"
#include "store/memo/content_memo.h"
#include "store/memo/digest_memo.h"
#include "store/memo/shared.h"

struct fc_shared {
    struct fc_ledger_pool *ledgers;
    struct fc_codec *codec;
    struct fc_content_memo *contents;
    struct fc_digest_memo *digests;
};

#endif
