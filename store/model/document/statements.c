/* Opens a document's envelope, expands each of its JSON texts as JSON-LD, and passes the result to
 * the builder (stmt_builder.h).
 *
 * Compiling JSON-LD contexts is slow, so each thread keeps a processor that caches them. But cached
 * work does not count towards the processor's limits, and the result must not depend on what a
 * thread has read before. So there are up to three attempts, each made if the last exceeded its
 * limits (FC_E_BOUND):
 * 1. A trial with the cached processor, under limits so low that a document that passes would also
 * pass without the cache.
 * 2. A new processor with the full limits.
 * 3. A new processor that ignores all contexts, and so reads members by their names.
 *
 * This file also implements isolated_reader.h, which makes only the first two. */
#include "store/model/document/statements.h"

#include <string.h>

#include "store/model/document/isolated_reader.h"
#include "store/model/document/jsonld_processor.h"
#include "store/model/document/stmt_builder.h"
#include "store/util/ascii.h"

/* The builder's hash table `urls` holds two separate sets, which these numbers select. */
enum { USED_URLS, UNKNOWN_URLS };

enum {
    /* The builder may copy BASE + FACTOR * the document's size in IRIs and language tags. */
    COPY_BYTES_BASE = 1024 * 1024,
    COPY_BYTES_FACTOR = 32,
    NAMESPACE_BYTES = 512, /* a longer IRI is not taken for a namespace */
};

/* The input and output of one read, which all attempts share. */
struct reading {
    struct fc_envelope envelope;
    size_t document_bytes;
    struct fc_arena *arena;
    struct fc_statements *out;
};

/* Adds a URL to the list of the contexts and namespaces that the document names. The first
 * FC_STMT_FEW_TERMS are not checked for duplicates, so that most documents need no hash table. */
static void record_url(struct fc_stmt_builder *builder, const struct fc_json_view *url)
{
    if (builder->context_urls.count < FC_STMT_FEW_TERMS) {
        fc_stmt_append(builder, &builder->context_urls, url->text.data);
        return;
    }
    struct fc_stmt_slot *slot =
        fc_stmt_find_or_add_slot(builder, &builder->urls, USED_URLS, url->text);
    if (slot && !slot->value) {
        slot->value = builder; /* any pointer marks it as seen */
        fc_stmt_append(builder, &builder->context_urls, url->text.data);
    }
}

static bool has_authority(const char *text)
{
    while (fc_ascii_letter(*text))
        text++;
    return text[0] == ':' && text[1] == '/' && text[2] == '/';
}

/* Records a context's term as a prefix if its value looks like a namespace, for fc_statements_iri.
 * The first definition of a prefix counts. */
static void record_prefix(struct fc_stmt_builder *builder, const struct fc_json_view *term)
{
    const char *iri = fc_json_view_text(term);
    if (!iri || term->text.len > NAMESPACE_BYTES ||
        (!has_authority(iri) && strncmp(iri, "urn:", 4) != 0 && strncmp(iri, "did:", 4) != 0)) {
        return;
    }
    struct fc_stmt_tables *tables = builder->tables;
    if (tables->first_prefix_count < FC_STMT_FEW_TERMS) {
        tables->first_prefixes[tables->first_prefix_count++] = term;
    } else {
        struct fc_stmt_slot *slot =
            fc_stmt_find_or_add_slot(builder, &tables->prefixes, 0, term->name);
        if (slot && !slot->value)
            slot->value = (void *)(uintptr_t)iri;
    }
    record_url(builder, term);
}

/* The processor calls this with the value of each "@context" in the document. */
static enum fc_err on_context(void *ctx, const struct fc_json_view *list)
{
    struct fc_stmt_builder *builder = ctx;
    for (const struct fc_json_view *context = fc_json_view_first(list); context;
         context = fc_json_view_after(list, context)) {
        if (context->kind == FC_JSON_TEXT)
            record_url(builder, context);
        if (context->kind == FC_JSON_OBJECT)
            for (const struct fc_json_view *term = context->first; term; term = term->next)
                record_prefix(builder, term);
    }
    return builder->err;
}

/* The processor calls this for a remote context that it cannot load. Each URL is listed once. */
static enum fc_err on_unknown_context(void *ctx, struct fc_span url)
{
    struct fc_stmt_builder *builder = ctx;
    struct fc_stmt_slot *slot =
        fc_stmt_find_or_add_slot(builder, &builder->urls, UNKNOWN_URLS, url);
    if (slot && !slot->value) {
        slot->value = builder;
        fc_stmt_append(builder, &builder->unknown_contexts, fc_stmt_copy(builder, url));
    }
    return builder->err;
}

/* A document's JSON texts are the document itself and the payload of each JWT in it. Returns
 * whether `text` only surrounds JWTs: it is the plain JSON around them, or a JWT that is not itself
 * a credential. A wrapper's nodes are never merged with those of the credentials, so that its
 * statements cannot pass for signed ones. */
static bool is_wrapper(const struct fc_envelope *envelope, const struct fc_envelope_part *text)
{
    const bool outermost = text == envelope->texts.first;
    return envelope->texts.count > 1 && ((outermost && !envelope->is_bare_jwt) ||
                                         !fc_member_named(text->json, "credentialSubject"));
}

/* Makes one attempt to build the statements. The processor runs in "lossless" mode, in which it
 * keeps the members that no context defines. The caller sets only the flags of `mode`; the
 * callbacks are filled in here. */
static enum fc_err build(const struct reading *reading, struct fc_ld *ld,
                         struct fc_ld_lossless mode)
{
    struct fc_stmt_builder builder = {
        .arena = reading->arena,
        .copy_bytes_left = COPY_BYTES_BASE + COPY_BYTES_FACTOR * reading->document_bytes};
    struct fc_statements *out = reading->out;
    builder.tables = fc_stmt_alloc(&builder, sizeof *builder.tables);
    if (!builder.tables)
        return builder.err;
    *builder.tables = (struct fc_stmt_tables){};
    *out = (struct fc_statements){.tables = builder.tables};

    mode.ctx = &builder;
    mode.context = on_context;
    mode.unknown = on_unknown_context;
    fc_ld_lossless_begin(ld, &mode, reading->document_bytes);
    fc_stmt_register_envelope_parts(&builder, &reading->envelope);
    for (const struct fc_envelope_part *text = reading->envelope.texts.first;
         text && builder.err == FC_OK; text = text->next) {
        builder.text_number++;
        builder.in_wrapper = is_wrapper(&reading->envelope, text);
        struct fc_ld_items items;
        builder.err = fc_ld_lossless_expand(ld, text->json, &items);
        fc_stmt_add_top_level_items(&builder, &items);
        if (builder.text_number == 1 && builder.top_nodes.count == 1)
            out->root = builder.top_nodes.items[0];
    }

    if (builder.err == FC_OK) {
        /* Ids that are looked up from here on belong to the outermost text. */
        builder.text_number = 1;
        builder.in_wrapper = false;
        fc_stmt_merge_duplicates(&builder);
        fc_stmt_list_subjects(&builder, &reading->envelope, out);
    }

    out->nodes = (const struct fc_stmt_node *const *)builder.nodes.items;
    out->node_count = builder.nodes.count;
    out->issuers = (const char *const *)builder.issuers.items;
    out->issuer_count = builder.issuers.count;
    out->context_urls = (const char *const *)builder.context_urls.items;
    out->context_url_count = builder.context_urls.count;
    out->unknown_contexts = (const char *const *)builder.unknown_contexts.items;
    out->unknown_context_count = builder.unknown_contexts.count;
    return builder.err;
}

static enum fc_err build_with_cache(const struct reading *reading)
{
    struct fc_ld *ld;
    enum fc_err err = fc_processor_acquire(&ld);
    if (err == FC_OK)
        err = build(reading, ld, (struct fc_ld_lossless){.trial = true});
    if (err == FC_OK)
        fc_processor_release(ld);
    else
        fc_ld_destroy(ld);
    return err;
}

static enum fc_err build_with_new_processor(const struct reading *reading,
                                            const struct fc_contexts *contexts,
                                            bool ignore_contexts)
{
    struct fc_ld *ld;
    enum fc_err err = fc_processor_create(contexts, &ld);
    if (err == FC_OK)
        err = build(reading, ld, (struct fc_ld_lossless){.ignore_contexts = ignore_contexts});
    fc_ld_destroy(ld);
    return err;
}

/* Makes the attempts described at the top. The cached processor does not know the caller's
 * `contexts`, because they may change. So the second attempt is also made if the trial met an
 * unknown context, which `contexts` might supply. */
static enum fc_err build_statements(const struct reading *reading,
                                    const struct fc_contexts *contexts)
{
    enum fc_err err = build_with_cache(reading);
    if (err == FC_E_BOUND || (err == FC_OK && contexts && reading->out->unknown_context_count > 0))
        err = build_with_new_processor(reading, contexts, false);
    if (err == FC_E_BOUND) /* the last resort: ignore all contexts */
        err = build_with_new_processor(reading, nullptr, true);
    return err;
}

static enum fc_err identify(const struct reading *reading)
{
    const enum fc_err err = fc_envelope_identify(&reading->envelope, reading->arena, reading->out);
    return err == FC_OK ? fc_stmt_select_subjects(reading->out, reading->arena) : err;
}

enum fc_err fc_statements_read(struct fc_span document, const struct fc_statements_options *options,
                               struct fc_arena *arena, struct fc_statements *out,
                               struct fc_error *error)
{
    struct reading reading = {.document_bytes = document.len, .arena = arena, .out = out};
    fc_error_clear(error);
    enum fc_err err =
        fc_envelope_open(document, options && options->strict, arena, &reading.envelope, error);
    if (err == FC_OK) {
        err = build_statements(&reading, options ? options->contexts : nullptr);
        if (err == FC_E_BOUND)
            (void)fc_error_set(error, err, "the document expands to too much data: split it");
    }
    if (err == FC_OK)
        err = identify(&reading);
    if (err == FC_E_NOMEM && error)
        *error = (struct fc_error){.text = "out of memory"};
    if (err != FC_OK)
        *out = (struct fc_statements){.proof = "none"};
    return err;
}

/* Makes the first attempt if `trial` is set, and otherwise the second. The reader keeps its
 * processor only after a successful trial, so the second attempt always has a new one. */
static enum fc_err build_isolated(const struct reading *reading, struct fc_isolated_reader *reader,
                                  bool trial)
{
    const struct fc_ld_options options = {
        .ctx = reader->ctx, .load = reader->load, .odd = fc_processor_ignore_warning};
    enum fc_err err = FC_OK;
    if (!reader->cached)
        err = fc_ld_create(&options, &reader->cached);
    if (err == FC_OK)
        err = build(reading, reader->cached, (struct fc_ld_lossless){.trial = trial});
    /* fc_ld_lossless_end returns false if the processor has cached too much to be used again. */
    if (err != FC_OK || !trial || !fc_ld_lossless_end(reader->cached))
        fc_isolated_reader_finish(reader);
    return err;
}

void fc_isolated_reader_finish(struct fc_isolated_reader *reader)
{
    fc_ld_destroy(reader->cached);
    reader->cached = nullptr;
}

enum fc_err fc_isolated_reader_read(struct fc_isolated_reader *reader, struct fc_span document,
                                    struct fc_arena *arena, struct fc_statements *out,
                                    struct fc_error *error)
{
    struct reading reading = {.document_bytes = document.len, .arena = arena, .out = out};
    fc_error_clear(error);
    enum fc_err err = fc_envelope_open(document, false, arena, &reading.envelope, error);
    if (err != FC_OK)
        return err;
    err = build_isolated(&reading, reader, true);
    if (err == FC_E_BOUND)
        err = build_isolated(&reading, reader, false);
    if (err != FC_OK)
        return err;
    return identify(&reading);
}
