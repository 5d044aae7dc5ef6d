/* Reads a document: its statements, their description and the summary of that. */
#include "store/description/document.h"

#include <stdio.h>

#include "store/description/describer.h"
#include "store/description/search_texts.h"

struct request {
    bool stored; /* it was published already, so duplicate names and a missing key do not matter */
    bool facts;
    void (*each)(void *ctx, const struct fc_document_text *text);
    void *ctx;
};

static enum fc_err check_key(const char *key, struct fc_document_fault *fault)
{
    if (!key) {
        snprintf(
            fault->text, sizeof fault->text,
            "no identifier: give the credential an \"id\", or its subject an \"id\", that is an "
            "IRI such as https://... or did:...");
        return FC_E_SUBJECT;
    }
    if (strlen(key) > FC_KEY_BYTES_MAX) {
        snprintf(fault->text, sizeof fault->text, "the identifier has %zu bytes; the limit is %d",
                 strlen(key), FC_KEY_BYTES_MAX);
        return FC_E_BOUND;
    }
    return FC_OK;
}

static enum fc_err describe(const struct request *request, struct fc_document *out,
                            struct fc_document_fault *fault)
{
    struct fc_describer d = {
        .arena = &out->arena, .statements = &out->statements, .about = &out->about};
    out->key = fc_summary_text(&d, out->statements.key, FC_CONTENT_BYTES_MAX);
    out->id_bytes = out->statements.id_bytes;
    fc_describe(&d);
    if (!d.failed) {
        fc_summary_fill(&d, out);
    }
    if (!d.failed && request->facts) {
        fc_summary_facts(&d, out, request->stored);
    }
    if (d.failed) {
        snprintf(fault->text, sizeof fault->text, "out of memory");
        return fc_arena_fault(&out->arena);
    }
    if (request->each) {
        fc_search_texts(&out->about, request->each, request->ctx);
    }
    return FC_OK;
}

static enum fc_err read_document(const struct request *request, struct fc_span bytes,
                                 struct fc_document *out, struct fc_document_fault *fault)
{
    struct fc_statements_options options = {.strict = !request->stored};
    struct fc_document_fault ignored;
    fault = fault ? fault : &ignored;
    *fault = (struct fc_document_fault){0};
    *out = (struct fc_document){.proof = "none"};
    enum fc_err err = fc_statements_read(bytes, &options, &out->arena, &out->statements, fault);
    if (err == FC_OK && !request->stored) {
        err = check_key(out->statements.key, fault);
    }
    if (err == FC_OK) {
        err = describe(request, out, fault);
    }
    if (err != FC_OK) {
        fc_document_finish(out);
    }
    return err;
}

enum fc_err fc_document_read(struct fc_span bytes, struct fc_document *out,
                             struct fc_document_fault *fault)
{
    return read_document(&(struct request){0}, bytes, out, fault);
}

enum fc_err fc_document_describe(struct fc_span bytes, struct fc_document *out,
                                 struct fc_document_fault *fault)
{
    return read_document(&(struct request){.facts = true}, bytes, out, fault);
}

enum fc_err fc_document_index(struct fc_span bytes, struct fc_document *out,
                              void (*each)(void *ctx, const struct fc_document_text *text),
                              void *ctx)
{
    return read_document(&(struct request){true, false, each, ctx}, bytes, out, NULL);
}

enum fc_err fc_document_show(struct fc_span bytes, struct fc_document *out,
                             void (*each)(void *ctx, const struct fc_document_text *text),
                             void *ctx)
{
    return read_document(&(struct request){true, true, each, ctx}, bytes, out, NULL);
}

void fc_document_finish(struct fc_document *document)
{
    fc_arena_finish(&document->arena);
    *document = (struct fc_document){.proof = "none"};
}
