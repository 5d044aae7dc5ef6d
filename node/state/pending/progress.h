/* Progress of the decisions that wait for governors: who has signed an applicant's certificate, and
 * who has declined to sign a record. A decision is identified by its "subject", a hash that an
 * application shares with the certificate that answers it.
 *
 * A node polls the nodes that it forwards applications to (POST /v1/applications/progress), because
 * they may not know of it and so cannot notify it. Everything that it learns this way is signed by
 * governors. */
#ifndef FC_NODE_STATE_PENDING_PROGRESS_H
#define FC_NODE_STATE_PENDING_PROGRESS_H

#include "node/state/pending/declines.h"

enum { FC_PROGRESS_SUBJECTS_MAX = 128 };

/* Copies of the pending records. They come from HOME/applications, where those received over HTTP
 * are stored, and from HOME/to-sign.fcr, where `fedcat review` saves partly signed ones. */
struct fc_pending_records {
    struct fc_pending_record {
        struct fc_buf bytes;
        struct fc_record record; /* points into `bytes` */
        struct fc_hash subject;  /* fc_decline_subject */
        bool admission;          /* an application, or a first certificate */
    } *items;
    size_t count;
};

/* Reads the records, without changing any file. The caller finishes `out`, even on failure. Fails
 * with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_pending_records_read(const struct fc_home *home, struct fc_pending_records *out);
void fc_pending_records_finish(struct fc_pending_records *records);

struct fc_decision_progress {
    const struct fc_record *certificate; /* the copy with the most signatures, or NULL */
    uint32_t signatures;                 /* how many current governors have signed that copy */
    struct fc_declines declines;
};

/* Collects the signatures and declines for `subject`. `out` borrows from `records` and
 * `charter`. */
void fc_progress_collect(const struct fc_home *home, const struct fc_charter *charter,
                         const struct fc_pending_records *records, const struct fc_hash *subject,
                         struct fc_decision_progress *out);

/* Writes {"certificates": [hex...], "declines": [...]} for these subjects. Fails with FC_E_IO or
 * FC_E_NOMEM. */
enum fc_err fc_progress_answer(const struct fc_home *home, const struct fc_charter *charter,
                               const struct fc_hash *subjects, size_t count, struct fc_json *json);

/* Stores what is new and valid in another node's answer, and ignores the rest. */
void fc_progress_import(const struct fc_home *home, const struct fc_ledger *ledger,
                        const struct fc_json_value *answer, uint64_t now_ms);

#endif
