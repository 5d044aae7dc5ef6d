/* A search hit as JSON. Hits are most of a response, so their fixed members are appended as
 * literals, which need no checks or escaping. */
#include <string.h>

#include "node/control/render/attestations.h"
#include "node/control/render/facts.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/control/rpc/entry_warnings.h"
#include "node/http/v1/search_form.h"
#include "node/http/v1/v1.h"
#include "store/search/read/result.h"
#include "store/util/date.h"

/* Inlined, a literal has a constant length. */
__attribute__((always_inline)) static inline struct fc_buf *put(struct fc_buf *out,
                                                                const char *literal)
{
    fc_buf_append(out, literal, strlen(literal));
    return out;
}

static void put_text(struct fc_buf *out, const char *text)
{
    if (text)
        fc_json_put_span(out, fc_span_str(text));
    else
        put(out, "null");
}

static void put_unless_empty(struct fc_buf *out, struct fc_span text)
{
    if (text.len > 0)
        fc_json_put_span(out, text);
    else
        put(out, "null");
}

static void put_hash(struct fc_buf *out, const struct fc_hash *hash)
{
    char text[2 * sizeof hash->b + 2];
    fc_hex(hash->b, sizeof hash->b, text + 1);
    text[0] = text[sizeof text - 1] = '"';
    fc_buf_append(out, text, sizeof text);
}

static void put_time(struct fc_buf *out, uint64_t wall_ms)
{
    char text[FC_DATE_TEXT_BYTES];
    put_text(out, wall_ms ? fc_date_text(wall_ms, text) : NULL);
}

static void put_marked(struct fc_buf *out, const struct fc_query_text *text)
{
    fc_json_put_span(put(out, "{\"text\":"), text->text);
    if (text->language[0])
        put_text(put(out, ",\"language\":"), text->language);
    put(out, ",\"marks\":[");
    for (uint32_t i = 0; i < text->mark_count; i++) {
        if (i > 0)
            put(out, ",");
        fc_json_put_uint(put(out, "{\"at\":"), text->marks[i].at);
        fc_json_put_uint(put(out, ",\"length\":"), text->marks[i].len);
        put(out, "}");
    }
    put(out, "]}");
}

static void put_reasons(struct fc_buf *out, const struct fc_query_hit *hit)
{
    put(out, "[");
    for (uint32_t i = 0; i < hit->reason_count; i++) {
        const struct fc_query_reason *reason = &hit->reasons[i];
        if (i > 0)
            put(out, ",");
        fc_json_put_span(put(out, "{\"typed\":"), reason->typed);
        fc_json_put_span(put(out, ",\"field\":"), reason->field);
        put_unless_empty(put(out, ",\"word\":"), reason->word);
        put_text(put(out, ",\"via\":"), fc_query_via_name(reason->via));
        put_unless_empty(put(out, ",\"expansion\":"), reason->expansion);
        put(out, "}");
    }
    put(out, "]");
}

static void put_names(struct fc_buf *out, struct fc_span card, enum fc_card_field field)
{
    put(out, "[");
    for (const char *name = fc_card_next(&card, field); name;) {
        put_text(out, name);
        name = fc_card_next(&card, field);
        if (name)
            put(out, ",");
    }
    put(out, "]");
}

/* Where the entry is, for programs and for people. */
static void put_links(struct fc_buf *out, const struct fc_query_hit *hit, const char *root)
{
    char href[FC_API_ENTRY_PATH_BYTES];
    size_t root_len = strnlen(root, FC_HTTP_BASE_BYTES);
    fc_api_entry_path(root, &hit->participant, &hit->key_hash, href);
    put_text(put(out, ",\"href\":"), href);
    fc_api_page_path(&hit->participant, &hit->key_hash, href + root_len);
    put_text(put(out, ",\"page\":"), href);
}

static void put_entry(struct fc_buf *out, const struct fc_query_hit *hit, const char *root)
{
    char version[FC_VERSION_TEXT_BYTES];
    put_hash(put(out, ",\"participant\":"), &hit->participant);
    put_unless_empty(put(out, ",\"participant_name\":"), hit->member);
    put_hash(put(out, ",\"key_hash\":"), &hit->key_hash);
    if (root)
        put_links(out, hit, root);
    put_text(put(out, ",\"version\":"), fc_version_text(hit->version, version));
    put_text(put(out, ",\"status\":"), fc_status_name(hit->status));
    put_text(put(out, ",\"content\":"), fc_content_state_name(hit->content));
    put(out, hit->contested ? ",\"contested\":true" : ",\"contested\":false");
    if (hit->view != 0)
        put(out, ",\"restricted\":true");
}

static void put_description(struct fc_buf *out, const struct fc_query_hit *hit)
{
    if (hit->verdict != FC_VERDICT_NONE)
        put_text(put(out, ",\"conforms\":"), fc_verdict_name(hit->verdict));
    put_time(put(out, ",\"as_of\":"), hit->time_ms);
    put_time(put(out, ",\"accepted\":"), hit->accepted_ms);
    fc_json_put_uint(put(out, ",\"score\":"), hit->score);
    put(out, hit->partial ? ",\"partial\":true" : ",\"partial\":false");
    put_unless_empty(put(out, ",\"kind\":"), hit->kind);
    put_unless_empty(put(out, ",\"provider\":"), hit->provider);
    put_text(put(out, ",\"provider_from\":"), fc_query_source_name(hit->provider_from));
    put_unless_empty(put(out, ",\"country\":"), hit->country);
    put_text(put(out, ",\"country_from\":"), fc_query_source_name(hit->country_from));
    put_marked(put(out, ",\"name\":"), &hit->name);
    put_marked(put(out, ",\"snippet\":"), &hit->snippet);
    put_reasons(put(out, ",\"matched\":"), hit);
}

static void put_terms(struct fc_buf *out, const struct fc_query_hit *hit,
                      const struct fc_hit_check *check)
{
    struct fc_span card = hit->card;
    put_time(put(out, ",\"valid_until\":"), hit->valid_until_ms);
    put_text(put(out, ",\"credential_status\":"), fc_standing_state_name(check->standing));
    if (check->has_signature)
        put_text(put(out, ",\"signature\":"), fc_credential_state_name(check->signature));
    if (fc_card_first(card, FC_CARD_UNSTATED))
        put_names(put(out, ",\"jurisdictions_unstated\":"), card, FC_CARD_UNSTATED);
    put_names(put(out, ",\"licenses\":"), card, FC_CARD_LICENSE);
    put_names(put(out, ",\"formats\":"), card, FC_CARD_FORMAT);
    put_text(put(out, ",\"modified\":"), fc_card_next(&card, FC_CARD_MODIFIED));
}

/* The provider's self-description and the key facts, which only results over HTTP have. */
static void more_json(struct fc_json *json, const struct fc_query_hit *hit)
{
    if (!fc_hash_is_zero(&hit->provider_participant))
        fc_json_hash(json, "provider_participant", &hit->provider_participant);
    if (!fc_hash_is_zero(&hit->provider_key_hash))
        fc_json_hash(json, "provider_key_hash", &hit->provider_key_hash);
    fc_json_object(json, "facts");
    fc_facts_json(json, hit->facts, hit->fact_count);
    fc_json_end(json);
}

/* Duplicates that other participants offer. */
static void others_json(struct fc_json *json, const struct fc_query_hit *hit)
{
    fc_json_array(json, "others");
    for (uint32_t i = 0; i < hit->other_count; i++) {
        fc_json_object(json, NULL);
        fc_json_span(json, "key", hit->others[i].key);
        fc_json_hash(json, "participant", &hit->others[i].participant);
        fc_show_span_json(json, "participant_name", hit->others[i].member);
        fc_json_hash(json, "key_hash", &hit->others[i].key_hash);
        if (hit->others[i].view != 0)
            fc_json_bool(json, "restricted", true);
        fc_json_end(json);
    }
    fc_json_end(json);
}

void fc_search_hit_json(struct fc_json *json, const struct fc_query_hit *hit, const char *root,
                        const struct fc_hit_check *check)
{
    fc_json_object(json, NULL);
    fc_json_span(json, "key", hit->key);
    struct fc_buf *out = fc_json_members(json);
    if (!out)
        return;
    put_entry(out, hit, root);
    fc_show_restricted_json(json, hit->key);
    put_description(out, hit);
    if (hit->other_count > 0)
        others_json(json, hit);
    put_terms(out, hit, check);
    if (hit->attestations.len > 0)
        fc_packed_attestations_json(json, hit->attestations, check->now_ms);
    fc_warnings_json(json, check->warnings);
    if (root)
        more_json(json, hit);
}
