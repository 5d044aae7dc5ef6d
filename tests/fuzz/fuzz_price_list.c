/* Any response of a price API becomes JSON or is refused. A list of offers gives documents that are
 * published under the keys that it names. */
#include <stdlib.h>

#include "node/formats/lists/ecb_rates.h"
#include "node/formats/lists/listed_offers.h"
#include "node/formats/lists/response.h"
#include "store/model/description/document.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static enum fc_err check_document(void *ctx, const char *key, struct fc_span bytes)
{
    struct fc_document document = {};
    (void)ctx;
    if (fc_document_identify(bytes, &document, nullptr) != FC_OK || strcmp(document.key, key) != 0)
        abort();
    fc_document_finish(&document);
    return FC_OK;
}

/* Rates that are accepted must survive being published. */
static void check_rates(struct fc_span bytes)
{
    const uint64_t now_ms = 1900000000000;
    struct fc_price_list list = {};
    struct fc_list_entry entry = {FC_RATES_URL, {now_ms, FC_LIST_MAX_AGE_DAYS, false}};
    struct fc_rates rates;
    struct fc_buf content = {};
    if (fc_ecb_rates_detect(bytes) &&
        fc_ecb_rates_read(bytes, now_ms, &list, &(struct fc_error){}) == FC_OK) {
        fc_rates_entry_write(&entry, &list.rates, &content);
        if (!fc_rates_entry_read(fc_buf_span(&content), &entry, &rates))
            abort();
    }
    fc_buf_finish(&content);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_buf json = {};
    struct fc_error error = {};
    struct fc_list_entry entry;
    struct fc_price_list list = {.settings.url = "https://cloud.example/prices"};
    struct fc_rates rates;
    (void)fc_rates_entry_read(fc_span(data, size), &entry, &rates);
    check_rates(fc_span(data, size));
    if (fc_response_normalise(fc_span(data, size), true, &json, &error) == FC_OK &&
        fc_listed_offers_detect(fc_buf_span(&json)) &&
        fc_price_list_add(&list, "", fc_buf_span(&json), &error) == FC_OK)
        (void)!fc_listed_offers_read(&list, nullptr, &(struct fc_list_sink){.each = check_document},
                                     &error);
    fc_price_list_finish(&list);
    fc_buf_finish(&json);
    return 0;
}
