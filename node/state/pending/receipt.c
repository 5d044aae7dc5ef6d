#include "node/state/pending/receipt.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/state/home/hash_folder.h"
#include "store/core/ledger/decisions/numbers.h"
#include "store/util/json/json.h"

enum { TEXT_BYTES = 96 };

bool fc_receipt_read(const struct fc_home *home, const struct fc_hash *application,
                     struct fc_application_receipt *out)
{
    struct fc_json_value *value = fc_hash_folder_read_json(home, &fc_folder_receipts, application);
    bool found = value && fc_json_get_uint(value, "received_ms", &out->received_ms) == FC_OK &&
                 fc_json_get_uint(value, "generation", &out->generation) == FC_OK;
    fc_json_free(value);
    return found;
}

static struct fc_span encode(const struct fc_application_receipt *receipt, char text[TEXT_BYTES])
{
    snprintf(text, TEXT_BYTES, "{\"received_ms\":%" PRIu64 ",\"generation\":%" PRIu64 "}",
             receipt->received_ms, receipt->generation);
    return fc_span_str(text);
}

enum fc_err fc_receipt_write(const struct fc_home *home, const struct fc_hash *application,
                             const struct fc_application_receipt *receipt)
{
    char text[TEXT_BYTES];
    return fc_hash_folder_write(home, &fc_folder_receipts, application, encode(receipt, text));
}

struct fc_hash fc_receipt_hash(const struct fc_hash *application,
                               const struct fc_application_receipt *receipt)
{
    char text[TEXT_BYTES];
    return fc_hash2("fedcat.receipt.1", fc_span(application->b, sizeof application->b),
                    encode(receipt, text));
}

struct fc_hash fc_receipt_applicant(const struct fc_record *application)
{
    struct fc_application parsed;
    if (application->type != FC_RECORD_APPLICATION ||
        fc_application_parse(application, &parsed) != FC_OK)
        return (struct fc_hash){{0}};
    return parsed.wanted.participant;
}

uint64_t fc_receipt_applicant_generation(const struct fc_ledger *ledger,
                                         const struct fc_record *application)
{
    struct fc_hash applicant = fc_receipt_applicant(application);
    return fc_ledger_last_g_in_force(ledger, &applicant);
}

bool fc_receipt_application_is_answered(const struct fc_home *home, const struct fc_ledger *ledger,
                                        const struct fc_record *application, uint64_t arrived_ms)
{
    struct fc_hash applicant = fc_receipt_applicant(application);
    struct fc_application_receipt receipt;
    struct fc_participant member;
    if (fc_receipt_read(home, &application->hash, &receipt))
        return fc_ledger_last_g_in_force(ledger, &applicant) > receipt.generation;
    return fc_ledger_participant(ledger, &applicant, &member) == FC_OK &&
           member.certificate->certificate.not_before_ms >= arrived_ms;
}

uint64_t fc_receipt_valid_from(const struct fc_home *home, const struct fc_ledger *ledger,
                               const struct fc_record *application)
{
    struct fc_application_receipt receipt;
    bool current = fc_receipt_read(home, &application->hash, &receipt) &&
                   receipt.generation == fc_receipt_applicant_generation(ledger, application);
    return current ? receipt.received_ms : 0;
}
