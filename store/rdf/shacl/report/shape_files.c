#include "store/rdf/shacl/report/shape_files.h"

#include "store/rdf/graph/names.h"
#include "store/rdf/shacl/shapes.h"
#include "store/util/list.h"
#include "store/util/text_encoding.h"

#define OWL "http://www.w3.org/2002/07/owl#"

struct iris {
    const char **items;
    size_t count;
};
/* What a file says about itself and others. */
struct outline {
    bool made;
    struct iris imports, declared;
};
struct loader {
    struct fc_shape_file *files;
    struct outline *outlines;
    size_t count;
    size_t *queue, queued; /* the files that are used, in the order of their discovery */
    const struct fc_contexts *contexts;
    struct fc_shape_files *out;
};

/* An IRI without the differences that do not matter in an import: http or https, and a final
 * "#" or "/". */
static struct fc_span essence(const char *iri)
{
    iri += strncmp(iri, "https:", 6) == 0 ? 6 : strncmp(iri, "http:", 5) == 0 ? 5 : 0;
    size_t len = strlen(iri);
    while (len > 0 && (iri[len - 1] == '#' || iri[len - 1] == '/'))
        len--;
    return fc_span(iri, len);
}

static bool has_iri(const struct iris *list, const char *iri)
{
    for (size_t i = 0; i < list->count; i++)
        if (fc_span_eq(essence(list->items[i]), essence(iri)))
            return true;
    return false;
}

static enum fc_err add_iri(struct loader *l, struct iris *list, struct fc_rdf_term term)
{
    if (term.kind == FC_RDF_BLANK)
        return FC_OK;
    char *copy = fc_arena_copy(&l->out->texts, term.text);
    if (!copy || !fc_list_room_of(list->items, list->count))
        return FC_E_NOMEM;
    list->items[list->count++] = copy;
    return FC_OK;
}

static enum fc_err parse(struct loader *l, const struct fc_shape_file *file, struct fc_rdf *rdf,
                         struct fc_rdf_diagnostics *odds, struct fc_error *fault)
{
    const struct fc_rdf_from from = {.base = file->base, .contexts = l->contexts};
    struct fc_buf held = {0};
    struct fc_span text;
    enum fc_err err = fc_decode(file->bytes, &held, &text);
    if (err == FC_OK) {
        const enum fc_rdf_syntax syntax = fc_rdf_guess(file->name, text);
        odds->file = file->name;
        err =
            fc_rdf_read_from(rdf, syntax ? syntax : FC_RDF_TURTLE, file->bytes, &from, odds, fault);
    }
    fc_buf_finish(&held);
    return err == FC_OK ? fc_rdf_join_graphs(rdf) : err;
}

static bool is_shacl(const struct fc_rdf *rdf, fc_rdf_id id)
{
    return fc_span_begins(fc_rdf_term(rdf, id).text, fc_span_str(FC_SHACL_NS));
}

static bool any_shape(const struct fc_rdf *rdf)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    for (size_t i = 0; i < count; i++)
        if (is_shacl(rdf, all[i].p))
            return true;
    return false;
}

static enum fc_err note_iris(struct loader *l, size_t index, const struct fc_rdf *rdf)
{
    const fc_rdf_id type = fc_rdf_find_iri(rdf, FC_RDF_TYPE);
    const fc_rdf_id imports = fc_rdf_find_iri(rdf, OWL "imports");
    const fc_rdf_id version = fc_rdf_find_iri(rdf, OWL "versionIRI");
    const fc_rdf_id ontology = fc_rdf_find_iri(rdf, OWL "Ontology");
    const fc_rdf_id scheme =
        fc_rdf_find_iri(rdf, "http://www.w3.org/2004/02/skos/core#ConceptScheme");
    struct outline *outline = &l->outlines[index];
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        const struct fc_rdf_triple *t = &all[i];
        /* DCAT-AP's shapes describe their file with Dublin Core, and give it no class. */
        const bool described = l->files[index].has_shapes &&
                               fc_span_begins(fc_rdf_term(rdf, t->p).text, fc_span_str(FC_DCT));
        if (t->p == imports)
            err = add_iri(l, &outline->imports, fc_rdf_term(rdf, t->o));
        else if (t->p == version)
            err = add_iri(l, &outline->declared, fc_rdf_term(rdf, t->o));
        else if (described || (t->p == type && (t->o == ontology || t->o == scheme)))
            err = add_iri(l, &outline->declared, fc_rdf_term(rdf, t->s));
    }
    return err;
}

/* A syntax error is reported later, and only if the file is used. */
static enum fc_err make_outline(struct loader *l, size_t index)
{
    struct fc_rdf *rdf = NULL;
    struct fc_rdf_diagnostics odds = {0};
    struct fc_error fault = {0};
    if (l->outlines[index].made)
        return FC_OK;
    l->outlines[index].made = true;
    enum fc_err err = fc_rdf_create(&rdf);
    if (err == FC_OK && parse(l, &l->files[index], rdf, &odds, &fault) == FC_E_NOMEM)
        err = FC_E_NOMEM;
    if (err == FC_OK) {
        l->files[index].has_shapes = any_shape(rdf);
        err = note_iris(l, index, rdf);
    }
    fc_rdf_diagnostics_finish(&odds);
    fc_rdf_destroy(rdf);
    return err;
}

static struct fc_span last_segment(struct fc_span path)
{
    const uint8_t *slash = path.len > 0 ? memrchr(path.data, '/', path.len) : NULL;
    return slash ? fc_span(slash + 1, (size_t)(path.data + path.len - slash - 1)) : path;
}

static struct fc_span without_extension(struct fc_span name)
{
    static const char *const extensions[] = {".ttl", ".rdf",  ".owl",    ".xml", ".nt",
                                             ".n3",  ".json", ".jsonld", ".trig"};
    for (size_t i = 0; i < sizeof extensions / sizeof extensions[0]; i++) {
        const size_t len = strlen(extensions[i]);
        if (name.len > len && fc_span_ends(name, extensions[i]))
            return fc_span(name.data, name.len - len);
    }
    return name;
}

enum match { BY_OPTION, BY_LOCATION, BY_DECLARATION, BY_NAME, BY_STEM, MATCHES };

static bool matches(const struct loader *l, size_t index, const char *iri, enum match match)
{
    const struct fc_shape_file *file = &l->files[index];
    const struct fc_span name = last_segment(fc_span_str(file->name));
    const struct fc_span wanted = last_segment(essence(iri));
    if (match == BY_OPTION)
        return file->iri && fc_span_eq(essence(file->iri), essence(iri));
    /* HealthDCAT-AP declares the ontology that it imports: such a file is not that ontology. */
    if (has_iri(&l->outlines[index].imports, iri))
        return false;
    if (match == BY_LOCATION)
        return file->base && strncmp(iri, "file:", 5) == 0 && strcmp(file->base, iri) == 0;
    if (match == BY_DECLARATION)
        return has_iri(&l->outlines[index].declared, iri);
    return match == BY_NAME ? fc_span_eq(name, wanted)
                            : fc_span_eq(without_extension(name), without_extension(wanted));
}

/* *found is `count` if no file fits. Files that were named come before optional ones. */
static enum fc_err find_file(struct loader *l, const char *iri, size_t *found)
{
    for (enum match match = BY_OPTION; match < MATCHES; match++) {
        for (size_t turn = 0; turn < 2 * l->count; turn++) {
            *found = turn < l->count ? turn : turn - l->count;
            if (l->files[*found].optional != (turn >= l->count))
                continue;
            enum fc_err err = match == BY_DECLARATION ? make_outline(l, *found) : FC_OK;
            if (err != FC_OK || matches(l, *found, iri, match))
                return err;
        }
    }
    *found = l->count;
    return FC_OK;
}

static enum fc_err use(struct loader *l, size_t index)
{
    if (!l->files[index].used)
        l->queue[l->queued++] = index;
    l->files[index].used = true;
    return make_outline(l, index);
}

static enum fc_err resolve(struct loader *l, const char *importer, const char *iri)
{
    struct fc_shape_files *out = l->out;
    size_t found;
    if (fc_span_eq(essence(iri), essence(FC_SHACL_NS)))
        return FC_OK;
    enum fc_err err = find_file(l, iri, &found);
    if (err != FC_OK)
        return err;
    if (found < l->count) {
        if (!l->files[found].imported_as)
            l->files[found].imported_as = iri;
        return use(l, found);
    }
    for (size_t i = 0; i < out->missing_count; i++)
        if (strcmp(out->missing[i].iri, iri) == 0)
            return FC_OK;
    if (!fc_list_room_of(out->missing, out->missing_count))
        return FC_E_NOMEM;
    out->missing[out->missing_count++] = (struct fc_missing_import){iri, importer};
    return FC_OK;
}

static enum fc_err choose_files(struct loader *l)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < l->count; i++) {
        l->files[i].used = false;
        l->files[i].imported_as = NULL;
    }
    for (size_t i = 0; i < l->count && err == FC_OK; i++)
        err = l->files[i].optional ? FC_OK : use(l, i);
    for (size_t next = 0; next < l->queued && err == FC_OK; next++) {
        const size_t index = l->queue[next];
        const struct iris *imports = &l->outlines[index].imports;
        for (size_t i = 0; i < imports->count && err == FC_OK; i++)
            err = resolve(l, l->files[index].name, imports->items[i]);
    }
    return err;
}

/* The same file twice would repeat every shape that is a blank node. */
static bool is_repeated(const struct loader *l, size_t position)
{
    for (size_t i = 0; i < position; i++)
        if (fc_span_eq(l->files[l->queue[i]].bytes, l->files[l->queue[position]].bytes))
            return true;
    return false;
}

static enum fc_err merge(struct loader *l, const struct fc_shape_file *file)
{
    struct fc_shape_files *out = l->out;
    struct fc_rdf **rdf = file->has_shapes ? &out->shapes : &out->vocabulary;
    struct fc_buf held = {0};
    struct fc_span text;
    enum fc_err err = *rdf ? FC_OK : fc_rdf_create(rdf);
    if (err == FC_OK)
        err = parse(l, file, *rdf, &out->odds, &out->fault);
    if (err == FC_OK)
        err = fc_decode(file->bytes, &held, &text);
    if (err == FC_OK)
        fc_short_names_learn(&out->names, text);
    else
        out->failed = file->name;
    fc_buf_finish(&held);
    return err;
}

enum fc_err fc_shape_files_load(struct fc_shape_file *files, size_t count,
                                const struct fc_contexts *contexts, struct fc_shape_files *out)
{
    struct loader l = {.files = files, .count = count, .contexts = contexts, .out = out};
    l.outlines = calloc(count + 1, sizeof *l.outlines);
    l.queue = calloc(count + 1, sizeof *l.queue);
    enum fc_err err = l.outlines && l.queue ? fc_rdf_create(&out->shapes) : FC_E_NOMEM;
    if (err == FC_OK)
        err = choose_files(&l);
    for (size_t i = 0; i < l.queued && err == FC_OK; i++)
        err = is_repeated(&l, i) ? FC_OK : merge(&l, &files[l.queue[i]]);
    if (err == FC_OK)
        fc_rdf_sort(out->shapes);
    if (err == FC_OK && out->vocabulary)
        fc_rdf_sort(out->vocabulary);
    for (size_t i = 0; l.outlines && i < count; i++) {
        free(l.outlines[i].imports.items);
        free(l.outlines[i].declared.items);
    }
    free(l.outlines);
    free(l.queue);
    return err;
}

void fc_shape_files_finish(struct fc_shape_files *loaded)
{
    fc_rdf_destroy(loaded->shapes);
    fc_rdf_destroy(loaded->vocabulary);
    fc_rdf_diagnostics_finish(&loaded->odds);
    fc_arena_finish(&loaded->texts);
    free(loaded->missing);
    memset(loaded, 0, sizeof *loaded);
}
