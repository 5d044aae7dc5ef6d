#include "node/formats/input/shape_paths.h"

#include <sys/stat.h>

#include "store/util/append.h"
#include "store/util/list.h"
#include "store/util/os/directory.h"
#include "store/util/os/file.h"
#include "store/util/url.h"

/* Returns the file: URL of a path, or NULL if it has none, like standard input. */
static const char *file_url(struct fc_shape_paths *out, const char *path)
{
    char *real = strcmp(path, "-") == 0 ? nullptr : realpath(path, nullptr);
    struct fc_buf url = {};
    fc_buf_text(&url, "file://");
    for (const uint8_t *at = (const uint8_t *)real; at && *at; at++)
        if (*at <= ' ' || *at >= 0x7f || strchr("\"#%<>?[\\]^`{|}", *at))
            fc_buf_format(&url, "%%%02X", *at);
        else
            fc_buf_append(&url, at, 1);
    const char *kept =
        real && !url.failed ? fc_arena_copy(&out->memory, fc_buf_span(&url)) : nullptr;
    fc_buf_finish(&url);
    free(real);
    return kept;
}

/* Reads the file called `file.name`, and appends it to `out->files`. A file that is marked
 * `optional` will be loaded only if another imports it. */
static enum fc_err add_file(struct fc_shape_paths *out, struct fc_shape_file file)
{
    struct fc_buf bytes = {};
    file.name = fc_arena_copy(&out->memory, fc_span_str(file.name));
    enum fc_err err = FC_E_NOMEM;
    if (file.name)
        err = fc_file_read(file.name, FC_SHAPE_FILE_BYTES_MAX, &bytes);
    if (err == FC_OK) {
        file.bytes = fc_span(fc_arena_copy(&out->memory, fc_buf_span(&bytes)), bytes.len);
        if (!file.base)
            file.base = file_url(out, file.name);
        if (file.bytes.data && fc_list_room_of(out->files, out->count))
            out->files[out->count++] = file;
        else
            err = FC_E_NOMEM;
    }
    out->loaded.failed_file = err == FC_OK ? nullptr : file.name;
    fc_buf_finish(&bytes);
    return err;
}

/* An IRI may contain "=", so the last one separates it from the file. */
static enum fc_err add_mapped(struct fc_shape_paths *out, const char *mapping)
{
    const char *equals = strrchr(mapping, '=');
    if (!equals || equals == mapping || !equals[1]) {
        out->loaded.failed_file = mapping;
        fc_rdf_say(&out->loaded.error, 0, 0, "expected IRI=FILE");
        return FC_E_ARG;
    }
    const char *iri = fc_arena_copy(&out->memory, fc_span(mapping, (size_t)(equals - mapping)));
    const struct fc_shape_file file = {.name = equals + 1, .iri = iri, .optional = true};
    if (!iri)
        return FC_E_NOMEM;
    return add_file(out, file);
}

static bool is_already_read(const struct fc_shape_paths *out, const char *path)
{
    for (size_t i = 0; i < out->count; i++)
        if (strcmp(out->files[i].name, path) == 0)
            return true;
    return false;
}

static bool has_rdf_extension(const char *path)
{
    const char *dot = strrchr(path, '.');
    return fc_rdf_guess(path, fc_span("", 0)) || (dot && strcasecmp(dot, ".owl") == 0);
}

/* Reads a candidate: a file that is loaded only if it turns out to provide an import. One that
 * cannot be read, or is too large, is ignored. */
static enum fc_err add_candidate(struct fc_shape_paths *out, const char *path, size_t *bytes_left)
{
    struct stat status;
    if (!has_rdf_extension(path) || is_already_read(out, path) || stat(path, &status) != 0 ||
        !S_ISREG(status.st_mode) || (uint64_t)status.st_size > *bytes_left)
        return FC_OK;
    *bytes_left -= (size_t)status.st_size;
    enum fc_err err = add_file(out, (struct fc_shape_file){.name = path, .optional = true});
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* Adds the file at a file: URL as a candidate. The path is tried both decoded and as written, in
 * case its author left a "%" unescaped. */
static enum fc_err add_candidate_url(struct fc_shape_paths *out, const char *url,
                                     size_t *bytes_left)
{
    const char *written = url + strlen("file://");
    struct fc_buf path = {};
    enum fc_err err = fc_percent_decode(fc_span_str(written), false, &path);
    fc_buf_append(&path, "", 1);
    if (err == FC_OK)
        err = fc_buf_check(&path);
    if (err == FC_OK)
        err = add_candidate(out, (const char *)path.data, bytes_left);
    fc_buf_finish(&path);
    if (err == FC_E_NOMEM)
        return err;
    return add_candidate(out, written, bytes_left);
}

/* Adds the files in the same folder as `path` as candidates. */
static enum fc_err add_neighbours(struct fc_shape_paths *out, const char *path, size_t *bytes_left)
{
    const char *slash = strrchr(path, '/');
    const char *folder =
        fc_arena_copy(&out->memory, fc_span(path, slash ? (size_t)(slash - path) + 1 : 0));
    if (!folder)
        return FC_E_NOMEM;

    struct fc_directory files = {};
    enum fc_err err = fc_directory_list(slash ? folder : ".", FC_DIRECTORY_VISIBLE, &files);
    if (err != FC_E_NOMEM) /* a folder that cannot be read is not an error */
        err = FC_OK;
    for (size_t i = 0; i < files.count && err == FC_OK; i++)
        err = add_candidate(out, slash ? files.entries[i].path : files.entries[i].name, bytes_left);
    fc_directory_finish(&files);
    return err;
}

/* Adds candidates for the missing imports: the files that file: URLs point at (relative imports
 * resolve to those), and the files in the same folders as the loaded ones. */
static enum fc_err add_candidates(struct fc_shape_paths *out, size_t *bytes_left)
{
    const size_t count = out->count;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < out->loaded.missing_count && err == FC_OK; i++) {
        const char *iri = out->loaded.missing[i].iri;
        if (strncmp(iri, "file:///", 8) == 0)
            err = add_candidate_url(out, iri, bytes_left);
    }
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (out->files[i].used)
            err = add_neighbours(out, out->files[i].name, bytes_left);
    return err;
}

enum fc_err fc_shape_paths_load(const struct fc_shape_request *request, struct fc_shape_paths *out)
{
    size_t bytes_left = FC_SHAPE_NEIGHBOUR_BYTES_MAX;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < request->path_count && err == FC_OK; i++)
        err = add_file(out, (struct fc_shape_file){request->paths[i], request->base});
    for (size_t i = 0; i < request->mapping_count && err == FC_OK; i++)
        err = add_mapped(out, request->mappings[i]);

    /* Load again for as long as the search for missing imports turns up new files. */
    for (size_t tried = 0; err == FC_OK && tried < out->count;) {
        tried = out->count;
        fc_shape_files_finish(&out->loaded);
        err = fc_shape_files_load(out->files, out->count, request->contexts, &out->loaded);
        if (err == FC_OK && out->loaded.missing_count > 0)
            err = add_candidates(out, &bytes_left);
    }
    return err;
}

void fc_shape_paths_finish(struct fc_shape_paths *paths)
{
    fc_shape_files_finish(&paths->loaded);
    fc_arena_finish(&paths->memory);
    free(paths->files);
    paths->files = nullptr;
    paths->count = 0;
}
