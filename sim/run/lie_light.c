/* Byzantine behaviours of light nodes. */
#include "sim/light/light_join.h"
#include "sim/run/bootstrap.h"

static bool acts(const struct fc_run *run, uint32_t node, enum fc_dishonesty kind)
{
    return fc_lies_now(run, node) && run->liars[node].kind == kind;
}

bool fc_lie_light_tamper(void *ctx, struct fc_light_sending *message)
{
    struct fc_run *run = ctx;
    bool payload = message->delta != FC_LIGHT_NONE;
    if (payload && acts(run, message->to, FC_DISHONEST_STALE))
        return false;
    if (acts(run, message->from, FC_DISHONEST_WITHHOLD))
        return payload ? fc_light_delta(run->fleet.light, message->delta)->node == message->from
                       : !message->announces;
    if (acts(run, message->from, FC_DISHONEST_GARBAGE))
        fc_lie_garble(run, message->bytes, message->len);
    return true;
}

unsigned fc_lie_light_reveals(void *ctx, uint32_t from, uint32_t to, unsigned knowledge)
{
    const struct fc_run *run = ctx;
    if (fc_collude_is_victim(run, from, to))
        return FC_KNOWS_COLLUDERS;
    if (acts(run, from, FC_DISHONEST_STALE))
        return knowledge & ~(unsigned)FC_KNOWS_HEAD;
    return acts(run, from, FC_DISHONEST_WITHHOLD) ? 0 : knowledge;
}
