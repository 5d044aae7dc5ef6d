#include "store/model/description/origin.h"

#include <stdio.h>

#include "store/model/vocabulary/vocabulary.h"
#include "store/util/ascii.h"
#include "store/util/json/json.h"
#include "store/util/pack.h"
#include "store/util/quick_hash.h"
#include "store/util/text/words.h"

const char *fc_offer_origin_name(enum fc_offer_origin origin)
{
    static const char *const names[] = {[FC_OFFER_OWN] = "own", [FC_OFFER_COPY] = "copy"};
    return names[origin];
}

const char *fc_member_identifier(const struct fc_hash *member, char out[FC_MEMBER_IDENTIFIER_BYTES])
{
    (void)snprintf(out, FC_MEMBER_IDENTIFIER_BYTES, FC_MEMBER_IDENTIFIER_PREFIX "%s",
                   fc_hex_of(member));
    return out;
}

bool fc_is_member_identifier(const char *text)
{
    return text && fc_span_begins(fc_span_str(text), fc_span_str(FC_MEMBER_IDENTIFIER_PREFIX));
}

/* -- marks ------------------------------------------------------------------------------------- */

enum { SEED_NAME = 1, SEED_DOMAIN, SEED_IRI, DOMAIN_BYTES_MAX = 255 };

static bool has_mark(const struct fc_origin_marks *marks, uint64_t mark)
{
    for (uint32_t i = 0; i < marks->count; i++)
        if (marks->items[i] == mark)
            return true;
    return false;
}

static void add_mark(struct fc_origin_marks *marks, uint64_t seed, struct fc_span text)
{
    const uint64_t mark = fc_quick_hash(seed, text);
    if (text.len > 0 && marks->count < FC_ORIGIN_MARKS_MAX && !has_mark(marks, mark))
        marks->items[marks->count++] = mark;
}

uint64_t fc_origin_mark_of_name(struct fc_span name)
{
    char folded[FC_TEXT_BYTES_MAX];
    return fc_quick_hash(SEED_NAME, fc_span(folded, fc_fold(name, folded, sizeof folded)));
}

static void add_name(struct fc_origin_marks *marks, struct fc_span name)
{
    char folded[FC_TEXT_BYTES_MAX];
    add_mark(marks, SEED_NAME, fc_span(folded, fc_fold(name, folded, sizeof folded)));
}

/* A DID without a host, such as a did:key, stands for itself. In an offer, so does any other, for a
 * signer that has it on a wallet's host. */
static void add_iri(struct fc_origin_marks *marks, struct fc_span iri, bool with_parent_domains)
{
    uint8_t lower[DOMAIN_BYTES_MAX];
    const struct fc_span host = fc_host_without_www(fc_url_host(iri));
    struct fc_span rest = iri;
    if ((host.len == 0 || with_parent_domains) && fc_span_begins(iri, fc_span_str("did:")))
        add_mark(marks, SEED_IRI, fc_span_take(&rest, '#'));
    if (host.len == 0 || host.len > sizeof lower)
        return;
    for (size_t i = 0; i < host.len; i++)
        lower[i] =
            fc_ascii_upper(host.data[i]) ? (uint8_t)(host.data[i] - 'A' + 'a') : host.data[i];
    struct fc_span domain = fc_span(lower, host.len);
    do {
        add_mark(marks, SEED_DOMAIN, domain);
        (void)fc_span_take(&domain, '.');
    } while (with_parent_domains && domain.len > 0 && memchr(domain.data, '.', domain.len));
}

static void marks_of_agent(const struct fc_desc_agent *agent, struct fc_origin_marks *out)
{
    out->count = 0;
    if (agent->member)
        add_mark(out, SEED_IRI, fc_span_str(agent->member));
    if (agent->iri)
        add_iri(out, fc_span_str(agent->iri), true);
    for (uint32_t i = 0; i < agent->names.count; i++)
        add_name(out, fc_span_str(agent->names.items[i].text));
}

void fc_origin_marks_of_offer(const struct fc_document *document, struct fc_origin_marks *out)
{
    const struct fc_desc_agents providers = document->about.providers;
    out->count = 0;
    out->names_provider = false;
    if (!document->kind || !fc_document_is_offer(fc_span_str(document->kind)))
        return;
    out->names_provider = providers.count > 0;
    if (providers.count > 0)
        marks_of_agent(providers.items, out);
    if (providers.count == 0 && document->issuer)
        add_iri(out, fc_span_str(document->issuer), true);
    if (providers.count == 0 && document->key)
        add_iri(out, fc_span_str(document->key), true);

    for (uint32_t i = 1; i < providers.count && out->count > 0; i++) {
        struct fc_origin_marks other;
        uint32_t kept = 0;
        marks_of_agent(&providers.items[i], &other);
        for (uint32_t k = 0; k < out->count; k++)
            if (has_mark(&other, out->items[k]))
                out->items[kept++] = out->items[k];
        out->count = kept;
    }
    const bool is_listed = document->about.variant_of || document->about.list ||
                           fc_span_begins(fc_span_str(document->key ? document->key : ""),
                                          fc_span_str(FC_LIST_KEY_PREFIX));
    if (is_listed && out->names_provider && out->count < FC_ORIGIN_MARKS_MAX)
        out->items[out->count++] = FC_ORIGIN_MARK_LISTED;
}

void fc_origin_marks_to_text(const struct fc_origin_marks *marks, char out[FC_ORIGIN_TEXT_BYTES])
{
    out[0] = marks->names_provider ? '+' : '-';
    fc_hex((const uint8_t *)marks->items, marks->count * sizeof marks->items[0], out + 1);
}

void fc_origin_marks_from_text(const char *text, struct fc_origin_marks *out)
{
    const size_t count = strlen(text + 1) / (2 * sizeof out->items[0]);
    out->names_provider = text[0] == '+';
    const bool is_valid =
        count <= FC_ORIGIN_MARKS_MAX &&
        fc_unhex(text + 1, (uint8_t *)out->items, count * sizeof out->items[0]) == FC_OK;
    out->count = is_valid ? (uint32_t)count : 0;
}

void fc_origin_marks_of_signer(const struct fc_hash *id, struct fc_span name, struct fc_span url,
                               struct fc_origin_marks *out)
{
    char identifier[FC_MEMBER_IDENTIFIER_BYTES];
    out->count = 0;
    add_mark(out, SEED_IRI, fc_span_str(fc_member_identifier(id, identifier)));
    add_name(out, name);
    add_iri(out, url, false);
}

void fc_origin_marks_add_former_name(struct fc_origin_marks *signer, struct fc_span name)
{
    add_name(signer, name);
}

bool fc_origin_is_former_name(const struct fc_origin_marks *signer, struct fc_span signer_name,
                              struct fc_span name)
{
    if (fc_span_eq(name, signer_name))
        return false;
    const uint64_t mark = fc_origin_mark_of_name(name);
    return has_mark(signer, mark) && mark != fc_origin_mark_of_name(signer_name);
}

void fc_origin_marks_add_identity(struct fc_origin_marks *signer, struct fc_span value)
{
    add_mark(signer, fc_span_begins(value, fc_span_str("did:")) ? SEED_IRI : SEED_DOMAIN, value);
}

bool fc_origin_is_signer(const struct fc_origin_marks *signer, struct fc_span iri,
                         struct fc_span name)
{
    struct fc_origin_marks party = {};
    add_iri(&party, iri, true);
    add_name(&party, name);
    return fc_offer_origin(&party, signer) == FC_OFFER_OWN;
}

enum fc_offer_origin fc_offer_origin(const struct fc_origin_marks *offer,
                                     const struct fc_origin_marks *signer)
{
    for (uint32_t i = 0; i < signer->count; i++)
        if (has_mark(offer, signer->items[i]))
            return FC_OFFER_OWN;
    return offer->names_provider ? FC_OFFER_COPY : FC_OFFER_UNATTRIBUTED;
}

bool fc_origin_is_listed_copy(const struct fc_origin_marks *offer,
                              const struct fc_origin_marks *signer)
{
    return has_mark(offer, FC_ORIGIN_MARK_LISTED) &&
           fc_offer_origin(offer, signer) == FC_OFFER_COPY;
}

/* -- provenance -------------------------------------------------------------------------------- */

void fc_provenance_pack(struct fc_buf *out, struct fc_span signer_name,
                        const struct fc_origin_marks *signer, struct fc_span list_entry)
{
    const struct fc_span marks = fc_span(signer->items, signer->count * sizeof signer->items[0]);
    const struct fc_span fields[] = {signer_name, marks, list_entry};
    fc_pack_array(out, sizeof fields / sizeof fields[0]);
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++)
        fc_pack_bin(out, fields[i].len > 0 ? fields[i] : fc_span("", 0));
}

/* A sheet's Documentation is a foaf:page, which the description lists among the home pages. The
 * description's own `documentation` is that of an API, and no source. */
static bool is_documentation_page(const struct fc_stmt_node *node, const char *url)
{
    for (const struct fc_stmt_property *each = node->properties; each; each = each->next) {
        if (fc_vocabulary_property(&each->name).property != FC_PROP_PAGE)
            continue;
        for (const struct fc_stmt_value *value = each->values; value; value = value->next) {
            const char *page = value->node ? value->node->id : value->text;
            if (page && strcmp(page, url) == 0)
                return true;
        }
    }
    return false;
}

/* Returns how many it has put into `out`. */
static uint32_t list_cited_urls(const struct fc_description *about,
                                const char *out[FC_CITED_URLS_MAX])
{
    /* Only this many home pages are examined, so that the time stays linear. */
    enum { EXAMINED_MAX = 64 };
    const struct fc_desc_strings pages = about->homepages;
    uint32_t count = 0;
    for (uint32_t i = 0; i < pages.count && i < EXAMINED_MAX && count < FC_CITED_URLS_MAX; i++)
        if (is_documentation_page(about->node, pages.items[i]))
            out[count++] = pages.items[i];
    return count;
}

void fc_provenance_pack_sources(struct fc_buf *out, struct fc_span key,
                                const struct fc_description *about)
{
    const char *urls[FC_CITED_URLS_MAX];
    const uint32_t count = list_cited_urls(about, urls);
    fc_pack_bin(out, key);
    fc_pack_bin(out, fc_span_str(about->modified ? about->modified : ""));
    fc_pack_array(out, count);
    for (uint32_t i = 0; i < count; i++)
        fc_pack_bin(out, fc_span_str(urls[i]));
}

/* Returns NULL for an empty text. */
static const char *unpack_text(struct fc_unpack *in, struct fc_arena *arena)
{
    const struct fc_span text = fc_unpack_bin(in, UINT32_MAX);
    return text.len > 0 ? fc_arena_copy(arena, text) : nullptr;
}

/* Returns false at the end of the input. */
static bool unpack_sources(struct fc_unpack *in, struct fc_arena *arena,
                           struct fc_cited_sources *out)
{
    out->key = unpack_text(in, arena);
    out->modified = unpack_text(in, arena);
    const uint32_t count = (uint32_t)fc_unpack_array(in, 0, FC_CITED_URLS_MAX);
    if (in->err != FC_OK)
        return false;
    const char **urls = (const char **)fc_arena_alloc(arena, (count + 1) * sizeof *urls);
    if (!urls)
        return false;
    out->urls = (struct fc_desc_strings){urls, 0};
    for (uint32_t i = 0; i < count; i++) {
        const char *url = unpack_text(in, arena);
        if (url)
            urls[out->urls.count++] = url;
    }
    return in->err == FC_OK;
}

/* `in` is at what fc_provenance_pack_sources has appended, which only a size has. */
static void describe_sources(struct fc_document *document, struct fc_unpack *in,
                             struct fc_provenance *out)
{
    const struct fc_description *about = &document->about;
    out->cited_count = 0;
    while (out->cited_count < FC_CITATIONS_MAX &&
           unpack_sources(in, &document->arena, &out->cited[out->cited_count]))
        out->cited_count++;
    if (about->has_inherited || out->cited_count > 0)
        return;
    const char **urls =
        (const char **)fc_arena_alloc(&document->arena, FC_CITED_URLS_MAX * sizeof *urls);
    if (urls)
        out->cited[out->cited_count++] = (struct fc_cited_sources){
            .modified = about->modified, .urls = {urls, list_cited_urls(about, urls)}};
}

/* Returns whether the agent had a former name of the signer, and now has its present one. */
static bool rename_agent(struct fc_document *document, const struct fc_origin_marks *signer,
                         const char *signer_name, struct fc_desc_agent *agent)
{
    if (agent->names.count == 0 ||
        !fc_origin_is_former_name(signer, fc_span_str(signer_name),
                                  fc_span_str(agent->names.items[0].text)))
        return false;
    struct fc_desc_text *name = fc_arena_alloc(&document->arena, sizeof *name);
    if (!name)
        return false;
    *name = (struct fc_desc_text){.text = signer_name};
    agent->names = (struct fc_desc_texts){name, 1};
    return true;
}

static void rename_providers(struct fc_document *document, const struct fc_origin_marks *signer,
                             const char *signer_name)
{
    struct fc_description *about = &document->about;
    if (rename_agent(document, signer, signer_name, &about->provider))
        document->provider_name = fc_arena_copy(&document->arena, fc_span_str(signer_name));
    (void)rename_agent(document, signer, signer_name, &about->publisher);
    /* The list is in the document's own arena, and is const only for its readers. */
    struct fc_desc_agent *all = (struct fc_desc_agent *)(uintptr_t)about->providers.items;
    for (uint32_t i = 0; i < about->providers.count; i++)
        (void)rename_agent(document, signer, signer_name, &all[i]);
}

void fc_provenance_describe(struct fc_document *document, struct fc_span packed)
{
    struct fc_unpack in;
    struct fc_origin_marks offer, signer;
    fc_unpack_init(&in, packed);
    (void)fc_unpack_array(&in, 3, 3);
    const struct fc_span name = fc_unpack_bin(&in, packed.len),
                         marks = fc_unpack_bin(&in, sizeof signer.items),
                         list_entry = fc_unpack_bin(&in, packed.len);
    struct fc_provenance *provenance =
        in.err == FC_OK ? fc_arena_alloc(&document->arena, sizeof *provenance) : nullptr;
    if (!provenance)
        return;
    fc_origin_marks_of_offer(document, &offer);
    signer.count = (uint32_t)(marks.len / sizeof signer.items[0]);
    if (marks.len > 0)
        memcpy(signer.items, marks.data, marks.len);
    provenance->origin = fc_offer_origin(&offer, &signer);
    provenance->signer = name.len > 0 ? fc_arena_copy(&document->arena, name) : nullptr;
    if (provenance->signer)
        rename_providers(document, &signer, provenance->signer);
    (void)fc_list_entry_read(list_entry, &provenance->list);
    describe_sources(document, &in, provenance);
    document->about.provenance = provenance;
}

void fc_list_json(struct fc_json *json, const char *key, const struct fc_list_entry *list,
                  enum fc_list_state state)
{
    fc_json_object(json, key);
    fc_json_text(json, "url", list->url[0] ? list->url : nullptr);
    fc_json_time(json, "checked", list->check.checked_ms);
    fc_json_bool(json, "imported", list->check.is_import);
    fc_json_bool(json, "stale", state == FC_LIST_STALE);
    fc_json_end(json);
}
