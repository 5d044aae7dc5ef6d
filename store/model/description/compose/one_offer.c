#include "store/model/description/compose/one_offer.h"

#include <string.h>

static enum fc_err check_description(const struct fc_description *about, struct fc_error *error)
{
    for (uint32_t i = 0; i < about->warnings.count; i++)
        if (strcmp(about->warnings.items[i], FC_ONE_OFFER_WARNING) == 0)
            return fc_error_set(error, FC_E_FORMAT, FC_ONE_OFFER_WARNING);
    return FC_OK;
}

enum fc_err fc_one_offer_check(struct fc_desc_cache *cache, struct fc_span bytes,
                               const struct fc_document *document, struct fc_error *error)
{
    struct fc_document described;
    if (strcmp(document->proof, "none") != 0)
        return FC_OK;
    if (document->about.kind)
        return check_description(&document->about, error);

    enum fc_err err = fc_document_check(cache, bytes, &described, nullptr);
    if (err != FC_OK) /* a document that cannot be described has no offer that could be lost */
        return err == FC_E_NOMEM ? err : FC_OK;
    err = check_description(&described.about, error);
    fc_document_finish(&described);
    return err;
}
