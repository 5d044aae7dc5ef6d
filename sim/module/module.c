#include "sim/module/module.h"

#include <dlfcn.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Every module defines the symbol `fedcat_module`. In those that are compiled in, the build renames
 * it to fc_protocol_NAME. */
#define DECLARE(name, text) extern const struct fedcat_protocol fc_protocol_##name;
FC_MODULE_TABLE(DECLARE)
#define ADDRESS(name, text) &fc_protocol_##name,
static const struct fedcat_protocol *const shipped[] = {FC_MODULE_TABLE(ADDRESS)};

bool fc_module_name_is_valid(const char *name)
{
    size_t len = strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-");
    return len > 0 && len < FC_MODULE_NAME_BYTES && name[len] == 0;
}

static bool has_so_suffix(const char *text)
{
    size_t len = strlen(text);
    return len > 3 && strcmp(text + len - 3, ".so") == 0;
}

bool fc_module_is_path(const char *text)
{
    return strchr(text, '/') || has_so_suffix(text);
}

bool fc_module_name_of(const char *text, char name[FC_MODULE_NAME_BYTES])
{
    const char *slash = strrchr(text, '/'), *base = slash ? slash + 1 : text;
    size_t len = strlen(base) - (has_so_suffix(base) ? 3 : 0);
    if (len >= FC_MODULE_NAME_BYTES)
        return false;
    memset(name, 0, FC_MODULE_NAME_BYTES);
    memcpy(name, base, len);
    return fc_module_name_is_valid(name);
}

const struct fedcat_protocol *fc_module_shipped(const char *name)
{
    for (size_t i = 0; i < sizeof shipped / sizeof shipped[0]; i++)
        if (strcmp(shipped[i]->name, name) == 0)
            return shipped[i];
    return nullptr;
}

static const char *confined_to;

void fc_module_confine(const char *folder)
{
    confined_to = folder;
}

static bool is_allowed(const char *path)
{
    char real[PATH_MAX];
    if (!confined_to)
        return true;
    size_t len = strlen(confined_to);
    if (len == 0 || !realpath(path, real))
        return false;
    return strncmp(real, confined_to, len) == 0 && real[len] == '/';
}

const struct fedcat_protocol *fc_module_open(const char *path, struct fc_error *error)
{
    /* Loading is confined while the runs in an archive are reproduced: to the unpacked archive with
     * --run-modules, and otherwise to nothing. */
    if (!is_allowed(path)) {
        (void)fc_error_set(error, FC_E_FORMAT, "%.150s %s", path,
                           confined_to[0] ? "is not a file of the archive"
                                          : "is native code, which needs --run-modules");
        return nullptr;
    }

    /* dlopen searches the system's directories for a name without a slash. */
    char explicit_path[PATH_MAX];
    snprintf(explicit_path, sizeof explicit_path, "%s%s", strchr(path, '/') ? "" : "./", path);
    void *handle = dlopen(explicit_path, RTLD_NOW | RTLD_LOCAL | RTLD_NODELETE);
    if (!handle) {
        (void)fc_error_set(error, FC_E_FORMAT,
                           "%.200s; build it with: cc -shared -fPIC -o NAME.so NAME.c", dlerror());
        return nullptr;
    }

    const struct fedcat_protocol *protocol = dlsym(handle, "fedcat_module");
    dlclose(handle); /* RTLD_NODELETE keeps it loaded */
    if (!protocol)
        (void)fc_error_set(
            error, FC_E_FORMAT,
            "%.150s has no symbol fedcat_module; define 'const struct fedcat_protocol "
            "fedcat_module', without static",
            path);
    else if (protocol->abi != FEDCAT_MODULE_ABI)
        (void)fc_error_set(
            error, FC_E_FORMAT,
            "%.120s has ABI version %u, but this program needs %u; set .abi = FEDCAT_MODULE_ABI "
            "and compile it with this version's fedcat_module.h",
            path, protocol->abi, FEDCAT_MODULE_ABI);
    return protocol && protocol->abi == FEDCAT_MODULE_ABI ? protocol : nullptr;
}

/* Checks that the last of `count` names is valid, and differs from the others. */
static enum fc_err check_name(const char *what, const char *const *names, uint32_t count,
                              struct fc_error *error)
{
    const char *name = names[count - 1];
    if (!fc_module_name_is_valid(name))
        return fc_error_set(error, FC_E_FORMAT,
                            "the name of %s %u must be 1 to %d letters, digits, '_' or '-'", what,
                            count - 1, FC_MODULE_NAME_BYTES - 1);
    for (uint32_t i = 0; i + 1 < count; i++)
        if (strcmp(names[i], name) == 0)
            return fc_error_set(error, FC_E_FORMAT, "it declares the %s '%s' twice", what, name);
    return FC_OK;
}

static enum fc_err count_params(struct fc_module *module, struct fc_error *error)
{
    const char *names[FC_MODULE_PARAMS_MAX];
    for (const struct fedcat_param *param = module->protocol->params; param && param->name;
         param++) {
        if (module->param_count == FC_MODULE_PARAMS_MAX)
            return fc_error_set(error, FC_E_FORMAT,
                                "it declares more than %d parameters; end the list with {0}",
                                FC_MODULE_PARAMS_MAX);
        names[module->param_count++] = param->name;
        if (check_name("parameter", names, module->param_count, error) != FC_OK)
            return FC_E_FORMAT;
        if (strcmp(param->name, "file") == 0)
            return fc_error_set(error, FC_E_FORMAT,
                                "the parameter name 'file' is reserved; rename it");
        /* FEDCAT_BANDWIDTH is the last valid unit, and `preset` is the default value. */
        if ((unsigned)param->unit > FEDCAT_BANDWIDTH || !param->preset)
            return fc_error_set(error, FC_E_FORMAT, "the parameter '%s' needs a unit and a default",
                                param->name);
    }
    return FC_OK;
}

enum fc_err fc_module_init(struct fc_module *module, const char *name,
                           const struct fedcat_protocol *protocol, struct fc_error *error)
{
    *module = (struct fc_module){.protocol = protocol};
    snprintf(module->name, sizeof module->name, "%s", name);
    if (!protocol->name || !protocol->on_message)
        return fc_error_set(error, FC_E_FORMAT, "its fedcat_module has no %s",
                            protocol->name ? "on_message" : "name");
    while (protocol->counters && protocol->counters[module->counter_count]) {
        if (module->counter_count++ == FC_MODULE_COUNTERS_MAX)
            return fc_error_set(error, FC_E_FORMAT,
                                "it declares more than %d counters; end the list with NULL",
                                FC_MODULE_COUNTERS_MAX);
        if (check_name("counter", protocol->counters, module->counter_count, error) != FC_OK)
            return FC_E_FORMAT;
    }
    return count_params(module, error);
}
