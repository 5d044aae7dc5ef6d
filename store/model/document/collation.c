/* ICU maps an unknown language to the root collation, which most languages share, but NULL to the
 * process's locale. */
#include "store/model/document/collation.h"

#include <stdlib.h>
#include <string.h>

#include "store/model/document/letter_weights.h"
#include "store/util/os/libicu.h"
#include "store/util/text/iso639.h"

struct fc_collation {
    UCollator *collator;
    struct fc_letter_weights *weights; /* NULL until it is prepared */
};

/* Copies a tag's primary subtag in lower case, and replaces a three-letter code with the two-letter
 * one if there is one. The other subtags are dropped, because they could carry ICU collation
 * options. */
static void copy_primary_language(const char *tag, char out[4])
{
    char code[4] = "";
    /* Setting bit 0x20 turns an ASCII letter into lower case. */
    for (size_t i = 0; i < 3 && ((tag[i] | 0x20) >= 'a' && (tag[i] | 0x20) <= 'z'); i++)
        code[i] = (char)(tag[i] | 0x20);
    const char *alpha2 = code[2] ? fc_iso639_alpha2(code) : nullptr;
    if (alpha2)
        memcpy(out, alpha2, sizeof "xx");
    else
        memcpy(out, code, sizeof code);
}

enum fc_err fc_collation_create(const char *language, struct fc_collation **out)
{
    char code[4];
    UErrorCode status = U_ZERO_ERROR;
    struct fc_collation *collation = calloc(1, sizeof *collation);
    *out = collation;
    if (!collation)
        return FC_E_NOMEM;
    copy_primary_language(language, code);
    collation->collator = ucol_open(code[0] ? code : "root", &status);
    if (U_SUCCESS(status)) {
        /* At secondary strength, ICU compares letters and accents, but not case. */
        ucol_setStrength(collation->collator, UCOL_SECONDARY);
        return FC_OK;
    }
    fc_collation_destroy(collation);
    *out = nullptr;
    return FC_E_NOMEM;
}

void fc_collation_destroy(struct fc_collation *collation)
{
    if (!collation)
        return;
    if (collation->collator)
        ucol_close(collation->collator);
    free(collation->weights);
    free(collation);
}

enum fc_err fc_collation_prepare(struct fc_collation *collation)
{
    if (!collation->weights)
        collation->weights = fc_letter_weights_create(collation->collator);
    return collation->weights ? FC_OK : FC_E_NOMEM;
}

int fc_collation_compare(const struct fc_collation *collation, struct fc_span a, struct fc_span b)
{
    UErrorCode status = U_ZERO_ERROR;
    a.len = a.len < FC_COLLATED_BYTES_MAX ? a.len : FC_COLLATED_BYTES_MAX;
    b.len = b.len < FC_COLLATED_BYTES_MAX ? b.len : FC_COLLATED_BYTES_MAX;
    const int order = collation->weights ? fc_letter_weights_compare(collation->weights, a, b) : 0;
    if (order != 0)
        return order;
    return ucol_strcollUTF8(collation->collator, (const char *)a.data, (int32_t)a.len,
                            (const char *)b.data, (int32_t)b.len, &status);
}
