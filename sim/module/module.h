/* Loads and validates protocol modules. A module is a broadcast protocol for the simulator, written
 * against sim/protocols/fedcat_module.h. It is either compiled in or loaded from a shared
 * object. */
#ifndef FC_SIM_MODULE_MODULE_H
#define FC_SIM_MODULE_MODULE_H

#include "sim/protocols/fedcat_module.h"
#include "store/util/bytes.h"

enum {
    FC_MODULE_NAME_BYTES = 24, /* of a module, parameter or counter, with the NUL */
    FC_MODULE_PARAMS_MAX = 32,
    FC_MODULE_COUNTERS_MAX = 16,
};

/* The modules that are compiled into the program: X(name, description). */
#define FC_MODULE_TABLE(X)                                                                         \
    X(example, "the manual's example of a protocol module: push once to `fanout` random peers")    \
    X(gossipsub, "module: GossipSub 1.2 without peer scoring, for light nodes")

/* A module with values for its parameters. */
struct fc_module {
    char name[FC_MODULE_NAME_BYTES]; /* as the scenario calls it */
    const struct fedcat_protocol *protocol;
    uint64_t param[FC_MODULE_PARAMS_MAX]; /* in the order of `protocol->params` */
    uint32_t param_count, counter_count;
};

/* Whether the name has only letters, digits, '_' and '-', and is short enough. */
bool fc_module_name_is_valid(const char *name);

/* Whether a text is a path (it has a '/' or ends in .so) rather than a module's name. */
bool fc_module_is_path(const char *text);

/* Derives a module's name from a path or a name: "mine" for "build/mine.so". Returns false if the
 * name is invalid. */
bool fc_module_name_of(const char *text, char name[FC_MODULE_NAME_BYTES]);

/* Returns the compiled-in module with this name, or NULL. */
const struct fedcat_protocol *fc_module_shipped(const char *name);

/* Loads a shared object, which stays loaded until the process ends. On failure, sets `error` and
 * returns NULL. */
const struct fedcat_protocol *fc_module_open(const char *path, struct fc_error *error);

/* Restricts fc_module_open in this process to files below `folder`. The path must be canonical, as
 * from realpath(), and is borrowed. "" forbids all files, and NULL lifts the restriction. */
void fc_module_confine(const char *folder);

/* Validates and counts the protocol's parameters and counters, and leaves all values 0. Returns
 * FC_E_FORMAT if a declaration is invalid. */
enum fc_err fc_module_init(struct fc_module *module, const char *name,
                           const struct fedcat_protocol *protocol, struct fc_error *error);

#endif
