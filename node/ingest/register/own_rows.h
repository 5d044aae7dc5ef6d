/* Loads, publishes and withdraws the rows of a participant's own register. A register is an
 * issuer's list of certifications, and each row is one entry in the issuer's feed. */
#ifndef FC_NODE_INGEST_REGISTER_OWN_ROWS_H
#define FC_NODE_INGEST_REGISTER_OWN_ROWS_H

#include "node/ingest/publish/batch.h"
#include "store/derived/offers/issuers/register_row.h"

struct fc_own_row {
    struct fc_register_row row; /* if the row is not readable, only its key is set */
    bool readable;              /* false: it is blocked, malformed, or of an unknown scheme */
    enum fc_status status;      /* of its entry */
    /* Only fc_own_rows_look_up_offers sets these: the member that the row is about now, or zero,
     * and then the present digests of its offers. */
    struct fc_hash member;
    struct fc_register_offer *offers_now;
};

struct fc_own_rows {          /* all zero is empty */
    struct fc_own_row *items; /* in order of their keys */
    size_t count;
    struct fc_arena arena;
};

bool fc_entry_is_register_row(const struct fc_message_entry *entry); /* by its media type */

/* Loads a participant's rows. Returns the node's errors or FC_E_NOMEM. Finish `rows` in any
 * case. */
enum fc_err fc_own_rows_load(struct fc_own_rows *rows, struct fc_client *client,
                             const struct fc_hash *participant);
void fc_own_rows_finish(struct fc_own_rows *rows);
const struct fc_own_row *fc_own_rows_find(const struct fc_own_rows *rows, const char *key);

enum fc_own_row_state {
    FC_ROW_VALID,
    FC_ROW_NOT_YET,
    FC_ROW_EXPIRED,
    FC_ROW_WITHDRAWN,
    FC_ROW_ABSENT,   /* a complete list no longer has it */
    FC_ROW_INACTIVE, /* its entry has another status than active */
    FC_ROW_UNREADABLE,
};

enum fc_own_row_state fc_own_row_state(const struct fc_own_row *own, uint64_t now_ms);
const char *fc_own_row_state_name(enum fc_own_row_state state);

/* Whether the row attests something now or later, provided that the governors trust its issuer. */
bool fc_own_row_can_attest(const struct fc_own_row *own, uint64_t now_ms);

/* Adds a row to a batch, which reports problems under the row's key. Returns the errors of
 * fc_batch_add_read. */
enum fc_err fc_own_row_publish(struct fc_batch *batch, const struct fc_register_row *row);

/* A change to the published rows that these keys name. */
struct fc_row_update {
    struct fc_publisher *publisher; /* its audience must be public */
    const char *const *keys;
    size_t key_count;
    void *ctx;
    void (*fault)(void *ctx, const char *key, const char *text); /* for each that fails */
    uint64_t changed, unchanged, missing, failed;                /* the result; start as zero */
};

/* Loads the rows, and publishes those that `change` adds to the batch. Returns the errors of the
 * node, or FC_E_NOMEM. */
typedef enum fc_err fc_rows_change(struct fc_row_update *update, struct fc_own_rows *rows,
                                   struct fc_batch *batch);
enum fc_err fc_own_rows_update(struct fc_row_update *update, fc_rows_change *change);

/* Publishes these rows again, as withdrawn. Errors are as above. */
enum fc_err fc_own_rows_withdraw(struct fc_row_update *update);

#endif
