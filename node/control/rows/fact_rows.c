/* The table that defines all fact rows and their order, and the functions that fill the simple
 * ones. The complex ones are in the *_rows.c files. */
#include "node/control/rows/fact_rows.h"

#include <math.h>
#include <stddef.h>
#include <string.h>

#include "node/control/i18n/locale.h"
#include "node/control/render/dataset_files.h"
#include "node/control/rows/builder.h"
#include "node/control/rows/value_names.h"
#include "store/util/append.h"
#include "store/util/url.h"

static bool is_dataset(const struct fc_description *description)
{
    return description->kind && strcmp(description->kind, "dataset") == 0;
}

/* Returns the user interface text `key` in the reader's language. */
static const char *message(const struct fc_row_builder *builder, const char *key)
{
    return fc_word(builder->reader->words, key);
}

/* Whether the row already has this text. Only its first items are searched, so that a long list
 * takes linear time. */
static bool is_listed(const struct fc_row_builder *builder, const char *text)
{
    enum { SEARCHED_MAX = 64 };
    const struct fc_row_item *items = (const struct fc_row_item *)(const void *)builder->items.data;
    for (size_t i = 0; i < builder->items.len / sizeof *items && i < SEARCHED_MAX; i++)
        if (items[i].text && strcmp(items[i].text, text) == 0)
            return true;
    return false;
}

static void add_unique(struct fc_row_builder *builder, const char *text, const char *href)
{
    if (text && text[0] && !is_listed(builder, text))
        fc_row_add(builder, (struct fc_row_item){.text = text, .href = href});
}

/* Adds the display name of each value. `form` selects the rules for naming it, and `prefix` is the
 * start of the message keys that translate its code. With FC_VALUE_LINK, the item links to the
 * value's IRI or, if that is not a web address, to the IRI in its code list. */
static void add_values(struct fc_row_builder *builder, struct fc_desc_values values,
                       enum fc_value_form form, const char *prefix)
{
    for (uint32_t i = 0; i < values.count; i++) {
        const struct fc_desc_value *value = &values.items[i];
        const char *iri = value->iri;
        if (value->code && !fc_files_is_link(iri))
            iri = value->code->iri;
        const struct fc_span name =
            fc_value_name(builder->reader, builder->language, value, form, prefix);
        const bool is_link = form == FC_VALUE_LINK && fc_files_is_link(iri);
        add_unique(builder, fc_row_copy_text(builder, name), is_link ? iri : nullptr);
    }
}

static void add_strings(struct fc_row_builder *builder, struct fc_desc_strings strings)
{
    for (uint32_t i = 0; i < strings.count; i++)
        fc_row_add_text(builder, strings.items[i]);
}

static const char *best_text(const struct fc_row_builder *builder, struct fc_desc_texts texts)
{
    const struct fc_desc_text *text =
        fc_desc_text_for(texts, builder->reader->languages, builder->language);
    return text ? text->text : nullptr;
}

static const char *link_to(struct fc_row_builder *builder, const char *prefix, const char *value)
{
    struct fc_buf out = {};
    fc_buf_text(&out, prefix);
    fc_percent_encode(fc_span_str(value), &out);
    return fc_row_take_buf(builder, &out);
}

/* Adds the texts that have no language tag, and those in the language that suits the reader best.
 * With `as_keywords`, each links to a search for keyword:"TEXT", unless it contains a quote. */
static void add_texts(struct fc_row_builder *builder, struct fc_desc_texts texts, bool as_keywords)
{
    const struct fc_desc_text *best =
        fc_desc_text_for(texts, builder->reader->languages, builder->language);
    for (uint32_t i = 0; i < texts.count; i++) {
        const char *text = texts.items[i].text, *language = texts.items[i].language;
        if (language && !(best->language && strcmp(language, best->language) == 0))
            continue;
        const char *href = nullptr;
        if (as_keywords && !strchr(text, '"'))
            href =
                fc_row_join(builder, link_to(builder, "/search?q=keyword%3A%22", text), "", "%22");
        add_unique(builder, text, href);
    }
}

/* -- functions that fill one row each ---------------------------------------------------------- */

static void fill_licenses(struct fc_row_builder *builder)
{
    const struct fc_description *description = builder->description;
    add_values(builder, description->licenses, FC_VALUE_LINK, "license");
    if (description->licenses.count == 0 && is_dataset(description)) {
        const bool has_terms = description->rights.count + description->terms.count > 0;
        fc_row_add_text(builder,
                        message(builder, has_terms ? "license.see_terms" : "license.none"));
    }
}

static void fill_conditions(struct fc_row_builder *builder)
{
    fc_row_policies(builder, builder->description->policies);
}

static void fill_personal_data(struct fc_row_builder *builder)
{
    const enum fc_desc_flag flag = builder->description->personal_data;
    if (flag != FC_DESC_UNKNOWN)
        fc_row_add_text(builder, message(builder, flag == FC_DESC_YES ? "offer.personal_yes"
                                                                      : "offer.personal_no"));
}

static void fill_modified(struct fc_row_builder *builder)
{
    fc_row_add_text(builder, fc_row_format_date(builder, builder->description->modified));
}

/* The date of issue is labelled "published" for a dataset, and "issued" for anything else. */
static void fill_published(struct fc_row_builder *builder)
{
    fc_row_add_text(builder, fc_row_format_date(builder, is_dataset(builder->description)
                                                             ? builder->description->issued
                                                             : nullptr));
}

static void fill_issued(struct fc_row_builder *builder)
{
    fc_row_add_text(builder, fc_row_format_date(builder, is_dataset(builder->description)
                                                             ? nullptr
                                                             : builder->description->issued));
}

/* A start date that has passed is shown only if there is no date of issue. */
static void fill_valid_from(struct fc_row_builder *builder)
{
    const char *date = builder->description->valid_from;
    const bool not_yet =
        fc_desc_period_state(date, nullptr, builder->reader->now_ms) == FC_VALIDITY_NOT_YET;
    if (date && (not_yet || !builder->description->issued))
        fc_row_add(builder,
                   (struct fc_row_item){.text = fc_row_format_date(builder, date),
                                        .warning = not_yet ? message(builder, "state.not_yet_valid")
                                                           : nullptr});
}

static void fill_valid_until(struct fc_row_builder *builder)
{
    const char *date = builder->description->valid_until;
    const bool ended =
        fc_desc_period_state(nullptr, date, builder->reader->now_ms) == FC_VALIDITY_EXPIRED;
    if (date)
        fc_row_add(builder, (struct fc_row_item){
                                .text = fc_row_format_date(builder, date),
                                .warning = ended ? message(builder, "state.expired") : nullptr});
}

/* Adds a state such as "deprecated" as a warning. `state` may be NULL. */
static void add_lifecycle(struct fc_row_builder *builder, const struct fc_code *state)
{
    if (state)
        fc_row_add(builder,
                   (struct fc_row_item){.warning = fc_row_message(builder, "state", state->code),
                                        .codes = {&state->code, 1}});
}

static void fill_lifecycle(struct fc_row_builder *builder)
{
    add_lifecycle(builder, builder->description->lifecycle);
}

/* Skips "unknown", which says nothing, and would contradict a frequency beside it. */
static void fill_frequencies(struct fc_row_builder *builder)
{
    const struct fc_desc_values all = builder->description->frequencies;
    for (uint32_t i = 0; i < all.count; i++)
        if (!all.items[i].code || strcmp(all.items[i].code->code, "UNKNOWN") != 0)
            add_values(builder, (struct fc_desc_values){&all.items[i], 1}, FC_VALUE_NAME,
                       "frequency");
}

static void fill_periods(struct fc_row_builder *builder)
{
    for (uint32_t i = 0; i < builder->description->period_count; i++) {
        const struct fc_desc_period *period = &builder->description->periods[i];
        const char *start = period->start ? fc_row_format_date(builder, period->start) : "…";
        const char *end = period->end ? fc_row_format_date(builder, period->end) : "…";
        fc_row_add_text(builder,
                        strcmp(start, end) == 0 ? start : fc_row_join(builder, start, " – ", end));
    }
}

/* Formats a latitude or longitude as "48.1° N". `hemispheres` has the letters for positive and
 * negative angles: "NS" or "EW". */
static const char *format_angle(struct fc_row_builder *builder, double degrees,
                                const char *hemispheres)
{
    struct fc_buf out = {};
    fc_locale_append_number(builder->reader->words, round(fabs(degrees) * 100) / 100, &out);
    fc_buf_text(&out, "°\u00a0");
    fc_buf_append(&out, &hemispheres[degrees < 0 ? 1 : 0], 1);
    return fc_row_take_buf(builder, &out);
}

static const char *format_angle_range(struct fc_row_builder *builder, double from, double to,
                                      const char *hemispheres)
{
    const char *first = format_angle(builder, from, hemispheres),
               *second = format_angle(builder, to, hemispheres);
    return strcmp(first, second) == 0 ? first : fc_row_join(builder, first, " – ", second);
}

static void fill_areas(struct fc_row_builder *builder)
{
    for (uint32_t i = 0; i < builder->description->area_count; i++) {
        const struct fc_bbox *box = &builder->description->areas[i];
        add_unique(builder,
                   fc_row_join(builder, format_angle_range(builder, box->south, box->north, "NS"),
                               ", ", format_angle_range(builder, box->west, box->east, "EW")),
                   nullptr);
    }
}

/* Adds the publishers that the heading of the entry's page does not name. The heading names one
 * provider. If there are several providers, all of them are listed here. Otherwise the publisher is
 * listed if it differs from the provider. */
static void fill_publishers(struct fc_row_builder *builder)
{
    const struct fc_description *description = builder->description;
    const char *publisher = best_text(builder, description->publisher.names);
    const char *provider = best_text(builder, description->provider.names);
    /* If a document names no provider, `providers` points to the same array as `creators`. Creators
     * have their own row, so they are not repeated here. */
    if (description->several_providers &&
        description->providers.items != description->creators.items)
        for (uint32_t i = 0; i < description->providers.count; i++)
            add_texts(builder, description->providers.items[i].names, false);
    else if (publisher && !(provider && strcmp(publisher, provider) == 0))
        add_texts(builder, description->publisher.names, false);
}

static void fill_creators(struct fc_row_builder *builder)
{
    for (uint32_t i = 0; i < builder->description->creators.count; i++)
        add_unique(builder, best_text(builder, builder->description->creators.items[i].names),
                   nullptr);
}

static void fill_version(struct fc_row_builder *builder)
{
    add_unique(builder, builder->description->version, nullptr);
}

static void fill_alternative_titles(struct fc_row_builder *builder)
{
    add_texts(builder, builder->description->alternative_titles, false);
}

static void fill_keywords(struct fc_row_builder *builder)
{
    add_texts(builder, builder->description->keywords, true);
}

static void fill_address(struct fc_row_builder *builder)
{
    add_unique(builder, builder->description->street, nullptr);
    add_unique(
        builder,
        fc_row_join(builder, builder->description->postcode, " ", builder->description->locality),
        nullptr);
}

/* Adds a mailto: or tel: link, whose target omits `dropped_chars`. The target is percent-encoded,
 * so that it cannot add recipients or parameters. */
static void add_contact_link(struct fc_row_builder *builder, const char *scheme, const char *text,
                             const char *dropped_chars)
{
    struct fc_buf href = {};
    if (!text)
        return;
    fc_buf_text(&href, scheme);
    for (const char *at = text; *at; at++) {
        if (strchr(dropped_chars, *at))
            continue;
        if (strchr("%?#&=,; ", *at))
            fc_buf_format(&href, "%%%02X", (unsigned char)*at);
        else
            fc_buf_append(&href, at, 1);
    }
    add_unique(builder, text, fc_row_take_buf(builder, &href));
}

/* Documents repeat a contact for each of its roles, with more or fewer details, so each detail is
 * added only once. */
static void fill_contacts(struct fc_row_builder *builder)
{
    for (uint32_t i = 0; i < builder->description->contacts.count; i++) {
        const struct fc_desc_agent *contact = &builder->description->contacts.items[i];
        add_unique(builder, best_text(builder, contact->names), nullptr);
        add_contact_link(builder, "mailto:", contact->email, "");
        add_contact_link(builder, "tel:", contact->phone, " ()-./");
        add_unique(builder, contact->url, fc_files_is_link(contact->url) ? contact->url : nullptr);
    }
}

static bool has_string(struct fc_desc_strings strings, const char *text)
{
    for (uint32_t i = 0; i < strings.count; i++)
        if (strcmp(strings.items[i], text) == 0)
            return true;
    return false;
}

/* Whether the URL already appears on the page: as a home page, the connector or a file's
 * address. */
static bool is_shown_elsewhere(const struct fc_description *description, const char *url)
{
    /* Only this many files are searched, so that the time for all endpoints stays linear. */
    enum { SEARCHED_MAX = 256 };
    bool shown = has_string(description->homepages, url) ||
                 (description->connector && strcmp(description->connector, url) == 0);
    for (uint32_t i = 0; !shown && i < description->distribution_count && i < SEARCHED_MAX; i++) {
        const struct fc_desc_distribution *file = &description->distributions[i];
        shown = has_string(file->download_urls, url) || has_string(file->access_urls, url);
    }
    return shown;
}

/* A service's endpoint is for programs, so only a dataset's is a link. */
static void fill_endpoints(struct fc_row_builder *builder)
{
    for (uint32_t i = 0; i < builder->description->endpoints.count; i++) {
        const char *url = builder->description->endpoints.items[i];
        if (!is_shown_elsewhere(builder->description, url))
            add_unique(builder, url,
                       is_dataset(builder->description) && fc_files_is_link(url) ? url : nullptr);
    }
}

/* -- the table --------------------------------------------------------------------------------- */

/* Defines one row. Its items come from exactly one of `fill`, `strings` and `values`. */
struct definition {
    const char *name; /* its label is the message "field.NAME" */
    enum fc_row_layout layout;
    /* The row is filled by this function or, if it is NULL, from a member of the description. */
    void (*fill)(struct fc_row_builder *builder);
    /* The offset of that member in struct fc_description. The first is used if the member is a
     * struct fc_desc_strings, the second if it is a struct fc_desc_values. The unused one is 0. */
    size_t strings, values;
    enum fc_value_form form; /* `form` and `prefix` are passed to fc_value_name */
    const char *prefix;
    enum fc_row_section section; /* if unset: FC_ROW_DETAILS, unless it is a key fact */
    bool not_compared;           /* the row is omitted when offers are compared */
    enum fc_row_scope scope;     /* the narrowest in which it is built */
    const char *command_label;
};

#define STRINGS(member) .strings = offsetof(struct fc_description, member)
#define VALUES(member, value_form)                                                                 \
    .values = offsetof(struct fc_description, member), .form = FC_VALUE_##value_form

static const struct definition definitions[] = {
    {"lifecycle", FC_ROW_LINES, fill_lifecycle, .not_compared = true, .command_label = "lifecycle"},
    {"price", FC_ROW_LINES, fc_row_price, .scope = FC_ROWS_CARD, .command_label = "plans"},
    {"monthly", FC_ROW_LINES, fc_row_monthly, .scope = FC_ROWS_CARD, .command_label = "monthly"},
    {"flavours", FC_ROW_LINES, fc_row_flavours, .scope = FC_ROWS_CARD, .command_label = "sizes"},
    {"variant_of", FC_ROW_LINES, fc_row_variant_of, .not_compared = true,
     .command_label = "variant of"},
    {"labels", FC_ROW_LINES, fc_row_certificates, .scope = FC_ROWS_LINE,
     .command_label = "certificates"},
    {"provider_attested", FC_ROW_LINES, fc_row_provider_attestations, .scope = FC_ROWS_LINE,
     .command_label = "of provider"},
    {"not_counted", FC_ROW_LINES, fc_row_invalid_attestations, .not_compared = true,
     .command_label = "not counted"},
    {"locations", FC_ROW_LINES, fc_row_hosting, .scope = FC_ROWS_CARD},
    {"jurisdiction", FC_ROW_LINES, fc_row_jurisdictions, .scope = FC_ROWS_LINE,
     .command_label = "jurisdiction"},
    {"not_understood", FC_ROW_LINES, fc_row_not_understood, .command_label = "unclear"},
    {"category", FC_ROW_LIST, fc_row_categories, .scope = FC_ROWS_CARD,
     .command_label = "categories"},
    {"exit", FC_ROW_LINES, fc_row_exit_terms, .scope = FC_ROWS_CARD, .command_label = "exit"},
    {"origin", FC_ROW_LINES, fc_row_origin, .scope = FC_ROWS_CARD, .command_label = "source"},
    {"audience", FC_ROW_LIST, VALUES(audiences, NAME)},
    {"terms", FC_ROW_LINES, STRINGS(terms)},
    {"conditions", FC_ROW_LINES, fill_conditions, .command_label = "conditions"},
    {"license", FC_ROW_LINES, fill_licenses},
    {"access_rights", FC_ROW_LIST, VALUES(access_rights, NAME), .prefix = "access"},
    {"rights", FC_ROW_LINES, VALUES(rights, LINK)},
    {"data_protection", FC_ROW_LIST, VALUES(data_protection, NAME), .prefix = "regime"},
    {"personal_data", FC_ROW_LINES, fill_personal_data},
    {"modified", FC_ROW_LINES, fill_modified},
    {"published", FC_ROW_LINES, fill_published},
    {"issued", FC_ROW_LINES, fill_issued},
    {"valid_from", FC_ROW_LINES, fill_valid_from},
    {"valid_until", FC_ROW_LINES, fill_valid_until},
    {"frequency", FC_ROW_LIST, fill_frequencies},
    {"period", FC_ROW_LINES, fill_periods},
    {"coverage", FC_ROW_LIST, VALUES(places, PLACE)},
    {"bbox", FC_ROW_LINES, fill_areas},
    {"formats", FC_ROW_LIST, VALUES(formats, FORMAT)},
    {"languages", FC_ROW_LIST, VALUES(languages, LANGUAGE)},
    {"standards", FC_ROW_LINES, VALUES(standards, LINK)},
    {"legislation", FC_ROW_LINES, VALUES(legislation, LINK)},
    {"hvd", FC_ROW_LIST, VALUES(hvd_categories, NAME), .prefix = "hvd"},
    {"publisher", FC_ROW_LIST, fill_publishers, .not_compared = true},
    {"creators", FC_ROW_LIST, fill_creators, .not_compared = true},
    {"version", FC_ROW_LINES, fill_version, .not_compared = true},
    {"alternative", FC_ROW_LINES, fill_alternative_titles, .not_compared = true},
    {"identifiers", FC_ROW_LINES, STRINGS(identifiers), .not_compared = true},
    {"themes", FC_ROW_TAGS, VALUES(themes, THEME), .not_compared = true},
    {"keywords", FC_ROW_TAGS, fill_keywords, .not_compared = true},
    {"assembled_from", FC_ROW_LINES, fc_row_assembled_from, .not_compared = true,
     .command_label = "linked"},
    {"unresolved", FC_ROW_LINES, fc_row_unresolved, .not_compared = true,
     .command_label = "unresolved"},
    {"address", FC_ROW_LINES, fill_address, .section = FC_ROW_PARTY, .not_compared = true},
    {"registration", FC_ROW_LINES, STRINGS(registration_numbers), .section = FC_ROW_PARTY,
     .not_compared = true},
    {"contact", FC_ROW_LINES, fill_contacts, .section = FC_ROW_ACCESS},
    {"endpoint", FC_ROW_CODES, fill_endpoints, .section = FC_ROW_ACCESS, .not_compared = true},
    {"documentation", FC_ROW_LINES, STRINGS(documentation), .section = FC_ROW_ACCESS,
     .not_compared = true},
    {"homepage", FC_ROW_LINES, fc_row_homepages, .section = FC_ROW_ACCESS, .not_compared = true},
};

enum { DEFINITION_COUNT = sizeof definitions / sizeof definitions[0] };

/* Returns the names of the rows that are shown first, as the entry's key facts. The list ends with
 * NULL. For a dataset without a licence it includes the terms and rights, which the reader then
 * needs. */
static const char *const *key_fact_names(const struct fc_description *description)
{
    static const char *const service[] = {
        "lifecycle",         "price",       "monthly",        "locations", "jurisdiction", "labels",
        "provider_attested", "not_counted", "not_understood", "origin",    "flavours",     nullptr};
    static const char *const licensed[] = {"lifecycle", "license",   "access_rights", "modified",
                                           "published", "frequency", "period",        "coverage",
                                           "price",     nullptr};
    static const char *const unlicensed[] = {"lifecycle",     "license",  "terms",     "rights",
                                             "access_rights", "modified", "published", "frequency",
                                             "period",        "coverage", "price",     nullptr};
    if (!is_dataset(description))
        return service;
    return description->licenses.count > 0 ? licensed : unlicensed;
}

/* Copies the buffer into the arena and clears it. Returns NULL if it is empty or memory ran out. */
static const void *move_to_arena(struct fc_row_builder *builder, struct fc_buf *items)
{
    void *copy = items->len > 0 ? fc_arena_alloc(builder->arena, items->len) : nullptr;
    builder->failed |= items->failed || (items->len > 0 && !copy);
    if (copy)
        memcpy(copy, items->data, items->len);
    fc_buf_clear(items);
    return copy;
}

/* Completes `row` with the items that were added to the builder, and appends it to `list`. A row
 * without items is dropped. The builder is left empty for the next row. */
static void end_row(struct fc_row_builder *builder, struct fc_fact_row row,
                    struct fc_fact_row *list, uint32_t *count)
{
    row.count = (uint32_t)(builder->items.len / sizeof *row.items);
    row.card.count = (uint32_t)(builder->card.len / sizeof *row.card.items);
    row.card_item_count = (uint32_t)(builder->card_items.len / sizeof *row.card_items);
    row.items = move_to_arena(builder, &builder->items);
    row.card_items = move_to_arena(builder, &builder->card_items);
    row.source_count = (uint32_t)(builder->sources.len / sizeof *row.sources);
    row.sources = move_to_arena(builder, &builder->sources);
    row.basis = builder->basis;
    builder->basis = nullptr;
    row.card.items = (const char *const *)move_to_arena(builder, &builder->card);
    if (row.count == 0 || builder->failed)
        return;
    row.label = fc_row_message(builder, "field", row.name);
    list[(*count)++] = row;
}

static void add_row(struct fc_row_builder *builder, const struct definition *definition,
                    enum fc_row_section section, struct fc_fact_row *list, uint32_t *count)
{
    const char *base = (const char *)builder->description;
    if (definition->fill) {
        definition->fill(builder);
    } else if (definition->strings != 0) {
        const struct fc_desc_strings *strings = (const void *)(base + definition->strings);
        add_strings(builder, *strings);
    } else {
        const struct fc_desc_values *values = (const void *)(base + definition->values);
        add_values(builder, *values, definition->form, definition->prefix);
    }
    end_row(builder,
            (struct fc_fact_row){.name = definition->name,
                                 .section = section,
                                 .layout = definition->layout,
                                 .compared = !definition->not_compared,
                                 .command_label = definition->command_label},
            list, count);
}

static void add_attribute_rows(struct fc_row_builder *builder, struct fc_fact_row *list,
                               uint32_t *count)
{
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        const char *name = fc_attributes[i].name;
        fc_row_attribute(builder, (enum fc_attribute)i);
        end_row(builder,
                (struct fc_fact_row){
                    .name = name, .section = FC_ROW_KEY, .compared = true, .command_label = name},
                list, count);
    }
}

static void add_machine_line(struct fc_row_builder *builder, struct fc_fact_rows *rows)
{
    fc_row_machine_line(builder, rows);
    const size_t mark_count = builder->marks.len / sizeof *rows->marks;
    const size_t remark_count = builder->remarks.len / sizeof *rows->remarks.items;
    rows->marks = move_to_arena(builder, &builder->marks);
    rows->remarks.items = (const char *const *)move_to_arena(builder, &builder->remarks);
    if (builder->failed)
        return;
    rows->mark_count = (uint32_t)mark_count;
    rows->remarks.count = (uint32_t)remark_count;
}

static enum fc_err finish_building(struct fc_row_builder *builder)
{
    fc_buf_finish(&builder->items);
    fc_buf_finish(&builder->card);
    fc_buf_finish(&builder->card_items);
    fc_buf_finish(&builder->sources);
    fc_buf_finish(&builder->marks);
    fc_buf_finish(&builder->certificate_marks);
    fc_buf_finish(&builder->remarks);
    return builder->failed ? FC_E_NOMEM : FC_OK;
}

static enum fc_err build_rows(const struct fc_description *description, const struct fc_hash *feed,
                              const struct fc_row_reader *reader, enum fc_row_scope scope,
                              struct fc_fact_rows *out)
{
    *out = (struct fc_fact_rows){};
    struct fc_row_builder builder = {.description = description,
                                     .language = description->language,
                                     .feed = feed,
                                     .reader = reader,
                                     .arena = &out->arena};
    struct fc_fact_row *list =
        fc_arena_alloc(&out->arena, (DEFINITION_COUNT + FC_ATTRIBUTES) * sizeof *list);
    const char *const *keys = key_fact_names(description);
    if (!list)
        return FC_E_NOMEM;
    out->list = list;

    /* The key facts come first, in their own order, and then the other rows in that of the
     * table. */
    for (const char *const *key = keys; *key; key++)
        for (size_t i = 0; i < DEFINITION_COUNT; i++)
            if (definitions[i].scope >= scope && strcmp(definitions[i].name, *key) == 0)
                add_row(&builder, &definitions[i], FC_ROW_KEY, list, &out->count);
    if (description->attributes && scope != FC_ROWS_LINE)
        add_attribute_rows(&builder, list, &out->count);

    for (size_t i = 0; i < DEFINITION_COUNT; i++) {
        const struct definition *definition = &definitions[i];
        if (definition->scope < scope || fc_span_is_one_of(fc_span_str(definition->name), keys))
            continue;
        /* FC_ROW_KEY is 0, so in the table it means that no section was set. */
        const enum fc_row_section section =
            definition->section == FC_ROW_KEY ? FC_ROW_DETAILS : definition->section;
        add_row(&builder, definition, section, list, &out->count);
    }
    if (scope != FC_ROWS_ALL && description->kind && strcmp(description->kind, "service") == 0)
        add_machine_line(&builder, out);
    return finish_building(&builder);
}

enum fc_err fc_fact_rows_of_entry(const struct fc_description *description,
                                  const struct fc_row_reader *reader, enum fc_row_scope scope,
                                  struct fc_fact_rows *out)
{
    return build_rows(description, nullptr, reader, scope, out);
}

enum fc_err fc_fact_rows_in_feed(const struct fc_description *description,
                                 const struct fc_hash *participant,
                                 const struct fc_row_reader *reader, struct fc_fact_rows *out)
{
    return build_rows(description, participant, reader, FC_ROWS_ALL, out);
}

enum fc_err fc_fact_rows_of_participant(struct fc_attestations attestations,
                                        const struct fc_row_reader *reader,
                                        struct fc_fact_rows *out)
{
    const struct fc_description description = {.attestations = attestations};
    *out = (struct fc_fact_rows){};
    struct fc_row_builder builder = {
        .description = &description, .reader = reader, .arena = &out->arena};
    struct fc_fact_row *list = fc_arena_alloc(&out->arena, sizeof *list);
    if (!list)
        return FC_E_NOMEM;
    out->list = list;
    fc_row_provider_attestations(&builder);
    fc_row_invalid_attestations(&builder);
    fc_buf_clear(&builder.card_items);
    end_row(&builder, (struct fc_fact_row){.name = "labels"}, list, &out->count);
    return finish_building(&builder);
}

enum fc_err fc_fact_rows_of_file(const struct fc_desc_distribution *file, const char *language,
                                 const struct fc_row_reader *reader, struct fc_fact_rows *out)
{
    enum { FILE_ROWS = 5 };
    *out = (struct fc_fact_rows){};
    struct fc_row_builder builder = {.language = language, .reader = reader, .arena = &out->arena};
    struct fc_fact_row *list = fc_arena_alloc(&out->arena, FILE_ROWS * sizeof *list);
    if (!list)
        return FC_E_NOMEM;
    out->list = list;

    add_lifecycle(&builder, file->lifecycle);
    end_row(&builder, (struct fc_fact_row){.name = "lifecycle"}, list, &out->count);
    add_values(&builder, file->formats, FC_VALUE_FORMAT, nullptr);
    end_row(&builder, (struct fc_fact_row){.name = "formats", .layout = FC_ROW_TAGS}, list,
            &out->count);
    add_values(&builder, file->licenses, FC_VALUE_LINK, "license");
    end_row(&builder, (struct fc_fact_row){.name = "license"}, list, &out->count);
    fc_row_policies(&builder, file->policies);
    end_row(&builder, (struct fc_fact_row){.name = "conditions"}, list, &out->count);
    if (file->modified)
        fc_row_add_text(&builder,
                        fc_row_format_message(&builder, "card.modified",
                                              fc_row_format_date(&builder, file->modified)));
    end_row(&builder, (struct fc_fact_row){.name = "modified"}, list, &out->count);
    return finish_building(&builder);
}

void fc_fact_rows_finish(struct fc_fact_rows *rows)
{
    fc_arena_finish(&rows->arena);
    *rows = (struct fc_fact_rows){};
}
