#include "node/ingest/harvesters/offer_ids.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dsp/vocabulary.h"
#include "store/util/crypto.h"
#include "store/util/json/base64.h"
#include "store/util/list.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"
#include "store/util/sorted.h"

enum { FILE_BYTES_MAX = 512 * 1024 * 1024, UUID_CHARACTERS = 36 };

struct ids { /* sorted, and so also by their stable prefix */
    struct fc_span *list;
    size_t count, cap;
};

/* For example, the stable prefix is "MQ==:MQ==:" if a UUID in Base64 follows it. */
size_t fc_offer_id_stable_length(struct fc_span id)
{
    const uint8_t *first = id.len ? memchr(id.data, ':', id.len) : nullptr;
    const uint8_t *last = first ? memrchr(id.data, ':', id.len) : nullptr;
    struct fc_buf suffix = {};
    if (!last || last == first) /* three parts, optionally after "urn:" */
        return 0;
    size_t stable_len = (size_t)(last - id.data) + 1;
    bool is_uuid =
        fc_base64_decode(fc_span(id.data + stable_len, id.len - stable_len), &suffix) == FC_OK &&
        suffix.len == UUID_CHARACTERS && suffix.data[8] == '-' && suffix.data[23] == '-';
    fc_buf_finish(&suffix);
    return is_uuid ? stable_len : 0;
}

static enum fc_err add_id(struct ids *ids, struct fc_span id)
{
    if (!fc_list_room(ids->list, ids->count, ids->cap))
        return FC_E_NOMEM;
    ids->list[ids->count++] = id;
    return FC_OK;
}

static void sort_ids(struct ids *ids)
{
    if (ids->count > 1)
        qsort(ids->list, ids->count, sizeof *ids->list, fc_compare_spans);
}

/* Finds the id with this prefix. */
static const struct fc_span *find_by_prefix(const struct ids *ids, struct fc_span prefix)
{
    size_t low = fc_lower_bound(i, ids->count, fc_span_cmp(ids->list[i], prefix) < 0);
    return low < ids->count && fc_span_begins(ids->list[low], prefix) ? &ids->list[low] : nullptr;
}

/* `ids` borrows from `text`. */
static enum fc_err read_ids(const char *folder, const char *name, struct fc_buf *text,
                            struct ids *ids)
{
    char *path = fc_path_join(folder, name);
    enum fc_err err = path ? fc_file_read(path, FILE_BYTES_MAX, text) : FC_E_NOMEM;
    struct fc_span left = fc_buf_span(text);
    while (err == FC_OK && left.len > 0)
        err = add_id(ids, fc_span_take(&left, '\n'));
    sort_ids(ids);
    free(path);
    return err == FC_E_MISSING || err == FC_E_BOUND ? FC_OK : err;
}

/* Sets `*replacement` to the stored id of the same offer, if there is one. */
static enum fc_err find_replacement(struct fc_rdf *rdf, const struct ids *ids, fc_rdf_id id,
                                    fc_rdf_id *replacement)
{
    struct fc_span text = fc_rdf_term(rdf, id).text;
    size_t stable_len = fc_offer_id_stable_length(text);
    const struct fc_span *stored =
        stable_len ? find_by_prefix(ids, fc_span(text.data, stable_len)) : nullptr;
    const struct fc_rdf_term term = {.kind = FC_RDF_LITERAL, .text = stored ? *stored : text};
    if (!stored)
        return FC_OK;
    return fc_rdf_intern(rdf, &term, replacement);
}

enum fc_err fc_offer_ids_restore(struct fc_rdf *rdf, const char *folder)
{
    struct fc_buf text = {};
    struct ids ids = {.count = 0};
    fc_rdf_id uid = fc_rdf_find_iri(rdf, FC_ODRL "uid"), terms = fc_rdf_term_count(rdf);
    enum fc_err err = read_ids(folder, "offers", &text, &ids);
    size_t count;
    fc_rdf_all(rdf, &count);
    /* The replacement for each term id, for fc_rdf_rename. It also covers the terms that are added
     * below, at most one per statement. */
    fc_rdf_id *replacements = calloc((size_t)terms + count + 1, sizeof *replacements);
    if (err == FC_OK && !replacements)
        err = FC_E_NOMEM;
    if (replacements)
        memset(replacements, 0xff,
               ((size_t)terms + count + 1) * sizeof *replacements); /* FC_RDF_NONE */

    for (size_t i = 0; i < count && err == FC_OK && ids.count > 0; i++) {
        const struct fc_rdf_triple triple = fc_rdf_all(rdf, &count)[i];
        if (triple.p == uid)
            err = find_replacement(rdf, &ids, triple.o, &replacements[triple.o]);
    }
    if (err == FC_OK)
        fc_rdf_rename(rdf, replacements);
    free(replacements);
    free(ids.list);
    fc_buf_finish(&text);
    return err;
}

static enum fc_err collect_ids(const struct fc_rdf *rdf, struct ids *ids)
{
    fc_rdf_id uid = fc_rdf_find_iri(rdf, FC_ODRL "uid");
    enum fc_err err = FC_OK;
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_span id = fc_rdf_term(rdf, triples[i].o).text;
        if (triples[i].p == uid && fc_offer_id_stable_length(id) > 0)
            err = add_id(ids, id);
    }
    sort_ids(ids);
    return err;
}

/* Writes `ids`, and those of `earlier` that belong to other offers. */
static enum fc_err write_ids(const char *folder, const struct ids *ids, const struct ids *earlier)
{
    struct fc_buf text = {};
    char *path = fc_path_join(folder, "offers");
    for (size_t i = 0; i < ids->count + earlier->count; i++) {
        const struct fc_span *id = i < ids->count ? &ids->list[i] : &earlier->list[i - ids->count];
        if (i >= ids->count &&
            find_by_prefix(ids, fc_span(id->data, fc_offer_id_stable_length(*id))))
            continue;
        fc_buf_append(&text, id->data, id->len);
        fc_buf_append(&text, "\n", 1);
    }
    enum fc_err err = path ? fc_buf_check(&text) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&text), 0600, false);
    fc_buf_finish(&text);
    free(path);
    return err;
}

enum fc_err fc_offer_ids_save(const struct fc_rdf *rdf, const char *folder, bool forget_others)
{
    struct fc_buf text = {};
    struct ids ids = {.count = 0}, before = {.count = 0};
    enum fc_err err = collect_ids(rdf, &ids);
    if (err == FC_OK && !forget_others)
        err = read_ids(folder, "offers", &text, &before);
    if (err == FC_OK)
        err = write_ids(folder, &ids, &before);
    free(ids.list);
    free(before.list);
    fc_buf_finish(&text);
    return err;
}

/* Does the work of find_replacement for the file of restricted offers, whose lines are in `before`.
 * Also appends the offer's line for the new file to `lines`. A line is the hash of the stable
 * prefix in hexadecimal, followed by the rest of the id. */
static enum fc_err restore_hashed_id(struct fc_rdf *rdf, const struct ids *before, fc_rdf_id id,
                                     fc_rdf_id *replacement, struct fc_buf *lines)
{
    const struct fc_span text = fc_rdf_term(rdf, id).text;
    const size_t stable_len = fc_offer_id_stable_length(text);
    struct fc_buf kept = {};
    if (stable_len == 0)
        return FC_OK;

    const struct fc_hash hash = fc_hash("fedcat.offer.id", fc_span(text.data, stable_len));
    const char *hex = fc_hex_of(&hash);
    const struct fc_span *stored = find_by_prefix(before, fc_span_str(hex));
    const struct fc_span rest = stored
                                    ? fc_span(stored->data + strlen(hex), stored->len - strlen(hex))
                                    : fc_span(text.data + stable_len, text.len - stable_len);

    fc_buf_append(lines, hex, strlen(hex));
    fc_buf_append(lines, rest.data, rest.len);
    fc_buf_append(lines, "\n", 1);

    fc_buf_append(&kept, text.data, stable_len);
    fc_buf_append(&kept, rest.data, rest.len);
    const struct fc_rdf_term term = {.kind = FC_RDF_LITERAL, .text = fc_buf_span(&kept)};
    enum fc_err err = fc_buf_check(&kept);
    if (err == FC_OK && stored)
        err = fc_rdf_intern(rdf, &term, replacement);
    fc_buf_finish(&kept);
    return err;
}

enum fc_err fc_offer_ids_keep_hashed(struct fc_rdf *rdf, const char *folder, bool save)
{
    static const char file[] = "restricted_offers";
    struct fc_buf text = {}, lines = {};
    struct ids before = {.count = 0};
    const fc_rdf_id uid = fc_rdf_find_iri(rdf, FC_ODRL "uid");
    size_t count;
    fc_rdf_all(rdf, &count);
    /* The table of replacements is sized as in fc_offer_ids_restore. */
    const size_t bytes = ((size_t)fc_rdf_term_count(rdf) + count + 1) * sizeof(fc_rdf_id);
    fc_rdf_id *replacements = malloc(bytes);
    char *path = fc_path_join(folder, file);
    enum fc_err err = replacements && path ? read_ids(folder, file, &text, &before) : FC_E_NOMEM;
    if (replacements)
        memset(replacements, 0xff, bytes); /* FC_RDF_NONE */

    for (size_t i = 0; i < count && err == FC_OK; i++) {
        const struct fc_rdf_triple triple = fc_rdf_all(rdf, &count)[i];
        if (triple.p == uid)
            err = restore_hashed_id(rdf, &before, triple.o, &replacements[triple.o], &lines);
    }
    if (err == FC_OK) {
        fc_rdf_rename(rdf, replacements);
        fc_rdf_sort(rdf);
        err = fc_buf_check(&lines);
    }
    if (err == FC_OK && save)
        err = fc_file_write(path, fc_buf_span(&lines), 0600, false);

    free(path);
    free(replacements);
    free(before.list);
    fc_buf_finish(&lines);
    fc_buf_finish(&text);
    return err;
}
