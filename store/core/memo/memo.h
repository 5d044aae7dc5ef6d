/* The caches that the replicas of a simulation share. To create or destroy them, see shared.h. */
#ifndef FC_STORE_CORE_MEMO_MEMO_H
#define FC_STORE_CORE_MEMO_MEMO_H

#include "store/core/memo/shared.h"
#include "store/core/record/delta.h"
#include "store/util/content.h"

enum { FC_MEMO_CONTENTS = 8192, FC_MEMO_DIGESTS = 4096 }; /* powers of two */

/* Identifies a set of heads by the sum of their hashes. It is not collision-resistant against an
 * attacker, and never leaves the process. */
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
    /* Both tables are direct-mapped: a new item evicts the one in its slot. */
    struct fc_known_content *contents[FC_MEMO_CONTENTS]; /* by commitment */
    size_t content_bytes;                                /* the size of what `contents` holds */
    struct fc_known_digest digests[FC_MEMO_DIGESTS];     /* by the sum */
};

/* A commitment is the salted hash of a document. fc_content_memo_note remembers a content that
 * matched its commitment, and fc_content_memo_knows looks it up, so that each content is
 * decompressed and hashed once for all nodes. The lookup compares byte for byte, so a hit is as
 * good as a check. Large contents are not cached. */
bool fc_content_memo_knows(struct fc_shared *memo, const struct fc_content *content, uint64_t size,
                           const struct fc_hash *commitment);
void fc_content_memo_note(struct fc_shared *memo, const struct fc_content *content, uint64_t size,
                          const struct fc_hash *commitment);

/* These two functions look up and remember the digest of a set of heads. Of all nodes that hold the
 * same set, only one then has to read its feeds. */
bool fc_digest_memo_find(const struct fc_shared *memo, const struct fc_heads_sum *heads,
                         struct fc_hash *digest);
void fc_digest_memo_note(struct fc_shared *memo, const struct fc_heads_sum *heads,
                         const struct fc_hash *digest);

#endif
