#include "store/rdf/contexts/contexts.h"

#include <stdio.h>
#include <string.h>

#include "store/rdf/contexts/built_in.h"
#include "store/rdf/contexts/operator_folder.h"
#include "store/util/json/view.h"

/* The part of a URL that names a file: without scheme, fragment and trailing slash. Empty if it is
 * not a URL or would escape the folder. */
static struct fc_span path_of(struct fc_span url)
{
    static const char *const schemes[] = {"https://", "http://"};
    struct fc_span path = fc_span("", 0);
    for (size_t i = 0; i < 2; i++)
        if (fc_span_begins(url, fc_span_str(schemes[i])))
            path = fc_span(url.data + strlen(schemes[i]), url.len - strlen(schemes[i]));

    const uint8_t *fragment = path.len ? memchr(path.data, '#', path.len) : nullptr;
    if (fragment)
        path.len = (size_t)(fragment - path.data);
    while (path.len > 0 && path.data[path.len - 1] == '/')
        path.len--;

    bool is_unsafe = path.len == 0 || path.data[0] == '.' || memchr(path.data, 0, path.len) ||
                     memmem(path.data, path.len, "/.", 2);
    return is_unsafe ? fc_span("", 0) : path;
}

/* Appends the file for a URL, trying each extension in turn. The file is read from `folder` on
 * disk. If `folder` is NULL, it is read from the snapshot instead, which is the in-memory copy of
 * the operator's contexts. */
static enum fc_err find_file(const char *folder, struct fc_span url, struct fc_buf *out)
{
    static const char *const extensions[] = {"", ".jsonld", ".json"};
    struct fc_span path = path_of(url);
    size_t old_len = out->len;
    for (size_t i = 0; path.len > 0 && i < sizeof extensions / sizeof extensions[0]; i++) {
        char name[1024];
        int len = snprintf(name, sizeof name, "%s%s%.*s%s", folder ? folder : "", folder ? "/" : "",
                           (int)path.len, (const char *)path.data, extensions[i]);
        if (len < 0 || (size_t)len >= sizeof name)
            return FC_E_MISSING;
        enum fc_err err;
        if (folder)
            err = fc_contexts_read_file(name, out);
        else
            err = fc_contexts_snapshot_read(name, out);
        if (err == FC_OK || err == FC_E_NOMEM)
            return err;
        out->len = old_len;
    }
    return FC_E_MISSING;
}

static enum fc_err find_entry(const struct fc_contexts *contexts, struct fc_span url,
                              struct fc_buf *out)
{
    size_t old_len = out->len;
    enum fc_err err = contexts->entry(contexts->ctx, &contexts->publisher, url, out);
    if (err == FC_OK || err == FC_E_NOMEM)
        return err;
    out->len = old_len;
    return FC_E_MISSING;
}

enum fc_err fc_contexts_find(const struct fc_contexts *contexts, struct fc_span url,
                             struct fc_buf *out)
{
    /* `false` also accepts a built-in context that only approximates the published one. The NULL
     * folder below selects the snapshot of the operator's contexts. */
    enum fc_err err = fc_contexts_find_built_in(url, false, out);
    if (err == FC_E_MISSING && contexts)
        err = find_file(nullptr, url, out);
    /* If the caller's folder is the operator's, its snapshot has just been searched. */
    if (err == FC_E_MISSING && contexts && contexts->folder && contexts->folder[0] &&
        !fc_contexts_snapshot_is_of(contexts->folder))
        err = find_file(contexts->folder, url, out);
    if (err == FC_E_MISSING && contexts && contexts->entry)
        err = find_entry(contexts, url, out);
    return err;
}

/* Returns FC_OK if the text is JSON with an "@context" member. Otherwise returns FC_E_CORRUPT, or
 * FC_E_NOMEM. */
static enum fc_err check_is_context(struct fc_span text)
{
    struct fc_arena arena = {};
    const struct fc_json_view *top = nullptr;
    enum fc_err err = fc_json_view_read(&arena, text, nullptr, &top, nullptr);
    const bool usable = err == FC_OK && fc_json_view_get(top, "@context");
    fc_arena_finish(&arena);
    return usable || err == FC_E_NOMEM ? err : FC_E_CORRUPT;
}

enum fc_err fc_contexts_find_for_proof(struct fc_span url, struct fc_buf *out, bool *approximate)
{
    const size_t old_len = out->len;
    *approximate = false;
    enum fc_err err = fc_contexts_find_built_in(url, true, out);
    if (err != FC_E_MISSING)
        return err;

    err = find_file(nullptr, url, out);
    if (err == FC_OK) {
        const size_t len = out->len - old_len;
        if (len > 0)
            return check_is_context(fc_span(out->data + old_len, len));
        return FC_E_CORRUPT;
    }

    if (err == FC_E_MISSING) {
        err = fc_contexts_find_built_in(url, false, out);
        *approximate = err == FC_OK;
    }
    return err;
}
