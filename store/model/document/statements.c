#include "store/model/document/statements.h"

#include <string.h>

#include "store/model/document/isolated_reader.h"
#include "store/model/document/jsonld_processor.h"
#include "store/model/document/nodes.h"
#include "store/util/ascii.h"

enum { NAMED, UNKNOWN }; /* scopes in the table of URLs */
enum {
    COPY_BYTES = 1024 * 1024, /* of IRIs and language tags in the statements, */
    COPY_BYTES_EACH = 32,     /* plus this many for each byte of the document */
    NAMESPACE_BYTES = 512,    /* a longer IRI is not taken for a namespace */
};

struct reading {
    struct fc_envelope envelope;
    size_t bytes;
    struct fc_arena *arena;
    struct fc_statements *out;
};

static void note_url(struct fc_stmt_builder *b, const struct fc_json_view *url)
{
    if (b->context_urls.count < FC_STMT_FEW_TERMS) {
        fc_stmt_append(b, &b->context_urls, url->text.data);
        return;
    }
    struct fc_stmt_slot *slot = fc_stmt_put(b, &b->urls, NAMED, url->text);
    if (slot && !slot->value) {
        slot->value = b;
        fc_stmt_append(b, &b->context_urls, url->text.data);
    }
}

static bool has_authority(const char *text)
{
    while (fc_ascii_letter(*text))
        text++;
    return text[0] == ':' && text[1] == '/' && text[2] == '/';
}

/* The first definition of a prefix counts. */
static void note_term(struct fc_stmt_builder *b, const struct fc_json_view *term)
{
    const char *iri = fc_json_view_text(term);
    if (!iri || term->text.len > NAMESPACE_BYTES ||
        (!has_authority(iri) && strncmp(iri, "urn:", 4) != 0 && strncmp(iri, "did:", 4) != 0)) {
        return;
    }
    struct fc_stmt_tables *tables = b->tables;
    if (tables->first_prefix_count < FC_STMT_FEW_TERMS) {
        tables->first_prefixes[tables->first_prefix_count++] = term;
    } else {
        struct fc_stmt_slot *slot = fc_stmt_put(b, &tables->prefixes, 0, term->name);
        if (slot && !slot->value)
            slot->value = (void *)(uintptr_t)iri;
    }
    note_url(b, term);
}

static enum fc_err note_context(void *builder, const struct fc_json_view *list)
{
    struct fc_stmt_builder *b = builder;
    for (const struct fc_json_view *context = fc_json_view_first(list); context;
         context = fc_json_view_after(list, context)) {
        if (context->kind == FC_JSON_TEXT)
            note_url(b, context);
        for (const struct fc_json_view *m = context->kind == FC_JSON_OBJECT ? context->first : NULL;
             m; m = m->next) {
            note_term(b, m);
        }
    }
    return b->err;
}

static enum fc_err note_unknown(void *builder, struct fc_span url)
{
    struct fc_stmt_builder *b = builder;
    struct fc_stmt_slot *slot = fc_stmt_put(b, &b->urls, UNKNOWN, url);
    if (slot && !slot->value) {
        slot->value = b;
        fc_stmt_append(b, &b->unknown_contexts, fc_stmt_copy(b, url));
    }
    return b->err;
}

/* Whether a text only surrounds JWTs. What it states must not pass for what they have signed. */
static bool is_wrapper(const struct fc_envelope *envelope, const struct fc_envelope_part *text)
{
    const bool outermost = text == envelope->texts.first;
    return envelope->texts.count > 1 && ((outermost && !envelope->bare_jwt) ||
                                         !fc_member_named(text->json, "credentialSubject"));
}

/* A statement that a document makes twice counts once. Lists are never equal, as in RDF. */

enum { FEW = 16 }; /* this many values of a property are compared one by one */

static bool same_text(const char *a, const char *b)
{
    return a == b || (a && b && a[0] == b[0] && strcmp(a, b) == 0);
}

static bool are_equal(const struct fc_stmt_value *a, const struct fc_stmt_value *b)
{
    return a->kind == b->kind && a->kind != FC_STMT_LIST && a->node == b->node &&
           same_text(a->text, b->text) && same_text(a->language, b->language) &&
           same_text(a->datatype, b->datatype);
}

/* Notes a value in the table, unless an equal one is there. Returns that one, else NULL. */
static struct fc_stmt_value *seen_before(struct fc_stmt_builder *b, struct fc_stmt_table *seen,
                                         struct fc_stmt_value *value)
{
    struct fc_span key = {0};
    if (value->node) {
        key = fc_span(&value->node->number, sizeof value->node->number);
    } else if (value->text) {
        const char *language = value->language ? value->language : "";
        const char *datatype = value->datatype ? value->datatype : "";
        key.len = strlen(value->text) + strlen(language) + strlen(datatype) + 3;
        char *joined = fc_stmt_take(b, key.len);
        if (joined)
            (void)stpcpy(stpcpy(stpcpy(joined, value->text) + 1, language) + 1, datatype);
        key.data = (const uint8_t *)joined;
    }
    struct fc_stmt_slot *slot = key.data ? fc_stmt_put(b, seen, value->kind, key) : NULL;
    struct fc_stmt_value *equal = slot ? slot->value : NULL;
    if (slot && !equal)
        slot->value = value;
    return equal;
}

static struct fc_stmt_value *writable(const struct fc_stmt_value *value)
{
    return (struct fc_stmt_value *)(uintptr_t)value;
}

static void merge(struct fc_stmt_builder *b, const struct fc_stmt_value *first)
{
    struct fc_stmt_table seen = {0};
    struct fc_stmt_value *last = writable(first);
    for (size_t count = 1; last->next;) {
        struct fc_stmt_value *value = writable(last->next), *equal = NULL;
        const struct fc_stmt_value *other = first;
        for (size_t i = 0; i < count && i < FEW && !equal; i++, other = other->next)
            equal = are_equal(other, value) ? writable(other) : NULL;
        if (!equal && count >= FEW)
            equal = seen_before(b, &seen, value);
        if (equal) {
            equal->issuers |= value->issuers;
            last->next = value->next;
        } else {
            last = value;
            count++;
        }
    }
}

static void stmt_merge_values(struct fc_stmt_builder *b)
{
    for (uint32_t i = 0; i < b->nodes.count; i++) {
        const struct fc_stmt_node *node = b->nodes.items[i];
        for (const struct fc_stmt_property *p = node->properties; p; p = p->next)
            if (p->values->next)
                merge(b, p->values);
    }
}

/* One attempt to make the statements; `mode` lacks its callbacks. */
static enum fc_err build(const struct reading *r, struct fc_ld *ld, struct fc_ld_lossless mode)
{
    struct fc_stmt_builder b = {.arena = r->arena,
                                .copy_bytes = COPY_BYTES + COPY_BYTES_EACH * r->bytes};
    struct fc_statements *out = r->out;
    b.tables = fc_stmt_take(&b, sizeof *b.tables);
    if (!b.tables)
        return b.err;
    *b.tables = (struct fc_stmt_tables){0};
    *out = (struct fc_statements){.tables = b.tables};
    mode.ctx = &b;
    mode.context = note_context;
    mode.unknown = note_unknown;
    fc_ld_lossless_begin(ld, &mode, r->bytes);
    fc_stmt_expect_parts(&b, &r->envelope);
    for (const struct fc_envelope_part *text = r->envelope.texts.first; text && b.err == FC_OK;
         text = text->next) {
        b.text++;
        b.wrapper = is_wrapper(&r->envelope, text);
        struct fc_ld_items items;
        b.err = fc_ld_lossless_expand(ld, text->json, &items);
        fc_stmt_add_text(&b, &items);
        if (b.text == 1 && b.top_nodes.count == 1)
            out->root = b.top_nodes.items[0];
    }
    if (b.err == FC_OK) {
        b.text = 1;
        b.wrapper = false;
        stmt_merge_values(&b);
        fc_stmt_list_subjects(&b, &r->envelope, out);
    }
    out->nodes = (const struct fc_stmt_node *const *)b.nodes.items;
    out->node_count = b.nodes.count;
    out->issuers = (const char *const *)b.issuers.items;
    out->issuer_count = b.issuers.count;
    out->context_urls = (const char *const *)b.context_urls.items;
    out->context_url_count = b.context_urls.count;
    out->unknown_contexts = (const char *const *)b.unknown_contexts.items;
    out->unknown_context_count = b.unknown_contexts.count;
    return b.err;
}

static enum fc_err build_with_cache(const struct reading *r)
{
    struct fc_ld *ld;
    enum fc_err err = fc_processor_take(&ld);
    if (err == FC_OK)
        err = build(r, ld, (struct fc_ld_lossless){.trial = true});
    if (err == FC_OK)
        fc_processor_give_back(ld);
    else
        fc_ld_destroy(ld);
    return err;
}

static enum fc_err build_afresh(const struct reading *r, const struct fc_contexts *contexts,
                                bool ignore_contexts)
{
    struct fc_ld *ld;
    enum fc_err err = fc_processor_create(contexts, &ld);
    if (err == FC_OK)
        err = build(r, ld, (struct fc_ld_lossless){.ignore_contexts = ignore_contexts});
    fc_ld_destroy(ld);
    return err;
}

/* Only a new processor decides that a document exceeds the limits, so that the result does not
 * depend on what the thread has read before. The caller's contexts may change and are not cached.
 */
static enum fc_err build_statements(const struct reading *r, const struct fc_contexts *contexts)
{
    enum fc_err err = build_with_cache(r);
    if (err == FC_E_BOUND || (err == FC_OK && contexts && r->out->unknown_context_count > 0))
        err = build_afresh(r, contexts, false);
    return err == FC_E_BOUND ? build_afresh(r, NULL, true) : err;
}

enum fc_err fc_statements_read(struct fc_span document, const struct fc_statements_options *options,
                               struct fc_arena *arena, struct fc_statements *out,
                               struct fc_error *fault)
{
    struct reading r = {.bytes = document.len, .arena = arena, .out = out};
    fc_error_clear(fault);
    enum fc_err err =
        fc_envelope_open(document, options && options->strict, arena, &r.envelope, fault);
    if (err == FC_OK) {
        err = build_statements(&r, options ? options->contexts : NULL);
        if (err == FC_E_BOUND)
            fc_error_set(fault, err, "the document expands to too much data: split it");
    }
    if (err == FC_OK)
        err = fc_envelope_identify(&r.envelope, arena, out);
    if (err == FC_E_NOMEM && fault)
        *fault = (struct fc_error){.text = "out of memory"};
    if (err != FC_OK)
        *out = (struct fc_statements){.proof = "none"};
    return err;
}

/* Only a processor that has finished a trial within its share is kept. */
static enum fc_err build_isolated(const struct reading *r, struct fc_isolated_reader *reader,
                                  bool trial)
{
    const struct fc_ld_options options = {
        .ctx = reader->ctx, .load = reader->load, .odd = fc_processor_ignore};
    enum fc_err err = reader->cached ? FC_OK : fc_ld_create(&options, &reader->cached);
    if (err == FC_OK)
        err = build(r, reader->cached, (struct fc_ld_lossless){.trial = trial});
    if (err != FC_OK || !trial || !fc_ld_lossless_end(reader->cached))
        fc_isolated_reader_finish(reader);
    return err;
}

void fc_isolated_reader_finish(struct fc_isolated_reader *reader)
{
    fc_ld_destroy(reader->cached);
    reader->cached = NULL;
}

enum fc_err fc_isolated_reader_read(struct fc_isolated_reader *reader, struct fc_span document,
                                    struct fc_arena *arena, struct fc_statements *out,
                                    struct fc_error *fault)
{
    struct reading r = {.bytes = document.len, .arena = arena, .out = out};
    fc_error_clear(fault);
    enum fc_err err = fc_envelope_open(document, false, arena, &r.envelope, fault);
    if (err != FC_OK)
        return err;
    err = build_isolated(&r, reader, true);
    if (err == FC_E_BOUND)
        err = build_isolated(&r, reader, false);
    return err == FC_OK ? fc_envelope_identify(&r.envelope, arena, out) : err;
}
