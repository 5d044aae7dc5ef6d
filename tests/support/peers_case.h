/* The fixture of cmocka programs that use core_peers.h: one core and its peers, made anew by each
 * test's setup. */
#ifndef FC_TESTS_SUPPORT_PEERS_CASE_H
#define FC_TESTS_SUPPORT_PEERS_CASE_H

#include "tests/support/core_peers.h"

static struct core_peers all;

/* Two peers; the state is the first one's session. */
static inline int peers_setup(void **state)
{
    core_peers_init(&all, 2, (struct fc_core_config){.spread = &core_peers_spread});
    *state = core_peers_open(&all, 0);
    return 0;
}

static inline int peers_teardown(void **state)
{
    (void)state;
    core_peers_finish(&all);
    return 0;
}

/* The teardown after a setup that called core_peers_begin. */
static inline int peers_teardown_in_step(void **state)
{
    core_peers_end(&all);
    return peers_teardown(state);
}

#endif
