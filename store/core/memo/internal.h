/* Memoisation internals: the layout of struct fc_shared, which replicas share. */
#ifndef FC_STORE_CORE_MEMO_INTERNAL_H
#define FC_STORE_CORE_MEMO_INTERNAL_H

#include "store/core/memo/content_memo.h"
#include "store/core/memo/digest_memo.h"
#include "store/core/memo/shared.h"
#include "store/util/content.h"

struct fc_shared {
    struct fc_ledger_pool *ledgers;
    struct fc_codec *codec;
    struct fc_content_memo *contents;
    struct fc_digest_memo *digests;
};

#endif
