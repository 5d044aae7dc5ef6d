/* Any response of a price API becomes JSON or is refused. A list of offers gives documents that are
 * published under the keys that it names. */
#include <stdlib.h>

#include "node/formats/lists/listed_offers.h"
#include "node/formats/lists/response.h"
#include "store/model/description/document.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static enum fc_err check_document(void *ctx, const char *key, struct fc_span bytes)
{
    struct fc_document document = {0};
    (void)ctx;
    if (fc_document_identify(bytes, &document, NULL) != FC_OK || strcmp(document.key, key) != 0)
        abort();
    fc_document_finish(&document);
    return FC_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_buf json = {0};
    struct fc_error error = {0};
    struct fc_list_entry entry;
    struct fc_price_list list = {.settings.url = "https://cloud.example/prices"};
    (void)fc_list_entry_read(fc_span(data, size), &entry);
    if (fc_response_normalise(fc_span(data, size), true, &json, &error) == FC_OK &&
        fc_listed_offers_detect(fc_buf_span(&json)) &&
        fc_price_list_add(&list, "", fc_buf_span(&json), &error) == FC_OK)
        (void)!fc_listed_offers_read(&list, NULL, &(struct fc_list_sink){.each = check_document},
                                     &error);
    fc_price_list_finish(&list);
    fc_buf_finish(&json);
    return 0;
}
