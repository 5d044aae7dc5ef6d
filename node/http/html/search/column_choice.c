#include "node/http/html/search/column_choice.h"

#include "node/control/rows/machine_columns.h"
#include "node/control/search/filters.h"

bool fc_page_has_added_column(const struct fc_html_page *page, unsigned column)
{
    struct fc_span name;
    if (!fc_machine_column_is_optional(column))
        return false;
    for (size_t i = 0; i < FC_MACHINE_CELLS && fc_http_query_at(page->call, "column", i, &name);
         i++)
        if (fc_span_eq(name, fc_span_str(fc_machine_column_name(column))))
            return true;
    return false;
}

void fc_page_columns_query_string(const struct fc_html_page *page, struct fc_buf *out)
{
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++)
        if (fc_page_has_added_column(page, i))
            fc_search_query_string_add(out, "column", fc_span_str(fc_machine_column_name(i)));
}

void fc_page_columns_hidden_fields(struct fc_html_page *page)
{
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++)
        if (fc_page_has_added_column(page, i))
            fc_markup(&page->main, nullptr, "<input type=\"hidden\" name=\"column\" value=\"%s\">",
                      fc_machine_column_name(i));
}
