/* cut_off.h explains cut-offs. From priv.h: a party holds one participant's records, and a fact is
 * a parsed record with its signer. A certificate is `lined` if it is the current one, or in the
 * succession that led to it. */
#include "store/core/ledger/cut_off.h"

#include <stdio.h>

#include "store/core/ledger/priv.h"

#define REGION_PREFIX "[fedcat: void the keys before "

/* The node key that every cut-off retires. Descriptors are sorted by node key, and only each
 * signer's lowest 256 are kept. With the lowest non-zero key, a cut-off comes first and is never
 * displaced by another node's descriptor. */
static const struct fc_key no_node = {.b[sizeof no_node.b - 1] = 1};

struct fc_descriptor fc_cut_off_make(const struct fc_key *signer, uint64_t signed_count,
                                     char region[FC_TEXT_BYTES_MAX])
{
    const char *hex = fc_hex_of(signer);
    (void)snprintf(region, FC_TEXT_BYTES_MAX, REGION_PREFIX "%s]", hex);
    return (struct fc_descriptor){.node_key = no_node,
                                  .region = fc_span_str(region),
                                  .seq = signed_count + 1,
                                  .retired = true};
}

bool fc_cut_off_is(const struct fc_descriptor *descriptor)
{
    return fc_key_eq(&descriptor->node_key, &no_node) && descriptor->retired &&
           fc_span_begins(descriptor->region, fc_span_str(REGION_PREFIX));
}

/* Whether this is a cut-off whose text names another key than the one that signed it. A record's
 * hash omits its signatures, so if a thief's re-signed copy were stored, the original would be
 * ignored as a duplicate. */
bool fc_cut_off_is_copy(const struct fact *fact)
{
    char region[FC_TEXT_BYTES_MAX];
    return fc_cut_off_is(&fact->held.descriptor) &&
           !fc_span_eq(fact->held.descriptor.region,
                       fc_cut_off_make(&fact->signer, 0, region).region);
}

/* Returns the feed's last incarnation under this key, or 0 if there was none. */
static uint16_t incarnation_of(const struct party *party, const struct fc_key *key)
{
    uint16_t last = 0;
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        const struct fc_certificate *certificate = &slot->fact->held.certificate;
        if (slot->lined && certificate->incarnation > last &&
            fc_key_eq(&certificate->feed_key, key))
            last = certificate->incarnation;
    }
    return last;
}

/* Whether all descriptors that were signed together with the cut-off have arrived. The cut-off's
 * `seq` is their number plus 1, and the loop counts the cut-off too.
 *
 * A descriptor is counted if it has the cut-off's signer or the cut-off's time. The time is needed
 * because a record's hash omits its signatures. A thief could re-sign one of the new descriptors
 * with the old key, and deliver that copy first. The genuine one would then be ignored as a
 * duplicate, so a count by signer alone would never be complete. */
static bool is_complete(const struct party *party, const struct fact *cut_off)
{
    uint64_t count = 0;
    for (size_t i = 0; i < party->descriptors.count; i++) {
        const struct fact *other = party->descriptors.list[i]->fact;
        if (fc_key_eq(&other->signer, &cut_off->signer) ||
            other->held.descriptor.time_ms == cut_off->held.descriptor.time_ms)
            count++;
    }
    return count >= cut_off->held.descriptor.seq;
}

/* Returns the complete cut-off whose signer has the latest incarnation. The result's incarnation is
 * 0 if there is none. */
struct cut_off fc_party_cut_off(const struct party *party)
{
    struct cut_off best = {};
    for (size_t i = 0; i < party->descriptors.count; i++) {
        const struct fact *fact = party->descriptors.list[i]->fact;
        if (!fc_key_eq(&fact->held.descriptor.node_key, &no_node))
            break; /* cut-offs sort first, so no more follow */
        uint16_t incarnation = incarnation_of(party, &fact->signer);
        if (incarnation > best.incarnation && fc_cut_off_is(&fact->held.descriptor) &&
            is_complete(party, fact))
            best = (struct cut_off){incarnation, fact->held.descriptor.time_ms};
    }
    return best;
}

/* Whether the cut-off invalidates what `signer` signed at `time_ms`. It does so for all keys before
 * its own, whatever the time, with the one exception below. */
bool fc_party_is_void(const struct party *party, struct cut_off cut_off,
                      const struct fc_key *signer, uint64_t time_ms)
{
    if (cut_off.incarnation == 0 || incarnation_of(party, signer) >= cut_off.incarnation)
        return false;
    /* A provisional key stays valid for what it signs after the cut-off: an owner who restores from
     * an old backup cannot know the current incarnation. */
    for (size_t i = 0; i < party->certificates.count && time_ms > cut_off.time_ms; i++) {
        const struct fc_certificate *other = &party->certificates.list[i]->fact->held.certificate;
        if (other->floor == FC_PROVISIONAL_FLOOR && fc_key_eq(&other->feed_key, signer))
            return false;
    }
    return true;
}

bool fc_ledger_is_cut_off(const struct fc_ledger *ledger, const struct fc_hash *participant)
{
    const struct party *party = fc_ledger_party(ledger->roll, participant);
    return party && party->certificate &&
           fc_party_cut_off(party).incarnation ==
               party->certificate->fact->held.certificate.incarnation;
}
