#include "sim/scenario/module_read.h"

#include <stdio.h>
#include <string.h>

const struct fc_module_spec *fc_module_spec_find(const struct fc_modules_spec *modules,
                                                 const char *name)
{
    for (uint32_t i = 0; i < modules->count; i++)
        if (strcmp(modules->items[i].name, name) == 0)
            return &modules->items[i];
    return nullptr;
}

static enum fc_err check_name(const struct fc_scenario_source *source,
                              const struct fc_yaml_node *key, const char *what)
{
    char shown[48];
    if (fc_module_name_is_valid(key->text))
        return FC_OK;
    fc_yaml_show(key->text, shown, sizeof shown);
    return fc_scenario_fail(
        source, FC_E_FORMAT, key,
        "the name of a %s must be 1 to %d letters, digits, '_' or '-', not '%s'", what,
        FC_MODULE_NAME_BYTES - 1, shown);
}

/* Sets the error and returns NULL if the section is full. */
static struct fc_module_spec *find_or_add_entry(const struct fc_scenario_source *source,
                                                const struct fc_yaml_node *at, const char *name,
                                                struct fc_modules_spec *modules)
{
    const struct fc_module_spec *found = fc_module_spec_find(modules, name);
    if (found)
        return &modules->items[found - modules->items];
    if (modules->count == FC_SCENARIO_MODULES_MAX) {
        (void)fc_scenario_fail(source, FC_E_BOUND, at, "modules has more than %d entries",
                               FC_SCENARIO_MODULES_MAX);
        return nullptr;
    }
    struct fc_module_spec *spec = &modules->items[modules->count++];
    snprintf(spec->name, sizeof spec->name, "%s", name);
    return spec;
}

/* Copies a non-empty scalar to `out`. It goes through a temporary field description, to get the
 * same checks and messages as any other key. */
static enum fc_err read_text(const struct fc_scenario_source *source, const char *key,
                             const struct fc_yaml_node *value, char *out, size_t out_bytes)
{
    char *text = nullptr;
    const struct fc_field field = {
        .name = key, .kind = FC_FIELD_TEXT, .bytes = sizeof text, .min = 1, .max = out_bytes - 1};
    enum fc_err err = fc_scenario_read_field(source, &field, value, (void *)&text);
    if (err != FC_OK)
        return err;
    snprintf(out, out_bytes, "%s", text);
    fc_field_finish(&field, (void *)&text);
    return FC_OK;
}

/* Reads one key of a module's entry: either `file` or a parameter. A parameter that is already set
 * is overwritten. */
static enum fc_err read_setting(const struct fc_scenario_source *source,
                                const struct fc_yaml_node *key, const struct fc_yaml_node *value,
                                struct fc_module_spec *spec)
{
    uint32_t at = 0;
    if (strcmp(key->text, "file") == 0)
        return read_text(source, "file", value, spec->file, sizeof spec->file);
    if (check_name(source, key, "parameter") != FC_OK)
        return FC_E_FORMAT;

    while (at < spec->setting_count && strcmp(spec->settings[at].key, key->text) != 0)
        at++;
    if (at == FC_MODULE_PARAMS_MAX)
        return fc_scenario_fail(source, FC_E_BOUND, key, "modules.%s has more than %d parameters",
                                spec->name, FC_MODULE_PARAMS_MAX);
    struct fc_module_setting *setting = &spec->settings[at];
    if (at == spec->setting_count)
        spec->setting_count++;
    snprintf(setting->key, sizeof setting->key, "%s", key->text);
    return read_text(source, key->text, value, setting->value, sizeof setting->value);
}

enum fc_err fc_modules_read(const struct fc_scenario_source *source, const struct fc_yaml_node *map,
                            struct fc_modules_spec *modules)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; err == FC_OK && i < map->count; i++) {
        const struct fc_yaml_node *key = &map->keys[i], *settings = &map->nodes[i];
        if (check_name(source, key, "module") != FC_OK)
            return FC_E_FORMAT;
        if (settings->kind != FC_YAML_MAP && !fc_yaml_is_null(settings))
            return fc_scenario_fail(source, FC_E_FORMAT, settings,
                                    "modules.%s must be a map; parameters go below their module's "
                                    "name, as in modules: {gossipsub: {d: 8}}",
                                    key->text);
        struct fc_module_spec *spec = find_or_add_entry(source, key, key->text, modules);
        if (!spec)
            return FC_E_BOUND;
        for (uint32_t j = 0; err == FC_OK && j < settings->count; j++)
            err = read_setting(source, &settings->keys[j], &settings->nodes[j], spec);
    }
    return err;
}

enum fc_err fc_modules_read_spread(const struct fc_scenario_source *source,
                                   const struct fc_yaml_node *spread,
                                   struct fc_modules_spec *modules)
{
    char name[FC_MODULE_NAME_BYTES];
    if (!spread || !fc_module_is_path(spread->text) || !fc_module_name_of(spread->text, name))
        return FC_OK;
    struct fc_module_spec *spec = find_or_add_entry(source, spread, name, modules);
    if (!spec)
        return FC_E_BOUND;
    return read_text(source, "spread", spread, spec->file, sizeof spec->file);
}

static bool prepend(const char *directory, size_t len, char path[FC_MODULE_PATH_BYTES])
{
    size_t path_len = strlen(path);
    if (len + path_len >= FC_MODULE_PATH_BYTES)
        return false;
    memmove(path + len, path, path_len + 1);
    memcpy(path, directory, len);
    return true;
}

enum fc_err fc_modules_anchor(const struct fc_scenario_source *source, size_t len,
                              struct fc_modules_spec *modules)
{
    /* A directory whose name is too long is not searched. */
    if (len > 0)
        (void)prepend(source->name, len, modules->directory);
    else
        (void)prepend("./", 2, modules->directory);

    for (uint32_t i = 0; i < modules->count; i++) {
        char *file = modules->items[i].file;
        if (fc_module_is_path(file) && file[0] != '/' && !prepend(source->name, len, file))
            return fc_scenario_fail(source, FC_E_BOUND, nullptr,
                                    "the path of modules.%s is longer than %d bytes",
                                    modules->items[i].name, FC_MODULE_PATH_BYTES - 1);
    }
    return FC_OK;
}
