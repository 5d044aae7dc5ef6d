/* Injected faults of the links between nodes. sim/scenario/faults.h describes each of them.
 *
 * A fault's function is called with FC_PHASE_BEGIN, and, if the fault lasts, again with
 * FC_PHASE_END. `fault->nodes` lists the nodes that it affects. */
#include "sim/run/priv.h"

/* Splits the nodes into groups that cannot reach each other: into `parts` random groups, or else
 * into the selected nodes and the rest. */
void fc_fault_partition(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    struct fc_network *network = fc_fleet_network(&run->fleet);
    uint32_t parts = fault->spec.parts;
    fc_fault_warn_of_transit(run, fault);
    if (phase == FC_PHASE_END) {
        fc_network_heal(network, false); /* isolated nodes stay isolated */
        fc_fault_note_lifted(run, FC_FAULT_PARTITION);
        return;
    }
    if (parts > 1)
        for (uint32_t i = 0; i < run->fleet.nodes; i++)
            fc_network_group(network, i, (uint32_t)fc_rng_below(&run->rng, parts));
    else /* the selected nodes form group 1, and the others stay in group 0 */
        for (uint32_t i = 0; i < fault->count; i++)
            fc_network_group(network, fault->nodes[i], 1);
}

void fc_fault_heal(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)fault, (void)phase;
    fc_network_heal(fc_fleet_network(&run->fleet), true); /* ends isolation too */
    fc_fault_end_outages(run);
    fc_fault_note_lifted(run, FC_FAULT_PARTITION);
    fc_fault_note_lifted(run, FC_FAULT_ISOLATE);
    fc_fault_note_lifted(run, FC_FAULT_SITE_DOWN);
    fc_fault_note_lifted(run, FC_FAULT_EDGE_DOWN);
}

void fc_fault_isolate(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    if (phase == FC_PHASE_BEGIN)
        fc_fault_warn_of_transit(run, fault);
    for (uint32_t i = 0; i < fault->count; i++)
        fc_network_isolate(fc_fleet_network(&run->fleet), fault->nodes[i], phase == FC_PHASE_BEGIN);
}

/* Resets all links of the nodes, once. */
void fc_fault_cut(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    for (uint32_t i = 0; i < fault->count; i++)
        fc_network_cut_all(fc_fleet_network(&run->fleet), fault->nodes[i]);
}

/* Multiplies the nodes' latencies by a factor, which is given in thousandths. */
void fc_fault_slow(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    uint32_t factor_milli = phase == FC_PHASE_BEGIN ? fault->spec.factor_milli : 1000;
    for (uint32_t i = 0; i < fault->count; i++)
        fc_network_slow(fc_fleet_network(&run->fleet), fault->nodes[i], factor_milli);
}

void fc_fault_loss(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    uint32_t loss_ppm = phase == FC_PHASE_BEGIN ? fault->spec.loss_ppm : 0;
    for (uint32_t i = 0; i < fault->count; i++)
        fc_network_lose(fc_fleet_network(&run->fleet), fault->nodes[i], loss_ppm);
}
