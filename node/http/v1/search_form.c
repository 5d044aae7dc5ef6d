#include "node/http/v1/search_form.h"

#include <stdio.h>
#include <string.h>

#include "node/control/cli/cli.h"
#include "node/control/render/facts.h"
#include "node/control/render/record_text.h"
#include "node/http/v1/v1.h"
#include "store/search/read/card.h"

static unsigned find_facet(struct fc_span name)
{
    unsigned i = 0;
    if (fc_span_eq(name, fc_span_str("licence"))) {
        return FC_FACET_LICENSE;
    }
    while (i < FC_FACETS && !fc_span_eq(name, fc_span_str(fc_facet_name((enum fc_facet)i)))) {
        i++;
    }
    return i;
}

bool fc_search_facets(struct fc_span list, uint32_t *facets)
{
    if (fc_span_eq(list, fc_span_str("all"))) {
        *facets = FC_FACETS_ALL;
        return true;
    }
    while (list.len > 0) {
        const uint8_t *comma = memchr(list.data, ',', list.len);
        size_t len = comma ? (size_t)(comma - list.data) : list.len;
        unsigned facet = find_facet(fc_span(list.data, len));
        if (facet == FC_FACETS) {
            return false;
        }
        *facets |= 1u << facet;
        len += comma != NULL;
        list = fc_span(list.data + len, list.len - len);
    }
    return true;
}

void fc_search_note_json(struct fc_json *json, const struct fc_query_fault *note)
{
    if (note->text[0]) {
        fc_json_text(json, "note", note->text);
        fc_json_text(json, "note_code", fc_query_note_name(note->note));
        fc_json_uint(json, "note_at", note->at);
        fc_json_uint(json, "note_length", note->len);
        if (note->meant) {
            fc_json_text(json, "note_meant", note->meant);
        }
    }
}

void fc_search_also_json(struct fc_json *json, const struct fc_query_also *also, uint32_t count)
{
    fc_json_array(json, "also");
    for (uint32_t i = 0; i < count; i++) {
        fc_json_object(json, NULL);
        fc_json_span(json, "typed", also[i].typed);
        fc_json_span(json, "word", also[i].word);
        fc_search_span_json(json, "language", fc_span_str(also[i].language));
        fc_json_end(json);
    }
    fc_json_end(json);
}

void fc_search_filters_json(struct fc_json *json, const struct fc_query_filter *filters,
                            uint32_t count)
{
    fc_json_array(json, "suggested_filters");
    for (uint32_t i = 0; i < count; i++) {
        fc_json_object(json, NULL);
        fc_json_span(json, "typed", filters[i].typed);
        fc_json_text(json, "field", fc_query_field_name(filters[i].field));
        fc_json_span(json, "value", filters[i].value);
        fc_json_uint(json, "count", filters[i].count);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void reasons_json(struct fc_json *json, const struct fc_query_hit *hit)
{
    fc_json_array(json, "matched");
    for (uint32_t i = 0; i < hit->reason_count; i++) {
        const struct fc_query_reason *reason = &hit->reasons[i];
        fc_json_object(json, NULL);
        fc_json_span(json, "typed", reason->typed);
        fc_json_span(json, "field", reason->field);
        fc_search_span_json(json, "word", reason->word);
        fc_json_text(json, "via", fc_query_via_name(reason->via));
        fc_search_span_json(json, "expansion", reason->expansion);
        fc_json_end(json);
    }
    fc_json_end(json);
}

void fc_search_span_json(struct fc_json *json, const char *key, struct fc_span text)
{
    if (text.len > 0) {
        fc_json_span(json, key, text);
    } else {
        fc_json_null(json, key);
    }
}

static void text_json(struct fc_json *json, const char *key, const struct fc_query_text *text)
{
    fc_json_object(json, key);
    fc_json_span(json, "text", text->text);
    if (text->language[0]) {
        fc_json_text(json, "language", text->language);
    }
    fc_json_array(json, "marks");
    for (uint32_t i = 0; i < text->mark_count; i++) {
        fc_json_object(json, NULL);
        fc_json_uint(json, "at", text->marks[i].at);
        fc_json_uint(json, "length", text->marks[i].len);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
}

static void source_json(struct fc_json *json, const char *key, enum fc_query_source source)
{
    const char *name = fc_query_source_name(source);
    if (name) {
        fc_json_text(json, key, name);
    } else {
        fc_json_null(json, key);
    }
}

/* What only results over HTTP have: where the entry is, for programs and for people... */
static void places_json(struct fc_json *json, const struct fc_query_hit *hit, const char *root)
{
    char href[FC_API_ENTRY_PATH_BYTES], path[FC_API_PAGE_PATH_BYTES];
    fc_json_text(json, "href", fc_api_entry_path(root, &hit->participant, &hit->key_hash, href));
    snprintf(href, sizeof href, "%s%s", root,
             fc_api_page_path(&hit->participant, &hit->key_hash, path));
    fc_json_text(json, "page", href);
}

/* ... who provides it by his own word, and what decides. */
static void more_json(struct fc_json *json, const struct fc_query_hit *hit)
{
    if (!fc_hash_is_zero(&hit->provider_participant)) {
        fc_json_hash(json, "provider_participant", &hit->provider_participant);
    }
    if (!fc_hash_is_zero(&hit->provider_key_hash)) {
        fc_json_hash(json, "provider_key_hash", &hit->provider_key_hash);
    }
    fc_json_object(json, "facts");
    fc_facts_json(json, hit->facts, hit->fact_count);
    fc_json_end(json);
}

/* Who else has the same, and where. */
static void others_json(struct fc_json *json, const struct fc_query_hit *hit)
{
    fc_json_array(json, "others");
    for (uint32_t i = 0; i < hit->other_count; i++) {
        fc_json_object(json, NULL);
        fc_json_span(json, "key", hit->others[i].key);
        fc_json_hash(json, "participant", &hit->others[i].participant);
        fc_search_span_json(json, "participant_name", hit->others[i].member);
        fc_json_hash(json, "key_hash", &hit->others[i].key_hash);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void names_json(struct fc_json *json, const char *key, struct fc_span card,
                       enum fc_card_field field)
{
    fc_json_array(json, key);
    for (const char *name; (name = fc_card_next(&card, field));) {
        fc_json_text(json, NULL, name);
    }
    fc_json_end(json);
}

static void card_json(struct fc_json *json, struct fc_span card)
{
    names_json(json, "licenses", card, FC_CARD_LICENSE);
    names_json(json, "formats", card, FC_CARD_FORMAT);
    fc_json_text(json, "modified", fc_card_next(&card, FC_CARD_MODIFIED));
}

void fc_search_hit_json(struct fc_json *json, const struct fc_query_hit *hit, const char *root,
                        const char *standing)
{
    char version[FC_VERSION_TEXT_BYTES];
    fc_json_object(json, NULL);
    fc_json_span(json, "key", hit->key);
    fc_json_hash(json, "participant", &hit->participant);
    fc_search_span_json(json, "participant_name", hit->member);
    fc_json_hash(json, "key_hash", &hit->key_hash);
    if (root) {
        places_json(json, hit, root);
    }
    fc_json_text(json, "version", fc_version_text(hit->version, version));
    fc_json_text(json, "status", fc_status_name(hit->status));
    fc_json_text(json, "content", fc_content_state_name(hit->content));
    fc_json_bool(json, "contested", hit->contested);
    fc_json_time(json, "as_of", hit->time_ms);
    fc_json_time(json, "accepted", hit->accepted_ms);
    fc_json_uint(json, "score", hit->score);
    fc_json_bool(json, "partial", hit->partial);
    fc_search_span_json(json, "kind", hit->kind);
    fc_search_span_json(json, "provider", hit->provider);
    source_json(json, "provider_from", hit->provider_from);
    fc_search_span_json(json, "country", hit->country);
    source_json(json, "country_from", hit->country_from);
    text_json(json, "name", &hit->name);
    text_json(json, "snippet", &hit->snippet);
    reasons_json(json, hit);
    if (hit->other_count > 0) {
        others_json(json, hit);
    }
    fc_json_time(json, "valid_until", hit->valid_until_ms);
    fc_json_text(json, "credential_status", standing);
    card_json(json, hit->card);
    if (root) {
        more_json(json, hit);
    }
    fc_json_end(json);
}

void fc_search_value_json(struct fc_json *json, const struct fc_query_value *value)
{
    fc_json_object(json, NULL);
    fc_json_span(json, "value", value->value);
    fc_json_span(json, "name", value->name);
    fc_json_uint(json, "count", value->count);
    fc_json_end(json);
}
