/* Owners do not remember the last version that they signed. */
#include "sim/world/priv.h"

enum fc_err __real_fc_world_publish(struct fc_world *world, uint32_t at, uint32_t owner,
                                    const struct fc_world_op *list, uint32_t count);
enum fc_err __wrap_fc_world_publish(struct fc_world *world, uint32_t at, uint32_t owner,
                                    const struct fc_world_op *list, uint32_t count);

enum fc_err __wrap_fc_world_publish(struct fc_world *world, uint32_t at, uint32_t owner,
                                    const struct fc_world_op *list, uint32_t count)
{
    world->config.counters = false;
    return __real_fc_world_publish(world, at, owner, list, count);
}
