/* Any bytes as a catalogue, in each syntax and as people write it (the first byte says which):
 * statements or an error with its reason; documents that are what they say; text that reads back as
 * the same statements. */
#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_ap/conform.h"
#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/pagination.h"
#include "node/formats/dcat_import/split.h"
#include "store/core/record/part.h"
#include "store/model/description/document.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/write/write.h"
#include "tests/support/require.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct fc_rdf *read_with(enum fc_rdf_syntax syntax, struct fc_span bytes, const char *base,
                                struct fc_rdf_diagnostics *odds)
{
    struct fc_rdf *rdf = NULL;
    struct fc_error fault;
    require(fc_rdf_create(&rdf) == FC_OK);
    enum fc_err err = fc_rdf_read(rdf, syntax, bytes, base, odds, &fault);
    if (err == FC_OK) {
        fc_rdf_sort(rdf);
        return rdf;
    }
    require(err == FC_E_FORMAT || err == FC_E_BOUND);
    require(fault.text[0] != '\0');
    fc_rdf_destroy(rdf);
    return NULL;
}

static struct fc_rdf *read(enum fc_rdf_syntax syntax, struct fc_span bytes)
{
    return read_with(syntax, bytes, NULL, NULL);
}

/* As an import reads it. What is well formed says the same there. */
static struct fc_rdf *read_written(enum fc_rdf_syntax syntax, struct fc_span bytes, bool base)
{
    struct fc_rdf_diagnostics odds = {.file = "input"};
    struct fc_dcat_pages pages;
    struct fc_json *json = fc_json_create();
    struct fc_buf text = {0};
    struct fc_rdf *rdf =
        read_with(syntax, bytes, base ? "https://base.example/a/b?c#d" : NULL, &odds);
    fc_json_object(json, NULL);
    fc_rdf_diagnostics_json(json, &odds);
    fc_json_end(json);
    require(fc_json_write(json, &text) == FC_OK);
    fc_json_destroy(json);
    fc_buf_finish(&text);
    fc_rdf_diagnostics_finish(&odds);
    if (rdf) {
        require(fc_dcat_listed_classes(rdf) == FC_OK);
        fc_dcat_pages_read(rdf, &pages);
    }
    return rdf;
}

/* An imported document is canonical: read and cut out again it is the same. */
static enum fc_err again(void *ctx, const char *iri, struct fc_span document)
{
    struct fc_span *before = ctx;
    (void)iri;
    require(fc_span_eq(*before, document));
    return FC_OK;
}

static void no_fault(void *ctx, const char *name, const char *text)
{
    (void)ctx;
    (void)name;
    require(text[0] != '\0');
}

static enum fc_err each(void *ctx, const char *iri, struct fc_span document)
{
    struct fc_dcat_split split = {&document, again, no_fault};
    (void)ctx;
    require(iri[0] != '\0' && document.len <= FC_CONTENT_BYTES_MAX);
    require(fc_dcat_is_split(document));
    if (fc_part_is(fc_span_str(iri)) || fc_part_has(fc_span_str(iri), document))
        return FC_OK; /* a part of what was said: cut out again, it is another */
    struct fc_rdf *rdf = read(FC_RDF_JSON_LD, document);
    require(rdf != NULL && fc_dcat_has(rdf, iri));
    require(fc_dcat_split(rdf, &split) == FC_OK);
    fc_rdf_destroy(rdf);
    return FC_OK;
}

/* What is known of a document without reading it is what its readers find. */
static void *read_ahead(void *ctx, const char *iri, struct fc_span document,
                        const struct fc_dcat_source *source)
{
    struct fc_document about;
    (void)ctx;
    if (!source->plain)
        return NULL;
    require(fc_document_read(document, &about, NULL) == FC_OK);
    require(strcmp(about.key, iri) == 0 && strcmp(about.media_type, FC_DCAT_DOCUMENT_TYPE) == 0);
    fc_document_finish(&about);
    return NULL;
}

static uint64_t hash(uint64_t before, struct fc_span bytes)
{
    for (size_t i = 0; i < bytes.len; i++)
        before = (before ^ bytes.data[i]) * 0x100000001b3u;
    return (before ^ bytes.len) * 0x100000001b3u;
}

/* Of all statements whatever their order; blank nodes are all one. */
static uint64_t digest(const struct fc_rdf *rdf)
{
    size_t count;
    uint64_t sum = 0;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    for (size_t i = 0; i < count; i++) {
        const fc_rdf_id ids[] = {all[i].s, all[i].p, all[i].o};
        uint64_t one = 0xcbf29ce484222325u;
        for (size_t k = 0; k < 3; k++) {
            struct fc_rdf_term term = fc_rdf_term(rdf, ids[k]);
            one = (one ^ term.kind) * 0x100000001b3u;
            if (term.kind != FC_RDF_BLANK)
                one = hash(hash(hash(one, term.text), term.datatype), term.language);
        }
        sum += one;
    }
    return sum;
}

/* Turtle of ours reads back as the same statements. */
static void there_and_back(struct fc_rdf *rdf)
{
    struct fc_rdf_turtle *turtle = NULL;
    char *text = NULL;
    size_t len = 0, before, after;
    FILE *file = open_memstream(&text, &len);
    require(file != NULL && fc_rdf_turtle_create(file, &turtle) == FC_OK);
    require(fc_rdf_turtle_add(turtle, rdf) == FC_OK && fc_rdf_turtle_end(turtle) == FC_OK);
    fc_rdf_turtle_destroy(turtle);
    require(fclose(file) == 0);
    struct fc_rdf *back = read(FC_RDF_TURTLE, fc_span(text, len));
    require(back != NULL);
    fc_rdf_all(rdf, &before);
    fc_rdf_all(back, &after);
    require(before == after && digest(rdf) == digest(back));
    fc_rdf_destroy(back);
    free(text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct fc_dcat_split split = {NULL, each, no_fault, read_ahead};
    struct fc_dcat_conformed done = {0};
    if (size == 0)
        return 0;
    enum fc_rdf_syntax syntax = (enum fc_rdf_syntax)(FC_RDF_TURTLE + data[0] % 4);
    struct fc_span bytes = fc_span(data + 1, size - 1);
    struct fc_rdf *rdf =
        data[0] & 4 ? read_written(syntax, bytes, data[0] & 8) : read(syntax, bytes);
    if (!rdf)
        return 0;
    require(fc_dcat_split(rdf, &split) == FC_OK);
    there_and_back(rdf);
    require(fc_dcat_conform(rdf, &done) == FC_OK);
    uint64_t changes = done.retyped + done.dropped + done.demoted + done.stood_in;
    require(fc_dcat_conform(rdf, &done) == FC_OK);
    require(done.retyped + done.dropped + done.demoted + done.stood_in == changes);
    fc_rdf_destroy(rdf);
    return 0;
}
