#include "node/http/html/facts.h"

#include <stdio.h>
#include <string.h>

#include "node/http/i18n/names.h"
#include "node/http/i18n/price.h"
#include "node/http/server/text.h"
#include "store/base/percent.h"

#define TEXT(span) (int)(span).len, (const char *)(span).data

/* How a field's values are formatted; matches the page's facts_text.js. */
enum form { PLAIN, MESSAGE, COUNTRY, LANGUAGE, DAY, RULE };
struct shape {
    const char *field;
    enum form form;
    const char *prefix; /* of message keys */
};
static const struct shape shapes[] = {
    {"kind", MESSAGE, "kind"},
    {"themes", MESSAGE, "theme"},
    {"access_rights", MESSAGE, "access"},
    {"data_protection", MESSAGE, "regime"},
    {"frequency", MESSAGE, "frequency"},
    {"country", COUNTRY, NULL},
    {"locations", COUNTRY, NULL},
    {"coverage", COUNTRY, NULL},
    {"languages", LANGUAGE, NULL},
    {"issued", DAY, NULL},
    {"modified", DAY, NULL},
    {"valid_from", DAY, NULL},
    {"valid_until", DAY, NULL},
    {"conditions", RULE, NULL},
};

static const struct shape *shape_of(const char *field)
{
    static const struct shape plain = {NULL, PLAIN, NULL};
    for (size_t i = 0; i < sizeof shapes / sizeof shapes[0]; i++) {
        if (strcmp(shapes[i].field, field) == 0) {
            return &shapes[i];
        }
    }
    return &plain;
}

static const char *last_of(const char *iri)
{
    const char *last = strncmp(iri, "http", 4) == 0 ? strrchr(iri, '/') : NULL;
    return last ? last + 1 : iri;
}

/* The translated label of a value: "kind.data_service", or "theme.TECH" from an IRI's last segment.
 * NULL: there is none. */
static const char *message_of(const struct fc_words *words, const char *prefix, const char *text)
{
    char key[64];
    snprintf(key, sizeof key, "%s.%s", prefix, last_of(text));
    for (char *at = key; *at; at++) {
        *at = (char)(*at == ' ' ? '_' : *at);
    }
    return fc_word(words, key);
}

/* -- usage rules ------------------------------------------------------------------------------- */

/* "FR,BE" */
static void put_places(struct fc_buf *out, const struct fc_words *words, const char *codes)
{
    while (*codes) {
        size_t len = strcspn(codes, ",");
        fc_markup(out, NULL, "%.*s%s", TEXT(fc_name_of_country(words, fc_span(codes, len))),
                  codes[len] ? ", " : "");
        codes += len + (codes[len] != '\0');
    }
}

/* "prohibition sell", "permission use spatial isPartOf EU"; uninformative rules are omitted. */
static void put_rule(struct fc_buf *out, const struct fc_words *words, const char *rule)
{
    static const char spatial[] = "permission use spatial ";
    char key[64];
    const char *blank = strchr(rule, ' '), *mark;
    if (strncmp(rule, spatial, sizeof spatial - 1) == 0) {
        const char *form = fc_word(words, "rule.spatial");
        const char *places = strchr(rule + sizeof spatial - 1, ' ');
        if (form && places && (mark = strstr(form, "{places}"))) {
            fc_markup(out, NULL, "%.*s", (int)(mark - form), form);
            put_places(out, words, places + 1);
            fc_markup(out, NULL, "%s", mark + strlen("{places}"));
        }
    } else if (blank && !strchr(blank + 1, ' ')) {
        snprintf(key, sizeof key, "rule.%.*s.%s", (int)(blank - rule), rule, blank + 1);
        const char *text = fc_word(words, key);
        fc_markup(out, NULL, "%s", text ? text : "");
    }
}

/* -- values and lists -------------------------------------------------------------------------- */

static void put_plain(struct fc_buf *out, const char *text)
{
    bool link = strncmp(text, "https://", 8) == 0 || strncmp(text, "http://", 7) == 0;
    if (link) {
        fc_markup(out, NULL, "<a rel=\"nofollow ugc noreferrer noopener\" href=\"%s\">%s</a>", text,
                  text);
    } else {
        fc_markup(out, NULL, "%s", text);
    }
}

static void put_value(struct fc_buf *out, const struct fc_words *words, const struct shape *shape,
                      const char *text)
{
    struct fc_span last = fc_span_str(last_of(text));
    const char *name = shape->form == MESSAGE ? message_of(words, shape->prefix, text) : NULL;
    struct fc_buf day = {0};
    switch (shape->form) {
    case COUNTRY:
        fc_markup(out, NULL, "%.*s", TEXT(fc_name_of_country(words, last)));
        break;
    case LANGUAGE:
        fc_markup(out, NULL, "%.*s", TEXT(fc_name_of_language(words, last)));
        break;
    case DAY:
        fc_name_day(words, fc_span_str(text), &day);
        fc_markup(out, NULL, "%.*s", TEXT(day));
        fc_buf_finish(&day);
        break;
    case RULE:
        put_rule(out, words, text);
        break;
    case MESSAGE:
    case PLAIN:
        put_plain(out, name ? name : text);
        break;
    }
}

static void put_values(struct fc_buf *out, const struct fc_words *words, const struct shape *shape,
                       const struct fc_json_value *values)
{
    bool spoken = shape->form == COUNTRY || shape->form == LANGUAGE; /* "Irland und Malta" */
    size_t count = fc_json_count(values);
    for (size_t i = 0; i < count; i++) {
        const char *text = fc_json_as_text(fc_json_at(values, i));
        struct fc_buf one = {0};
        put_value(&one, words, shape, text ? text : "");
        if (one.len > 0 && out->len > 0) {
            fc_markup(out, NULL, "%s", spoken && i + 1 == count ? fc_name_and(words) : ", ");
        }
        fc_buf_append(out, one.data, one.len);
        fc_buf_finish(&one);
    }
}

/* -- the whole list ---------------------------------------------------------------------------- */

/* The provider, with a link to all its offers; many documents have only a name. */
static void put_provider(struct fc_page *page, const struct fc_json_value *about,
                         struct fc_span provider)
{
    const char *id = fc_json_get_text(about, "provider");
    const char *name = fc_json_get_text(about, "provider_name"), *known = id ? id : name;
    struct fc_buf encoded = {0};
    if (!known) {
        return;
    }
    provider = provider.len > 0 ? provider : fc_span_str(name ? name : id);
    fc_percent_encode(fc_span_str(known), &encoded);
    fc_markup(&page->main, page->words,
              "<dt>{field.provider}</dt><dd><a href=\"%s/provider?id=%.*s\">%.*s</a>", page->root,
              TEXT(encoded), TEXT(provider));
    if (id && !fc_span_eq(provider, fc_span_str(id))) {
        fc_markup(&page->main, NULL, "<br>");
        put_plain(&page->main, id);
    }
    fc_markup(&page->main, NULL, "</dd>\n");
    fc_buf_finish(&encoded);
}

static bool is_elsewhere(const char *name)
{
    static const char *const names[] = {"name", "description", "provider", "connector", "offer_id"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (strcmp(names[i], name) == 0) {
            return true;
        }
    }
    return false;
}

static void put_fact(struct fc_page *page, const struct fc_json_value *about, const char *name,
                     const struct fc_json_value *value)
{
    char key[64];
    struct fc_buf told = {0};
    snprintf(key, sizeof key, "field.%s", name);
    const char *label = fc_word(page->words, key), *text = fc_json_as_text(value);
    if (!label || is_elsewhere(name)) {
        return;
    }
    if (strcmp(name, "price") == 0) {
        fc_page_price(about, page->words, &told);
    } else if (text) {
        put_value(&told, page->words, shape_of(name), text);
    } else {
        put_values(&told, page->words, shape_of(name), value);
    }
    if (told.len > 0) {
        fc_markup(&page->main, NULL, "<dt>%s</dt><dd>", label);
        fc_buf_append(&page->main, told.data, told.len);
        fc_markup(&page->main, NULL, "</dd>\n");
    }
    fc_buf_finish(&told);
}

/* Contact details, one per line. */
static void put_contact(struct fc_page *page, const struct fc_json_value *about)
{
    static const struct {
        const char *field, *scheme;
    } ways[] = {{"contact_name", NULL},
                {"contact_email", "mailto:"},
                {"contact_phone", "tel:"},
                {"contact_url", NULL}};
    struct fc_buf told = {0};
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        const char *text = fc_json_get_text(about, ways[i].field);
        if (text && told.len > 0) {
            fc_markup(&told, NULL, "<br>");
        }
        if (text && ways[i].scheme) {
            fc_markup(&told, NULL, "<a href=\"%s%s\">%s</a>", ways[i].scheme, text, text);
        } else if (text) {
            put_plain(&told, text);
        }
    }
    if (told.len > 0) {
        fc_markup(&page->main, page->words, "<dt>{field.contact}</dt><dd>");
        fc_buf_append(&page->main, told.data, told.len);
        fc_markup(&page->main, NULL, "</dd>\n");
    }
    fc_buf_finish(&told);
}

void fc_page_facts(struct fc_page *page, const struct fc_json_value *about, struct fc_span provider)
{
    const struct fc_json_value *value;
    void *cursor = NULL;
    const char *name;
    fc_markup(&page->main, NULL, "<dl class=\"facts\">\n");
    put_provider(page, about, provider);
    while ((name = fc_json_next(about, &cursor, &value))) {
        put_fact(page, about, name, value);
    }
    put_contact(page, about);
    fc_markup(&page->main, NULL, "</dl>\n");
}

/* -- for connectors ---------------------------------------------------------------------------- */

static void put_row(struct fc_page *page, const char *field, const char *text)
{
    const char *label = fc_word(page->words, field);
    if (label && text) {
        fc_markup(&page->main, NULL, "<dt>%s</dt><dd><code>%s</code></dd>\n", label, text);
    }
}

void fc_page_negotiation(struct fc_page *page, const struct fc_json_value *about,
                         const struct fc_json_value *negotiation)
{
    const char *connector = fc_json_get_text(negotiation ? negotiation : about, "connector");
    const struct fc_json_value *offers = fc_json_get(negotiation, "offer_ids");
    if (!connector) {
        return;
    }
    if (negotiation) {
        fc_markup(&page->main, page->words, "<p>{offer.negotiate}</p>\n");
    }
    fc_markup(&page->main, NULL, "<dl class=\"facts\">\n");
    put_row(page, "field.connector", connector);
    put_row(page, "field.participant_id", fc_json_get_text(negotiation, "participant_id"));
    put_row(page, "field.dataset_id", fc_json_get_text(negotiation, "asset_id"));
    for (size_t i = 0; i < fc_json_count(offers); i++) {
        put_row(page, "field.offer_id", fc_json_as_text(fc_json_at(offers, i)));
    }
    fc_markup(&page->main, NULL, "</dl>\n");
}
