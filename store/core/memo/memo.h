/* The caches in struct fc_shared, as replicas use them. Those who only create one need shared.h. */
#ifndef FC_STORE_CORE_MEMO_MEMO_H
#define FC_STORE_CORE_MEMO_MEMO_H

#include "store/core/memo/shared.h"
#include "store/core/record/delta.h"
#include "store/util/content.h"

enum { FC_MEMO_CONTENTS = 8192, FC_MEMO_DIGESTS = 4096 }; /* powers of two */

/* Which heads are held, as a sum over their hashes. It tells sets of honest hashes apart, and is
 * shown to nobody. */
struct fc_heads_sum {
    uint64_t words[4];
};

struct fc_known_digest {
    bool used;
    struct fc_heads_sum heads;
    struct fc_hash digest;
};

struct fc_shared {
    struct fc_ledger_pool *ledgers;
    struct fc_codec *codec;
    /* In both tables, a new item replaces the one at its place. */
    struct fc_known_content *contents[FC_MEMO_CONTENTS]; /* by commitment */
    size_t content_bytes;
    struct fc_known_digest digests[FC_MEMO_DIGESTS]; /* by the sum */
};

/* Contents that matched their commitments, so that each is unpacked and hashed once for all nodes.
 * They are compared byte for byte, so the verdict is that of a check. Large ones are not kept. */
bool fc_content_memo_knows(struct fc_shared *memo, const struct fc_content *content, uint64_t size,
                           const struct fc_hash *commitment);
void fc_content_memo_note(struct fc_shared *memo, const struct fc_content *content, uint64_t size,
                          const struct fc_hash *commitment);

/* Digests of sets of heads, so that only one of the nodes that hold a set reads all its feeds. */
bool fc_digest_memo_find(const struct fc_shared *memo, const struct fc_heads_sum *heads,
                         struct fc_hash *digest);
void fc_digest_memo_note(struct fc_shared *memo, const struct fc_heads_sum *heads,
                         const struct fc_hash *digest);

#endif
