/* A text option that must not be repeated, because the last value would silently win. */
#ifndef FC_STORE_UTIL_CONFIG_OPTION_ONCE_H
#define FC_STORE_UTIL_CONFIG_OPTION_ONCE_H

#include "store/util/config/option.h"

/* Like FC_TEXT, for a member that starts as NULL. A second, different value is a usage error. */
#define FC_TEXT_ONCE(member) FC_OPTION_CALL, FC_PLACE(const char *, member), .call = fc_option_once

void fc_option_once(const struct fc_option *option, const char *arg, struct argp_state *state);

#endif
