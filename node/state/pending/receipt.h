/* An application's receipt records when the application first reached the federation, and the
 * applicant's generation at that time. It is unrelated to the receipts that witness a feed's head.
 *
 * The generation, `g` in a certificate, rises with each certificate that the governors issue to the
 * participant. An application has been answered once the ledger has a higher generation than its
 * receipt.
 *
 * A receipt travels with a forwarded application, so that governors on different nodes derive the
 * same certificate from it, and all nodes agree on when it has been answered. */
#ifndef FC_NODE_STATE_PENDING_RECEIPT_H
#define FC_NODE_STATE_PENDING_RECEIPT_H

#include "node/state/home/home.h"
#include "store/core/ledger/ledger.h"

struct fc_application_receipt {
    uint64_t received_ms;
    uint64_t generation; /* 0 for a newcomer */
};

/* Returns false if the application has no readable receipt. */
bool fc_receipt_read(const struct fc_home *home, const struct fc_hash *application,
                     struct fc_application_receipt *out);
enum fc_err fc_receipt_write(const struct fc_home *home, const struct fc_hash *application,
                             const struct fc_application_receipt *receipt);

/* The hash that a forwarding node's operator signs to vouch for a receipt. */
struct fc_hash fc_receipt_hash(const struct fc_hash *application,
                               const struct fc_application_receipt *receipt);

/* The applicant's id; zero if the record is not a valid application. */
struct fc_hash fc_receipt_applicant(const struct fc_record *application);

/* The highest generation that the ledger has for the applicant. */
uint64_t fc_receipt_applicant_generation(const struct fc_ledger *ledger,
                                         const struct fc_record *application);

/* Whether governors have decided on the applicant since the application arrived. `arrived_ms` is
 * used if there is no receipt. */
bool fc_receipt_application_is_answered(const struct fc_home *home, const struct fc_ledger *ledger,
                                        const struct fc_record *application, uint64_t arrived_ms);

/* Returns the start of validity for a certificate that answers this application, which is the
 * receipt's time. Returns 0 if there is no receipt for the applicant's present generation. */
uint64_t fc_receipt_valid_from(const struct fc_home *home, const struct fc_ledger *ledger,
                               const struct fc_record *application);

#endif
