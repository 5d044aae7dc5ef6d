/* Runs a scenario from a unit test. */
#ifndef FC_TEST_SIM_PLAY_H
#define FC_TEST_SIM_PLAY_H

#include "sim/run/run.h"

/* Fails the test if the scenario is refused. */
struct fc_summary sim_play(const char *yaml);

#endif
