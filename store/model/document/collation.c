/* ICU maps an unknown language to the root collation, which most languages share, but NULL to the
 * process's locale. Its sort keys end in a zero byte, and it returns the length needed if the
 * buffer is too small. */
#include "store/model/document/collation.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/os/libicu.h"
#include "store/util/text/iso639.h"

struct fc_collation {
    UCollator *collator;
    char name[FC_COLLATION_ORDER_BYTES];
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
    const char *alpha2 = code[2] ? fc_iso639_alpha2(code) : NULL;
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
        const char *name = ucol_getLocaleByType(collation->collator, ULOC_ACTUAL_LOCALE, &status);
        strncpy(collation->name, name ? name : "", sizeof collation->name - 1);
    }
    if (U_SUCCESS(status))
        return FC_OK;
    fc_collation_destroy(collation);
    *out = NULL;
    return FC_E_NOMEM;
}

void fc_collation_destroy(struct fc_collation *collation)
{
    if (collation && collation->collator)
        ucol_close(collation->collator);
    free(collation);
}

const char *fc_collation_name(const struct fc_collation *collation)
{
    return collation->name;
}

enum fc_err fc_collation_append_sort_key(const struct fc_collation *collation, struct fc_span text,
                                         struct fc_buf *key)
{
    UChar utf16[FC_COLLATED_BYTES_MAX];
    UErrorCode status = U_ZERO_ERROR;
    int32_t utf16_len = 0;
    size_t start = key->len;
    size_t len = text.len < FC_COLLATED_BYTES_MAX ? text.len : (size_t)FC_COLLATED_BYTES_MAX;
    (void)u_strFromUTF8WithSub(utf16, FC_COLLATED_BYTES_MAX, &utf16_len, (const char *)text.data,
                               (int32_t)len, 0xfffd, NULL, &status);

    /* Guess the key's size. If that is too small, the second attempt has the exact size. */
    int32_t capacity = 3 * utf16_len + 32, written = 0;
    for (int attempt = 0; attempt < 2 && written == 0; attempt++) {
        uint8_t *dest = fc_buf_extend(key, (size_t)capacity);
        if (!dest)
            return FC_E_NOMEM;
        int32_t needed = ucol_getSortKey(collation->collator, utf16, utf16_len, dest, capacity);
        key->len = start;
        written = needed <= capacity ? needed : 0;
        capacity = needed;
    }
    if (written <= 0)
        return FC_E_NOMEM;
    key->len = start + (size_t)(written - 1); /* without the final zero byte */
    return FC_OK;
}
