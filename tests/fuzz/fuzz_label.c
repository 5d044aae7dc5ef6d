/* Any document gives credentials, labels, status lists and register rows, or none. A credential
 * that is taken out of its document has the same digest by itself. */
#include <stdlib.h>

#include "store/derived/offers/issuers/register_row.h"
#include "store/derived/offers/label.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void read_credential(const struct fc_signed_credential *credential, struct fc_arena *arena)
{
    struct fc_signed_credentials alone;
    struct fc_list_credential list;
    struct fc_label label;
    (void)fc_credential_is_plain(credential);
    if (fc_list_credential_read(credential, &list) && !list.encoded)
        abort();
    if (fc_label_read(credential, arena, &label) == FC_OK && label.item_count > 0 &&
        !fc_label_lists_digest(&label, &label.items[label.item_count - 1].digest))
        abort();
    if (credential->is_token &&
        fc_signed_credentials_read(credential->bytes, arena, &alone) == FC_OK && alone.count == 1 &&
        !fc_hash_eq(&alone.items->digest, &credential->digest))
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_arena arena = {};
    struct fc_signed_credentials all;
    struct fc_register_row row;
    if (fc_signed_credentials_read(fc_span(data, size), &arena, &all) == FC_OK)
        for (uint32_t i = 0; i < all.count; i++)
            read_credential(&all.items[i], &arena);
    if (fc_register_row_read(
            &(struct fc_entry){.key = fc_span_str("urn:row"),
                               .media_type = fc_span_str(size % 2 ? FC_REGISTER_V2_MEDIA_TYPE
                                                                  : FC_REGISTER_MEDIA_TYPE)},
            fc_span(data, size), &arena, &row) == FC_OK &&
        !row.scheme)
        abort();
    fc_arena_finish(&arena);
    return 0;
}
