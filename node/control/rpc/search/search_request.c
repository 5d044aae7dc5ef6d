#include "node/control/rpc/search/search_request.h"

void fc_search_request_pack(const struct fc_search_request *request, struct fc_buf *arguments)
{
    fc_pack_array(arguments, 11);
    fc_pack_str(arguments, request->text);
    fc_pack_uint(arguments, request->limit);
    fc_pack_uint(arguments, request->facets);
    fc_pack_uint(arguments, request->attributes);
    fc_pack_str(arguments, request->cursor);
    fc_pack_str(arguments, request->language);
    fc_pack_uint(arguments, request->demands_all_words);
    fc_pack_uint(arguments, request->together);
    fc_pack_uint(arguments, request->hide_supporting);
    fc_pack_uint(arguments, request->collapse);
    fc_pack_array(arguments, request->declined_count);
    for (uint32_t i = 0; i < request->declined_count; i++)
        fc_pack_str(arguments, fc_span_str(request->declined[i]));
}
