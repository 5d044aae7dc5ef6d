/* Introduces a newcomer to the peers on its bootstrap list, by giving them its certificate. */
#include "sim/world/priv.h"

bool fc_world_is_contact(const struct fc_world *world, uint32_t node, uint32_t peer)
{
    for (uint32_t i = 0; i < world->nodes[node]->contact_count; i++)
        if (world->nodes[node]->contacts[i] == peer)
            return true;
    return false;
}

/* Submits the certificate of node `index`, as node `at` has it, to each of the node's bootstrap
 * peers (its `contacts`). Does nothing if `at` has no such certificate. */
void fc_world_introduce(struct fc_world *world, uint32_t index, uint32_t at)
{
    const struct fc_world_node *node = world->nodes[index];
    const struct fc_ledger *ledger = fc_replica_ledger(world->nodes[at]->replica);
    struct fc_participant participant;
    struct fc_buf record = {};
    if (fc_ledger_participant(ledger, &node->participant, &participant) != FC_OK)
        return;
    fc_buf_append(&record, participant.certificate->record.bytes.data,
                  participant.certificate->record.bytes.len);
    for (uint32_t i = 0; i < node->contact_count && !record.failed; i++) {
        enum fc_err err = fc_world_hand_in(world, node->contacts[i], fc_buf_span(&record));
        /* A refusal is only logged, because the certificate will also arrive by broadcast. */
        if (err != FC_OK && err != FC_E_KNOWN)
            fc_world_say(world, "%s cannot store the certificate of %s yet: %s",
                         world->nodes[node->contacts[i]]->name, node->name, fc_err_text(err));
    }
    fc_buf_finish(&record);
}
