/* A newcomer syncs only with the bootstrap peers that it picks as neighbours. */
#include "net/view/bootstrap_visits.h"

void __wrap_fc_visits_tick(struct fc_visits *visits, uint64_t now_us);

void __wrap_fc_visits_tick(struct fc_visits *visits, uint64_t now_us)
{
    (void)now_us;
    visits->due_us = UINT64_MAX;
}
