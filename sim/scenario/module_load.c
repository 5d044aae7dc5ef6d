#include "sim/scenario/module_load.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/module/crash.h"
#include "sim/scenario/module_read.h"
#include "sim/scenario/modules.h"
#include "store/util/text/nearest.h"

/* The broadcast protocol of the federation (index 0) or of a class (from 1). Returns "" for a class
 * without its own, and NULL past the last class. */
static const char *spread_at(const struct fc_scenario *scenario, uint32_t index)
{
    if (index > scenario->class_count)
        return nullptr;
    return index == 0 ? scenario->federation.spread : scenario->classes[index - 1].spread;
}

/* The first index at which spread_at gives this name, or `class_count` + 1 if it is unused. */
static uint32_t first_use(const struct fc_scenario *scenario, const char *name)
{
    uint32_t index = 0;
    while (spread_at(scenario, index) && strcmp(spread_at(scenario, index), name) != 0)
        index++;
    return index;
}

const char *fc_scenario_module_name(const struct fc_scenario *scenario, uint32_t index)
{
    const struct fc_modules_spec *modules = &scenario->modules;
    if (index < modules->count)
        return modules->items[index].name;
    index -= modules->count;
    for (uint32_t i = 0; spread_at(scenario, i); i++) {
        const char *name = spread_at(scenario, i);
        /* fc_module_spread finds the built-in protocols, which are not modules. */
        bool is_unlisted_module =
            name[0] && !fc_module_spread(name) && !fc_module_spec_find(modules, name);
        if (!is_unlisted_module || first_use(scenario, name) != i)
            continue;
        if (index == 0)
            return name;
        index--;
    }
    return nullptr;
}

/* Writes "directory/name.so" to `path`, and returns whether that file exists. */
static bool find_in_directory(const char *directory, size_t len, const char *name,
                              char path[FC_MODULE_PATH_BYTES])
{
    if (len == 0)
        return false;
    int used = snprintf(path, FC_MODULE_PATH_BYTES, "%.*s%s%s.so", (int)len, directory,
                        directory[len - 1] == '/' ? "" : "/", name);
    return used < FC_MODULE_PATH_BYTES && access(path, F_OK) == 0;
}

/* Returns the module's origin, which is either a path or a name to search for. It is the module's
 * `file` setting if there is one, and otherwise `name`. */
static const char *origin_of(const struct fc_scenario *scenario, const char *name)
{
    const struct fc_module_spec *spec = fc_module_spec_find(&scenario->modules, name);
    return spec && spec->file[0] ? spec->file : name;
}

/* Finds the module's shared object. Returns false if it has none, being shipped or unknown. */
static bool find_file(const struct fc_scenario *scenario, const char *name,
                      char path[FC_MODULE_PATH_BYTES])
{
    const char *origin = origin_of(scenario, name), *directory = scenario->modules.directory;
    if (fc_module_is_path(origin)) {
        snprintf(path, FC_MODULE_PATH_BYTES, "%s", origin);
        return true;
    }
    if (find_in_directory(directory, strlen(directory), origin, path))
        return true;
    for (const char *list = getenv("FEDCAT_MODULE_PATH"); list && *list;) {
        size_t len = strcspn(list, ":");
        if (find_in_directory(list, len, origin, path))
            return true;
        list += len;
        if (*list == ':')
            list++;
    }
    return false;
}

/* Records an error and returns FC_E_FORMAT. The error points to the key `param` if that is given,
 * or else to the module's first use, or else to its entry in `modules:`. */
static enum fc_err __attribute__((format(printf, 5, 6))) module_error(
    const struct fc_scenario *scenario, const char *name, const char *param,
    struct fc_scenario_clash *clash, const char *format, ...)
{
    uint32_t use = first_use(scenario, name);
    va_list args;
    va_start(args, format);
    vsnprintf(clash->text, sizeof clash->text, format, args);
    va_end(args);

    if (param)
        snprintf(clash->key, sizeof clash->key, "modules.%s.%s", name, param);
    else if (use > scenario->class_count)
        snprintf(clash->key, sizeof clash->key, "modules.%s", name);
    else if (use > 0)
        snprintf(clash->key, sizeof clash->key, "classes.%u.spread", use - 1);
    else
        snprintf(clash->key, sizeof clash->key, "federation.spread");
    return FC_E_FORMAT;
}

/* Lists candidates for fc_nearest. `ctx` describes the `spread` key, whose `words` are the names of
 * the built-in protocols. */
static const char *builtin_name_at(const void *ctx, uint32_t index)
{
    return ((const struct fc_field *)ctx)->words[index];
}

static enum fc_err unknown_module_error(const struct fc_scenario *scenario, const char *name,
                                        struct fc_scenario_clash *clash)
{
    const struct fc_field *spread =
        fc_section_field(&fc_sections[FC_SECTION_FEDERATION], "spread", 0);
    const char *origin = origin_of(scenario, name),
               *suggestion = fc_nearest(origin, builtin_name_at, spread);
    if (suggestion && strcmp(suggestion, origin) != 0)
        return module_error(scenario, name, nullptr, clash,
                            "names '%s', which is unknown; did you mean '%s'?", origin, suggestion);
    return module_error(
        scenario, name, nullptr, clash,
        "names '%s', which is unknown: there is no %s.so beside the scenario or in "
        "FEDCAT_MODULE_PATH; write its path, such as ./%s.so, or see 'fedcat-sim list "
        "--keys' for the built-in protocols",
        origin, origin, origin);
}

/* Describes a module's parameter as a scenario key, so that fc_field_read and fc_field_write can
 * handle it. Its value is a uint64_t, or a bool for a flag. */
static struct fc_field field_of(const struct fedcat_param *param)
{
    static const enum fc_quantity_kind kinds[] = {
        [FEDCAT_COUNT] = FC_QUANTITY_COUNT,        [FEDCAT_DURATION] = FC_QUANTITY_DURATION,
        [FEDCAT_SIZE] = FC_QUANTITY_SIZE,          [FEDCAT_SHARE] = FC_QUANTITY_SHARE,
        [FEDCAT_DECIMAL] = FC_QUANTITY_RATIO,      [FEDCAT_FLAG] = FC_QUANTITY_COUNT,
        [FEDCAT_BANDWIDTH] = FC_QUANTITY_BANDWIDTH};
    /* The limit for a parameter that declares none. Shares are in parts per million. */
    uint64_t max = param->unit == FEDCAT_SHARE ? 1000000 : UINT64_C(1000000000000000);
    return (struct fc_field){.name = param->name,
                             .kind = param->unit == FEDCAT_FLAG ? FC_FIELD_FLAG : FC_FIELD_QUANTITY,
                             .quantity = kinds[param->unit],
                             .bytes = sizeof(uint64_t),
                             .min = param->min,
                             .max = param->max ? param->max : max};
}

static enum fc_err read_param(const struct fedcat_param *param, const char *text, uint64_t *value,
                              struct fc_field_fault *fault)
{
    char copy[64];
    bool flag = false;
    const struct fc_field field = field_of(param);
    const struct fc_yaml_node node = {.kind = FC_YAML_SCALAR, .text = copy};
    snprintf(copy, sizeof copy, "%s", text);
    if (param->unit != FEDCAT_FLAG)
        return fc_field_read(&field, &node, value, fault);
    enum fc_err err = fc_field_read(&field, &node, &flag, fault);
    *value = flag;
    return err;
}

void fc_module_write_param(const struct fc_module *module, uint32_t index, struct fc_buf *out)
{
    const struct fedcat_param *param = &module->protocol->params[index];
    const struct fc_field field = field_of(param);
    bool flag = module->param[index] != 0;
    fc_buf_format(out, "%s: ", param->name);
    fc_field_write(&field, param->unit == FEDCAT_FLAG ? (const void *)&flag : &module->param[index],
                   out);
}

static const char *param_name_at(const void *ctx, uint32_t index)
{
    const struct fc_module *module = ctx;
    return index < module->param_count ? module->protocol->params[index].name : nullptr;
}

static enum fc_err apply_setting(const struct fc_scenario *scenario,
                                 const struct fc_module_setting *setting, struct fc_module *module,
                                 struct fc_scenario_clash *clash)
{
    struct fc_field_fault fault;
    for (uint32_t i = 0; i < module->param_count; i++) {
        const struct fedcat_param *param = &module->protocol->params[i];
        if (strcmp(param->name, setting->key) != 0)
            continue;
        if (read_param(param, setting->value, &module->param[i], &fault) == FC_OK)
            return FC_OK;
        return module_error(scenario, module->name, setting->key, clash, "is invalid: %s",
                            fault.text);
    }

    const char *suggestion = fc_nearest(setting->key, param_name_at, module);
    if (suggestion)
        return module_error(scenario, module->name, setting->key, clash,
                            "is not a parameter of the module; did you mean '%s'?", suggestion);
    return module_error(
        scenario, module->name, setting->key, clash,
        "is not a parameter of the module; 'fedcat-sim list --module %s' lists them",
        origin_of(scenario, module->name));
}

/* Reads the defaults, applies the scenario's settings, and lets the module check the result. */
static enum fc_err read_params(const struct fc_scenario *scenario, struct fc_module *module,
                               struct fc_scenario_clash *clash)
{
    const struct fc_module_spec *spec = fc_module_spec_find(&scenario->modules, module->name);
    const struct fedcat_protocol *protocol = module->protocol;
    struct fc_field_fault fault;
    for (uint32_t i = 0; i < module->param_count; i++)
        if (read_param(&protocol->params[i], protocol->params[i].preset, &module->param[i],
                       &fault) != FC_OK)
            return module_error(scenario, module->name, protocol->params[i].name, clash,
                                "has an invalid default in the module's source: %s", fault.text);
    for (uint32_t i = 0; spec && i < spec->setting_count; i++)
        if (apply_setting(scenario, &spec->settings[i], module, clash) != FC_OK)
            return FC_E_FORMAT;

    /* Record which callback is running, so that a crash can be attributed to the module. */
    const struct fc_module_call call = {module, "check", FEDCAT_NONE};
    const struct fc_module_call *outer = fc_module_call_begin(&call);
    const char *problem = protocol->check ? protocol->check(module->param) : nullptr;
    fc_module_call_end(outer);
    if (!problem)
        return FC_OK;
    snprintf(clash->key, sizeof clash->key, "modules.%s", module->name);
    snprintf(clash->text, sizeof clash->text, "is invalid: %s", problem);
    return FC_E_FORMAT;
}

enum fc_err fc_scenario_load_module(const struct fc_scenario *scenario, const char *name,
                                    struct fc_module *out, struct fc_scenario_clash *clash)
{
    char path[FC_MODULE_PATH_BYTES];
    struct fc_error error;
    if (fc_module_spread(name))
        return module_error(scenario, name, nullptr, clash,
                            "uses '%s' as a module's name, but that is a built-in protocol without "
                            "parameters; rename the module",
                            name);

    bool has_file = find_file(scenario, name, path);
    const struct fedcat_protocol *protocol;
    if (has_file)
        protocol = fc_module_open(path, &error);
    else
        protocol = fc_module_shipped(origin_of(scenario, name));
    if (!protocol && !has_file)
        return unknown_module_error(scenario, name, clash);
    if (!protocol || fc_module_init(out, name, protocol, &error) != FC_OK)
        return module_error(scenario, name, nullptr, clash, "cannot be loaded: %s", error.text);
    return read_params(scenario, out, clash);
}

bool fc_scenario_uses_module(const struct fc_scenario *scenario, const char *name)
{
    for (uint32_t i = 0; i < scenario->class_count; i++)
        if (strcmp(scenario->classes[i].spread, name) == 0)
            return true;
    return strcmp(scenario->federation.spread, name) == 0;
}

bool fc_scenario_modules_fit(const struct fc_scenario *scenario, struct fc_scenario_clash *clash)
{
    struct fc_module module = {};
    const char *name;
    for (uint32_t i = 0; (name = fc_scenario_module_name(scenario, i)); i++) {
        if (fc_scenario_load_module(scenario, name, &module, clash) != FC_OK)
            return false;
        assert(module.protocol);
        if (i == FC_SCENARIO_MODULES_MAX) {
            (void)module_error(scenario, name, nullptr, clash,
                               "exceeds the limit of %d modules in a scenario",
                               FC_SCENARIO_MODULES_MAX);
            return false;
        }
        bool needs_light_nodes =
            module.protocol->on_packet && fc_scenario_uses_module(scenario, name);
        if (needs_light_nodes && scenario->federation.kind != FC_NODE_LIGHT) {
            (void)module_error(
                scenario, name, nullptr, clash,
                "is %s, which sends packets of its own and so needs light nodes; set "
                "federation.kind: light",
                name);
            return false;
        }
    }
    return true;
}

/* Writes all parameters of a module, or only the scenario's settings if it cannot be loaded. */
static void write_module(const struct fc_scenario *scenario, const char *name, struct fc_buf *out)
{
    const struct fc_module_spec *spec = fc_module_spec_find(&scenario->modules, name);
    char path[FC_MODULE_PATH_BYTES];
    struct fc_module module = {};
    struct fc_scenario_clash clash;
    fc_buf_format(out, "  %s:\n    file: ", name);
    fc_buf_quoted(out, find_file(scenario, name, path) ? path : origin_of(scenario, name));
    bool loaded = fc_scenario_load_module(scenario, name, &module, &clash) == FC_OK;
    for (uint32_t i = 0; loaded && i < module.param_count; i++) {
        fc_buf_text(out, "\n    ");
        fc_module_write_param(&module, i, out);
    }
    for (uint32_t i = 0; !loaded && spec && i < spec->setting_count; i++) {
        fc_buf_format(out, "\n    %s: ", spec->settings[i].key);
        fc_buf_quoted(out, spec->settings[i].value);
    }
    fc_buf_text(out, "\n");
}

void fc_scenario_write_modules(const struct fc_scenario *scenario, struct fc_buf *out)
{
    const char *name;
    for (uint32_t i = 0; (name = fc_scenario_module_name(scenario, i)); i++) {
        fc_buf_text(out, i == 0 ? "modules:\n" : "");
        write_module(scenario, name, out);
    }
}

static void describe_module(const struct fc_module *module, struct fc_buf *out)
{
    const struct fedcat_protocol *protocol = module->protocol;
    fc_buf_text(out, protocol->help ? protocol->help : protocol->name);
    fc_buf_text(out, module->param_count ? "\n\nParameters, with their defaults:\n" : "\n");
    for (uint32_t i = 0; i < module->param_count; i++) {
        size_t start = out->len;
        fc_buf_text(out, "  ");
        fc_module_write_param(module, i, out);
        /* Pad to the column of the help text. */
        do
            fc_buf_text(out, " ");
        while (!out->failed && out->len - start < 30);
        fc_buf_format(out, "%s\n", protocol->params[i].help ? protocol->params[i].help : "");
    }
    for (uint32_t i = 0; i < module->counter_count; i++)
        fc_buf_format(out, "%s  %s.%s\n", i == 0 ? "\nMeasures:\n" : "", module->name,
                      protocol->counters[i]);
}

enum fc_err fc_module_describe(const char *origin, struct fc_buf *out, struct fc_error *error)
{
    const struct fc_scenario_source source = {"--module", false, error};
    /* Loading needs a scenario, so make one that contains only this module. */
    struct fc_scenario scenario = {.modules = {.count = 1, .directory = "./"}};
    struct fc_module_spec *spec = &scenario.modules.items[0];
    struct fc_scenario_clash clash;
    struct fc_module module = {};
    if (!fc_module_name_of(origin, spec->name) || strlen(origin) >= sizeof spec->file)
        return fc_scenario_fail(&source, FC_E_FORMAT, nullptr,
                                "expected a module's name, or a path such as ./mine.so");
    snprintf(spec->file, sizeof spec->file, "%s", origin);
    if (fc_scenario_load_module(&scenario, spec->name, &module, &clash) != FC_OK)
        return fc_scenario_fail(&source, FC_E_FORMAT, nullptr, "%s %s", clash.key, clash.text);
    assert(module.protocol);
    describe_module(&module, out);
    return FC_OK;
}

static void find_source(struct fc_module_files *files)
{
    static const char *const suffixes[] = {"c", "cc", "cpp"};
    const char *dot = strrchr(files->object, '.');
    for (size_t i = 0; dot && i < sizeof suffixes / sizeof suffixes[0]; i++) {
        int used = snprintf(files->source, sizeof files->source, "%.*s.%s",
                            (int)(dot - files->object), files->object, suffixes[i]);
        if ((size_t)used < sizeof files->source && access(files->source, R_OK) == 0)
            return;
    }
    files->source[0] = 0;
}

/* Whether the source is newer than the shared object. One second is tolerated, because files that
 * were copied together get slightly different times, in either order. */
static bool is_stale(const struct fc_module_files *files)
{
    struct stat object, source;
    return stat(files->object, &object) == 0 && stat(files->source, &source) == 0 &&
           source.st_mtime > object.st_mtime + 1;
}

bool fc_scenario_module_files(const struct fc_scenario *scenario, uint32_t index,
                              struct fc_module_files *out)
{
    const char *name;
    for (uint32_t i = 0; (name = fc_scenario_module_name(scenario, i)); i++) {
        if (!find_file(scenario, name, out->object))
            continue;
        if (index > 0) {
            index--;
            continue;
        }
        snprintf(out->name, sizeof out->name, "%s", name);
        find_source(out);
        out->stale = is_stale(out);
        return true;
    }
    return false;
}
