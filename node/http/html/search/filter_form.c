/* The filters of the server-rendered search page, as a form of their own. Most filters are
 * facets. A facet is a property, such as the licence, whose values the search counts among its
 * hits. Each value becomes a checkbox, which submits its code (`value`) and shows its name and
 * count. */
#include "node/http/html/internal.h"
#include "node/http/html/search/column_choice.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "node/control/i18n/search_layout.h"
#include "node/control/rows/value_names.h"
#include "node/control/search/filters.h"
#include "node/http/html/search/chips.h"
#include "node/http/html/search/filter_groups.h"
#include "store/search/parse/filter_syntax.h"

/* Returns a parameter of the search, or an empty span if it is absent. */
static struct fc_span query_value(const struct fc_html_page *page, const char *name)
{
    struct fc_span value;
    return fc_search_parameter_at(page->fields, name, 0, &value) ? value : fc_span_str("");
}

/* Whether `name` has a host name before its first slash, as in "example.org/terms". There is no
 * scheme to test for, because the index stores URLs without one. */
static bool looks_like_url(struct fc_span name)
{
    const uint8_t *slash = memchr(name.data, '/', name.len);
    size_t len = slash ? (size_t)(slash - name.data) : 0;
    return memchr(name.data, '.', len) && !memchr(name.data, ' ', len);
}

/* Returns the label of a facet's value: its translation if there is one, and otherwise its name in
 * the index. The label is empty for a code or URL that has no name. */
static struct fc_span label_of(const struct fc_html_page *page, enum fc_facet facet,
                               const struct fc_query_value *value)
{
    char key[48];
    if (facet == FC_FACET_RESTRICTED) {
        bool yes = fc_span_eq(value->value, fc_span_str("yes"));
        return fc_span_str(fc_word(page->words, yes ? "access.RESTRICTED" : "access.PUBLIC"));
    }
    /* The values of a set facet, such as "hosting-only", are countries. */
    if (facet == FC_FACET_PLACE || fc_facets[facet].form == FC_FACET_AS_SET)
        return fc_value_place_name(page->words, value->name);

    /* The key of a value's translation is "<facet>.<value>". Two facets use the messages of
     * verdicts and of entry states instead. */
    const char *prefix = fc_facet_name(facet);
    if (facet == FC_FACET_CONFORMS)
        prefix = "verdict";
    else if (facet == FC_FACET_LIFECYCLE)
        prefix = "state";
    (void)snprintf(key, sizeof key, "%s.%.*s", prefix, FC_SPAN_ARGS(value->value));
    /* Only a facet whose definition lists `values` has messages for them. */
    const char *message =
        fc_filter_syntaxes[fc_facet_field(facet)].values ? fc_word(page->words, key) : nullptr;
    if (facet == FC_FACET_LICENSE && fc_span_eq(value->name, fc_span_str("Public domain")))
        message = fc_word(page->words, "license.public-domain");
    if (message)
        return fc_span_str(message);
    if (facet == FC_FACET_LICENSE && looks_like_url(value->name))
        return fc_span_str("");
    return value->name;
}

static void put_checkbox(struct fc_html_page *page, enum fc_facet facet,
                         const struct fc_query_value *value, bool ticked)
{
    char count[24] = "";
    struct fc_span label = label_of(page, facet, value);
    if (value->count > 0)
        snprintf(count, sizeof count, "%" PRIu64, value->count);
    fc_markup(&page->main, nullptr,
              "<li><label><input type=\"checkbox\" name=\"%s\" value=\"%.*s\"%s> <bdi "
              "class=\"name\">%.*s</bdi> <span class=\"number muted\">%s</span></label></li>\n",
              fc_facet_name(facet), FC_SPAN_ARGS(value->value), ticked ? " checked" : "",
              FC_SPAN_ARGS(label.len ? label : value->name), count);
}

static bool is_ticked(const struct fc_html_page *page, enum fc_facet facet, struct fc_span value)
{
    struct fc_span other;
    for (size_t i = 0; fc_search_parameter_at(page->fields, fc_facet_name(facet), i, &other); i++)
        if (fc_span_eq(value, other))
            return true;
    return false;
}

static bool is_listed(const struct fc_query_facet *counts, struct fc_span value)
{
    for (uint32_t i = 0; i < counts->value_count; i++)
        if (fc_span_eq(counts->values[i].value, value))
            return true;
    return false;
}

/* Appends a facet's checkboxes. Values that the request selects but the result does not list come
 * first, so that the user can still untick them. A listed value without a label is shown only if it
 * is ticked. */
static void put_checkboxes(struct fc_html_page *page, const struct fc_query_facet *counts)
{
    struct fc_span value;
    fc_markup(&page->main, nullptr, "<ul>\n");
    for (size_t i = 0;
         fc_search_parameter_at(page->fields, fc_facet_name(counts->facet), i, &value); i++)
        if (value.len > 0 && !is_listed(counts, value))
            put_checkbox(page, counts->facet,
                         &(struct fc_query_value){.value = value, .name = value}, true);
    for (uint32_t i = 0; i < counts->value_count; i++) {
        const struct fc_query_value *counted = &counts->values[i];
        bool ticked = is_ticked(page, counts->facet, counted->value);
        if (ticked || label_of(page, counts->facet, counted).len > 0)
            put_checkbox(page, counts->facet, counted, ticked);
    }
    fc_markup(&page->main, nullptr, "</ul>");
}

static void put_cost_fields(struct fc_html_page *page)
{
    /* A link may bring another range of terms, which the box then keeps. */
    const struct fc_span term = query_value(page, "min-term");
    /* An amount without a currency is in the one that the reader has chosen. */
    const char *hint = fc_word(page->words, "filter.monthly_hint");
    if (page->currency && !page->feed_currency && strcmp(page->currency, "EUR") != 0)
        hint = "";
    fc_markup(&page->main, page->words,
              "<div class=\"typed\"><label>{filter.monthly_max} <input class=\"field\" "
              "name=\"monthly_max\" value=\"%.*s\" aria-describedby=\"price-note\"></label>"
              "<label><input type=\"checkbox\" name=\"min-term\" value=\"%.*s\"%s> "
              "{filter.no_term}</label><p id=\"price-note\" class=\"small muted\">"
              "%s {filter.monthly_note}</p></div>",
              FC_SPAN_ARGS(query_value(page, "monthly_max")),
              FC_SPAN_ARGS(term.len > 0 ? term : fc_span_str("<=1")),
              term.len > 0 ? " checked" : "", hint);
}

/* Appends a facet's checkboxes. A facet without values is left out, except for the place, which
 * also has a text field. */
static void put_facet(struct fc_html_page *page, const struct fc_query_result *result,
                      enum fc_facet facet)
{
    const struct fc_query_facet counts = fc_filter_group_counts(result, facet);
    char key[48];
    bool has_values = counts.value_count > 0 || query_value(page, fc_facet_name(facet)).len > 0;
    const bool has_cost_filter =
        facet == FC_FACET_PRICE &&
        (query_value(page, "monthly_max").len > 0 || query_value(page, "min-term").len > 0);
    if (!has_values && !has_cost_filter && facet != FC_FACET_PLACE)
        return;

    snprintf(key, sizeof key, "facet.name.%s", fc_facet_name(facet));
    fc_markup(&page->main, nullptr, "<fieldset><legend>%s</legend>", fc_word(page->words, key));
    (void)snprintf(key, sizeof key, "facet.note.%s", fc_facet_name(facet));
    if (fc_word(page->words, key))
        fc_markup(&page->main, nullptr, "<p class=\"small muted\">%s</p>",
                  fc_word(page->words, key));
    if (has_values)
        put_checkboxes(page, &counts);

    if (facet == FC_FACET_PRICE)
        put_cost_fields(page);
    if (facet == FC_FACET_PLACE) {
        fc_markup(&page->main, page->words,
                  "<div class=\"typed\"><input class=\"field\" name=\"place_name\" value=\"%.*s\" "
                  "aria-label=\"{filter.place}\" placeholder=\"{filter.place}\"></div>",
                  FC_SPAN_ARGS(query_value(page, "place_name")));
    }
    fc_markup(&page->main, nullptr, "</fieldset>\n");
}

static void put_text_field(struct fc_html_page *page, const char *name, const char *label_key,
                           const char *unit, const char *placeholder)
{
    fc_markup(&page->main, nullptr,
              "<label>%s%s%s%s <input class=\"field\" name=\"%s\" value=\"%.*s\" "
              "placeholder=\"%s\"></label> ",
              fc_word(page->words, label_key), unit[0] ? " (" : "", unit, unit[0] ? ")" : "", name,
              FC_SPAN_ARGS(query_value(page, name)), placeholder);
}

enum { PARAMETER_BYTES = 48 };

/* Writes the parameter of an attribute's field: a code, or the end of a range that buyers ask for.
 */
static const char *parameter_of(enum fc_attribute attribute, char out[PARAMETER_BYTES])
{
    const struct fc_attribute_definition *definition = &fc_attributes[attribute];
    const char *bound = definition->lower_is_better ? "_max" : "_min";
    (void)snprintf(out, PARAMETER_BYTES, "%s%s", definition->name,
                   definition->type == FC_ATTRIBUTE_QUANTITY ? bound : "");
    return out;
}

/* Appends a field for each attribute that the results state, and those of `near`. */
static void put_size_fields(struct fc_html_page *page, const struct fc_query_result *result)
{
    fc_markup(&page->main, page->words,
              "<fieldset><legend>{filter.size}</legend><div class=\"typed sizes\">");
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        const struct fc_attribute_definition *attribute = &fc_attributes[i];
        const bool is_stated = result && result->attributes[i].value_count > 0;
        char name[PARAMETER_BYTES], key[PARAMETER_BYTES], example[FC_ATTRIBUTE_CODE_BYTES] = "";
        const char *hint =
            attribute->lower_is_better ? "≤" : fc_word(page->words, "filter.at_least");
        if (query_value(page, parameter_of((enum fc_attribute)i, name)).len == 0 && !is_stated)
            continue;
        if (is_stated)
            (void)snprintf(example, sizeof example, "%.*s",
                           FC_SPAN_ARGS(result->attributes[i].values[0].value));
        (void)snprintf(key, sizeof key, "field.%s", attribute->name);
        put_text_field(page, name, key, fc_attribute_unit_symbol((enum fc_attribute)i),
                       attribute->type == FC_ATTRIBUTE_QUANTITY ? hint : example);
    }
    put_text_field(page, "near", "filter.near", "", "");
    put_text_field(page, "near_km", "filter.radius", "", "50");
    fc_markup(&page->main, nullptr, "</div></fieldset>\n");
}

static void put_date_range(struct fc_html_page *page, const char *title_key, const char *from_name,
                           const char *to_name)
{
    fc_markup(&page->main, page->words,
              "<fieldset><legend>%s</legend><div class=\"typed\">"
              "<label>{filter.from} <input class=\"field\" name=\"%s\" value=\"%.*s\"></label> "
              "<label>{filter.to} <input class=\"field\" name=\"%s\" value=\"%.*s\"></label>"
              "<p class=\"small muted\">{filter.date_hint}</p></div></fieldset>\n",
              fc_word(page->words, title_key), from_name,
              FC_SPAN_ARGS(query_value(page, from_name)), to_name,
              FC_SPAN_ARGS(query_value(page, to_name)));
}

static void put_order(struct fc_html_page *page, struct fc_span value, struct fc_span name,
                      bool is_selected)
{
    struct fc_buf label = {};
    fc_search_label_order(page->words, name, &label);
    fc_markup(&page->main, nullptr, "<option value=\"%.*s\"%s>%.*s</option>", FC_SPAN_ARGS(value),
              is_selected ? " selected" : "", FC_SPAN_ARGS(label));
    page->main.failed |= label.failed;
    fc_buf_finish(&label);
}

static void put_sort(struct fc_html_page *page)
{
    static const char *const offered[] = {"best", "modified", "newest", "oldest",
                                          "name", "monthly",  nullptr};
    const struct fc_search_part *part = nullptr;
    struct fc_span order = fc_span_str("best");
    if (page->reading)
        part = fc_search_parts_find(&page->reading->parts, FC_SEARCH_ORDER);
    if (part)
        order = fc_span_from(fc_buf_span(&part->query), strlen("sort:"));
    fc_markup(&page->main, page->words,
              "<fieldset><legend>{search.sort}</legend><div class=\"typed\">"
              "<select class=\"field\" name=\"sort\" aria-label=\"{search.sort}\">");
    for (size_t i = 0; offered[i]; i++) {
        const struct fc_span name = fc_span_str(offered[i]);
        const bool is_selected = fc_span_eq(name, order);
        /* An order that nobody has chosen goes on following the filters. */
        if (is_selected && (!part || part->is_implied))
            put_order(page, fc_span_str(""), name, true);
        else
            put_order(page, name, name, is_selected);
    }
    if (!fc_span_is_one_of(order, offered)) /* only links and queries ask for the others */
        put_order(page, order, order, true);
    fc_markup(&page->main, nullptr, "</select></div></fieldset>\n");
}

/* Carries over the filters that have no visible field. Returns whether the request has any
 * filter. */
static bool put_hidden_fields(struct fc_html_page *page)
{
    static const char *const names[] = {FC_SEARCH_FILTER_NAMES};
    /* The filters that have a visible field. Each name has a space on both sides, so that strstr
     * can match whole names. */
    static const char with_field[] =
        " open license format place place_name modified_from modified_to "
        "time_from time_to conforms restricted category certified "
        "hosting-only jurisdiction-only exit lifecycle price monthly_max min-term "
        "attested attested-strict provider-attested near near_km ";
    bool has_filter = false;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        char padded_name[32], parameter[PARAMETER_BYTES];
        struct fc_span value;
        bool has_field = false;
        for (unsigned k = 0; k < FC_ATTRIBUTES; k++)
            has_field |= strcmp(names[i], parameter_of((enum fc_attribute)k, parameter)) == 0;
        for (size_t k = 0; fc_search_parameter_at(page->fields, names[i], k, &value); k++) {
            snprintf(padded_name, sizeof padded_name, " %s ", names[i]);
            has_filter = has_filter || (value.len > 0 && strcmp(names[i], "currency") != 0);
            if (value.len > 0 && !strstr(with_field, padded_name) && (!has_field || k > 0)) {
                fc_markup(&page->main, nullptr,
                          "<input type=\"hidden\" name=\"%s\" value=\"%.*s\">", names[i],
                          FC_SPAN_ARGS(value));
            }
        }
    }
    return has_filter;
}

static const char *const certificate_facets[] = {FC_CERTIFICATE_FACETS, nullptr};

/* Returns false if the form has no checkboxes for a facet of this name. */
static bool find_facet(const char *name, enum fc_facet *out)
{
    for (unsigned i = 0; i < FC_FACETS; i++) {
        *out = (enum fc_facet)i;
        if (FC_FORM_FACETS >> i & 1 && strcmp(name, fc_facet_name(*out)) == 0)
            return true;
    }
    return false;
}

/* Appends one group with a folded list for each level of proof. The first list is open. */
static void put_certificates(struct fc_html_page *page, const struct fc_query_result *result)
{
    size_t listed = 0;
    for (const char *const *name = certificate_facets; *name; name++) {
        enum fc_facet facet;
        char title[48], note[48];
        if (!find_facet(*name, &facet))
            continue;
        const struct fc_query_facet counts = fc_filter_group_counts(result, facet);
        const bool is_used = query_value(page, *name).len > 0;
        if (counts.value_count == 0 && !is_used)
            continue;
        if (listed == 0)
            fc_markup(&page->main, page->words, "<fieldset><legend>{facet.name.label}</legend>");
        (void)snprintf(title, sizeof title, "facet.name.%s", *name);
        (void)snprintf(note, sizeof note, "facet.note.%s", *name);
        fc_markup(&page->main, nullptr,
                  "<details class=\"level\"%s><summary>%s</summary><p class=\"small muted\">%s</p>",
                  listed == 0 || is_used ? " open" : "", fc_word(page->words, title),
                  fc_word(page->words, note));
        put_checkboxes(page, &counts);
        fc_markup(&page->main, nullptr, "</details>");
        listed++;
    }
    if (listed > 0)
        fc_markup(&page->main, nullptr, "</fieldset>\n");
}

/* Appends the group's fields, if this form has any for it. */
static void put_group(struct fc_html_page *page, const struct fc_query_result *result,
                      const char *name)
{
    enum fc_facet facet;
    if (strcmp(name, "size") == 0) {
        put_size_fields(page, result);
    } else if (strcmp(name, "date") == 0) {
        put_date_range(page, "field.modified", "modified_from", "modified_to");
        put_date_range(page, "field.period", "time_from", "time_to");
    } else if (strcmp(name, "certificates") == 0) {
        put_certificates(page, result);
    } else if (find_facet(name, &facet)) {
        put_facet(page, result, facet);
    }
}

static bool has_any(const struct fc_html_page *page, const char *const *parameters)
{
    for (; *parameters; parameters++)
        if (query_value(page, *parameters).len > 0)
            return true;
    return false;
}

/* Whether one of the group's fields has a value. */
static bool is_group_used(const struct fc_html_page *page, const char *name)
{
    static const char *const date[] = {"modified_from", "modified_to", "time_from", "time_to",
                                       nullptr};
    static const char *const place[] = {"place", "place_name", nullptr};
    static const char *const site[] = {"near", "near_km", nullptr};
    enum fc_facet facet;
    if (strcmp(name, "date") == 0)
        return has_any(page, date);
    if (strcmp(name, "place") == 0)
        return has_any(page, place);
    if (strcmp(name, "size") != 0)
        return find_facet(name, &facet) && query_value(page, name).len > 0;
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        char parameter[PARAMETER_BYTES];
        if (query_value(page, parameter_of((enum fc_attribute)i, parameter)).len > 0)
            return true;
    }
    return has_any(page, site);
}

/* A group that is in use is always in sight, since the form would otherwise lose or hide its value.
 */
static void put_groups(struct fc_html_page *page, const struct fc_query_result *result,
                       enum fc_filter_place wanted)
{
    for (size_t i = 0; fc_filter_group_at(i); i++) {
        const struct fc_filter_group *group = fc_filter_group_at(i);
        enum fc_filter_place place = FC_FILTER_MAIN;
        if (!is_group_used(page, group->name))
            place = fc_filter_group_place(group, result);
        if (place == wanted)
            put_group(page, result, group->name);
    }
}

static void put_more_filters(struct fc_html_page *page, const struct fc_query_result *result)
{
    const size_t start = page->main.len;
    fc_markup(&page->main, page->words,
              "<details class=\"more-filters\"><summary>{filter.more}</summary>"
              "<div class=\"facets\">\n");
    const size_t first_group = page->main.len;
    put_groups(page, result, FC_FILTER_MORE);
    if (page->main.len == first_group)
        page->main.len = start;
    else
        fc_markup(&page->main, nullptr, "</div></details>");
}

static void put_clearing_link(struct fc_html_page *page)
{
    const struct fc_search_change change = {
        .removed_kinds = ~(1U << FC_SEARCH_WORDS | 1U << FC_SEARCH_CURRENCY)};
    struct fc_buf address = {};
    if (page->reading)
        fc_page_search_query_string(page, change, &address);
    else
        fc_search_query_string_add(&address, "q", query_value(page, "q"));
    fc_markup(&page->main, page->words, " <a href=\"%s/search?%.*s\">{search.clear}</a>",
              page->root, FC_SPAN_ARGS(address));
    page->main.failed |= address.failed;
    fc_buf_finish(&address);
}

/* The form stays closed for what was only typed, so that the results are in sight. */
static bool has_chosen_filter(const struct fc_html_page *page)
{
    if (!page->reading)
        return true;
    const struct fc_search_parts *parts = &page->reading->parts;
    for (size_t i = 0; i < parts->count; i++)
        if (parts->items[i].is_parameter && parts->items[i].kind == FC_SEARCH_FILTER)
            return true;
    return false;
}

void fc_page_filter_form(struct fc_html_page *page, const struct fc_query_result *result)
{
    static const char *const carried[] = {"q", "interpret"};
    struct fc_search_parameters fields = {};
    /* Another search shows its matches again, and not those that state nothing. */
    fc_page_search_parameters(page, 1U << FC_SEARCH_UNSTATED, &fields);
    page->fields = &fields;
    fc_markup(&page->main, nullptr, "<form action=\"%s/search\" class=\"row\">", page->root);
    for (size_t i = 0; i < sizeof carried / sizeof carried[0]; i++)
        if (query_value(page, carried[i]).len > 0)
            fc_markup(&page->main, nullptr, "<input type=\"hidden\" name=\"%s\" value=\"%.*s\">",
                      carried[i], FC_SPAN_ARGS(query_value(page, carried[i])));
    fc_page_columns_hidden_fields(page);
    const bool filtered = put_hidden_fields(page);
    fc_markup(&page->main, page->words,
              "<details class=\"plain-filters\"%s><summary>{search.narrow}</summary>"
              "<div class=\"facets\">\n",
              has_chosen_filter(page) ? " open" : "");

    put_groups(page, result, FC_FILTER_MAIN);
    put_sort(page);
    fc_markup(&page->main, nullptr, "</div>");
    put_more_filters(page, result);

    fc_markup(&page->main, page->words,
              "<p class=\"small muted\">{facet.note.country}</p>"
              "<p><button class=\"button\">{filter.apply}</button>");
    if (filtered)
        put_clearing_link(page);
    fc_markup(&page->main, nullptr, "</p></details></form>\n");
    page->fields = nullptr;
    fc_search_parameters_finish(&fields);
}
