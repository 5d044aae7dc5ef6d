/* The protocol modules (plug-in broadcast protocols) of a run: loading them, and reporting their
 * counters, limits and failures. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/run/priv.h"
#include "sim/scenario/module_load.h"

static uint64_t now_us(void *ctx)
{
    const struct fc_run *run = ctx;
    return fc_run_now_us(run);
}

/* Turns a limit that a module reports into a warning. Warnings keep only one text for each code, so
 * each distinct text gets a code of its own: module-limit, module-limit-2, and so on. */
static void on_limit(void *ctx, const char *module, const char *text)
{
    struct fc_run *run = ctx;
    char code[FC_WARNING_CODE_SIZE] = "module-limit", printable[200], line[300];
    fc_yaml_show(text, printable, sizeof printable);
    snprintf(line, sizeof line, "module %s reached a limit: %s", module, printable);
    for (uint32_t i = 2;; i++) {
        const struct fc_warning *known = fc_warnings_find(&run->warnings, code);
        if (!known || strcmp(known->text, line) == 0)
            break;
        snprintf(code, sizeof code, "module-limit-%u", i);
    }
    fc_warn(&run->warnings, code, 1, "%s", line);
}

static void on_fail(void *ctx, const char *module, const char *text)
{
    char printable[300];
    fc_yaml_show(text, printable, sizeof printable);
    fc_promise_broken(ctx, "module %s failed: %s", module, printable); /* fails the run */
}

static void warn_about_stale_modules(struct fc_run *run)
{
    struct fc_module_files files;
    for (uint32_t i = 0; fc_scenario_module_files(run->scenario, i, &files); i++)
        fc_warn(&run->warnings, "module-stale",
                files.stale && fc_scenario_uses_module(run->scenario, files.name),
                "the source of module %s is newer than its .so file, so the run may use old code; "
                "rebuild the module",
                files.name);
}

enum fc_err fc_run_modules_begin(struct fc_run *run)
{
    const struct fc_scenario *scenario = run->scenario;
    const struct fc_module_host_config config = {.light =
                                                     scenario->federation.kind == FC_NODE_LIGHT,
                                                 .measure_us = scenario->measure_us,
                                                 .ctx = run,
                                                 .now_us = now_us,
                                                 .limit = on_limit,
                                                 .fail = on_fail};
    struct fc_run_modules *modules = &run->modules;
    const char *name;
    /* The federation and each class run at most one module each. */
    modules->hosts = calloc(scenario->class_count + 1, sizeof *modules->hosts);
    if (!modules->hosts)
        return FC_E_NOMEM;
    for (uint32_t i = 0; (name = fc_scenario_module_name(scenario, i)); i++) {
        struct fc_module module;
        struct fc_scenario_clash problem;
        if (!fc_scenario_uses_module(scenario, name))
            continue;
        if (fc_scenario_load_module(scenario, name, &module, &problem) != FC_OK)
            return fc_error_set(run->error, FC_E_ARG, "%s %s", problem.key, problem.text);
        fc_module_host_init(&modules->hosts[modules->count++], &module, &config);
    }
    warn_about_stale_modules(run);
    return FC_OK;
}

void fc_run_modules_conclude(struct fc_run *run, struct fc_summary *summary)
{
    for (uint32_t i = 0; i < run->modules.count; i++) {
        const struct fc_module_host *host = &run->modules.hosts[i];
        for (uint32_t j = 0; j < host->module.counter_count; j++) {
            if (summary->counter_count == FC_SUMMARY_COUNTERS_MAX) {
                fc_warn(&run->warnings, "counter-limit", 1,
                        "the results keep at most %d counters of modules, and left out the rest",
                        FC_SUMMARY_COUNTERS_MAX);
                continue;
            }
            struct fc_summary_counter *counter = &summary->counters[summary->counter_count++];
            snprintf(counter->name, sizeof counter->name, "%s.%s", host->module.name,
                     host->module.protocol->counters[j]);
            counter->value = (double)host->counters[j];
        }
    }
}
