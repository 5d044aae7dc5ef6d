/* The table of transfers: a list in the order of their start, and a hash table by feed. */
#include "net/exchange/catchup.h"

#include <stdlib.h>

#include "store/util/list.h"

enum { CHAINS = 256 };

/* A participant's id is a hash, and only members have feeds. */
static struct fc_catchup **chain_of(const struct fc_core *core, const struct fc_hash *participant)
{
    return &core->loads_by_feed[fc_get_be32(participant->b) % CHAINS];
}

struct fc_catchup *fc_catchup_table_add(struct fc_core *core, const struct fc_hash *participant)
{
    if (!core->loads_by_feed)
        core->loads_by_feed = calloc(CHAINS, sizeof *core->loads_by_feed);
    struct fc_catchup *load = malloc(sizeof *load);
    if (!load || !core->loads_by_feed ||
        !fc_list_room(core->loads, core->load_count, core->load_cap)) {
        free(load);
        core->err = FC_E_NOMEM;
        return nullptr;
    }
    struct fc_catchup **chain = chain_of(core, participant);
    *load = (struct fc_catchup){.used = true, .participant = *participant, .next_by_feed = *chain};
    *chain = core->loads[core->load_count++] = load;
    return load;
}

struct fc_catchup *fc_catchup_table_find(const struct fc_core *core,
                                         const struct fc_hash *participant)
{
    struct fc_catchup *load = core->loads_by_feed ? *chain_of(core, participant) : nullptr;
    while (load && !fc_hash_eq(&load->participant, participant))
        load = load->next_by_feed;
    return load;
}

void fc_catchup_table_remove(struct fc_core *core, struct fc_catchup *load)
{
    struct fc_catchup **place = chain_of(core, &load->participant);
    while (*place != load)
        place = &(*place)->next_by_feed;
    *place = load->next_by_feed;
    *load = (struct fc_catchup){};
}

void fc_catchup_table_sweep(struct fc_core *core)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < core->load_count; i++)
        if (core->loads[i]->used)
            core->loads[kept++] = core->loads[i];
        else
            free(core->loads[i]);
    core->load_count = kept;
}

void fc_catchup_table_finish(struct fc_core *core)
{
    fc_catchup_table_sweep(core);
    free(core->loads);
    free(core->loads_by_feed);
}
