/* Writes a search hit as JSON. Hits are most of a response, so for speed the put_ functions append
 * to the output buffer directly, with the members' names as literals that need no escaping. The
 * write_ functions use the ordinary JSON writer. */
#include "node/control/search/hit_json.h"

#include <string.h>

#include "node/control/render/attestations.h"
#include "node/control/render/entry_paths.h"
#include "node/control/render/facts.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/control/rpc/entry_warnings.h"
#include "store/search/read/query_result.h"
#include "store/util/date.h"

/* Appends JSON syntax as it is. It returns `out`, so that a member's name and value fit in one
 * statement. It is inlined to make the literal's length a constant. */
__attribute__((always_inline)) static inline struct fc_buf *put_raw(struct fc_buf *out,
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
        put_raw(out, "null");
}

static void put_span_or_null(struct fc_buf *out, struct fc_span text)
{
    if (text.len > 0)
        fc_json_put_span(out, text);
    else
        put_raw(out, "null");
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
    put_text(out, wall_ms ? fc_date_text(wall_ms, text) : nullptr);
}

/* Appends a text together with its marks, the ranges in it that matched the query. */
static void put_highlighted(struct fc_buf *out, const struct fc_query_text *text)
{
    fc_json_put_span(put_raw(out, "{\"text\":"), text->text);
    if (text->language[0])
        put_text(put_raw(out, ",\"language\":"), text->language);
    put_raw(out, ",\"marks\":[");
    for (uint32_t i = 0; i < text->mark_count; i++) {
        if (i > 0)
            put_raw(out, ",");
        fc_json_put_uint(put_raw(out, "{\"at\":"), text->marks[i].at);
        fc_json_put_uint(put_raw(out, ",\"length\":"), text->marks[i].len);
        put_raw(out, "}");
    }
    put_raw(out, "]}");
}

/* Appends why the entry matched: for each typed word, the field and word that matched it, and
 * how. */
static void put_reasons(struct fc_buf *out, const struct fc_query_hit *hit)
{
    put_raw(out, "[");
    for (uint32_t i = 0; i < hit->reason_count; i++) {
        const struct fc_query_reason *reason = &hit->reasons[i];
        if (i > 0)
            put_raw(out, ",");
        fc_json_put_span(put_raw(out, "{\"typed\":"), reason->typed);
        fc_json_put_span(put_raw(out, ",\"field\":"), reason->field);
        put_span_or_null(put_raw(out, ",\"word\":"), reason->word);
        put_text(put_raw(out, ",\"via\":"), fc_query_via_name(reason->via));
        put_span_or_null(put_raw(out, ",\"expansion\":"), reason->expansion);
        put_raw(out, "}");
    }
    put_raw(out, "]");
}

/* Appends the values of one field of the hit's card, its summary in the search index, as an
 * array. */
static void put_names(struct fc_buf *out, struct fc_span card, enum fc_card_field field)
{
    put_raw(out, "[");
    const char *name = fc_card_next(&card, field);
    while (name) {
        put_text(out, name);
        name = fc_card_next(&card, field);
        if (name)
            put_raw(out, ",");
    }
    put_raw(out, "]");
}

/* Appends the entry's paths in the API and on the web page. Both start with `root`. */
static void put_links(struct fc_buf *out, const struct fc_query_hit *hit, const char *root)
{
    char href[FC_API_ENTRY_PATH_BYTES];
    size_t root_len = strnlen(root, FC_API_ROOT_BYTES);
    fc_api_entry_path(root, &hit->participant, &hit->key_hash, href);
    put_text(put_raw(out, ",\"href\":"), href);
    /* Keep the root that `href` starts with, and overwrite the rest. */
    fc_api_page_path(&hit->participant, &hit->key_hash, href + root_len);
    put_text(put_raw(out, ",\"page\":"), href);
}

static void put_entry(struct fc_buf *out, const struct fc_query_hit *hit, const char *root)
{
    char version[FC_VERSION_TEXT_BYTES];
    put_hash(put_raw(out, ",\"participant\":"), &hit->participant);
    put_span_or_null(put_raw(out, ",\"participant_name\":"), hit->member);
    put_hash(put_raw(out, ",\"key_hash\":"), &hit->key_hash);
    if (root)
        put_links(out, hit, root);
    put_text(put_raw(out, ",\"version\":"), fc_version_text(hit->version, version));
    put_text(put_raw(out, ",\"status\":"), fc_status_name(hit->status));
    put_text(put_raw(out, ",\"content\":"), fc_content_state_name(hit->content));
    put_raw(out, hit->contested ? ",\"contested\":true" : ",\"contested\":false");
    /* View 0 is the public catalogue; the others hold restricted offers. */
    if (hit->view != 0)
        put_raw(out, ",\"restricted\":true");
}

static void put_description(struct fc_buf *out, const struct fc_query_hit *hit)
{
    if (hit->verdict != FC_VERDICT_NONE)
        put_text(put_raw(out, ",\"conforms\":"), fc_verdict_name(hit->verdict));
    put_time(put_raw(out, ",\"as_of\":"), hit->time_ms);
    put_time(put_raw(out, ",\"accepted\":"), hit->accepted_ms);
    fc_json_put_uint(put_raw(out, ",\"score\":"), hit->score);
    put_raw(out, hit->partial ? ",\"partial\":true" : ",\"partial\":false");
    put_span_or_null(put_raw(out, ",\"kind\":"), hit->kind);
    put_span_or_null(put_raw(out, ",\"provider\":"), hit->provider);
    put_text(put_raw(out, ",\"provider_from\":"), fc_query_source_name(hit->provider_from));
    put_span_or_null(put_raw(out, ",\"country\":"), hit->country);
    put_text(put_raw(out, ",\"country_from\":"), fc_query_source_name(hit->country_from));
    put_highlighted(put_raw(out, ",\"name\":"), &hit->name);
    put_highlighted(put_raw(out, ",\"snippet\":"), &hit->snippet);
    put_reasons(put_raw(out, ",\"matched\":"), hit);
}

static void put_validity_and_card(struct fc_buf *out, const struct fc_query_hit *hit,
                                  const struct fc_hit_check *check)
{
    struct fc_span card = hit->card;
    put_time(put_raw(out, ",\"valid_until\":"), hit->valid_until_ms);
    put_text(put_raw(out, ",\"credential_status\":"), fc_standing_state_name(check->standing));
    if (check->has_signature)
        put_text(put_raw(out, ",\"signature\":"), fc_credential_state_name(check->signature));
    if (fc_card_first(card, FC_CARD_UNSTATED))
        put_names(put_raw(out, ",\"jurisdictions_unstated\":"), card, FC_CARD_UNSTATED);
    put_names(put_raw(out, ",\"licenses\":"), card, FC_CARD_LICENSE);
    put_names(put_raw(out, ",\"formats\":"), card, FC_CARD_FORMAT);
    put_text(put_raw(out, ",\"modified\":"), fc_card_next(&card, FC_CARD_MODIFIED));
}

/* Writes which entry describes the provider, and the hit's key facts. */
static void write_provider_and_facts(struct fc_json *json, const struct fc_query_hit *hit,
                                     uint64_t now_ms)
{
    if (!fc_hash_is_zero(&hit->provider_participant))
        fc_json_hash(json, "provider_participant", &hit->provider_participant);
    if (!fc_hash_is_zero(&hit->provider_key_hash))
        fc_json_hash(json, "provider_key_hash", &hit->provider_key_hash);
    fc_json_object(json, "facts");
    fc_facts_json(json, hit->facts, hit->fact_count, now_ms);
    fc_json_end(json);
}

/* `hit->machine` is an object, whose members become the hit's. */
static void put_machine(struct fc_json *json, const struct fc_query_hit *hit)
{
    struct fc_buf *out = hit->machine.len > strlen("{}") ? fc_json_members(json) : nullptr;
    if (out)
        fc_buf_append(put_raw(out, ","), hit->machine.data + 1, hit->machine.len - strlen("{}"));
    if (hit->has_distance)
        fc_json_uint(json, "distance_km", hit->distance_km);
    if (hit->more > 0)
        fc_json_uint(json, "more", hit->more);
}

/* Duplicates that other participants offer. */
static void write_duplicates(struct fc_json *json, const struct fc_query_hit *hit)
{
    fc_json_array(json, "others");
    for (uint32_t i = 0; i < hit->other_count; i++) {
        fc_json_object(json, nullptr);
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
    fc_json_object(json, nullptr);
    fc_json_span(json, "key", hit->key);
    /* `out` is the buffer inside `json`, so the two ways of writing can be mixed. */
    struct fc_buf *out = fc_json_members(json);
    if (!out)
        return;

    put_entry(out, hit, root);
    fc_show_restricted_json(json, hit->key);
    put_description(out, hit);
    if (hit->other_count > 0)
        write_duplicates(json, hit);
    put_validity_and_card(out, hit, check);
    if (hit->monthly.len > 0)
        fc_json_made(json, "monthly", hit->monthly);
    put_machine(json, hit);
    if (hit->origin != FC_OFFER_UNATTRIBUTED)
        fc_json_text(json, "origin", fc_offer_origin_name(hit->origin));
    if (hit->list.len > 0)
        fc_json_made(json, "list", hit->list);
    if (hit->attestations.len > 0)
        fc_attestations_packed_json(json, hit->attestations, check->now_ms);
    fc_warnings_json(json, check->warnings);
    write_provider_and_facts(json, hit, check->now_ms);
}
