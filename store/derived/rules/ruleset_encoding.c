/* A rule set is the MessagePack array [FORMAT, files]. Each file is the array [name, role, media
 * type, URL, names of kinds, content]. */
#include "store/derived/rules/ruleset_encoding.h"

#include <stdlib.h>

#include "store/core/rules/section.h"
#include "store/util/ascii.h"
#include "store/util/pack.h"

enum { FORMAT = 1, FILE_FIELDS = 6, WORD_BYTES = 64 };

/* In byte order, which is also their order in the encoding. */
static const char *const kinds[FC_RULESET_KINDS + 1] = {
    "compliance", "credential",  "data service", "dataset", "did",
    "other",      "participant", "resource",     "service", nullptr};

const char *fc_ruleset_role_name(enum fc_ruleset_role role)
{
    if (role == FC_RULESET_SHAPES)
        return "shapes";
    return role == FC_RULESET_VOCABULARY ? "vocabulary" : "context";
}

const char *fc_ruleset_kind_name(unsigned index)
{
    return kinds[index];
}

int fc_ruleset_kind_index(struct fc_span name)
{
    if (fc_span_eq(name, fc_span_str("data-service")))
        name = fc_span_str("data service");
    return fc_span_index(name, kinds);
}

bool fc_ruleset_name_ok(struct fc_span name)
{
    return name.len > 0 && name.len <= FC_RULESET_NAME_BYTES_MAX && name.data[0] != '.' &&
           name.data[0] != '-' && fc_span_is_made_of(name, FC_ASCII_ALNUM "._-");
}

/* The names must be spelt canonically, and be in strictly ascending order. */
static unsigned decode_kinds(struct fc_unpack *in)
{
    unsigned set = 0;
    for (uint32_t left = fc_unpack_array(in, 1, FC_RULESET_KINDS); left > 0; left--) {
        struct fc_span name = fc_unpack_str(in, WORD_BYTES);
        int index = fc_ruleset_kind_index(name);
        /* A bit at or above `index` means that this name is repeated or out of order. */
        if (index < 0 || set >> index != 0 || !fc_span_eq(name, fc_span_str(kinds[index])))
            fc_unpack_fail(in, FC_E_FORMAT);
        else
            set |= 1U << index;
    }
    return set;
}

static void decode_file(struct fc_unpack *in, struct fc_ruleset_file *file)
{
    fc_unpack_array(in, FILE_FIELDS, FILE_FIELDS);
    file->name = fc_unpack_str(in, FC_RULESET_NAME_BYTES_MAX);
    uint64_t role = fc_unpack_uint(in, FC_RULESET_CONTEXT);
    file->role = role ? (enum fc_ruleset_role)role : FC_RULESET_SHAPES; /* 0 is rejected below */
    file->media_type = fc_unpack_str(in, WORD_BYTES);
    file->url = fc_unpack_str(in, FC_RULESET_URL_BYTES_MAX);
    file->kinds = decode_kinds(in);
    file->content = fc_unpack_bin(in, FC_SECTION_BYTES_MAX);
    if (role == 0 || !fc_ruleset_name_ok(file->name) ||
        (role == FC_RULESET_CONTEXT && file->kinds != FC_RULESET_EVERY_KIND))
        fc_unpack_fail(in, FC_E_FORMAT);
}

enum fc_err fc_ruleset_decode(struct fc_span data, struct fc_ruleset_files *out)
{
    struct fc_unpack in;
    *out = (struct fc_ruleset_files){};
    fc_unpack_init(&in, data);
    uint32_t fields = fc_unpack_array(&in, 1, UINT32_MAX);
    uint64_t format = fc_unpack_uint(&in, UINT64_MAX);
    if (format > FORMAT)
        return FC_E_VERSION;
    if (format != FORMAT || fields != 2)
        return FC_E_FORMAT;

    out->count = fc_unpack_array(&in, 0, FC_RULESET_FILES_MAX);
    out->items = calloc((size_t)out->count + 1, sizeof *out->items);
    for (uint32_t i = 0; out->items && i < out->count && in.err == FC_OK; i++) {
        decode_file(&in, &out->items[i]);
        if (i > 0 && fc_span_cmp(out->items[i - 1].name, out->items[i].name) >= 0)
            fc_unpack_fail(&in, FC_E_FORMAT);
    }
    enum fc_err err = out->items ? fc_unpack_end(&in) : FC_E_NOMEM;
    if (err != FC_OK)
        fc_ruleset_files_finish(out);
    return err;
}

enum fc_err fc_ruleset_encode(const struct fc_ruleset_files *files, struct fc_buf *out)
{
    const size_t start = out->len;
    struct fc_ruleset_files decoded;
    fc_pack_array(out, 2);
    fc_pack_uint(out, FORMAT);
    fc_pack_array(out, files->count);
    for (uint32_t i = 0; i < files->count; i++) {
        const struct fc_ruleset_file *file = &files->items[i];
        fc_pack_array(out, FILE_FIELDS);
        fc_pack_str(out, file->name);
        fc_pack_uint(out, file->role);
        fc_pack_str(out, file->media_type);
        fc_pack_str(out, file->url);
        fc_pack_array(out, (uint32_t)__builtin_popcount(file->kinds));
        for (unsigned kind = 0; kind < FC_RULESET_KINDS; kind++)
            if (file->kinds >> kind & 1)
                fc_pack_str(out, fc_span_str(kinds[kind]));
        fc_pack_bin(out, file->content);
    }

    if (out->failed)
        return FC_E_NOMEM;
    if (out->len - start > FC_SECTION_BYTES_MAX)
        return FC_E_BOUND;
    /* Decoding the result checks the files against all rules of the format. */
    enum fc_err err = fc_ruleset_decode(fc_span(out->data + start, out->len - start), &decoded);
    fc_ruleset_files_finish(&decoded);
    return err;
}

void fc_ruleset_files_finish(struct fc_ruleset_files *files)
{
    free(files->items);
    *files = (struct fc_ruleset_files){};
}

/* The index of the first file whose name is not lower. */
static uint32_t lower_bound(const struct fc_ruleset_files *files, struct fc_span name)
{
    uint32_t at = 0;
    while (at < files->count && fc_span_cmp(files->items[at].name, name) < 0)
        at++;
    return at;
}

const struct fc_ruleset_file *fc_ruleset_files_find(const struct fc_ruleset_files *files,
                                                    struct fc_span name)
{
    uint32_t at = lower_bound(files, name);
    return at < files->count && fc_span_eq(files->items[at].name, name) ? &files->items[at]
                                                                        : nullptr;
}

enum fc_err fc_ruleset_files_put(struct fc_ruleset_files *files, const struct fc_ruleset_file *file)
{
    uint32_t at = lower_bound(files, file->name);
    if (!fc_ruleset_files_find(files, file->name)) {
        if (files->count == FC_RULESET_FILES_MAX)
            return FC_E_BOUND;
        struct fc_ruleset_file *items = realloc(files->items, (files->count + 1) * sizeof *items);
        if (!items)
            return FC_E_NOMEM;
        memmove(items + at + 1, items + at, (files->count - at) * sizeof *items);
        files->count++;
        files->items = items;
    }
    files->items[at] = *file;
    return FC_OK;
}

bool fc_ruleset_files_remove(struct fc_ruleset_files *files, struct fc_span name)
{
    if (!fc_ruleset_files_find(files, name))
        return false;
    uint32_t at = lower_bound(files, name);
    files->count--;
    memmove(files->items + at, files->items + at + 1, (files->count - at) * sizeof *files->items);
    return true;
}
