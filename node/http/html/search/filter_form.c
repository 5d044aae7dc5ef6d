/* Most filters are facets. A facet is a property, such as the licence, whose values the search
 * counts among its hits. Each value becomes a checkbox. The other filters are typed. */
#include "node/http/html/search/filter_form.h"

#include "node/control/i18n/search_layout.h"
#include "node/http/html/search/chips.h"
#include "node/http/html/search/filter_groups.h"
#include "node/http/html/search/value_label.h"

enum { VALUES_SHOWN = 5 };

static const char *const filter_names[] = {FC_SEARCH_FILTER_NAMES nullptr};
static const char *const certificate_facets[] = {FC_CERTIFICATE_FACETS, nullptr};

struct form {
    const struct fc_page_search *search;
    struct fc_html_page *page;
    const struct fc_query_result *result; /* may be NULL */
    struct fc_search_parameters values;
    /* For each of `filter_names`, how many of its values a visible field has. */
    size_t shown[sizeof filter_names / sizeof filter_names[0]];
    bool is_used;   /* a field of the group that is being written has a value */
    bool has_fault; /* one of its typed fields is invalid */
};

static struct fc_span value_of(const struct form *form, const char *name)
{
    struct fc_span value;
    return fc_search_parameter_at(&form->values, name, 0, &value) ? value : fc_span_str("");
}

static void note_shown(struct form *form, const char *name, size_t count)
{
    form->shown[fc_span_index(fc_span_str(name), filter_names)] = count;
    form->is_used |= value_of(form, name).len > 0;
}

/* -- checkboxes -------------------------------------------------------------------------------- */

static struct fc_query_facet counts_of(const struct form *form, enum fc_query_field field)
{
    const enum fc_attribute attribute = fc_field_attribute(field);
    if (attribute == FC_ATTRIBUTES || !form->result)
        return fc_filter_group_counts(form->result, fc_field_facet(field));
    const struct fc_attribute_counts *counts = &form->result->attributes[attribute];
    return (struct fc_query_facet){
        .values = counts->values, .value_count = counts->value_count, .others = counts->others};
}

static bool is_ticked(const struct form *form, const char *name, struct fc_span value)
{
    struct fc_span other;
    for (size_t i = 0; fc_search_parameter_at(&form->values, name, i, &other); i++)
        if (fc_span_eq(value, other))
            return true;
    return false;
}

static bool is_counted(const struct fc_query_facet *counts, struct fc_span value)
{
    for (uint32_t i = 0; i < counts->value_count; i++)
        if (fc_span_eq(counts->values[i].value, value))
            return true;
    return false;
}

static void put_checkbox(struct form *form, enum fc_query_field field,
                         const struct fc_query_value *value)
{
    struct fc_html_page *page = form->page;
    const char *name = fc_query_field_name(field);
    fc_page_put(page,
                "<li><label><input type=\"checkbox\" id=\"f-%s-%s\" name=\"%s\" value=\"%.*s\"%s>"
                "<bdi class=\"name\">%s</bdi>",
                name, fc_page_encoded(page, value->value), name, FC_SPAN_ARGS(value->value),
                is_ticked(form, name, value->value) ? " checked" : "",
                fc_page_value_text(page, field, value));
    if (value->count > 0)
        fc_page_put(page, "<span class=\"number muted\">%s</span>",
                    fc_page_number(page, value->count));
    fc_page_put(page, "</label></li>\n");
}

/* Ticked values that the result does not count come first, so that they can be unticked. */
static void put_uncounted(struct form *form, enum fc_query_field field,
                          const struct fc_query_facet *counts)
{
    const char *name = fc_query_field_name(field);
    const struct fc_span any_member_state = fc_span_str("EU");
    struct fc_span value;
    if ((field == FC_QUERY_COUNTRY || field == FC_QUERY_HOSTING) && counts->value_count > 1 &&
        !is_counted(counts, any_member_state) && !is_ticked(form, name, any_member_state))
        put_checkbox(form, field, &(struct fc_query_value){.value = any_member_state});
    for (size_t i = 0; fc_search_parameter_at(&form->values, name, i, &value); i++)
        if (value.len > 0 && !is_counted(counts, value))
            put_checkbox(form, field, &(struct fc_query_value){.value = value});
}

/* Appends the most frequent and the ticked values, and folds the others away. A value without a
 * name is shown only if it is ticked. */
static void put_checkboxes(struct form *form, enum fc_query_field field)
{
    struct fc_html_page *page = form->page;
    const char *name = fc_query_field_name(field);
    const char *note = fc_word_of(page->words, "facet.note", fc_span_str(name));
    const struct fc_query_facet counts = counts_of(form, field);
    const struct fc_query_value *folded[FC_QUERY_FACET_VALUES_MAX];
    size_t shown = 0, folded_count = 0;
    const struct fc_page_block list =
        note ? fc_page_block_begin(page, "<p class=\"small muted\">%s</p><ul>\n", note)
             : fc_page_block_begin(page, "<ul>\n");
    note_shown(form, name, SIZE_MAX);
    put_uncounted(form, field, &counts);
    for (const struct fc_query_value *value = counts.values;
         value != counts.values + counts.value_count; value++) {
        const bool ticked = is_ticked(form, name, value->value);
        if (!ticked && !fc_page_value_label(page, field, value))
            continue;
        if (ticked || shown++ < VALUES_SHOWN)
            put_checkbox(form, field, value);
        else
            folded[folded_count++] = value;
    }
    if (folded_count == 1) /* it is not worth a click */
        put_checkbox(form, field, folded[--folded_count]);
    if (!fc_page_block_end(page, list, "</ul>"))
        return;
    if (folded_count > 0)
        fc_page_put(page, "<details class=\"rest\" id=\"rest-%s\"><summary>%s</summary><ul>\n",
                    name, fc_page_counted(page, "facet.more", folded_count, nullptr));
    for (size_t i = 0; i < folded_count; i++)
        put_checkbox(form, field, folded[i]);
    if (folded_count > 0)
        fc_page_put(page, "</ul>");
    if (counts.others > 0)
        fc_page_put(page, "<p class=\"small muted\">%s</p>",
                    fc_page_counted(page, "facet.others", counts.others, nullptr));
    if (folded_count > 0)
        fc_page_put(page, "</details>");
}

static bool can_narrow(const struct form *form, enum fc_query_field field)
{
    const struct fc_query_facet counts = counts_of(form, field);
    if (value_of(form, fc_query_field_name(field)).len > 0)
        return true;
    /* Another facet answers the same question more strictly. */
    if (field == FC_QUERY_LABEL || field == FC_QUERY_HOSTING || field == FC_QUERY_JURISDICTION)
        return false;
    return counts.value_count > 1 ||
           (counts.value_count == 1 && counts.values[0].count < form->result->total);
}

/* Each level of proof is a facet of its own. The strictest that has values is open. Returns whether
 * any certificate is attested. */
static bool put_certificates(struct form *form)
{
    struct fc_html_page *page = form->page;
    const size_t start = page->main.len;
    bool has_attested = false, has_ticks = false;
    for (const char *const *name = certificate_facets; *name; name++)
        has_ticks |= value_of(form, *name).len > 0;
    for (const char *const *name = certificate_facets; *name; name++) {
        enum fc_query_field field;
        if (fc_query_field_find(fc_span_str(*name), &field) != FC_OK)
            continue;
        const bool is_open = has_ticks ? value_of(form, *name).len > 0 : page->main.len == start;
        const struct fc_page_block level = fc_page_block_begin(
            page, "<details class=\"level\" id=\"level-%s\"%s><summary>%s</summary>", *name,
            is_open ? " open" : "", fc_page_word(page, "facet.name", *name));
        put_checkboxes(form, field);
        has_attested |= fc_page_block_end(page, level, "</details>") && field != FC_QUERY_CERTIFIED;
    }
    return has_attested;
}

/* -- typed filters ----------------------------------------------------------------------------- */

/* Whether the search is invalid because of this field. */
static bool is_faulty(const struct form *form, const char *name)
{
    return strstr(form->search->fault, fc_page_format(form->page, "\"%s\"", name)) != nullptr;
}

/* Appends a field with its label. The field's tag stays open for further attributes. */
static void begin_field_with(struct form *form, const char *name, const char *label,
                             struct fc_span value)
{
    note_shown(form, name, 1);
    form->has_fault |= is_faulty(form, name);
    fc_page_put(form->page,
                "<label>%s<input class=\"field\" type=\"text\" autocomplete=\"off\" id=\"f-%s\" "
                "name=\"%s\" value=\"%.*s\" aria-invalid=\"%s\"",
                label, name, name, FC_SPAN_ARGS(value), is_faulty(form, name) ? "true" : "false");
}

static void begin_field(struct form *form, const char *name, const char *label)
{
    begin_field_with(form, name, label, value_of(form, name));
}

/* On a phone, the message beside the results is out of sight. */
static void end_fields(struct form *form, const char *group)
{
    if (form->has_fault)
        fc_page_put(form->page, "<p class=\"small fault\" lang=\"en\">%s</p>", form->search->fault);
    form->has_fault = false;
    fc_page_put(form->page,
                "<button class=\"button small\" id=\"apply-%s\">{filter.apply}</button></div>",
                group);
}

static bool has_any(const struct form *form, const char *const *names)
{
    for (; *names; names++)
        if (value_of(form, *names).len > 0)
            return true;
    return false;
}

/* Whether a facet has a value that begins like this, and there is more than one match to narrow. */
static bool has_values(const struct form *form, enum fc_query_field field, const char *start)
{
    const struct fc_query_facet counts = counts_of(form, field);
    for (uint32_t i = 0; i < counts.value_count; i++)
        if (fc_span_has_at(counts.values[i].value, 0, start))
            return form->result->total > 1;
    return false;
}

static void put_place_field(struct form *form)
{
    if (value_of(form, "place_name").len == 0 && !has_values(form, FC_QUERY_PLACE, ""))
        return;
    fc_page_put(form->page, "<div class=\"typed\">");
    begin_field(form, "place_name", "");
    fc_page_put(form->page,
                " aria-label=\"{filter.place}\" placeholder=\"{filter.place}\"></label>");
    end_fields(form, "place");
}

/* An amount gets the currency in which it was read, so that choosing another does not change it. */
static struct fc_span budget_of(const struct form *form)
{
    const struct fc_span budget = value_of(form, "monthly_max");
    if (!form->result || budget.len == 0 || !fc_span_is_made_of(budget, "0123456789.,"))
        return budget;
    return fc_span_str(
        fc_page_format(form->page, "%.*s %s", FC_SPAN_ARGS(budget), form->page->currency));
}

static void put_cost_fields(struct form *form)
{
    static const char *const names[] = {"monthly_max", "min-term", nullptr};
    struct fc_html_page *page = form->page;
    /* A link may bring another range of terms, which the box then keeps. */
    const struct fc_span term = value_of(form, "min-term");
    if (!has_any(form, names) && !has_values(form, FC_QUERY_PRICE, "paid"))
        return;
    fc_page_put(page, "<div class=\"typed\">");
    begin_field_with(form, "monthly_max", fc_word(page->words, "filter.monthly_max"),
                     budget_of(form));
    note_shown(form, "min-term", 1);
    /* An amount without a currency is in the one that the reader has chosen. */
    fc_page_put(
        page,
        " placeholder=\"50 %s\" aria-describedby=\"cost-note\"></label><label class=\"tick\">"
        "<input type=\"checkbox\" id=\"f-min-term\" name=\"min-term\" value=\"%.*s\"%s> "
        "{filter.no_term}</label><p id=\"cost-note\" class=\"small "
        "muted\">{filter.monthly_note}</p>",
        form->search->is_currency_chosen ? page->currency : "EUR",
        FC_SPAN_ARGS(term.len > 0 ? term : fc_span_str("<=1")), term.len > 0 ? " checked" : "");
    end_fields(form, "price");
}

static void put_date_fields(struct form *form)
{
    static const char *const ends[] = {"modified_from", "modified_to", "issued_from", "issued_to",
                                       "time_from",     "time_to",     nullptr};
    static const char *const labels[] = {"field.modified", "field.published", "field.period"};
    struct fc_html_page *page = form->page;
    if (!has_any(form, ends) && !has_values(form, FC_QUERY_KIND, "data"))
        return;
    for (size_t i = 0; ends[i]; i++) {
        const bool is_start = i % 2 == 0;
        if (is_start)
            fc_page_put(page, "<fieldset class=\"typed dates\"><legend>%s</legend>",
                        fc_word(page->words, labels[i / 2]));
        begin_field(form, ends[i], fc_word(page->words, is_start ? "filter.from" : "filter.to"));
        fc_page_put(page,
                    " placeholder=\"2024-05-31\" pattern=\"%s\" title=\"{filter.date_hint}\" "
                    "aria-describedby=\"date-hint\"></label>",
                    "\\s*\\d{4}(-(0[1-9]|1[0-2])(-(0[1-9]|[12]\\d|3[01]))?)?\\s*");
        if (!is_start)
            fc_page_put(page, "</fieldset>");
    }
    fc_page_put(
        page,
        "<div class=\"typed\"><p id=\"date-hint\" class=\"small muted\">{filter.date_hint}</p>");
    end_fields(form, "date");
}

/* Appends a field for the end of the range that buyers ask for, if the results state the quantity.
 */
static void put_quantity_field(struct form *form, enum fc_attribute attribute)
{
    struct fc_html_page *page = form->page;
    const struct fc_attribute_definition *definition = &fc_attributes[attribute];
    const char *name = fc_page_format(page, "%s_%s", definition->name,
                                      definition->lower_is_better ? "max" : "min");
    const char *label = fc_page_word(page, "field", definition->name);
    const char *unit = fc_attribute_unit_symbol(attribute);
    if (value_of(form, name).len == 0 &&
        counts_of(form, fc_attribute_field(attribute)).value_count == 0)
        return;
    begin_field(form, name, unit[0] ? fc_page_format(page, "%s (%s)", label, unit) : label);
    fc_page_put(page, " inputmode=\"decimal\" placeholder=\"%s\"></label>",
                definition->lower_is_better ? "≤" : fc_word(page->words, "filter.at_least"));
}

static void put_size_fields(struct form *form)
{
    static const char *const site[] = {"near", "near_km", nullptr};
    struct fc_html_page *page = form->page;
    const struct fc_page_block fields = fc_page_block_begin(page, "<div class=\"typed sizes\">");
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++)
        if (fc_attributes[i].type == FC_ATTRIBUTE_QUANTITY)
            put_quantity_field(form, (enum fc_attribute)i);
    if (fc_page_block_is_empty(page, fields) && !has_any(form, site) &&
        !has_values(form, FC_QUERY_HOSTING, "")) {
        (void)fc_page_block_end(page, fields, "");
        return;
    }
    begin_field(form, "near", fc_word(page->words, "filter.near"));
    fc_page_put(page, "></label>");
    begin_field(form, "near_km", fc_word(page->words, "filter.radius"));
    fc_page_put(page, " inputmode=\"numeric\" placeholder=\"50\"></label>");
    end_fields(form, "size");
}

/* -- groups ------------------------------------------------------------------------------------ */

/* Returns whether the group is open even if none of its fields has a value. */
static bool put_fields(struct form *form, const char *name)
{
    static const char *const usually_open[] = {"kind", "theme", "format", nullptr};
    enum fc_query_field field;
    if (strcmp(name, "certificates") == 0)
        return put_certificates(form);
    if (strcmp(name, "size") == 0) {
        put_size_fields(form);
        return form->search->is_table;
    }
    if (strcmp(name, "date") == 0) {
        put_date_fields(form);
    } else if (fc_query_field_find(fc_span_str(name), &field) == FC_OK) {
        if (can_narrow(form, field))
            put_checkboxes(form, field);
        if (field == FC_QUERY_PLACE)
            put_place_field(form);
        if (field == FC_QUERY_PRICE)
            put_cost_fields(form);
    }
    return fc_span_is_one_of(fc_span_str(name), usually_open);
}

static const char *group_title(const struct fc_html_page *page, const char *name)
{
    if (strcmp(name, "size") == 0 || strcmp(name, "date") == 0)
        return fc_page_word(page, "filter", name);
    if (fc_attribute_named(fc_span_str(name)) < FC_ATTRIBUTES)
        return fc_page_word(page, "field", name);
    return fc_page_word(page, "facet.name", strcmp(name, "certificates") == 0 ? "label" : name);
}

/* Appends a group to `main` or to `more`, or leaves it out. A group that is in use is never left
 * out, and is open. Returns whether it has put such a group in `more`. */
static bool place_group(struct form *form, const struct fc_filter_group *group, struct fc_buf *more)
{
    struct fc_html_page *page = form->page;
    struct fc_buf *out = &page->main;
    const size_t start = out->len;
    const enum fc_filter_place place = fc_filter_group_place(group, form->result);
    const char *title = group_title(page, group->name);
    form->is_used = false;
    const bool is_open = put_fields(form, group->name) || form->is_used;
    const char *fields = fc_page_copy(page, fc_span_from(fc_buf_span(out), start));
    out->len = start;
    if (!fields[0] || (place == FC_FILTER_LEFT_OUT && !form->is_used))
        return false;
    if (place != FC_FILTER_MAIN)
        out = more;
    fc_markup(out, nullptr,
              "<details class=\"facet\" id=\"group-%s\" data-facet=\"%s\"%s><summary>%s</summary>"
              "<fieldset aria-label=\"%s\">",
              group->name, group->name, is_open ? " open" : "", title, title);
    fc_buf_text(out, fields);
    fc_markup(out, nullptr, "</fieldset></details>\n");
    return form->is_used && out == more;
}

static void put_groups(struct form *form)
{
    struct fc_html_page *page = form->page;
    struct fc_filter_group group;
    struct fc_buf more = {};
    bool is_more_used = false;
    for (size_t i = 0; fc_filter_group_at(i, &group); i++)
        is_more_used |= place_group(form, &group, &more);
    if (more.len > 0) {
        fc_page_put(page,
                    "<details class=\"facet more-filters\" id=\"group-more\" data-facet=\"more\"%s>"
                    "<summary>{filter.more}</summary><div>\n",
                    is_more_used ? " open" : "");
        fc_buf_put(&page->main, fc_buf_span(&more));
        fc_page_put(page, "</div></details>\n");
    }
    page->main.failed |= more.failed;
    fc_buf_finish(&more);
}

/* -- the form ---------------------------------------------------------------------------------- */

static void put_hidden(struct form *form, const char *name, size_t first)
{
    struct fc_span value;
    for (size_t i = first;
         first != SIZE_MAX && fc_search_parameter_at(&form->values, name, i, &value); i++)
        if (value.len > 0)
            fc_page_put(form->page, "<input type=\"hidden\" name=\"%s\" value=\"%.*s\">", name,
                        FC_SPAN_ARGS(value));
}

static bool has_filter(const struct fc_page_search *search)
{
    return search->reading && fc_search_parts_find(&search->reading->parts, FC_SEARCH_FILTER);
}

void fc_page_filter_form(const struct fc_page_search *search)
{
    /* The currency has a control of its own, and another search shows its matches again, and not
     * those that state nothing. */
    const struct fc_search_change fields = {.removed_kinds = 1U << FC_SEARCH_CURRENCY |
                                                             1U << FC_SEARCH_UNSTATED};
    const struct fc_search_change cleared = {
        .removed_kinds = ~(1U << FC_SEARCH_WORDS | 1U << FC_SEARCH_CURRENCY)};
    struct fc_html_page *page = search->page;
    struct form form = {.search = search, .page = page, .result = search->result};
    if (search->reading)
        fc_search_parameters_add(&form.values, fc_span_str(fc_page_search_changed(search, fields)));
    else
        fc_search_parameters_add(&form.values, fc_http_query_string(page->call));
    fc_page_put(page,
                "<details class=\"narrow\" id=\"narrow\"%s><summary>{search.narrow}</summary>"
                "<form id=\"filters\" class=\"facets\" aria-label=\"{search.narrow}\" "
                "action=\"%s/search\" data-swap>\n",
                search->reading ? "" : " open", page->root);
    put_hidden(&form, "q", 0);
    put_hidden(&form, "interpret", 0);
    put_hidden(&form, "without", 0);
    put_groups(&form);
    for (size_t i = 0; filter_names[i]; i++)
        put_hidden(&form, filter_names[i], form.shown[i]);
    fc_page_put(page, "<button class=\"button main without-script\">{filter.apply}</button>");
    if (has_filter(search)) {
        fc_page_put(page, "<a class=\"button\"");
        fc_page_search_link(page, fc_page_search_changed(search, cleared));
        fc_page_put(page, ">{search.clear}</a>");
    }
    fc_page_put(page, "</form></details>\n");
    fc_search_parameters_finish(&form.values);
}
