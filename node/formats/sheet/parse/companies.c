/* Parses a company with its countries, such as "Acme Inc. (US)". Every country in brackets counts,
 * also within the name: "Acme Inc. (US) via Acme BV (NL)" is under the law of both. */
#include "node/formats/sheet/service.h"
#include "store/util/ascii.h"
#include "store/util/text/words.h"

static void add_country(const struct fc_sheet_item *item, struct fc_sheet_node *node,
                        const char *text)
{
    struct fc_sheet_model *model = &item->reading->model;
    if (item->field == FC_COL_PARENTS) {
        struct fc_sheet_node *address = fc_sheet_node(model, nullptr, FC_SERVICE_GX "Address");
        fc_sheet_add_statement(model, node, FC_SERVICE_GX "legalAddress",
                               fc_sheet_link_to(address));
        node = address;
    }
    fc_sheet_add_text(model, node, fc_sheet_fields[item->field].country, text);
}

static struct fc_sheet_statement new_company(const struct fc_sheet_item *item, struct fc_span name,
                                             const struct fc_sheet_countries *countries)
{
    struct fc_sheet_model *model = &item->reading->model;
    struct fc_sheet_node *node =
        fc_sheet_node(model, nullptr, fc_sheet_fields[item->field].property.range);
    fc_sheet_add_text(model, node, FC_SERVICE_GX "legalName", fc_sheet_copy_text(model, name));
    for (size_t i = 0; i < countries->count; i++)
        add_country(item, node, countries->codes[i]);
    return fc_sheet_link_to(node);
}

/* Returns what follows a name's first comma that is neither in brackets nor before a legal form.
 * It may be another company, as in "Acme, Globex". */
static struct fc_span further_name(struct fc_span name)
{
    bool is_in_brackets = false;
    for (size_t at = 0; at < name.len; at++) {
        if (strchr("()[]", name.data[at]))
            is_in_brackets = name.data[at] == '(' || name.data[at] == '[';
        if (name.data[at] != ',' || is_in_brackets)
            continue;
        const struct fc_span further = fc_ascii_trim(fc_span_from(name, at + 1));
        struct fc_span rest = further, next = fc_span_take(&rest, ',');
        if (!fc_sheet_is_legal_form(fc_span_take(&next, '(')))
            return further;
    }
    return fc_span_str("");
}

struct company {
    struct fc_span name, remainder;
    struct fc_sheet_countries countries;
};

/* Adds a country that a name abbreviates, as in "Acme USA via Acme BV (NL)". */
static void add_abbreviations(struct fc_sheet_countries *countries, struct fc_span name)
{
    static const char *const abbreviations[] = {"US", "USA", "UK", nullptr};
    struct fc_word_reader reader = fc_word_reader(name);
    struct fc_word word;
    while (fc_word_next(&reader, &word)) {
        const struct fc_span typed = fc_span(name.data + word.at, word.end - word.at);
        if (fc_span_is_one_of(typed, abbreviations))
            (void)fc_sheet_add_countries(countries, typed);
    }
}

static struct company read_company(const char *item)
{
    const struct fc_span text = fc_span_str(item);
    const struct fc_sheet_company parts = fc_sheet_split_company(text);
    struct company company = {.name = parts.name};
    struct fc_span rest = parts.name, inside;
    bool ends_with_countries = false;
    while (fc_sheet_next_brackets(&rest, &inside)) {
        ends_with_countries = fc_sheet_add_countries(&company.countries, inside);
        if (!ends_with_countries && company.remainder.len == 0)
            company.remainder = inside; /* it may name a place: "Acme (Delaware) via B (NL)" */
    }
    if (parts.countries.len > 0)
        (void)fc_sheet_add_countries(&company.countries, parts.countries);
    else if (ends_with_countries && rest.len > 0)
        company.remainder = fc_ascii_strip(rest);
    else if (company.countries.count == 0 || company.remainder.len == 0)
        company.remainder = text;
    if (company.remainder.len == 0)
        company.remainder = further_name(parts.name);
    if (company.remainder.len == 0)
        add_abbreviations(&company.countries, parts.name);
    return company;
}

bool fc_sheet_parse_company(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                            struct fc_span *remainder)
{
    const struct company company = read_company(item->text);
    *remainder = company.remainder;
    if (remainder->len == 0)
        *value = new_company(item, company.name, &company.countries);
    return true;
}

/* The countries that were read stay, so that a search for them finds the offer. The whole text is
 * then one more country, which is unknown. */
bool fc_sheet_company_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    const struct company company = read_company(item->text);
    *value = new_company(item, fc_span_str(item->text), &company.countries);
    if (company.countries.count > 0)
        add_country(item, value->node, item->text);
    return true;
}

bool fc_sheet_is_same_company(const char *a, const char *b)
{
    /* Most pairs differ in their names, which is quicker to see. */
    const char *brackets = strrchr(a, '(');
    if (!brackets || strlen(a) != strlen(b) || strncmp(a, b, (size_t)(brackets - a)) != 0)
        return false;
    const struct company left = read_company(a), right = read_company(b);
    bool is_same = left.remainder.len + right.remainder.len == 0 &&
                   fc_span_eq(left.name, right.name) &&
                   left.countries.count == right.countries.count;
    for (size_t i = 0; is_same && i < left.countries.count; i++)
        is_same = fc_sheet_has_country(&right.countries, left.countries.codes[i]);
    return is_same;
}

bool fc_sheet_company_is_misread(const struct fc_sheet_statement *value, const char *shown)
{
    struct fc_sheet_countries stated = {};
    if (strcmp(fc_sheet_text_of(value), shown) == 0)
        return false; /* it is text already */
    const struct company company = read_company(shown);
    (void)fc_sheet_add_countries(&stated, fc_sheet_split_company(fc_span_str(shown)).countries);
    return company.remainder.len > 0 || company.countries.count > stated.count;
}
