/* Reads a document: its statements, their description and the summary of that. */
#include "store/model/description/document.h"

#include <strings.h>

#include "store/model/description/describer.h"
#include "store/model/document/envelope.h"
#include "store/model/document/text.h"
#include "store/util/text.h"
#include "store/util/url.h"

/* How a document is to be read. The public functions differ only in these options. */
struct request {
    bool stored; /* it was published already, so duplicate names and a missing key do not matter */
    bool with_facts;
    /* Receives the texts for the search index; may be NULL. */
    void (*each)(void *ctx, const struct fc_document_text *text);
    void *ctx;
    struct fc_desc_cache *cache;
    enum { FULL_SUMMARY, INDEX_SUMMARY, IDENTITY_ONLY } summary;
    const struct fc_document_extras *extras;
};

static bool has_known_class(const struct fc_stmt_node *node)
{
    for (uint32_t i = 0; i < node->type_count; i++)
        if (fc_vocabulary_class(&node->types[i]) != FC_CLASS_UNKNOWN)
            return true;
    return fc_stmt_values_named(node, "credentialSubject") != NULL;
}

/* The name of the member that has the description, as in {"selfDescription": {...}}; or NULL. */
static const char *wrapping_member(const struct fc_stmt_node *root)
{
    enum { MEMBERS_TRIED = 16 };
    const struct fc_stmt_property *p = root && root->type_count == 0 ? root->properties : NULL;
    for (unsigned i = 0; p && i < MEMBERS_TRIED; i++, p = p->next) {
        const struct fc_stmt_node *node = p->values->node;
        if (node && node->id && fc_iri_ok(node->id) && has_known_class(node) &&
            fc_vocabulary_property(&p->name).property == FC_PROP_OTHER)
            return p->name.local;
    }
    return NULL;
}

static enum fc_err check_key(const struct fc_statements *statements, struct fc_error *fault)
{
    const char *key = statements->key;
    const char *member = key ? NULL : wrapping_member(statements->root);
    if (member) {
        return fc_error_set(fault, FC_E_SUBJECT,
                            "no identifier: the description is inside the member \"%.*s\"; publish "
                            "only that member's value",
                            (int)fc_utf8_fit(fc_span_str(member), 60), member);
    }
    if (!key) {
        bool is_credential =
            strncmp(statements->media_type, "application/v", strlen("application/v")) == 0;
        return fc_error_set(fault, FC_E_SUBJECT,
                            "no identifier: give %s, that is an IRI such as https://... or did:...",
                            is_credential
                                ? "the credential an \"id\", or its subject an \"id\""
                                : "the document an \"@id\", or a \"url\" or \"identifier\"");
    }
    if (strlen(key) > FC_KEY_BYTES_MAX) {
        return fc_error_set(fault, FC_E_BOUND, "the identifier has %zu bytes; the limit is %d",
                            strlen(key), FC_KEY_BYTES_MAX);
    }
    return FC_OK;
}

struct sink {
    void (*each)(void *ctx, const struct fc_document_text *text);
    void *ctx;
    size_t bytes_left;
};

static void emit(struct sink *sink, enum fc_document_tier tier, const char *text,
                 const char *language)
{
    if (!text || sink->bytes_left == 0)
        return;
    struct fc_span span = fc_span_str(text);
    if (span.len > sink->bytes_left) {
        span.len = fc_utf8_fit(span, sink->bytes_left);
        sink->bytes_left = span.len; /* so that nothing follows a truncated text */
    }
    sink->bytes_left -= span.len;
    if (span.len > 0)
        sink->each(sink->ctx, &(struct fc_document_text){tier, language, span});
}

static void emit_texts(struct sink *sink, enum fc_document_tier tier, struct fc_desc_texts texts)
{
    for (uint32_t i = 0; i < texts.count && sink->bytes_left > 0; i++)
        if (!fc_iri_ok(texts.items[i].text))
            emit(sink, tier, texts.items[i].text, texts.items[i].language);
}

/* Emits only the last segment of a web URL, but all of any other identifier ("doi:10.1/2"). */
static void emit_strings(struct sink *sink, enum fc_document_tier tier,
                         struct fc_desc_strings strings)
{
    for (uint32_t i = 0; i < strings.count; i++) {
        const char *text = strings.items[i];
        bool is_url = fc_url_is_web(fc_span_str(text));
        emit(sink, tier, is_url ? fc_iri_local(text) : text, NULL);
    }
}

static void emit_values(struct sink *sink, enum fc_document_tier tier, struct fc_desc_values values)
{
    for (uint32_t i = 0; i < values.count; i++) {
        const struct fc_desc_value *value = &values.items[i];
        emit_texts(sink, tier, value->labels);
        if (value->iri && tier == FC_TIER_KEYWORD)
            emit(sink, tier, fc_iri_local(value->iri), NULL);
    }
}

/* Acts are cited by their addresses and by their numbers. */
static void emit_legislation(struct sink *sink, struct fc_desc_values values)
{
    for (uint32_t i = 0; i < values.count; i++) {
        const struct fc_desc_value *value = &values.items[i];
        emit(sink, FC_TIER_DETAIL, value->iri, NULL);
        if (value->code && !(value->iri && strstr(value->iri, value->code->code)))
            emit(sink, FC_TIER_DETAIL, value->code->code, NULL);
    }
}

static void emit_agent(struct sink *sink, const struct fc_desc_agent *agent)
{
    emit_texts(sink, FC_TIER_PROVIDER, agent->names);
    emit(sink, FC_TIER_PROVIDER, agent->iri, NULL);
}

static void emit_agents(struct sink *sink, const struct fc_description *about)
{
    struct fc_desc_agents providers = about->providers;
    for (uint32_t i = 0; i < providers.count; i++)
        emit_agent(sink, &providers.items[i]);
    /* Skip the publisher if it is the same agent as the first provider. */
    if (providers.count > 0 && (about->publisher.names.items != providers.items[0].names.items ||
                                about->publisher.iri != providers.items[0].iri)) {
        emit_agent(sink, &about->publisher);
    }
    for (uint32_t i = 0; i < about->creators.count; i++)
        emit_agent(sink, &about->creators.items[i]);
}

static void emit_prose(struct sink *sink, const char *text)
{
    if (text && !fc_iri_ok(text))
        emit(sink, FC_TIER_DETAIL, text, NULL);
}

static void emit_offer_terms(struct sink *sink, const struct fc_description *about)
{
    for (uint32_t i = 0; i < about->certificates.count; i++)
        emit_prose(sink, about->certificates.items[i].auditor);
    for (uint32_t i = 0; i < about->jurisdictions.count; i++)
        emit_prose(sink, about->jurisdictions.items[i].party);
    for (size_t term = 0; term < FC_EXIT_TERMS; term++)
        for (uint32_t i = 0; i < about->exit_terms[term].count; i++)
            emit_prose(sink, about->exit_terms[term].items[i]);
    for (uint32_t i = 0; i < about->plans.count; i++) {
        const struct fc_desc_plan *plan = &about->plans.items[i];
        emit_prose(sink, plan->name);
        for (uint32_t k = 0; k < plan->count; k++)
            emit_prose(sink, plan->charges[k].name);
    }
}

static void emit_details(struct sink *sink, const struct fc_description *about)
{
    const struct fc_desc_values values[] = {
        about->places,        about->audiences,   about->licenses,       about->rights,
        about->access_rights, about->legislation, about->data_protection};
    const char *const texts[] = {about->street, about->postcode, about->locality,
                                 about->price.details};
    emit_strings(sink, FC_TIER_DETAIL, about->identifiers);
    emit_strings(sink, FC_TIER_DETAIL, about->registration_numbers);
    for (size_t i = 0; i < sizeof values / sizeof values[0]; i++)
        emit_values(sink, FC_TIER_DETAIL, values[i]);
    emit_legislation(sink, about->legislation);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        emit_prose(sink, texts[i]);
    for (uint32_t i = 0; i < about->terms.count; i++)
        emit_prose(sink, about->terms.items[i]);
    emit_offer_terms(sink, about);
    for (uint32_t i = 0; i < about->contacts.count; i++)
        emit_texts(sink, FC_TIER_DETAIL, about->contacts.items[i].names);
    for (uint32_t i = 0; i < about->distribution_count; i++) {
        emit_texts(sink, FC_TIER_DETAIL, about->distributions[i].titles);
        emit_texts(sink, FC_TIER_DETAIL, about->distributions[i].descriptions);
    }
}

/* Calls `each` for at most FC_DOCUMENT_TEXT_BYTES_MAX of text, the most important first. */
static void search_texts(const struct fc_description *about,
                         void (*each)(void *ctx, const struct fc_document_text *text), void *ctx)
{
    struct sink sink = {each, ctx, FC_DOCUMENT_TEXT_BYTES_MAX};
    emit_agents(&sink, about);
    emit_texts(&sink, FC_TIER_NAME, about->titles);
    emit_texts(&sink, FC_TIER_NAME, about->alternative_titles);
    emit_texts(&sink, FC_TIER_KEYWORD, about->keywords);
    emit_values(&sink, FC_TIER_KEYWORD, about->themes);
    emit_values(&sink, FC_TIER_KEYWORD, about->hvd_categories);
    emit_values(&sink, FC_TIER_KEYWORD, about->certifications);
    emit_values(&sink, FC_TIER_KEYWORD, about->standards);
    for (uint32_t i = 0; i < about->categories.count; i++)
        emit(&sink, FC_TIER_KEYWORD, about->categories.items[i].code->name, "en");
    emit_texts(&sink, FC_TIER_TEXT, about->descriptions);
    emit_details(&sink, about);
    emit_texts(&sink, FC_TIER_DETAIL, about->other_texts);
}

static enum fc_err describe(const struct request *request, struct fc_document *out,
                            struct fc_error *fault)
{
    struct fc_describer d = {.arena = &out->arena,
                             .cache = request->cache,
                             .statements = &out->statements,
                             .extras = request->extras,
                             .about = &out->about};
    out->key = fc_summary_text(&d, out->statements.key, FC_CONTENT_BYTES_MAX);
    out->id_bytes = out->statements.id_bytes;
    fc_describe(&d);
    if (request->extras && fc_attestations_unpack(request->extras->attestations, &out->arena,
                                                  &out->about.attestations) == FC_E_NOMEM)
        d.failed = true;

    if (request->summary == IDENTITY_ONLY) {
        out->media_type =
            fc_summary_text(&d, out->statements.media_type, FC_SUMMARY_FIELD_BYTES_MAX);
        out->proof = out->statements.proof;
    } else if (!d.failed) {
        fc_summary_fill_indexed(&d, out);
    }
    if (!d.failed && request->summary == FULL_SUMMARY)
        fc_summary_fill_rest(&d, out);
    if (!d.failed && request->with_facts)
        fc_summary_facts(&d, out, request->stored);

    if (d.failed)
        return fc_error_set(fault, fc_arena_fault(&out->arena), "out of memory");
    if (request->each)
        search_texts(&out->about, request->each, request->ctx);
    return FC_OK;
}

static enum fc_err read_document(const struct request *request, struct fc_span bytes,
                                 struct fc_document *out, struct fc_error *fault)
{
    struct fc_statements_options options = {.strict = !request->stored};
    fc_error_clear(fault);
    *out = (struct fc_document){.proof = "none"};
    enum fc_err err = fc_statements_read(bytes, &options, &out->arena, &out->statements, fault);
    if (err == FC_OK && !request->stored)
        err = check_key(&out->statements, fault);
    if (err == FC_OK)
        err = describe(request, out, fault);
    if (err != FC_OK)
        fc_document_finish(out);
    return err;
}

enum fc_err fc_document_read(struct fc_span bytes, struct fc_document *out, struct fc_error *fault)
{
    return read_document(&(struct request){0}, bytes, out, fault);
}

enum fc_err fc_document_identify(struct fc_span bytes, struct fc_document *out,
                                 struct fc_error *fault)
{
    struct fc_envelope envelope;
    struct fc_statements statements = {0};
    fc_error_clear(fault);
    *out = (struct fc_document){.proof = "none"};
    enum fc_err err = fc_envelope_open(bytes, true, &out->arena, &envelope, fault);
    if (err == FC_OK)
        err = fc_envelope_identify(&envelope, &out->arena, &statements);
    if (err == FC_OK)
        err = check_key(&statements, fault);
    if (err == FC_E_NOMEM && fault)
        *fault = (struct fc_error){.text = "out of memory"};
    if (err != FC_OK) {
        fc_document_finish(out);
        return err;
    }

    struct fc_describer d = {.arena = &out->arena};
    out->key = fc_summary_text(&d, statements.key, FC_KEY_BYTES_MAX);
    out->id_bytes = statements.id_bytes;
    out->media_type = fc_summary_text(&d, statements.media_type, FC_SUMMARY_FIELD_BYTES_MAX);
    out->proof = statements.proof;
    return FC_OK;
}

enum fc_err fc_document_describe(struct fc_span bytes, struct fc_document *out,
                                 struct fc_error *fault)
{
    return read_document(&(struct request){.with_facts = true}, bytes, out, fault);
}

enum fc_err fc_document_describe_with(struct fc_span bytes, const struct fc_document_extras *extras,
                                      struct fc_document *out)
{
    return read_document(&(struct request){.with_facts = true, .extras = extras}, bytes, out, NULL);
}

enum fc_err fc_document_index(struct fc_span bytes, struct fc_document *out,
                              void (*each)(void *ctx, const struct fc_document_text *text),
                              void *ctx)
{
    const struct request request = {.stored = true, .each = each, .ctx = ctx};
    return read_document(&request, bytes, out, NULL);
}

enum fc_err fc_document_show(struct fc_span bytes, struct fc_document *out,
                             void (*each)(void *ctx, const struct fc_document_text *text),
                             void *ctx)
{
    return fc_document_show_cached(NULL, bytes, NULL, out, each, ctx);
}

enum fc_err fc_document_index_cached(struct fc_desc_cache *cache, struct fc_span bytes,
                                     const struct fc_document_extras *extras,
                                     struct fc_document *out,
                                     void (*each)(void *ctx, const struct fc_document_text *text),
                                     void *ctx)
{
    const struct request request = {.stored = true,
                                    .each = each,
                                    .ctx = ctx,
                                    .cache = cache,
                                    .summary = INDEX_SUMMARY,
                                    .extras = extras};
    return read_document(&request, bytes, out, NULL);
}

enum fc_err fc_document_show_cached(struct fc_desc_cache *cache, struct fc_span bytes,
                                    const struct fc_document_extras *extras,
                                    struct fc_document *out,
                                    void (*each)(void *ctx, const struct fc_document_text *text),
                                    void *ctx)
{
    const struct request request = {.stored = true,
                                    .with_facts = true,
                                    .each = each,
                                    .ctx = ctx,
                                    .cache = cache,
                                    .summary = FULL_SUMMARY,
                                    .extras = extras};
    return read_document(&request, bytes, out, NULL);
}

enum fc_err fc_document_check(struct fc_desc_cache *cache, struct fc_span bytes,
                              struct fc_document *out, struct fc_error *fault)
{
    return read_document(&(struct request){.cache = cache, .summary = IDENTITY_ONLY}, bytes, out,
                         fault);
}

void fc_document_finish(struct fc_document *document)
{
    fc_arena_finish(&document->arena);
    *document = (struct fc_document){.proof = "none"};
}
