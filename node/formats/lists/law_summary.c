#include "node/formats/lists/law_summary.h"

#include "store/util/append.h"

/* Appends a cell, which is a text or a list of texts, after its label. */
static void put_cell(const char *label, const struct fc_json_value *cell, struct fc_buf *out)
{
    if (fc_json_as_text(cell))
        fc_buf_format(out, "; %s %s", label, fc_json_as_text(cell));
    for (size_t i = 0; fc_json_as_text(fc_json_at(cell, i)); i++) {
        if (i == 0)
            fc_buf_format(out, "; %s ", label);
        else
            fc_buf_text(out, ", ");
        fc_buf_text(out, fc_json_as_text(fc_json_at(cell, i)));
    }
}

void fc_law_summary_write(const struct fc_json_value *service, struct fc_buf *out)
{
    struct fc_buf facts = {};
    put_cell("registered office:", fc_json_get(service, "Registered office"), &facts);
    put_cell("headquarters:", fc_json_get(service, "Headquarters"), &facts);
    put_cell("parent companies:", fc_json_get(service, "Parent companies"), &facts);
    if (facts.len > 0) {
        const char *provider = fc_json_get_text(service, "Provider");
        put_cell("sources:", fc_json_get(service, "Documentation"), &facts);
        put_cell("dated", fc_json_get(service, "Modified"), &facts);
        fc_buf_format(out, "you sign these statements about %s, so check them (",
                      provider ? provider : "the provider");
        fc_buf_put(out, fc_span_from(fc_buf_span(&facts), strlen("; ")));
        fc_buf_append(out, ")", sizeof ")");
    }
    out->failed |= facts.failed;
    fc_buf_finish(&facts);
}
