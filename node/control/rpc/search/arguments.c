#include "node/control/rpc/search/arguments.h"

#include "node/control/render/entry_paths.h"
#include "node/control/rpc/service.h"
#include "store/util/field_table.h"

#define MEMBER(kind, member, max) FC_MEMBER_OF(kind, struct fc_search_arguments, member, max)
#define NUMBER(member, max)       MEMBER(FC_MEMBER_UINT, member, max)

static const struct fc_member members[] = {
    MEMBER(FC_MEMBER_STR, text, FC_REQUEST_BYTES_MAX),
    NUMBER(sentence, FC_SENTENCE_READ),
    NUMBER(form, FC_SEARCH_CSV),
    MEMBER(FC_MEMBER_STR, catalogue_url, FC_API_ROOT_BYTES),
    NUMBER(limit, FC_QUERY_LIMIT_MAX),
    NUMBER(facets, FC_FACETS_ALL),
    NUMBER(attributes, FC_ATTRIBUTES_ALL),
    MEMBER(FC_MEMBER_STR, cursor, FC_QUERY_CURSOR_BYTES_MAX),
    MEMBER(FC_MEMBER_STR, language, FC_SEARCH_LANGUAGE_LETTERS),
    NUMBER(demands_all_words, 1),
    NUMBER(together, 1),
    NUMBER(hide_supporting, 1),
    NUMBER(collapse, FC_COLLAPSE_AUTO),
    {},
};

void fc_search_arguments_pack(const struct fc_search_arguments *arguments, struct fc_buf *out)
{
    fc_pack_array(out, 2);
    fc_fields_pack(out, members, arguments);
    fc_pack_array(out, arguments->declined_count);
    for (uint32_t i = 0; i < arguments->declined_count; i++)
        fc_pack_str(out, arguments->declined[i]);
}

void fc_search_arguments_unpack(struct fc_unpack *in, struct fc_search_arguments *out)
{
    *out = (struct fc_search_arguments){};
    fc_fields_unpack(in, members, out);
    out->declined_count = fc_unpack_array(in, 0, FC_QUERY_DECLINED_MAX);
    for (uint32_t i = 0; i < out->declined_count; i++)
        out->declined[i] = fc_unpack_str(in, FC_QUERY_TEXT_BYTES_MAX);
}
