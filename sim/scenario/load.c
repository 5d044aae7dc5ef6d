/* Scenarios from texts and files: read, and checked across their fields. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/scenario/fields.h"
#include "sim/scenario/module_read.h"

/* The node of "faults.2.countries", or of as much of it as there is. */
static const struct fc_yaml_node *find_place(const struct fc_yaml_node *root, const char *key)
{
    char part[64];
    int used;
    while (sscanf(key, "%63[^.]%n", part, &used) == 1) {
        const struct fc_yaml_node *next = NULL;
        if (root->kind == FC_YAML_LIST) {
            unsigned long index = strtoul(part, NULL, 10);
            next = index < root->count ? &root->nodes[index] : NULL;
        } else {
            next = fc_yaml_find(root, part);
        }
        if (!next)
            return root;
        root = next;
        key += used + (key[used] == '.');
    }
    return root;
}

static enum fc_err check_placed(const struct fc_scenario_source *source,
                                const struct fc_yaml_node *root, const struct fc_scenario *scenario)
{
    struct fc_scenario_clash clash;
    if (fc_scenario_find_clash(scenario, &clash) == FC_OK)
        return FC_OK;
    return fc_scenario_fail(source, FC_E_FORMAT, find_place(root, clash.key), "%s %s", clash.key,
                            clash.text);
}

/* A path within a file is from where the file is. */
static enum fc_err anchor(const char *directory, size_t len, char **path)
{
    if (!*path || (*path)[0] == '/' || len == 0)
        return FC_OK;
    char *joined = NULL;
    if (asprintf(&joined, "%.*s%s", (int)len, directory, *path) < 0)
        return FC_E_NOMEM;
    if (strlen(joined) >= FC_SCENARIO_TEXT_MAX) {
        free(joined);
        return FC_E_BOUND;
    }
    free(*path);
    *path = joined;
    return FC_OK;
}

static enum fc_err anchor_all(const struct fc_scenario_source *source,
                              const struct fc_yaml_node *root, size_t len, struct fc_scenario *out)
{
    enum fc_err err = anchor(source->name, len, &out->topology_file);
    for (uint32_t i = 0; err == FC_OK && i < out->fault_count; i++)
        err = anchor(source->name, len, &out->faults[i].path);
    if (err != FC_OK)
        return fc_scenario_fail(source, err, NULL, "a path in the scenario is too long");
    if (out->topology_file && access(out->topology_file, R_OK) != 0)
        return fc_scenario_fail(source, FC_E_MISSING, find_place(root, "topology.file"),
                                "topology.file %s: %s", out->topology_file, strerror(errno));
    return FC_OK;
}

/* No keys, as in a file of blanks, comments, `---` or `{}`. A text that could not be parsed has an
 * empty map for its root too, but comes with an error. */
static bool is_empty(const struct fc_yaml_node *root, enum fc_err err)
{
    if (root->kind == FC_YAML_SCALAR)
        return root->text && root->text[0] == 0;
    return err == FC_OK && root->count == 0;
}

/* `directory` is how much of the source's name is the file's directory; NULL: it is no file. */
static enum fc_err parse(const struct fc_scenario_source *source, const char *name,
                         struct fc_span text, const size_t *directory, struct fc_scenario *out)
{
    struct fc_yaml_node root;
    enum fc_err err = fc_scenario_read_text(source, name, text, &root, out);
    if (err == FC_OK && directory)
        err = fc_modules_anchor(source, *directory, &out->modules);
    if (directory && is_empty(&root, err))
        err = fc_scenario_fail(source, FC_E_FORMAT, NULL,
                               "the scenario is empty; for one to start from, run "
                               "`fedcat-sim list first-run`");
    if (err == FC_OK)
        err = check_placed(source, &root, out);
    if (err == FC_OK)
        err = fc_scenario_check_small(source, fc_yaml_find(&root, "small"), out);
    if (err == FC_OK && directory)
        err = anchor_all(source, &root, *directory, out);
    if (err != FC_OK)
        fc_scenario_finish(out);
    fc_yaml_finish(&root);
    return err;
}

enum fc_err fc_scenario_parse(const char *name, struct fc_span text, struct fc_scenario *out,
                              struct fc_error *error)
{
    const struct fc_scenario_source source = {name, true, error};
    return parse(&source, name, text, NULL, out);
}

static enum fc_err read_file(const struct fc_scenario_source *source, const char *path,
                             struct fc_buf *text)
{
    FILE *file = fopen(path, "rb");
    if (!file)
        return fc_scenario_fail(source, errno == ENOENT ? FC_E_MISSING : FC_E_IO, NULL, "%s",
                                strerror(errno));
    uint8_t *room = fc_buf_extend(text, FC_SCENARIO_BYTES_MAX + 1);
    if (room)
        text->len = fread(room, 1, FC_SCENARIO_BYTES_MAX + 1, file);
    bool failed = ferror(file) != 0;
    fclose(file);
    if (!room)
        return fc_scenario_fail(source, FC_E_NOMEM, NULL, "out of memory");
    return failed ? fc_scenario_fail(source, FC_E_IO, NULL, "cannot be read") : FC_OK;
}

enum fc_err fc_scenario_load(const char *path, struct fc_scenario *out, struct fc_error *error)
{
    const struct fc_scenario_source source = {path, true, error};
    struct fc_buf text = {0};
    const char *slash = strrchr(path, '/');
    const char *base = slash ? slash + 1 : path;
    size_t len = strlen(base), directory = (size_t)(base - path);
    char name[FC_SCENARIO_NAME_MAX], whole[NAME_MAX + 1];
    memset(out, 0, sizeof *out);
    if (len > 5 && strcmp(base + len - 5, ".yaml") == 0)
        len -= 5;
    snprintf(whole, sizeof whole, "%.*s", (int)len, base);
    fc_text_fit(whole, name, sizeof name);
    enum fc_err err = read_file(&source, path, &text);
    if (err == FC_OK)
        err = parse(&source, name, fc_buf_span(&text), &directory, out);
    fc_buf_finish(&text);
    return err;
}
