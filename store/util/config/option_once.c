#include "store/util/config/option_once.h"

#include <string.h>

void fc_option_once(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    const char **value = (void *)((char *)state->input + option->place);
    if (*value && strcmp(*value, arg) != 0)
        argp_error(state, "--%s can be given only once", option->name);
    *value = arg;
}
