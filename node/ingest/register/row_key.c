#include "node/ingest/register/row_key.h"

#include "store/util/text/words.h"

static void add_line(struct fc_hasher *hasher, struct fc_span text)
{
    fc_hasher_add(hasher, text);
    fc_hasher_add(hasher, fc_span_str("\n"));
}

struct fc_row_key fc_row_key(const struct fc_hash *issuer, const struct fc_register_row *row)
{
    const struct fc_code *scheme = row->scheme;
    const char *name = row->number ? row->number : row->service;
    char folded[FC_REGISTER_TEXT_BYTES_MAX];
    struct fc_row_key key = {FC_ROW_KEY_PREFIX};
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.row.1");
    add_line(&hasher, fc_span_str(fc_hex_of(issuer)));
    add_line(&hasher, fc_span_str(scheme->family ? scheme->family : scheme->code));
    add_line(&hasher, fc_span_str(fc_hex_of(&row->holder)));
    add_line(&hasher, fc_span_str(row->number ? "number" : "service"));
    if (name)
        add_line(&hasher, fc_span(folded, fc_fold(fc_span_str(name), folded, sizeof folded)));
    if (row->list)
        add_line(&hasher, fc_span_str(row->list));
    const struct fc_hash hash = fc_hasher_end(&hasher);
    fc_hex(hash.b, FC_ROW_KEY_HASH_BYTES, key.text + strlen(FC_ROW_KEY_PREFIX));
    return key;
}
