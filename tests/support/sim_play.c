#include "tests/support/sim_play.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

struct fc_summary sim_play(const char *yaml)
{
    struct fc_scenario scenario;
    struct fc_error wrong;
    struct fc_error error;
    struct fc_summary summary;
    if (fc_scenario_parse("test", fc_span_str(yaml), &scenario, &wrong) != FC_OK)
        fail_msg("%s", wrong.text);
    enum fc_err err = fc_run(&(struct fc_run_config){.scenario = &scenario}, &summary, &error);
    fc_scenario_finish(&scenario);
    if (err != FC_OK)
        fail_msg("%s", error.text);
    return summary;
}
