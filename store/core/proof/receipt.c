#include "store/core/proof/receipt.h"

#include "store/util/append.h"
#include "store/util/pack.h"

enum { PROOF_FIELDS = 11 };

const struct fc_key fc_receipt_node_key = {.b[31] = 2};

struct fc_checkpoint fc_receipt_for(const struct fc_head *head, const struct fc_hash *head_hash)
{
    /* The digest is that of a replica with only this feed: participant, version and head hash. */
    uint8_t feed[sizeof head->participant.b + 8];
    memcpy(feed, head->participant.b, sizeof head->participant.b);
    fc_put_be64(feed + sizeof head->participant.b, head->version);
    return (struct fc_checkpoint){
        .federation = head->federation,
        .node_key = fc_receipt_node_key,
        .digest = fc_hash2("fedcat.digest.1", fc_span(feed, sizeof feed),
                           fc_span(head_hash->b, sizeof head_hash->b)),
        .feeds = 1,
        .entries = head->entries,
    };
}

bool fc_receipt_covers(const struct fc_checkpoint *receipt, const struct fc_head *head,
                       const struct fc_hash *head_hash)
{
    const struct fc_checkpoint expected = fc_receipt_for(head, head_hash);
    return fc_key_eq(&receipt->node_key, &expected.node_key) &&
           fc_hash_eq(&receipt->digest, &expected.digest) && receipt->feeds == expected.feeds &&
           receipt->entries == expected.entries;
}

enum fc_err fc_receipts_attach(struct fc_span proof, const struct fc_span *receipts, uint32_t count,
                               struct fc_buf *out)
{
    struct fc_unpack in;
    fc_unpack_init(&in, proof);
    fc_unpack_array(&in, PROOF_FIELDS, PROOF_FIELDS);
    /* Skip to the last field, the list of checkpoints. */
    for (int i = 0; i < PROOF_FIELDS - 1; i++)
        fc_unpack_any(&in);
    if (in.err != FC_OK || count > FC_RECEIPTS_MAX)
        return FC_E_FORMAT;
    fc_buf_append(out, proof.data, in.pos);
    fc_pack_array(out, count);
    for (uint32_t i = 0; i < count; i++)
        fc_buf_put(out, receipts[i]);
    return fc_buf_check(out);
}
