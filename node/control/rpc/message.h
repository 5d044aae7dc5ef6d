/* The records and entries that requests and responses carry, each with its writer and reader. Spans read point
 * into the message. */
#ifndef FC_NODE_CONTROL_RPC_MESSAGE_H
#define FC_NODE_CONTROL_RPC_MESSAGE_H

#include "net/core/core.h"
#include "store/core/ledger/imposed.h"
#include "store/core/replica/replica.h"
#include "store/util/pack.h"

void fc_message_put_hash(struct fc_buf *out, const struct fc_hash *hash);
struct fc_hash fc_message_get_hash(struct fc_unpack *in);
/* nil for NULL. */
void fc_message_put_hash_or_nil(struct fc_buf *out, const struct fc_hash *hash);
/* False for nil. */
bool fc_message_get_hash_or_nil(struct fc_unpack *in, struct fc_hash *hash);

/* The mark "keys set by the governors" (store/core/local/imposed_keys.h). */
struct fc_message_imposed {
    enum fc_imposed what; /* FC_IMPOSED_NOTHING: there is none */
    struct fc_hash certificate;
    uint64_t since_ms;
    bool is_current; /* the participant still has such keys */
};
struct fc_message_participant {
    struct fc_hash id;
    struct fc_span certificate;      /* the record that stands */
    enum fc_revocation_mode revoked; /* 0: not revoked */
    bool recovery_frozen, contested, unsettled;
    struct fc_feed feed; /* version 0: no head is held */
    struct fc_message_imposed imposed;
};
void fc_message_put_participant(struct fc_buf *out, const struct fc_message_participant *in);
void fc_message_get_participant(struct fc_unpack *in, struct fc_message_participant *out);
enum fc_err fc_message_certificate(const struct fc_message_participant *of,
                                   struct fc_certificate *out);

struct fc_message_entry {
    struct fc_hash participant;
    struct fc_entry entry; /* without its salt */
    bool hidden;           /* by a freeze */
    bool opened;           /* a restricted offer from a private view */
    bool lifted;           /* see fc_withheld_is_lifted; not sent, but asked for with LIFTED */
};
void fc_message_put_entry(struct fc_buf *out, const struct fc_message_entry *in);
void fc_message_get_entry(struct fc_unpack *in, struct fc_message_entry *out);

/* How an entry has to be for what is asked to be done. */
struct fc_message_condition {
    struct fc_hash key_hash;
    bool there;
    struct fc_hash commitment; /* these two if it is there */
    enum fc_status status;
};
void fc_message_put_condition(struct fc_buf *out, const struct fc_message_condition *in);
void fc_message_get_condition(struct fc_unpack *in, struct fc_message_condition *out);

void fc_message_put_op(struct fc_buf *out, const struct fc_op *op);
void fc_message_get_op(struct fc_unpack *in, struct fc_op *out);

/* Contents, in an array. Reading takes `*contents` from the heap; free it. FC_E_NOMEM; a fault of
 * the bytes sticks to `in`. */
void fc_message_put_contents(struct fc_buf *out, const struct fc_content *contents, uint32_t count);
enum fc_err fc_message_get_contents(struct fc_unpack *in, struct fc_content **contents,
                                    uint32_t *count);

/* Describes a participant and its feed, which is empty if the replica has none. Store errors. */
enum fc_err fc_message_participant_of(struct fc_replica *replica,
                                      const struct fc_participant *from,
                                      struct fc_message_participant *out);

#endif
