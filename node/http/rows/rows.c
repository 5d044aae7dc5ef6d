/* The table of rows, and those of them that only list values of the description. */
#include "node/http/rows/rows.h"

#include <math.h>
#include <stddef.h>
#include <string.h>

#include "node/control/render/dataset_files.h"
#include "node/http/i18n/locale.h"
#include "node/http/rows/builder.h"
#include "node/http/rows/value_names.h"
#include "store/util/append.h"
#include "store/util/url.h"

static bool is_dataset(const struct fc_description *about)
{
    return about->kind && strcmp(about->kind, "dataset") == 0;
}

static const char *word(const struct fc_row_builder *b, const char *key)
{
    return fc_word(b->reader->words, key);
}

/* Only the beginning of the row is searched, so that a long list takes linear time. */
static bool is_listed(const struct fc_row_builder *b, const char *text)
{
    enum { SEARCHED = 64 };
    const struct fc_row_item *items = (const struct fc_row_item *)(const void *)b->items.data;
    for (size_t i = 0; i < b->items.len / sizeof *items && i < SEARCHED; i++)
        if (items[i].text && strcmp(items[i].text, text) == 0)
            return true;
    return false;
}

static void add_once(struct fc_row_builder *b, const char *text, const char *href)
{
    if (text && text[0] && !is_listed(b, text))
        fc_row_add(b, (struct fc_row_item){.text = text, .href = href});
}

static void add_values(struct fc_row_builder *b, struct fc_desc_values values,
                       enum fc_value_form form, const char *prefix)
{
    for (uint32_t i = 0; i < values.count; i++) {
        const struct fc_desc_value *value = &values.items[i];
        const char *iri =
            value->code && !fc_files_is_link(value->iri) ? value->code->iri : value->iri;
        add_once(b, fc_row_keep(b, fc_value_name(b->reader, b->language, value, form, prefix)),
                 form == FC_VALUE_LINK && fc_files_is_link(iri) ? iri : NULL);
    }
}

static void add_strings(struct fc_row_builder *b, struct fc_desc_strings strings)
{
    for (uint32_t i = 0; i < strings.count; i++)
        fc_row_add_text(b, strings.items[i]);
}

static const char *text_for(const struct fc_row_builder *b, struct fc_desc_texts texts)
{
    const struct fc_desc_text *text = fc_desc_text_for(texts, b->reader->languages, b->language);
    return text ? text->text : NULL;
}

static const char *link_to(struct fc_row_builder *b, const char *prefix, const char *value)
{
    struct fc_buf out = {0};
    fc_buf_text(&out, prefix);
    fc_percent_encode(fc_span_str(value), &out);
    return fc_row_keep_buf(b, &out);
}

/* Adds the untagged texts, and those in the language that suits the reader best. */
static void add_texts(struct fc_row_builder *b, struct fc_desc_texts texts, bool as_keywords)
{
    const struct fc_desc_text *best = fc_desc_text_for(texts, b->reader->languages, b->language);
    for (uint32_t i = 0; i < texts.count; i++) {
        const char *text = texts.items[i].text, *language = texts.items[i].language;
        if (language && !(best->language && strcmp(language, best->language) == 0))
            continue;
        const bool linked = as_keywords && !strchr(text, '"');
        add_once(b, text,
                 linked ? fc_row_join(b, link_to(b, "/search?q=keyword%3A%22", text), "", "%22")
                        : NULL);
    }
}

/* -- rows that need a decision ----------------------------------------------------------------- */

static void licenses(struct fc_row_builder *b)
{
    const struct fc_description *about = b->about;
    add_values(b, about->licenses, FC_VALUE_LINK, "license");
    if (about->licenses.count == 0 && is_dataset(about))
        fc_row_add_text(b,
                        word(b, about->rights.count + about->terms.count > 0 ? "license.see_terms"
                                                                             : "license.none"));
}

static void conditions(struct fc_row_builder *b)
{
    fc_row_policies(b, b->about->policies);
}

static void personal_data(struct fc_row_builder *b)
{
    const enum fc_desc_flag flag = b->about->personal_data;
    if (flag != FC_DESC_UNKNOWN)
        fc_row_add_text(b,
                        word(b, flag == FC_DESC_YES ? "offer.personal_yes" : "offer.personal_no"));
}

static void modified(struct fc_row_builder *b)
{
    fc_row_add_text(b, fc_row_day(b, b->about->modified));
}

static void published(struct fc_row_builder *b)
{
    fc_row_add_text(b, fc_row_day(b, is_dataset(b->about) ? b->about->issued : NULL));
}

static void issued(struct fc_row_builder *b)
{
    fc_row_add_text(b, fc_row_day(b, is_dataset(b->about) ? NULL : b->about->issued));
}

static void valid_from(struct fc_row_builder *b)
{
    const char *date = b->about->valid_from;
    const bool not_yet = fc_desc_period_state(date, NULL, b->reader->now_ms) == FC_VALIDITY_NOT_YET;
    if (date && (not_yet || !b->about->issued))
        fc_row_add(
            b, (struct fc_row_item){.text = fc_row_day(b, date),
                                    .warning = not_yet ? word(b, "state.not_yet_valid") : NULL});
}

static void valid_until(struct fc_row_builder *b)
{
    const char *date = b->about->valid_until;
    const bool ended = fc_desc_period_state(NULL, date, b->reader->now_ms) == FC_VALIDITY_EXPIRED;
    if (date)
        fc_row_add(b, (struct fc_row_item){.text = fc_row_day(b, date),
                                           .warning = ended ? word(b, "state.expired") : NULL});
}

static void add_lifecycle(struct fc_row_builder *b, const struct fc_code *lifecycle)
{
    if (lifecycle)
        fc_row_add(b, (struct fc_row_item){.warning = fc_row_word(b, "state", lifecycle->code),
                                           .codes = {&lifecycle->code, 1}});
}

static void lifecycle(struct fc_row_builder *b)
{
    add_lifecycle(b, b->about->lifecycle);
}

/* "Unknown" says nothing, and contradicts a frequency beside it. */
static void frequencies(struct fc_row_builder *b)
{
    const struct fc_desc_values all = b->about->frequencies;
    for (uint32_t i = 0; i < all.count; i++)
        if (!all.items[i].code || strcmp(all.items[i].code->code, "UNKNOWN") != 0)
            add_values(b, (struct fc_desc_values){&all.items[i], 1}, FC_VALUE_NAME, "frequency");
}

static void periods(struct fc_row_builder *b)
{
    for (uint32_t i = 0; i < b->about->period_count; i++) {
        const struct fc_desc_period *period = &b->about->periods[i];
        const char *start = period->start ? fc_row_day(b, period->start) : "…";
        const char *end = period->end ? fc_row_day(b, period->end) : "…";
        fc_row_add_text(b, strcmp(start, end) == 0 ? start : fc_row_join(b, start, " – ", end));
    }
}

/* "48.1° N" */
static const char *angle(struct fc_row_builder *b, double degrees, const char *signs)
{
    struct fc_buf out = {0};
    fc_name_number(b->reader->words, round(fabs(degrees) * 100) / 100, &out);
    fc_buf_text(&out, "°\u00a0");
    fc_buf_append(&out, &signs[degrees < 0], 1);
    return fc_row_keep_buf(b, &out);
}

static const char *angles(struct fc_row_builder *b, double from, double to, const char *signs)
{
    const char *first = angle(b, from, signs), *second = angle(b, to, signs);
    return strcmp(first, second) == 0 ? first : fc_row_join(b, first, " – ", second);
}

static void areas(struct fc_row_builder *b)
{
    for (uint32_t i = 0; i < b->about->area_count; i++) {
        const struct fc_bbox *box = &b->about->areas[i];
        add_once(b,
                 fc_row_join(b, angles(b, box->south, box->north, "NS"), ", ",
                             angles(b, box->west, box->east, "EW")),
                 NULL);
    }
}

/* The publishers that the heading does not name: all of them if there are several. */
static void publishers(struct fc_row_builder *b)
{
    const struct fc_description *about = b->about;
    const char *publisher = text_for(b, about->publisher.names);
    const char *provider = text_for(b, about->provider.names);
    if (about->several_providers && about->providers.items != about->creators.items)
        for (uint32_t i = 0; i < about->providers.count; i++)
            add_texts(b, about->providers.items[i].names, false);
    else if (publisher && !(provider && strcmp(publisher, provider) == 0))
        add_texts(b, about->publisher.names, false);
}

static void creators(struct fc_row_builder *b)
{
    for (uint32_t i = 0; i < b->about->creators.count; i++)
        add_once(b, text_for(b, b->about->creators.items[i].names), NULL);
}

static void version(struct fc_row_builder *b)
{
    add_once(b, b->about->version, NULL);
}

static void alternative_titles(struct fc_row_builder *b)
{
    add_texts(b, b->about->alternative_titles, false);
}

static void keywords(struct fc_row_builder *b)
{
    add_texts(b, b->about->keywords, true);
}

static void address(struct fc_row_builder *b)
{
    add_once(b, b->about->street, NULL);
    add_once(b, fc_row_join(b, b->about->postcode, " ", b->about->locality), NULL);
}

/* The address is percent-encoded, so that it cannot add recipients or parameters. */
static void add_address(struct fc_row_builder *b, const char *scheme, const char *text,
                        const char *dropped)
{
    struct fc_buf href = {0};
    if (!text)
        return;
    fc_buf_text(&href, scheme);
    for (const char *at = text; *at; at++) {
        char escape[4];
        (void)snprintf(escape, sizeof escape, strchr("%?#&=,; ", *at) ? "%%%02X" : "%c",
                       (unsigned char)*at);
        fc_buf_text(&href, strchr(dropped, *at) ? "" : escape);
    }
    add_once(b, text, fc_row_keep_buf(b, &href));
}

/* Records repeat a contact for each of its roles, with more or fewer details. */
static void contacts(struct fc_row_builder *b)
{
    for (uint32_t i = 0; i < b->about->contacts.count; i++) {
        const struct fc_desc_agent *contact = &b->about->contacts.items[i];
        add_once(b, text_for(b, contact->names), NULL);
        add_address(b, "mailto:", contact->email, "");
        add_address(b, "tel:", contact->phone, " ()-./");
        add_once(b, contact->url, fc_files_is_link(contact->url) ? contact->url : NULL);
    }
}

static bool has_string(struct fc_desc_strings strings, const char *text)
{
    for (uint32_t i = 0; i < strings.count; i++)
        if (strcmp(strings.items[i], text) == 0)
            return true;
    return false;
}

static bool is_shown_elsewhere(const struct fc_description *about, const char *url)
{
    enum { SEARCHED = 256 }; /* files, so that the time stays linear */
    bool shown = has_string(about->homepages, url) ||
                 (about->connector && strcmp(about->connector, url) == 0);
    for (uint32_t i = 0; !shown && i < about->distribution_count && i < SEARCHED; i++) {
        const struct fc_desc_distribution *file = &about->distributions[i];
        shown = has_string(file->download_urls, url) || has_string(file->access_urls, url);
    }
    return shown;
}

/* A service's endpoint is for programs, so only a dataset's is a link. */
static void endpoints(struct fc_row_builder *b)
{
    for (uint32_t i = 0; i < b->about->endpoints.count; i++) {
        const char *url = b->about->endpoints.items[i];
        if (!is_shown_elsewhere(b->about, url))
            add_once(b, url, is_dataset(b->about) && fc_files_is_link(url) ? url : NULL);
    }
}

/* -- the table --------------------------------------------------------------------------------- */

struct definition {
    const char *name; /* its label is the message "field.NAME" */
    enum fc_row_layout layout;
    /* What fills it: a function, or a member of the description with strings or with values. */
    void (*fill)(struct fc_row_builder *b);
    size_t strings, values;
    enum fc_value_form form;
    const char *prefix;
    enum fc_row_section section; /* if it is not a key fact, or among the details */
    bool not_compared, on_card;
    const char *command_label;
};
#define STRINGS(member) .strings = offsetof(struct fc_description, member)
#define VALUES(member, how)                                                                        \
    .values = offsetof(struct fc_description, member), .form = FC_VALUE_##how

static const struct definition definitions[] = {
    {"lifecycle", FC_ROW_LINES, lifecycle, .not_compared = true, .command_label = "lifecycle"},
    {"price", FC_ROW_LINES, fc_row_price, .on_card = true, .command_label = "plans"},
    {"labels", FC_ROW_LINES, fc_row_certificates, .on_card = true, .command_label = "certificates"},
    {"provider_attested", FC_ROW_LINES, fc_row_provider_attestations, .on_card = true,
     .command_label = "of provider"},
    {"not_counted", FC_ROW_LINES, fc_row_invalid_attestations, .not_compared = true,
     .command_label = "not counted"},
    {"locations", FC_ROW_LINES, fc_row_hosting, .on_card = true},
    {"jurisdiction", FC_ROW_LINES, fc_row_jurisdictions, .on_card = true,
     .command_label = "jurisdiction"},
    {"category", FC_ROW_LIST, fc_row_categories, .on_card = true, .command_label = "categories"},
    {"exit", FC_ROW_LINES, fc_row_exit_terms, .on_card = true, .command_label = "exit"},
    {"audience", FC_ROW_LIST, VALUES(audiences, NAME)},
    {"terms", FC_ROW_LINES, STRINGS(terms)},
    {"conditions", FC_ROW_LINES, conditions, .command_label = "conditions"},
    {"license", FC_ROW_LINES, licenses},
    {"access_rights", FC_ROW_LIST, VALUES(access_rights, NAME), .prefix = "access"},
    {"rights", FC_ROW_LINES, VALUES(rights, LINK)},
    {"data_protection", FC_ROW_LIST, VALUES(data_protection, NAME), .prefix = "regime"},
    {"personal_data", FC_ROW_LINES, personal_data},
    {"modified", FC_ROW_LINES, modified},
    {"published", FC_ROW_LINES, published},
    {"issued", FC_ROW_LINES, issued},
    {"valid_from", FC_ROW_LINES, valid_from},
    {"valid_until", FC_ROW_LINES, valid_until},
    {"frequency", FC_ROW_LIST, frequencies},
    {"period", FC_ROW_LINES, periods},
    {"coverage", FC_ROW_LIST, VALUES(places, PLACE)},
    {"bbox", FC_ROW_LINES, areas},
    {"formats", FC_ROW_LIST, VALUES(formats, FORMAT)},
    {"languages", FC_ROW_LIST, VALUES(languages, LANGUAGE)},
    {"standards", FC_ROW_LINES, VALUES(standards, LINK)},
    {"legislation", FC_ROW_LINES, VALUES(legislation, LINK)},
    {"hvd", FC_ROW_LIST, VALUES(hvd_categories, NAME), .prefix = "hvd"},
    {"publisher", FC_ROW_LIST, publishers, .not_compared = true},
    {"creators", FC_ROW_LIST, creators, .not_compared = true},
    {"version", FC_ROW_LINES, version, .not_compared = true},
    {"alternative", FC_ROW_LINES, alternative_titles, .not_compared = true},
    {"identifiers", FC_ROW_LINES, STRINGS(identifiers), .not_compared = true},
    {"themes", FC_ROW_TAGS, VALUES(themes, THEME), .not_compared = true},
    {"keywords", FC_ROW_TAGS, keywords, .not_compared = true},
    {"assembled_from", FC_ROW_LINES, fc_row_assembled_from, .not_compared = true,
     .command_label = "linked"},
    {"unresolved", FC_ROW_LINES, fc_row_unresolved, .not_compared = true,
     .command_label = "unresolved"},
    {"address", FC_ROW_LINES, address, .section = FC_ROW_PARTY, .not_compared = true},
    {"registration", FC_ROW_LINES, STRINGS(registration_numbers), .section = FC_ROW_PARTY,
     .not_compared = true},
    {"contact", FC_ROW_LINES, contacts, .section = FC_ROW_ACCESS},
    {"endpoint", FC_ROW_CODES, endpoints, .section = FC_ROW_ACCESS, .not_compared = true},
    {"documentation", FC_ROW_LINES, STRINGS(documentation), .section = FC_ROW_ACCESS,
     .not_compared = true},
    {"homepage", FC_ROW_LINES, STRINGS(homepages), .section = FC_ROW_ACCESS, .not_compared = true},
};
enum { DEFINITIONS = sizeof definitions / sizeof definitions[0] };

/* The key facts of an entry, in their order. Without a licence, a reader needs the terms. */
static const char *const *key_rows(const struct fc_description *about)
{
    static const char *const service[] = {"lifecycle",    "price",  "locations",
                                          "jurisdiction", "labels", "provider_attested",
                                          "not_counted",  NULL};
    static const char *const licensed[] = {"lifecycle", "license",   "access_rights", "modified",
                                           "published", "frequency", "period",        "coverage",
                                           "price",     NULL};
    static const char *const unlicensed[] = {"lifecycle",     "license",  "terms",     "rights",
                                             "access_rights", "modified", "published", "frequency",
                                             "period",        "coverage", "price",     NULL};
    if (!is_dataset(about))
        return service;
    return about->licenses.count > 0 ? licensed : unlicensed;
}

static const void *keep_items(struct fc_row_builder *b, struct fc_buf *items)
{
    void *kept = items->len > 0 ? fc_arena_take(b->arena, items->len) : NULL;
    b->failed |= items->failed || (items->len > 0 && !kept);
    if (kept)
        memcpy(kept, items->data, items->len);
    fc_buf_clear(items);
    return kept;
}

/* Makes a row of the items that were added, unless there are none. */
static void end_row(struct fc_row_builder *b, struct fc_row row, struct fc_row *list,
                    uint32_t *count)
{
    row.count = (uint32_t)(b->items.len / sizeof *row.items);
    row.card.count = (uint32_t)(b->card.len / sizeof *row.card.items);
    row.card_item_count = (uint32_t)(b->card_items.len / sizeof *row.card_items);
    row.items = keep_items(b, &b->items);
    row.card_items = keep_items(b, &b->card_items);
    row.basis = b->basis;
    b->basis = NULL;
    row.card.items = (const char *const *)keep_items(b, &b->card);
    row.label = fc_row_word(b, "field", row.name);
    if (row.count > 0 && !b->failed)
        list[(*count)++] = row;
}

static void add_row(struct fc_row_builder *b, const struct definition *definition,
                    enum fc_row_section section, struct fc_row *list, uint32_t *count)
{
    const char *about = (const char *)b->about;
    if (definition->fill)
        definition->fill(b);
    else if (definition->strings != 0)
        add_strings(b,
                    *(const struct fc_desc_strings *)(const void *)(about + definition->strings));
    else
        add_values(b, *(const struct fc_desc_values *)(const void *)(about + definition->values),
                   definition->form, definition->prefix);
    end_row(b,
            (struct fc_row){.name = definition->name,
                            .section = section,
                            .layout = definition->layout,
                            .compared = !definition->not_compared,
                            .command_label = definition->command_label},
            list, count);
}

static enum fc_err finish_building(struct fc_row_builder *b)
{
    fc_buf_finish(&b->items);
    fc_buf_finish(&b->card);
    fc_buf_finish(&b->card_items);
    return b->failed ? FC_E_NOMEM : FC_OK;
}

static enum fc_err build(const struct fc_description *about, const struct fc_hash *feed,
                         const struct fc_row_reader *reader, bool for_card,
                         struct fc_fact_rows *out)
{
    *out = (struct fc_fact_rows){0};
    struct fc_row_builder b = {.about = about,
                               .language = about->language,
                               .feed = feed,
                               .reader = reader,
                               .arena = &out->arena};
    struct fc_row *list = fc_arena_take(&out->arena, DEFINITIONS * sizeof *list);
    const char *const *keys = key_rows(about);
    if (!list)
        return FC_E_NOMEM;
    out->list = list;
    for (const char *const *key = keys; *key; key++)
        for (size_t i = 0; i < DEFINITIONS; i++)
            if (strcmp(definitions[i].name, *key) == 0 && (!for_card || definitions[i].on_card))
                add_row(&b, &definitions[i], FC_ROW_KEY, list, &out->count);
    for (size_t i = 0; i < DEFINITIONS; i++) {
        const struct definition *definition = &definitions[i];
        if (!fc_span_is_one_of(fc_span_str(definition->name), keys) &&
            (!for_card || definition->on_card))
            add_row(&b, definition,
                    definition->section == FC_ROW_KEY ? FC_ROW_DETAILS : definition->section, list,
                    &out->count);
    }
    return finish_building(&b);
}

enum fc_err fc_fact_rows_of_entry(const struct fc_description *about,
                                  const struct fc_row_reader *reader, bool for_card,
                                  struct fc_fact_rows *out)
{
    return build(about, NULL, reader, for_card, out);
}

enum fc_err fc_fact_rows_in_feed(const struct fc_description *about,
                                 const struct fc_hash *participant,
                                 const struct fc_row_reader *reader, struct fc_fact_rows *out)
{
    return build(about, participant, reader, false, out);
}

enum fc_err fc_fact_rows_of_holder(struct fc_attestations attestations,
                                   const struct fc_row_reader *reader, struct fc_fact_rows *out)
{
    const struct fc_description about = {.attestations = attestations};
    *out = (struct fc_fact_rows){0};
    struct fc_row_builder b = {.about = &about, .reader = reader, .arena = &out->arena};
    struct fc_row *list = fc_arena_take(&out->arena, sizeof *list);
    if (!list)
        return FC_E_NOMEM;
    out->list = list;
    fc_row_provider_attestations(&b);
    fc_row_invalid_attestations(&b);
    fc_buf_clear(&b.card_items);
    end_row(&b, (struct fc_row){.name = "labels"}, list, &out->count);
    return finish_building(&b);
}

enum fc_err fc_fact_rows_of_file(const struct fc_desc_distribution *file, const char *language,
                                 const struct fc_row_reader *reader, struct fc_fact_rows *out)
{
    enum { FILE_ROWS = 5 };
    *out = (struct fc_fact_rows){0};
    struct fc_row_builder b = {.language = language, .reader = reader, .arena = &out->arena};
    struct fc_row *list = fc_arena_take(&out->arena, FILE_ROWS * sizeof *list);
    if (!list)
        return FC_E_NOMEM;
    out->list = list;
    add_lifecycle(&b, file->lifecycle);
    end_row(&b, (struct fc_row){.name = "lifecycle"}, list, &out->count);
    add_values(&b, file->formats, FC_VALUE_FORMAT, NULL);
    end_row(&b, (struct fc_row){.name = "formats", .layout = FC_ROW_TAGS}, list, &out->count);
    add_values(&b, file->licenses, FC_VALUE_LINK, "license");
    end_row(&b, (struct fc_row){.name = "license"}, list, &out->count);
    fc_row_policies(&b, file->policies);
    end_row(&b, (struct fc_row){.name = "conditions"}, list, &out->count);
    if (file->modified)
        fc_row_add_text(&b, fc_row_fill(&b, "card.modified", fc_row_day(&b, file->modified)));
    end_row(&b, (struct fc_row){.name = "modified"}, list, &out->count);
    return finish_building(&b);
}

void fc_fact_rows_finish(struct fc_fact_rows *rows)
{
    fc_arena_finish(&rows->arena);
    *rows = (struct fc_fact_rows){0};
}
