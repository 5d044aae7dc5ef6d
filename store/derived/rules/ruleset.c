#include "store/derived/rules/ruleset.h"

#include <stdarg.h>
#include <stdatomic.h>
#include <stdlib.h>

#include "store/core/rules/section.h"
#include "store/derived/rules/profile.h"
#include "store/derived/rules/ruleset_file.h"
#include "store/rdf/contexts/built_in.h"
#include "store/rdf/shacl/report/shape_mistakes.h"
#include "store/util/append.h"

#define OWL "http://www.w3.org/2002/07/owl#"

enum { WARNINGS_MAX = 200, WARNING_BYTES = 1024, IRIS_MAX = 1024 };

struct fc_ruleset {
    atomic_uint references;
    struct fc_buf data; /* the encoded rule set, from which `files` borrows */
    struct fc_hash hash;
    struct fc_ruleset_files files;
    struct fc_ruleset_counts *counts; /* by file */
    unsigned kinds;                   /* one bit for each kind of entries that has shapes */
    /* A profile holds the compiled shapes and vocabularies for one kind of entries, such as
     * datasets. */
    struct fc_ruleset_profile owned[FC_RULESET_KINDS];
    /* The profile for each kind, or NULL. Kinds with the same files point to the same element of
     * `owned`. */
    const struct fc_ruleset_profile *profiles[FC_RULESET_KINDS];
    char *warnings[WARNINGS_MAX + 1]; /* the extra one says that more were left out */
    uint32_t warning_count;
};

/* IRIs, each with the index of the file that it occurs in. */
struct iri_list {
    char *items[IRIS_MAX];
    uint32_t files[IRIS_MAX], count;
};

struct loader {
    struct fc_ruleset *rules;
    struct fc_error *error;
    /* `imports` lists the targets of owl:imports. `ontologies` lists the IRIs under which the files
     * can be imported. */
    struct iri_list imports, ontologies;
    bool no_memory;
};

__attribute__((format(printf, 2, 3))) static void warn(struct loader *loader, const char *format,
                                                       ...)
{
    struct fc_ruleset *rules = loader->rules;
    char text[WARNING_BYTES];
    va_list arguments;
    if (rules->warning_count > WARNINGS_MAX)
        return;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);

    for (uint32_t i = 0; i < rules->warning_count; i++)
        if (strcmp(rules->warnings[i], text) == 0)
            return;
    char *copy =
        strdup(rules->warning_count < WARNINGS_MAX ? text : "further warnings are not shown");
    if (copy)
        rules->warnings[rules->warning_count++] = copy;
    loader->no_memory = loader->no_memory || !copy;
}

static void add_iri(struct loader *loader, struct iri_list *list, uint32_t file, struct fc_span iri)
{
    if (list->count == IRIS_MAX)
        return;
    list->files[list->count] = file;
    list->items[list->count] = (char *)fc_span_dup(iri);
    if (list->items[list->count])
        list->count++;
    else
        loader->no_memory = true;
}

/* Collects the IRIs that a file imports, and those under which it can itself be imported. */
static void collect_imports(struct loader *loader, uint32_t file, const struct fc_rdf *graph)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(graph, &count);
    const fc_rdf_id imports = fc_rdf_find_iri(graph, OWL "imports");
    const fc_rdf_id version = fc_rdf_find_iri(graph, OWL "versionIRI");
    const fc_rdf_id ontology = fc_rdf_find_iri(graph, OWL "Ontology");
    const fc_rdf_id scheme =
        fc_rdf_find_iri(graph, "http://www.w3.org/2004/02/skos/core#ConceptScheme");
    const bool vocabulary = loader->rules->files.items[file].role == FC_RULESET_VOCABULARY;

    for (size_t i = 0; i < count; i++)
        if (triples[i].p == imports)
            add_iri(loader, &loader->imports, file, fc_rdf_term(graph, triples[i].o).text);
        else if (triples[i].p == version)
            add_iri(loader, &loader->ontologies, file, fc_rdf_term(graph, triples[i].o).text);
        else if (triples[i].o == ontology || (vocabulary && triples[i].o == scheme))
            add_iri(loader, &loader->ontologies, file, fc_rdf_term(graph, triples[i].s).text);
}

static bool ends_with_name(struct fc_span iri, struct fc_span name)
{
    return iri.len > name.len && iri.data[iri.len - name.len - 1] == '/' &&
           memcmp(iri.data + iri.len - name.len, name.data, name.len) == 0;
}

/* An owl:imports is resolved by a file with that URL, by another file whose name is the IRI's last
 * segment, or by an ontology that some file declares. */
static void warn_of_unresolved_imports(struct loader *loader)
{
    const struct fc_ruleset_files *files = &loader->rules->files;
    for (uint32_t i = 0; i < loader->imports.count; i++) {
        const struct fc_span iri = fc_span_str(loader->imports.items[i]);
        const struct fc_span name = files->items[loader->imports.files[i]].name;
        bool found = false;
        for (uint32_t j = 0; j < files->count && !found; j++)
            found = fc_ruleset_same_url(iri, files->items[j].url) ||
                    (j != loader->imports.files[i] && ends_with_name(iri, files->items[j].name));
        for (uint32_t j = 0; j < loader->ontologies.count && !found; j++)
            found = fc_ruleset_same_url(iri, fc_span_str(loader->ontologies.items[j]));
        if (!found)
            warn(loader, "%.*s imports <%s>, but no file of the rule set has that URL",
                 (int)name.len, (const char *)name.data, loader->imports.items[i]);
    }
}

/* Warns of the malformed values that the parser repaired or skipped in a file. `diagnostics->kept`
 * holds a few examples of each kind of problem. */
static void warn_of_values(struct loader *loader, const struct fc_ruleset_file *file,
                           const struct fc_rdf_diagnostics *diagnostics)
{
    char text[WARNING_BYTES / 2];
    for (int kind = 0; kind < FC_RDF_DIAGNOSTIC_KINDS; kind++) {
        for (int i = 0; i < FC_RDF_DIAGNOSTIC_KEPT && diagnostics->kept[kind][i].count > 0; i++) {
            const struct fc_rdf_diagnostic *diagnostic = &diagnostics->kept[kind][i];
            fc_rdf_diagnostic_format((enum fc_rdf_diagnostic_kind)kind,
                                     fc_span_str(diagnostic->text),
                                     fc_span_str(diagnostic->instead), text, sizeof text);
            warn(loader, "%.*s:%u: %s", (int)file->name.len, (const char *)file->name.data,
                 diagnostic->line, text);
        }
    }
}

static void warn_of_mistake(void *loader, const char *text)
{
    warn(loader, "%s", text);
}

/* Parses a file of shapes or a vocabulary on its own. Records its counts, imports and warnings and,
 * for shapes, the kinds that they apply to. */
static enum fc_err check_graph(struct loader *loader, uint32_t index)
{
    const struct fc_ruleset_file *file = &loader->rules->files.items[index];
    struct fc_ruleset_counts *counts = &loader->rules->counts[index];
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_rdf *graph = nullptr;
    enum fc_err err = fc_rdf_create(&graph);
    if (err == FC_OK)
        err = fc_ruleset_file_read(file, graph, &diagnostics, loader->error);
    if (err == FC_OK) {
        fc_rdf_sort(graph);
        *counts = fc_ruleset_file_count(graph);
        collect_imports(loader, index, graph);
        warn_of_values(loader, file, &diagnostics);
    }
    /* A file whose SHACL namespace is misspelt seems to have no shapes, and so becomes a
     * vocabulary. Look for such mistakes there too. */
    if (err == FC_OK && file->role == FC_RULESET_VOCABULARY)
        err = fc_shape_mistakes_report(graph, warn_of_mistake, loader);
    if (err == FC_OK && counts->statements == 0)
        err = fc_ruleset_file_fail(file, loader->error, "it has no statements");
    if (file->role == FC_RULESET_SHAPES)
        loader->rules->kinds |= file->kinds;
    else
        counts->node_shapes = counts->property_shapes = 0; /* they have no effect */
    fc_rdf_diagnostics_finish(&diagnostics);
    fc_rdf_destroy(graph);
    return err;
}

static enum fc_err check_context(struct loader *loader, uint32_t index)
{
    const struct fc_ruleset_file *files = loader->rules->files.items;
    for (uint32_t i = 0; i < index; i++)
        if (files[i].role == FC_RULESET_CONTEXT &&
            fc_ruleset_same_url(files[i].url, files[index].url))
            return fc_ruleset_file_fail(&files[index], loader->error,
                                        "the context %.*s has the same URL", (int)files[i].name.len,
                                        (const char *)files[i].name.data);
    return fc_ruleset_file_check_context(&files[index], loader->error);
}

static bool have_same_files(const struct fc_ruleset_files *files, unsigned a, unsigned b)
{
    for (uint32_t i = 0; i < files->count; i++)
        if ((files->items[i].kinds >> a & 1) != (files->items[i].kinds >> b & 1))
            return false;
    return true;
}

/* Compiles the profile for one kind of entries, or shares that of an earlier kind to which the same
 * files apply. */
static enum fc_err compile_kind(struct loader *loader, unsigned kind)
{
    struct fc_ruleset *rules = loader->rules;
    size_t count;
    for (unsigned other = 0; other < kind; other++) {
        if (have_same_files(&rules->files, kind, other)) {
            rules->profiles[kind] = rules->profiles[other];
            return FC_OK;
        }
    }

    struct fc_ruleset_profile *profile = &rules->owned[kind];
    enum fc_err err = fc_ruleset_profile_init(profile, &rules->files, kind, loader->error);
    if (err != FC_OK)
        return err;
    rules->profiles[kind] = profile;

    const struct fc_shacl_notice *notices = fc_shacl_notices(profile->shapes, &count);
    for (size_t i = 0; i < count; i++)
        warn(loader, "%s", notices[i].text);
    if (fc_shacl_targeted_count(profile->shapes) == 0)
        warn(loader, "no shape for the kind \"%s\" has a target, so nothing is checked",
             fc_ruleset_kind_name(kind));
    return fc_shape_mistakes_report(profile->graph, warn_of_mistake, loader);
}

static enum fc_err decode_section(struct fc_ruleset *rules, struct fc_span data,
                                  struct fc_error *error)
{
    struct fc_buf manifest = {};
    fc_buf_put(&rules->data, data);
    enum fc_err err = rules->data.failed ? FC_E_NOMEM : fc_manifest_write(data, &manifest);
    rules->hash = fc_piece_hash(fc_buf_span(&manifest));
    fc_buf_finish(&manifest);
    if (err == FC_OK)
        err = fc_ruleset_decode(fc_buf_span(&rules->data), &rules->files);
    if (err != FC_OK) {
        return fc_error_set(error, err, "%s",
                            err == FC_E_VERSION
                                ? "it was written by a later release: upgrade fedcat"
                                : "the data is not in the format of a rule set");
    }
    rules->counts = calloc((size_t)rules->files.count + 1, sizeof *rules->counts);
    return rules->counts ? FC_OK : FC_E_NOMEM;
}

static enum fc_err check_and_compile(struct loader *loader)
{
    const struct fc_ruleset *rules = loader->rules;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < rules->files.count && err == FC_OK; i++)
        if (rules->files.items[i].role == FC_RULESET_CONTEXT)
            err = check_context(loader, i);
        else
            err = check_graph(loader, i);
    if (err == FC_OK)
        warn_of_unresolved_imports(loader);
    for (unsigned kind = 0; kind < FC_RULESET_KINDS && err == FC_OK; kind++)
        if (rules->kinds >> kind & 1)
            err = compile_kind(loader, kind);

    for (uint32_t i = 0; i < loader->imports.count; i++)
        free(loader->imports.items[i]);
    for (uint32_t i = 0; i < loader->ontologies.count; i++)
        free(loader->ontologies.items[i]);
    return loader->no_memory ? FC_E_NOMEM : err;
}

enum fc_err fc_ruleset_create(struct fc_span data, struct fc_ruleset **out, struct fc_error *error)
{
    struct loader loader = {.rules = calloc(1, sizeof *loader.rules), .error = error};
    enum fc_err err = FC_E_NOMEM;
    error->text[0] = '\0';
    if (loader.rules) {
        atomic_init(&loader.rules->references, 1);
        err = decode_section(loader.rules, data, error);
    }
    if (err == FC_OK)
        err = check_and_compile(&loader);
    if (err == FC_E_NOMEM || (err != FC_OK && !error->text[0]))
        (void)fc_error_set(error, err, "%s", fc_err_text(err));
    if (err != FC_OK)
        fc_ruleset_release(loader.rules);
    *out = err == FC_OK ? loader.rules : nullptr;
    return err;
}

struct fc_ruleset *fc_ruleset_retain(struct fc_ruleset *rules)
{
    if (rules)
        atomic_fetch_add(&rules->references, 1);
    return rules;
}

void fc_ruleset_release(struct fc_ruleset *rules)
{
    if (!rules || atomic_fetch_sub(&rules->references, 1) > 1)
        return;
    for (unsigned kind = 0; kind < FC_RULESET_KINDS; kind++)
        fc_ruleset_profile_finish(&rules->owned[kind]);
    for (uint32_t i = 0; i < rules->warning_count; i++)
        free(rules->warnings[i]);
    fc_ruleset_files_finish(&rules->files);
    fc_buf_finish(&rules->data);
    free(rules->counts);
    free(rules);
}

struct fc_hash fc_ruleset_hash(const struct fc_ruleset *rules)
{
    return rules->hash;
}

const struct fc_ruleset_files *fc_ruleset_files(const struct fc_ruleset *rules)
{
    return &rules->files;
}

unsigned fc_ruleset_kinds(const struct fc_ruleset *rules)
{
    return rules->kinds;
}

struct fc_ruleset_counts fc_ruleset_counts(const struct fc_ruleset *rules, uint32_t index)
{
    return rules->counts[index];
}

const char *fc_ruleset_warning(const struct fc_ruleset *rules, uint32_t index)
{
    return index < rules->warning_count ? rules->warnings[index] : nullptr;
}

const struct fc_ruleset_profile *fc_ruleset_profile(const struct fc_ruleset *rules, unsigned kind)
{
    return kind < FC_RULESET_KINDS ? rules->profiles[kind] : nullptr;
}

const struct fc_rdf *fc_ruleset_vocabulary_graph(const struct fc_ruleset *rules, unsigned kind)
{
    const struct fc_ruleset_profile *profile = fc_ruleset_profile(rules, kind);
    return profile ? profile->vocabulary : nullptr;
}

const struct fc_shacl_shapes *fc_ruleset_shapes(const struct fc_ruleset *rules, unsigned kind)
{
    const struct fc_ruleset_profile *profile = fc_ruleset_profile(rules, kind);
    return profile ? profile->shapes : nullptr;
}

enum fc_err fc_ruleset_context(const struct fc_ruleset *rules, struct fc_span url,
                               struct fc_buf *out)
{
    for (uint32_t i = 0; i < rules->files.count; i++) {
        const struct fc_ruleset_file *file = &rules->files.items[i];
        if (file->role == FC_RULESET_CONTEXT && fc_ruleset_same_url(file->url, url)) {
            fc_buf_put(out, file->content);
            return fc_buf_check(out);
        }
    }
    return fc_contexts_find_built_in(url, false, out);
}
