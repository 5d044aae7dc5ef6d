#include "node/control/rpc/search/search_reasons.h"

void fc_reasons_pack(struct fc_buf *out, const struct fc_query_reason *reasons, uint32_t count)
{
    fc_pack_array(out, count);
    for (uint32_t i = 0; i < count; i++) {
        fc_pack_array(out, 5);
        fc_pack_str(out, reasons[i].typed);
        fc_pack_str(out, reasons[i].field);
        fc_pack_str(out, reasons[i].word);
        fc_pack_uint(out, (uint64_t)reasons[i].via);
        fc_pack_str(out, reasons[i].expansion);
    }
}

uint32_t fc_reasons_unpack(struct fc_unpack *in, struct fc_query_reason reasons[FC_QUERY_REASONS])
{
    uint32_t count = fc_unpack_array(in, 0, FC_QUERY_REASONS);
    for (uint32_t i = 0; i < count; i++) {
        fc_unpack_array(in, 5, 5);
        reasons[i].typed = fc_unpack_str(in, FC_QUERY_TEXT_BYTES_MAX);
        reasons[i].field = fc_unpack_str(in, FC_QUERY_TEXT_BYTES_MAX);
        reasons[i].word = fc_unpack_str(in, FC_QUERY_TEXT_BYTES_MAX);
        reasons[i].via = (enum fc_query_via)fc_unpack_uint(in, FC_VIA_NARROWER);
        reasons[i].expansion = fc_unpack_str(in, FC_QUERY_TEXT_BYTES_MAX);
    }
    return in->err == FC_OK ? count : 0;
}

void fc_filters_pack(struct fc_buf *out, const struct fc_query_filter *filters, uint32_t count)
{
    fc_pack_array(out, count);
    for (uint32_t i = 0; i < count; i++) {
        fc_pack_array(out, 4);
        fc_pack_str(out, filters[i].typed);
        fc_pack_uint(out, filters[i].field);
        fc_pack_str(out, filters[i].value);
        fc_pack_uint(out, filters[i].count);
    }
}

uint32_t fc_filters_unpack(struct fc_unpack *in, struct fc_query_filter filters[FC_QUERY_FILTERS])
{
    uint32_t count = fc_unpack_array(in, 0, FC_QUERY_FILTERS);
    for (uint32_t i = 0; i < count; i++) {
        fc_unpack_array(in, 4, 4);
        filters[i].typed = fc_unpack_str(in, FC_QUERY_TEXT_BYTES_MAX);
        filters[i].field = (enum fc_query_field)fc_unpack_uint(in, FC_QUERY_FIELDS - 1);
        filters[i].value = fc_unpack_str(in, FC_QUERY_TEXT_BYTES_MAX);
        filters[i].count = fc_unpack_uint(in, UINT64_MAX);
    }
    return in->err == FC_OK ? count : 0;
}
