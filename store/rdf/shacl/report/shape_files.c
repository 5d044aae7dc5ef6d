/* Loading has two passes. The first parses files one by one, only to learn what each imports and
 * declares (its "outline"), and follows the imports to choose the files. The second parses the
 * chosen files again, into the shapes graph or the vocabulary graph. */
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

/* The IRIs that a file imports, and those that it declares as its own. */
struct outline {
    bool is_built;
    struct iris imports, declared;
};

struct loader {
    struct fc_shape_file *files;
    struct outline *outlines; /* one for each file, made on demand */
    size_t count;
    size_t *queue, queued; /* the files that are used, in the order of their discovery */
    const struct fc_contexts *contexts;
    struct fc_shape_files *out;
};

/* An IRI without the differences that do not matter in an import: http or https, and a final
 * "#" or "/". */
static struct fc_span normalise_iri(const char *iri)
{
    if (strncmp(iri, "https:", 6) == 0)
        iri += 6;
    else if (strncmp(iri, "http:", 5) == 0)
        iri += 5;
    size_t len = strlen(iri);
    while (len > 0 && (iri[len - 1] == '#' || iri[len - 1] == '/'))
        len--;
    return fc_span(iri, len);
}

static bool has_iri(const struct iris *list, const char *iri)
{
    for (size_t i = 0; i < list->count; i++)
        if (fc_span_eq(normalise_iri(list->items[i]), normalise_iri(iri)))
            return true;
    return false;
}

static enum fc_err add_iri(struct loader *loader, struct iris *list, struct fc_rdf_term term)
{
    if (term.kind == FC_RDF_BLANK)
        return FC_OK;
    char *copy = fc_arena_copy(&loader->out->texts, term.text);
    if (!copy || !fc_list_room_of(list->items, list->count))
        return FC_E_NOMEM;
    list->items[list->count++] = copy;
    return FC_OK;
}

/* Adds the file's statements to the default graph of `rdf`, including those from named graphs. The
 * text is converted to UTF-8 here only to guess its syntax. An unknown syntax is read as Turtle. */
static enum fc_err parse_file(struct loader *loader, const struct fc_shape_file *file,
                              struct fc_rdf *rdf, struct fc_rdf_diagnostics *diagnostics,
                              struct fc_error *error)
{
    const struct fc_rdf_from from = {.base = file->base, .contexts = loader->contexts};
    struct fc_buf converted = {};
    struct fc_span text;
    enum fc_err err = fc_decode(file->bytes, &converted, &text);
    if (err == FC_OK) {
        const enum fc_rdf_syntax syntax = fc_rdf_guess(file->name, text);
        diagnostics->file = file->name;
        err = fc_rdf_read_from(rdf, syntax ? syntax : FC_RDF_TURTLE, file->bytes, &from,
                               diagnostics, error);
    }
    fc_buf_finish(&converted);
    if (err != FC_OK)
        return err;
    return fc_rdf_join_graphs(rdf);
}

static bool is_shacl(const struct fc_rdf *rdf, fc_rdf_id id)
{
    return fc_span_begins(fc_rdf_term(rdf, id).text, fc_span_str(FC_SHACL_NS));
}

static bool uses_shacl(const struct fc_rdf *rdf)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    for (size_t i = 0; i < count; i++)
        if (is_shacl(rdf, all[i].p))
            return true;
    return false;
}

static enum fc_err collect_outline_iris(struct loader *loader, size_t index,
                                        const struct fc_rdf *rdf)
{
    const fc_rdf_id type = fc_rdf_find_iri(rdf, FC_RDF_TYPE);
    const fc_rdf_id imports = fc_rdf_find_iri(rdf, OWL "imports");
    const fc_rdf_id version = fc_rdf_find_iri(rdf, OWL "versionIRI");
    const fc_rdf_id ontology = fc_rdf_find_iri(rdf, OWL "Ontology");
    const fc_rdf_id scheme =
        fc_rdf_find_iri(rdf, "http://www.w3.org/2004/02/skos/core#ConceptScheme");

    struct outline *outline = &loader->outlines[index];
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        const struct fc_rdf_triple *triple = &all[i];
        /* DCAT-AP's shapes describe their file with Dublin Core, and give it no class. */
        const bool described =
            loader->files[index].has_shapes &&
            fc_span_begins(fc_rdf_term(rdf, triple->p).text, fc_span_str(FC_DCT));
        if (triple->p == imports)
            err = add_iri(loader, &outline->imports, fc_rdf_term(rdf, triple->o));
        else if (triple->p == version)
            err = add_iri(loader, &outline->declared, fc_rdf_term(rdf, triple->o));
        else if (described || (triple->p == type && (triple->o == ontology || triple->o == scheme)))
            err = add_iri(loader, &outline->declared, fc_rdf_term(rdf, triple->s));
    }
    return err;
}

/* Parses a file to make its outline, unless that was done. A syntax error is reported later, and
 * only if the file is used. */
static enum fc_err make_outline(struct loader *loader, size_t index)
{
    struct fc_rdf *rdf = nullptr;
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_error error = {};
    if (loader->outlines[index].is_built)
        return FC_OK;
    loader->outlines[index].is_built = true;
    enum fc_err err = fc_rdf_create(&rdf);
    if (err == FC_OK &&
        parse_file(loader, &loader->files[index], rdf, &diagnostics, &error) == FC_E_NOMEM)
        err = FC_E_NOMEM;
    if (err == FC_OK) {
        loader->files[index].has_shapes = uses_shacl(rdf);
        err = collect_outline_iris(loader, index, rdf);
    }
    fc_rdf_diagnostics_finish(&diagnostics);
    fc_rdf_destroy(rdf);
    return err;
}

static struct fc_span last_segment(struct fc_span path)
{
    const uint8_t *slash = path.len > 0 ? memrchr(path.data, '/', path.len) : nullptr;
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

/* The ways in which a file can match an import, best first. */
enum match {
    BY_GIVEN_IRI,   /* the caller gave the file this IRI */
    BY_LOCATION,    /* the import is the file's own file: URL */
    BY_DECLARATION, /* the file declares the IRI */
    BY_NAME,        /* the IRI ends with the file's name */
    BY_STEM,        /* as BY_NAME, ignoring extensions */
    MATCH_KINDS
};

static bool matches(const struct loader *loader, size_t index, const char *iri, enum match match)
{
    const struct fc_shape_file *file = &loader->files[index];
    const struct fc_span name = last_segment(fc_span_str(file->name));
    const struct fc_span wanted = last_segment(normalise_iri(iri));
    if (match == BY_GIVEN_IRI)
        return file->iri && fc_span_eq(normalise_iri(file->iri), normalise_iri(iri));
    /* A file never resolves its own import. HealthDCAT-AP's shapes, for example, declare the
     * ontology that they import, but do not contain it. */
    if (has_iri(&loader->outlines[index].imports, iri))
        return false;
    if (match == BY_LOCATION)
        return file->base && strncmp(iri, "file:", 5) == 0 && strcmp(file->base, iri) == 0;
    if (match == BY_DECLARATION)
        return has_iri(&loader->outlines[index].declared, iri);
    return match == BY_NAME ? fc_span_eq(name, wanted)
                            : fc_span_eq(without_extension(name), without_extension(wanted));
}

/* Searches either the optional files or the required ones. Sets `*found` as find_file does. */
static enum fc_err find_match(struct loader *loader, const char *iri, enum match match,
                              bool optional, size_t *found)
{
    *found = loader->count;
    for (size_t i = 0; i < loader->count; i++) {
        if (loader->files[i].optional != optional)
            continue;
        if (match == BY_DECLARATION) {
            enum fc_err err = make_outline(loader, i);
            if (err != FC_OK)
                return err;
        }
        if (matches(loader, i, iri, match)) {
            *found = i;
            break;
        }
    }
    return FC_OK;
}

/* Sets `*found` to the index of the file that resolves an import, or to the number of files if none
 * does. For each kind of match, required files are tried before optional ones. */
static enum fc_err find_file(struct loader *loader, const char *iri, size_t *found)
{
    for (enum match match = BY_GIVEN_IRI; match < MATCH_KINDS; match++) {
        enum fc_err err = find_match(loader, iri, match, false, found);
        if (err == FC_OK && *found == loader->count)
            err = find_match(loader, iri, match, true, found);
        if (err != FC_OK || *found < loader->count)
            return err;
    }
    return FC_OK;
}

static enum fc_err use_file(struct loader *loader, size_t index)
{
    if (!loader->files[index].used)
        loader->queue[loader->queued++] = index;
    loader->files[index].used = true;
    return make_outline(loader, index);
}

/* Uses the file that resolves an import, or records the import as missing. SHACL's own vocabulary
 * needs no file. */
static enum fc_err resolve_import(struct loader *loader, const char *importer, const char *iri)
{
    struct fc_shape_files *out = loader->out;
    size_t found;
    if (fc_span_eq(normalise_iri(iri), normalise_iri(FC_SHACL_NS)))
        return FC_OK;
    enum fc_err err = find_file(loader, iri, &found);
    if (err != FC_OK)
        return err;
    if (found < loader->count) {
        if (!loader->files[found].imported_as)
            loader->files[found].imported_as = iri;
        return use_file(loader, found);
    }

    for (size_t i = 0; i < out->missing_count; i++)
        if (strcmp(out->missing[i].iri, iri) == 0)
            return FC_OK;
    if (!fc_list_room_of(out->missing, out->missing_count))
        return FC_E_NOMEM;
    out->missing[out->missing_count++] = (struct fc_missing_import){iri, importer};
    return FC_OK;
}

/* Queues the required files, and everything that they import directly or indirectly. */
static enum fc_err choose_files(struct loader *loader)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < loader->count; i++) {
        loader->files[i].used = false;
        loader->files[i].imported_as = nullptr;
    }

    for (size_t i = 0; i < loader->count && err == FC_OK; i++)
        if (!loader->files[i].optional)
            err = use_file(loader, i);
    for (size_t next = 0; next < loader->queued && err == FC_OK; next++) {
        const size_t index = loader->queue[next];
        const struct iris *imports = &loader->outlines[index].imports;
        for (size_t i = 0; i < imports->count && err == FC_OK; i++)
            err = resolve_import(loader, loader->files[index].name, imports->items[i]);
    }
    return err;
}

/* Whether an earlier file in the queue has the same content. Loading it twice would repeat every
 * shape that is a blank node. */
static bool is_repeated(const struct loader *loader, size_t position)
{
    for (size_t i = 0; i < position; i++)
        if (fc_span_eq(loader->files[loader->queue[i]].bytes,
                       loader->files[loader->queue[position]].bytes))
            return true;
    return false;
}

static enum fc_err merge_file(struct loader *loader, const struct fc_shape_file *file)
{
    struct fc_shape_files *out = loader->out;
    struct fc_rdf **rdf = file->has_shapes ? &out->shapes : &out->vocabulary;
    struct fc_buf converted = {};
    struct fc_span text;
    enum fc_err err = FC_OK;
    if (!*rdf)
        err = fc_rdf_create(rdf);
    if (err == FC_OK)
        err = parse_file(loader, file, *rdf, &out->diagnostics, &out->error);
    if (err == FC_OK)
        err = fc_decode(file->bytes, &converted, &text);
    if (err == FC_OK)
        fc_short_names_learn(&out->names, text);
    else
        out->failed_file = file->name;
    fc_buf_finish(&converted);
    return err;
}

enum fc_err fc_shape_files_load(struct fc_shape_file *files, size_t count,
                                const struct fc_contexts *contexts, struct fc_shape_files *out)
{
    struct loader loader = {.files = files, .count = count, .contexts = contexts, .out = out};
    loader.outlines = calloc(count + 1, sizeof *loader.outlines);
    loader.queue = calloc(count + 1, sizeof *loader.queue);
    enum fc_err err = FC_E_NOMEM;
    if (loader.outlines && loader.queue)
        err = fc_rdf_create(&out->shapes);
    if (err == FC_OK)
        err = choose_files(&loader);
    for (size_t i = 0; i < loader.queued && err == FC_OK; i++)
        if (!is_repeated(&loader, i))
            err = merge_file(&loader, &files[loader.queue[i]]);
    if (err == FC_OK)
        fc_rdf_sort(out->shapes);
    if (err == FC_OK && out->vocabulary)
        fc_rdf_sort(out->vocabulary);

    for (size_t i = 0; loader.outlines && i < count; i++) {
        free(loader.outlines[i].imports.items);
        free(loader.outlines[i].declared.items);
    }
    free(loader.outlines);
    free(loader.queue);
    return err;
}

void fc_shape_files_finish(struct fc_shape_files *loaded)
{
    fc_rdf_destroy(loaded->shapes);
    fc_rdf_destroy(loaded->vocabulary);
    fc_rdf_diagnostics_finish(&loaded->diagnostics);
    fc_arena_finish(&loaded->texts);
    free(loaded->missing);
    memset(loaded, 0, sizeof *loaded);
}
