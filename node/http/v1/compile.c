/* fc-openapi SOURCE OUTPUT: the build runs this to make the description that a node serves.
 *
 * openapi.json states each shared parameter, request body and response once, under `components`.
 * The served description has a copy at every use instead, and lacks those three sections, so that a
 * client has to follow no references but those to schemas. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/json/json.h"
#include "store/util/os/file.h"

enum {
    SOURCE_BYTES = 16 << 20,
    /* The depth of /paths/PATH/METHOD/responses/STATUS. No shared part is used below it. */
    DEEPEST_USE = 5,
};

static const char *const shared_sections[] = {"parameters", "requestBodies", "responses"};
#define SHARED_SECTIONS (sizeof shared_sections / sizeof shared_sections[0])

struct compiler {
    const struct fc_json_value *components;
    struct fc_json *out;
    bool failed;
};

static bool is_shared_section(const struct compiler *compiler, const struct fc_json_value *value)
{
    for (size_t i = 0; i < SHARED_SECTIONS; i++)
        if (value == fc_json_get(compiler->components, shared_sections[i]))
            return true;
    return false;
}

/* Returns the shared part that `value` refers to, or `value` itself if it refers to none. */
static const struct fc_json_value *resolve(struct compiler *compiler,
                                           const struct fc_json_value *value)
{
    const char *reference = fc_json_get_text(value, "$ref");
    for (size_t i = 0; reference && i < SHARED_SECTIONS; i++) {
        char prefix[64];
        (void)snprintf(prefix, sizeof prefix, "#/components/%s/", shared_sections[i]);
        if (strncmp(reference, prefix, strlen(prefix)) != 0)
            continue;
        const struct fc_json_value *section = fc_json_get(compiler->components, shared_sections[i]);
        const struct fc_json_value *part = fc_json_get(section, reference + strlen(prefix));
        if (part)
            return part;
        (void)fprintf(stderr, "openapi.json: %s does not exist\n", reference);
        compiler->failed = true;
    }
    return value;
}

static void copy_unchanged(struct compiler *compiler, const char *key,
                           const struct fc_json_value *value)
{
    struct fc_buf text = {};
    if (fc_json_dump(value, &text) == FC_OK)
        fc_json_made(compiler->out, key, fc_buf_span(&text));
    else
        compiler->failed = true;
    fc_buf_finish(&text);
}

static void copy(struct compiler *compiler, const char *key, const struct fc_json_value *value,
                 unsigned depth)
{
    value = resolve(compiler, value);
    if (depth < DEEPEST_USE && fc_json_kind(value) == FC_JSON_OBJECT) {
        const struct fc_json_value *member;
        void *cursor = nullptr;
        fc_json_object(compiler->out, key);
        for (const char *name; (name = fc_json_next(value, &cursor, &member));)
            if (!is_shared_section(compiler, member))
                copy(compiler, name, member, depth + 1);
        fc_json_end(compiler->out);
    } else if (depth < DEEPEST_USE && fc_json_kind(value) == FC_JSON_ARRAY) {
        fc_json_array(compiler->out, key);
        for (size_t i = 0; i < fc_json_count(value); i++)
            copy(compiler, nullptr, fc_json_at(value, i), depth + 1);
        fc_json_end(compiler->out);
    } else {
        copy_unchanged(compiler, key, value);
    }
}

/* Returns NULL after it has reported an error. */
static struct fc_json_value *read_source(const char *path)
{
    struct fc_buf text = {};
    struct fc_json_value *source = nullptr;
    struct fc_error error = {};
    enum fc_err err = fc_file_read(path, SOURCE_BYTES, &text);
    if (err == FC_OK)
        err = fc_json_parse(fc_buf_span(&text), &source, &error);
    fc_buf_finish(&text);
    if (err == FC_OK)
        return source;
    (void)fprintf(stderr, "%s:%u: %s\n", path, error.line,
                  error.text[0] ? error.text : fc_err_text(err));
    return nullptr;
}

static bool write_output(struct fc_json *json, const char *path)
{
    FILE *file = fopen(path, "w");
    if (file) {
        const enum fc_err err = fc_json_print(json, file, true);
        if (fclose(file) == 0 && err == FC_OK)
            return true;
        (void)remove(path);
    }
    (void)fprintf(stderr, "cannot write %s\n", path);
    return false;
}

int main(int argc, char **argv)
{
    if (argc != 3) {
        (void)fputs("usage: fc-openapi SOURCE OUTPUT\n", stderr);
        return EXIT_FAILURE;
    }
    struct fc_json_value *source = read_source(argv[1]);
    if (!source)
        return EXIT_FAILURE;

    struct compiler compiler = {.components = fc_json_get(source, "components"),
                                .out = fc_json_create()};
    copy(&compiler, nullptr, source, 0);
    const bool is_written = !compiler.failed && write_output(compiler.out, argv[2]);
    fc_json_destroy(compiler.out);
    fc_json_free(source);
    return is_written ? EXIT_SUCCESS : EXIT_FAILURE;
}
