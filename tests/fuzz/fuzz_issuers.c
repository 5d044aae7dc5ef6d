/* A list of issuers that parses is written in a form that parses to the same list. One that does
 * not has no issuers, and says why. */
#include <stdlib.h>

#include "store/derived/offers/issuers/issuers.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void write_and_read(const struct fc_issuers *issuers)
{
    struct fc_buf first = {}, second = {};
    struct fc_issuers again;
    fc_issuers_write(issuers->items, issuers->count, &first);
    if (fc_issuers_parse(fc_buf_span(&first), &again, nullptr) != FC_OK ||
        again.count != issuers->count)
        abort();
    fc_issuers_write(again.items, again.count, &second);
    if (!fc_span_eq(fc_buf_span(&first), fc_buf_span(&second)))
        abort();
    fc_issuers_finish(&again);
    fc_buf_finish(&first);
    fc_buf_finish(&second);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_issuers issuers;
    struct fc_error fault = {};
    if (fc_issuers_parse(fc_span(data, size), &issuers, &fault) == FC_OK)
        write_and_read(&issuers);
    else if (issuers.count > 0 || issuers.state != FC_ISSUERS_MALFORMED || !fault.text[0])
        abort();
    fc_issuers_finish(&issuers);
    return 0;
}
