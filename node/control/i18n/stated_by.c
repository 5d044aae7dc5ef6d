#include "node/control/i18n/stated_by.h"

#include "store/util/append.h"

void fc_stated_by_append(const struct fc_words *words, enum fc_offer_origin origin,
                         struct fc_span signer, struct fc_buf *out)
{
    static const char *const keys[] = {[FC_OFFER_UNATTRIBUTED] = "stated.by_signer",
                                       [FC_OFFER_OWN] = "stated.by_provider",
                                       [FC_OFFER_COPY] = "stated.by_copier"};
    if (signer.len == 0)
        signer = fc_span_str("?");
    for (struct fc_span rest = fc_span_str(fc_word(words, keys[origin])); rest.len > 0;) {
        fc_buf_put(out, fc_span_take(&rest, '{'));
        if (fc_span_take(&rest, '}').len > 0)
            fc_buf_put(out, signer);
    }
}
