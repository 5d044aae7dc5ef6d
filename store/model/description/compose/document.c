/* Reads a document in three stages: its RDF statements, the typed description that is made from
 * them (`about`, description.h), and a summary of that in the flat members of struct fc_document.
 * On request it also lists the facts, which are the description's fields as pairs of field and text
 * (facts.h). */
#include "store/model/description/document.h"

#include "store/model/description/describer.h"
#include "store/model/description/list_entry.h"
#include "store/model/description/origin.h"
#include "store/model/description/search_texts.h"
#include "store/model/document/envelope.h"
#include "store/model/document/text.h"
#include "store/util/text.h"

/* How a document is to be read. The public functions differ only in these options. */
struct request {
    /* The document has been published already, so duplicate JSON member names and a missing
     * identifier are tolerated. */
    bool stored;
    bool with_facts;
    /* Receives the texts for the search index; may be NULL. */
    void (*each)(void *ctx, const struct fc_document_text *text);
    void *ctx;
    struct fc_desc_cache *cache;
    /* Which flat members of struct fc_document are set: all, those that the search index needs, or
     * only the key, media type and proof. */
    enum { FULL_SUMMARY, INDEX_SUMMARY, IDENTITY_ONLY } summary;
    const struct fc_document_extras *extras; /* linked entries and attestations; may be NULL */
};

static bool has_known_class(const struct fc_stmt_node *node)
{
    for (uint32_t i = 0; i < node->type_count; i++)
        if (fc_vocabulary_class(&node->types[i]) != FC_CLASS_UNKNOWN)
            return true;
    return fc_stmt_values_named(node, "credentialSubject") != nullptr;
}

/* Detects a description that is wrapped in an object without a type, as in {"selfDescription":
 * {...}}. Returns the name of the wrapping member, or NULL. That name must have no known meaning,
 * and its value must have an IRI and a known class. */
static const char *wrapping_member(const struct fc_stmt_node *root)
{
    enum { MEMBERS_TRIED = 16 };
    const struct fc_stmt_property *p = root && root->type_count == 0 ? root->properties : nullptr;
    for (unsigned i = 0; p && i < MEMBERS_TRIED; i++, p = p->next) {
        const struct fc_stmt_node *node = p->values->node;
        if (node && node->id && fc_iri_ok(node->id) && has_known_class(node) &&
            fc_vocabulary_property(&p->name).property == FC_PROP_OTHER)
            return p->name.local;
    }
    return nullptr;
}

/* Checks that the document has an identifier that can be its entry's key, and otherwise tells the
 * publisher how to add one. */
static enum fc_err check_key(const struct fc_statements *statements, struct fc_error *error)
{
    const char *key = statements->key;
    const char *member = key ? nullptr : wrapping_member(statements->root);
    if (member) {
        return fc_error_set(error, FC_E_SUBJECT,
                            "no identifier: the description is inside the member \"%.*s\"; publish "
                            "only that member's value",
                            (int)fc_utf8_fit(fc_span_str(member), 60), member);
    }
    if (!key) {
        /* This prefix covers both "application/vc+..." and "application/vp+...". */
        bool is_credential =
            strncmp(statements->media_type, "application/v", strlen("application/v")) == 0;
        return fc_error_set(error, FC_E_SUBJECT,
                            "no identifier: give %s, that is an IRI such as https://... or did:...",
                            is_credential
                                ? "the credential an \"id\", or its subject an \"id\""
                                : "the document an \"@id\", or a \"url\" or \"identifier\"");
    }
    if (strlen(key) > FC_KEY_BYTES_MAX) {
        return fc_error_set(error, FC_E_BOUND, "the identifier has %zu bytes; the limit is %d",
                            strlen(key), FC_KEY_BYTES_MAX);
    }
    return FC_OK;
}

static enum fc_err describe(const struct request *request, struct fc_span bytes,
                            struct fc_document *out, struct fc_error *error)
{
    struct fc_describer describer = {
        .omits_warnings = request->each && request->cache, /* for a search */
        .is_mapped = fc_span_begins(bytes, fc_span_str(FC_LIST_MAPPED_START)),
        .arena = &out->arena,
        .cache = request->cache,
        .statements = &out->statements,
        .extras = request->extras,
        .result = &out->about};
    out->key = fc_summary_truncate(&describer, out->statements.key, FC_CONTENT_BYTES_MAX);
    out->id_bytes = out->statements.overlong_id_bytes;
    fc_describe(&describer);
    /* Malformed attestations are left out; only a lack of memory is an error. */
    if (request->extras && fc_attestations_unpack(request->extras->attestations, &out->arena,
                                                  &out->about.attestations) == FC_E_NOMEM)
        describer.failed = true;

    if (request->summary == IDENTITY_ONLY) {
        out->media_type =
            fc_summary_truncate(&describer, out->statements.media_type, FC_SUMMARY_FIELD_BYTES_MAX);
        out->proof = out->statements.proof;
    } else if (!describer.failed) {
        fc_summary_fill_indexed(&describer, out);
    }
    if (!describer.failed && request->summary == FULL_SUMMARY)
        fc_summary_fill_rest(&describer, out);
    if (!describer.failed && request->extras && request->extras->provenance.len > 0)
        fc_provenance_describe(out, request->extras->provenance);
    if (!describer.failed && request->with_facts)
        fc_summary_facts(&describer, out, request->stored);

    if (describer.failed)
        return fc_error_set(error, fc_arena_error(&out->arena), "out of memory");
    if (request->each)
        fc_desc_each_search_text(&out->about, request->each, request->ctx);
    return FC_OK;
}

static enum fc_err read_document(const struct request *request, struct fc_span bytes,
                                 struct fc_document *out, struct fc_error *error)
{
    struct fc_statements_options options = {.strict = !request->stored};
    fc_error_clear(error);
    *out = (struct fc_document){.proof = "none"};
    enum fc_err err = fc_statements_read(bytes, &options, &out->arena, &out->statements, error);
    if (err == FC_OK && !request->stored)
        err = check_key(&out->statements, error);
    if (err == FC_OK)
        err = describe(request, bytes, out, error);
    if (err != FC_OK)
        fc_document_finish(out);
    return err;
}

/* Reads a document that is to be published, without its facts. */
enum fc_err fc_document_read(struct fc_span bytes, struct fc_document *out, struct fc_error *error)
{
    return read_document(&(struct request){}, bytes, out, error);
}

/* Finds only the document's key, media type and kind of proof. They follow from the envelope, which
 * is the JSON or JWT as written, so no RDF is built. */
enum fc_err fc_document_identify(struct fc_span bytes, struct fc_document *out,
                                 struct fc_error *error)
{
    struct fc_envelope envelope;
    struct fc_statements statements = {};
    fc_error_clear(error);
    *out = (struct fc_document){.proof = "none"};
    enum fc_err err = fc_envelope_open(bytes, true, &out->arena, &envelope, error);
    if (err == FC_OK)
        err = fc_envelope_identify(&envelope, &out->arena, &statements);
    if (err == FC_OK)
        err = check_key(&statements, error);
    if (err == FC_E_NOMEM && error)
        *error = (struct fc_error){.text = "out of memory"};
    if (err != FC_OK) {
        fc_document_finish(out);
        return err;
    }

    /* Truncating a text needs nothing of a describer but its arena. */
    struct fc_describer describer = {.arena = &out->arena};
    out->key = fc_summary_truncate(&describer, statements.key, FC_KEY_BYTES_MAX);
    out->id_bytes = statements.overlong_id_bytes;
    out->media_type =
        fc_summary_truncate(&describer, statements.media_type, FC_SUMMARY_FIELD_BYTES_MAX);
    out->proof = statements.proof;
    return FC_OK;
}

/* Reads a document that is to be published, and lists its facts too. */
enum fc_err fc_document_describe(struct fc_span bytes, struct fc_document *out,
                                 struct fc_error *error)
{
    return read_document(&(struct request){.with_facts = true}, bytes, out, error);
}

enum fc_err fc_document_describe_with(struct fc_span bytes, const struct fc_document_extras *extras,
                                      struct fc_document *out)
{
    return read_document(&(struct request){.with_facts = true, .extras = extras}, bytes, out,
                         nullptr);
}

/* Reads a stored entry, and passes its searchable texts to `each`. */
enum fc_err fc_document_index(struct fc_span bytes, struct fc_document *out,
                              void (*each)(void *ctx, const struct fc_document_text *text),
                              void *ctx)
{
    const struct request request = {.stored = true, .each = each, .ctx = ctx};
    return read_document(&request, bytes, out, nullptr);
}

/* Reads a stored entry for display. It is like fc_document_index, but lists the facts too. */
enum fc_err fc_document_show(struct fc_span bytes, struct fc_document *out,
                             void (*each)(void *ctx, const struct fc_document_text *text),
                             void *ctx)
{
    return fc_document_show_cached(nullptr, bytes, nullptr, out, each, ctx);
}

/* Like fc_document_index, but fills in only the part of the summary that the index needs. */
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
    return read_document(&request, bytes, out, nullptr);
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
    return read_document(&request, bytes, out, nullptr);
}

/* Reads a document that is to be published, and builds its description with the warnings for the
 * publisher. Most of the summary is skipped. */
enum fc_err fc_document_check(struct fc_desc_cache *cache, struct fc_span bytes,
                              struct fc_document *out, struct fc_error *error)
{
    return read_document(&(struct request){.cache = cache, .summary = IDENTITY_ONLY}, bytes, out,
                         error);
}

void fc_document_finish(struct fc_document *document)
{
    fc_arena_finish(&document->arena);
    *document = (struct fc_document){.proof = "none"};
}
