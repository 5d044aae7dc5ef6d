#include "node/state/config/thesaurus_files.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <malloc.h>
#include <stdarg.h>
#include <strings.h>
#include <sys/stat.h>

#include "node/os/gzip.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"
#include "store/search/thesaurus/skos.h"
#include "store/search/thesaurus/snapshot.h"
#include "store/util/ascii.h"
#include "store/util/list.h"
#include "store/util/os/directory.h"
#include "store/util/os/file.h"
#include "store/util/os/spill.h"

enum { THESAURUS_UNPACKED_BYTES_MAX = 1024 * 1024 * 1024 };

/* All files share a base, so that a relative IRI names the same concept in each. */
static const char base_iri[] = "file:///thesauri/";

__attribute__((format(printf, 4, 5))) static enum fc_err fail(struct fc_thesaurus_files *files,
                                                              enum fc_err err, const char *path,
                                                              const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)fc_error_vset(&files->error, err, format, arguments);
    va_end(arguments);
    return fc_error_set(&files->error, err, "thesauri: %s: %s", path, files->error.text);
}

static enum fc_err fail_with_errno(struct fc_thesaurus_files *files, const char *path)
{
    int error = errno;
    return fail(files, fc_file_error(error), path, "%s: %s", strerror(error),
                error == EACCES ? "make it readable for the node's user"
                                : "correct the path, or remove it from the list");
}

void fc_thesaurus_files_finish(struct fc_thesaurus_files *files)
{
    fc_home_names_free(files->paths, files->count);
    fc_thesaurus_destroy(files->thesaurus);
    *files = (struct fc_thesaurus_files){};
}

/* Guesses by the file name without ".gz", or else by the text. Returns 0 if the syntax is
 * unknown. */
static enum fc_rdf_syntax guess_syntax(const char *path, struct fc_span text)
{
    char name[NAME_MAX + 1];
    const char *slash = strrchr(path, '/');
    fc_rdf_snprintf(name, sizeof name, "%s", slash ? slash + 1 : path);
    char *dot = strrchr(name, '.');
    if (dot && strcasecmp(dot, ".gz") == 0)
        *dot = 0;
    return fc_rdf_guess(name, text);
}

/* -- listing ----------------------------------------------------------------------------------- */

/* Adds a file to the list, and folds its identity into `files->fingerprint`. The fingerprint also
 * covers fedcat's version, so that an upgrade invalidates the cache. */
static enum fc_err add_file(struct fc_thesaurus_files *files, const char *path)
{
    struct stat info;
    if (stat(path, &info) != 0)
        return fail_with_errno(files, path);
    if (!S_ISREG(info.st_mode))
        return fail(files, FC_E_FORMAT, path, "not a regular file: name a SKOS file or its folder");
    if (!fc_list_room_of(files->paths, files->count))
        return FC_E_NOMEM;
    char *copy = strdup(path);
    if (!copy)
        return FC_E_NOMEM;
    files->paths[files->count++] = copy;

    const int64_t identity[] = {(int64_t)info.st_dev, (int64_t)info.st_ino, info.st_size,
                                info.st_ctim.tv_sec, info.st_ctim.tv_nsec};
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.skos.1");
    fc_hasher_add(&hasher, fc_span(&files->fingerprint, sizeof files->fingerprint));
    fc_hasher_add(&hasher, fc_span(identity, sizeof identity));
    fc_hasher_add(&hasher, fc_span_str(FEDCAT_VERSION));
    files->fingerprint = fc_hasher_end(&hasher);
    return FC_OK;
}

/* Adds a file, or the RDF files in a folder. */
static enum fc_err add_path(struct fc_thesaurus_files *files, const char *path)
{
    struct fc_directory list;
    if (fc_directory_list(path, FC_DIRECTORY_VISIBLE, &list) != FC_OK) {
        if (errno == ENOTDIR)
            return add_file(files, path);
        return fail_with_errno(files, path);
    }

    const size_t before = files->count;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < list.count && err == FC_OK; i++)
        if (guess_syntax(list.entries[i].name, fc_span_str("")) != 0)
            err = add_file(files, list.entries[i].path);
    fc_directory_finish(&list);
    if (err != FC_OK || files->count > before)
        return err;
    return fail(files, FC_E_MISSING, path,
                "the folder has no RDF files: add SKOS files named like *.rdf, *.ttl or *.nt.gz");
}

static enum fc_err ensure_error_message(struct fc_thesaurus_files *files, enum fc_err err)
{
    if (err != FC_OK && !files->error.text[0])
        (void)fc_error_set(&files->error, err, "thesauri: %s", fc_err_text(err));
    return err;
}

enum fc_err fc_thesaurus_files_list(struct fc_thesaurus_files *files, const struct fc_home *home,
                                    const struct fc_config *config)
{
    enum fc_err err = FC_OK;
    *files = (struct fc_thesaurus_files){};
    for (uint32_t i = 0; i < config->thesauri_count && err == FC_OK; i++) {
        char *path = fc_home_resolve(home, config->thesauri[i]);
        err = path ? add_path(files, path) : FC_E_NOMEM;
        free(path);
    }
    return ensure_error_message(files, err);
}

/* -- reading ----------------------------------------------------------------------------------- */

static void record_first_warning(struct fc_thesaurus_files *files, const char *path,
                                 const struct fc_rdf_diagnostics *diagnostics)
{
    uint64_t values = fc_rdf_diagnostics_count_lossy(diagnostics);
    /* `diagnostics->kept` has examples of each kind of problem. Report the first example of the
     * first kind that occurred. Its `text` is the bad value, and `instead` is what replaced it. */
    for (int kind = 0; kind < FC_RDF_DIAGNOSTIC_KINDS && values > 0 && !files->warning[0]; kind++) {
        const struct fc_rdf_diagnostic *first = &diagnostics->kept[kind][0];
        char problem[512], place[32] = "";
        if (first->count == 0)
            continue;
        if (first->line)
            fc_rdf_snprintf(place, sizeof place, "line %u: ", first->line);
        fc_rdf_diagnostic_format((enum fc_rdf_diagnostic_kind)kind, fc_span_str(first->text),
                                 fc_span_str(first->instead), problem, sizeof problem);
        fc_rdf_snprintf(files->warning, sizeof files->warning,
                        "thesauri: %s: %s%s (values repaired or skipped in this file: %" PRIu64 ")",
                        path, place, problem, values);
    }
}

static enum fc_err parse_rdf(struct fc_thesaurus_files *files, const char *path,
                             struct fc_span text, struct fc_rdf *rdf)
{
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_error error;
    enum fc_rdf_syntax syntax = guess_syntax(path, text);
    if (fc_ascii_begins(text, "PK\3\4")) {
        return fail(files, FC_E_FORMAT, path,
                    "a ZIP archive: unzip it and name the RDF file in it");
    }
    if (!syntax) {
        return fail(files, FC_E_FORMAT, path,
                    "unknown RDF syntax: end the file's name with .rdf, .ttl, .nt, .nq, .trig or "
                    ".jsonld");
    }

    enum fc_err err = fc_rdf_read(rdf, syntax, text, base_iri, &diagnostics, &error);
    record_first_warning(files, path, &diagnostics);
    fc_rdf_diagnostics_finish(&diagnostics);
    if (err == FC_OK)
        return fc_rdf_join_graphs(rdf);

    char place[32] = "";
    if (error.line)
        fc_rdf_snprintf(place, sizeof place, "line %u: ", error.line);
    /* The parser's messages have the form "problem" or "problem: remedy". */
    bool has_remedy = strstr(error.text, ": ") != nullptr;
    return fail(files, err, path, "%s%s%s", place, error.text[0] ? error.text : fc_err_text(err),
                has_remedy ? "" : ": correct the file or download it again");
}

static enum fc_err read_file(struct fc_thesaurus_files *files, const char *path, struct fc_rdf *rdf)
{
    /* Copied, not mapped: a download that truncates the file must not crash the node. */
    struct fc_spill_text file = {};
    struct fc_buf unpacked = {};
    enum fc_err err = fc_spill_text_load(&file, path);
    struct fc_span text = fc_spill_text_span(&file);
    if (err != FC_OK) {
        err = fail_with_errno(files, path);
    } else if (fc_ascii_begins(text, "\x1f\x8b")) { /* gzip's magic number */
        err = fc_gzip_unpack(text, THESAURUS_UNPACKED_BYTES_MAX, &unpacked);
        text = fc_buf_span(&unpacked);
        if (err == FC_E_BOUND) {
            err = fail(files, err, path, "more than %d MiB when decompressed: gunzip it first",
                       THESAURUS_UNPACKED_BYTES_MAX >> 20);
        } else if (err == FC_E_FORMAT) {
            err = fail(files, err, path, "damaged or incomplete gzip file: download it again");
        }
    }
    if (err == FC_OK)
        err = parse_rdf(files, path, text, rdf);
    fc_buf_finish(&unpacked);
    fc_spill_text_finish(&file);
    return err;
}

static void summarise(struct fc_thesaurus_files *files)
{
    struct fc_thesaurus_counts counts = fc_thesaurus_counts(files->thesaurus);
    char languages[4 * FC_STEM_LANGUAGES + 16] = "", skipped[160] = "";
    /* `counts.languages` has one bit for each language, and a last one for labels without a
     * language tag. */
    for (int i = 0; i <= FC_LABEL_UNTAGGED; i++) {
        size_t len = strlen(languages);
        if (counts.languages & 1u << i) {
            fc_rdf_snprintf(languages + len, sizeof languages - len, "%s%s", len ? " " : "",
                            i == FC_LABEL_UNTAGGED ? "untagged" : fc_stem_language_code(i));
        }
    }
    if (counts.unsupported || counts.unsearchable) {
        fc_rdf_snprintf(skipped, sizeof skipped,
                        "; skipped labels: %" PRIu32 " in unsupported languages, %" PRIu32
                        " too long or without a searchable word",
                        counts.unsupported, counts.unsearchable);
    }

    fc_rdf_snprintf(files->summary, sizeof files->summary,
                    "thesauri: loaded %" PRIu32 " concept%s with %" PRIu32
                    " label%s (%s) from %" PRIu32 " file%s, %.1f MiB%s",
                    counts.concepts, counts.concepts == 1 ? "" : "s", counts.labels,
                    counts.labels == 1 ? "" : "s", languages, files->count,
                    files->count == 1 ? "" : "s", (double)counts.bytes / (1024 * 1024), skipped);
}

enum fc_err fc_thesaurus_files_load(struct fc_thesaurus_files *files)
{
    struct fc_rdf *rdf = nullptr;
    size_t labels = 0;
    if (files->count == 0)
        return FC_OK;

    enum fc_err err = fc_rdf_create(&rdf);
    for (uint32_t i = 0; i < files->count && err == FC_OK; i++) {
        size_t before = labels;
        err = read_file(files, files->paths[i], rdf);
        /* Pruning drops the statements that a thesaurus does not need, and returns the number of
         * labels so far. */
        if (err == FC_OK)
            labels = fc_skos_prune(rdf);
        if (err == FC_OK && labels == before && !files->warning[0]) {
            fc_rdf_snprintf(files->warning, sizeof files->warning,
                            "thesauri: %s has no SKOS labels (skos:prefLabel, skos:altLabel or "
                            "SKOS-XL), so it is not needed",
                            files->paths[i]);
        }
    }

    if (err == FC_OK)
        err = fc_skos_read(rdf, &files->thesaurus);
    if (err == FC_OK && fc_thesaurus_counts(files->thesaurus).labels == 0) {
        err = fail(files, FC_E_FORMAT, files->paths[0],
                   "no SKOS labels in a supported language: name files that have skos:prefLabel, "
                   "skos:altLabel or SKOS-XL labels");
    }
    if (err == FC_OK)
        summarise(files);
    fc_rdf_destroy(rdf);
    malloc_trim(0); /* the graph was several times larger than the thesaurus */
    return ensure_error_message(files, err);
}

/* -- the cache --------------------------------------------------------------------------------- */

enum fc_err fc_thesaurus_files_load_cached(struct fc_thesaurus_files *files,
                                           const struct fc_home *home)
{
    struct fc_span fingerprint = fc_span(&files->fingerprint, sizeof files->fingerprint);
    struct fc_spill_text cached = {};
    struct fc_buf snapshot = {};
    char *path = files->count ? fc_home_path(home, "thesauri.cache") : nullptr;
    enum fc_err err = path ? fc_spill_text_map(&cached, path) : FC_E_MISSING;
    if (err == FC_OK)
        err = fc_thesaurus_decode(fc_spill_text_span(&cached), fingerprint, &files->thesaurus);
    fc_spill_text_finish(&cached);

    if (err != FC_OK) {
        err = fc_thesaurus_files_load(files);
        if (err == FC_OK && path &&
            fc_thesaurus_encode(files->thesaurus, fingerprint, &snapshot) == FC_OK) {
            /* If this fails, the next search only has to read the files again. */
            (void)!fc_file_write(path, fc_buf_span(&snapshot), 0644, false);
        }
    }
    fc_buf_finish(&snapshot);
    free(path);
    return err;
}
