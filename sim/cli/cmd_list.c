#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/cli/cli.h"
#include "sim/scenario/module_load.h"

struct input {
    bool keys, markdown;
    const char *show, *module;
};

static const struct fc_option table[] = {
    {"keys", 0, NULL, "Print all scenario keys with their units and defaults", FC_FLAG(keys)},
    {"markdown", 0, NULL, "Print the keys as Markdown", FC_FLAG(markdown)},
    {"module", 0, "NAME|PATH", "Print a protocol module's parameters and measures",
     FC_TEXT(module)},
    FC_ARGUMENT(show, NULL),
    {0}};
static const char doc[] = "Lists the built-in scenarios, or prints the scenario NAME so that you "
                          "can copy and edit it.\v"
                          "Examples:\n"
                          "  fedcat-sim list\n"
                          "  fedcat-sim list churn > mine.yaml\n"
                          "  fedcat-sim list --keys | less\n"
                          "  fedcat-sim list --module gossipsub\n";

static int show(const char *name)
{
    struct fc_scenario_file file;
    for (uint32_t i = 0; fc_scenario_shipped(i, &file); i++)
        if (strcmp(file.name, name) == 0) {
            fwrite(file.text.data, 1, file.text.len, stdout);
            return EXIT_SUCCESS;
        }
    fprintf(stderr,
            "fedcat-sim: unknown scenario '%s'; `fedcat-sim list` shows the built-in ones\n", name);
    return FC_EXIT_USAGE;
}

static int show_module(const char *name)
{
    struct fc_error error;
    struct fc_buf text = {0};
    enum fc_err err = fc_module_describe(name, &text, &error);
    if (err == FC_OK)
        fwrite(text.data, 1, text.len, stdout);
    else
        fprintf(stderr, "fedcat-sim: %s\n", error.text);
    fc_buf_finish(&text);
    return err == FC_OK ? EXIT_SUCCESS : FC_EXIT_USAGE;
}

static int list_all(void)
{
    struct fc_scenario_file file;
    for (uint32_t i = 0; fc_scenario_shipped(i, &file); i++) {
        struct fc_scenario scenario;
        struct fc_error error;
        if (fc_scenario_parse(file.name, file.text, &scenario, &error) != FC_OK) {
            fprintf(stderr, "fedcat-sim: %s\n", error.text);
            return FC_EXIT_FAILED;
        }
        printf("%-22s %6u nodes%s  %s\n", file.name, scenario.federation.nodes,
               scenario.size == FC_SIZE_LARGE ? ", large" : "       ", scenario.about);
        fc_scenario_finish(&scenario);
    }
    return EXIT_SUCCESS;
}

int fc_cmd_list(int argc, char **argv)
{
    struct input options = {0};
    struct fc_options syntax = {"[NAME]", doc, table, .input = &options};
    if (fc_options_read(&syntax, argc, argv) != 0)
        return FC_EXIT_USAGE;
    if (options.module)
        return show_module(options.module);
    if (options.keys || options.markdown) {
        struct fc_buf text = {0};
        fc_scenario_reference(options.markdown, &text);
        fwrite(text.data, 1, text.len, stdout);
        fc_buf_finish(&text);
        return EXIT_SUCCESS;
    }
    return options.show ? show(options.show) : list_all();
}
