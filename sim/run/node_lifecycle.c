#include "sim/run/bootstrap.h"
#include "sim/run/priv.h"

enum { AGAIN_US = 1000000 };

void fc_run_start(struct fc_run *run, uint32_t node)
{
    if (fc_fleet_is_up(&run->fleet, node) || run->faulty[node] != 0)
        return;
    if (!fc_fleet_can_start(&run->fleet, node)) {
        fc_run_alarm(run, fc_run_now_us(run) + AGAIN_US, FC_ACTION_START, node);
        return;
    }
    fc_bootstrap_assign(run, node);
    fc_collude_prepare(run, node);
    fc_fleet_start(&run->fleet, node);
}

void fc_run_take_down(struct fc_run *run, uint32_t node)
{
    if (run->faulty[node] < UINT8_MAX)
        run->faulty[node]++;
    if (fc_fleet_is_up(&run->fleet, node))
        fc_fleet_crash(&run->fleet, node);
}

void fc_run_bring_back(struct fc_run *run, uint32_t node)
{
    if (run->faulty[node] != 0)
        run->faulty[node]--;
    fc_run_start(run, node);
}
