#include "store/derived/offers/facts.h"

#include <stdlib.h>

#include "store/core/ledger/former_names.h"
#include "store/core/ledger/traits.h"
#include "store/derived/views/feed_stamp.h"
#include "store/derived/views/source.h"

/* An encoded fact is 4 bytes of its name's hash and 8 bytes of its value's hash. */
enum { FACT_BYTES = 12 };

struct collector {
    struct fc_offer_run *run;
    struct fc_buf *facts;
    /* `value` is the value of the fact that is being built. `takedowns` holds the public replica's
     * takedowns, which go into the feeds' stamps. */
    struct fc_buf value, takedowns;
};

/* Adds a fact with the value that has been built in `collector->value`, and clears that. */
static void add_fact(struct collector *collector, struct fc_offer_name name)
{
    const struct fc_hash value = fc_hash("fedcat.fact.2", fc_buf_span(&collector->value));
    uint8_t fact[FACT_BYTES];
    fc_put_be32(fact, fc_offer_name_hash(name));
    memcpy(fact + 4, value.b, FACT_BYTES - 4);
    fc_buf_append(collector->facts, fact, sizeof fact);
    collector->facts->failed |= collector->value.failed;
    fc_buf_clear(&collector->value);
}

static void add_issuer(struct collector *collector, const struct fc_issuer *issuer)
{
    (void)fc_issuers_write(issuer, 1, &collector->value);
    if (issuer->is_participant)
        fc_pack_uint(&collector->value,
                     fc_offer_run_in_good_standing(collector->run, &issuer->participant));
    add_fact(collector, fc_offer_name_of_issuer(issuer->id));
}

static void add_mirror(struct collector *collector, const struct fc_mirror *mirror)
{
    fc_mirror_write(mirror, &collector->value);
    fc_pack_uint(&collector->value,
                 fc_offer_run_in_good_standing(collector->run, &mirror->issuer.participant));
    add_fact(collector, fc_offer_name_of_issuer(mirror->issuer.id));
}

static enum fc_err pack_state(void *value, const struct fc_trust_version *version)
{
    fc_pack_uint(value, version->state);
    return FC_OK;
}

static enum fc_err add_identities(struct collector *collector)
{
    struct fc_replica *public = fc_offer_run_public_layer(collector->run)->replica;
    const struct fc_hash stamp = fc_trust_section_stamp(public, FC_IDENTITIES_SECTION);
    const enum fc_err err =
        fc_trust_section_each(public, FC_IDENTITIES_SECTION, pack_state, &collector->value);
    fc_buf_append(&collector->value, &stamp, sizeof stamp);
    add_fact(collector, fc_offer_name_of_identities());
    return err;
}

/* Appends the state of a participant's public feed to the current value. It uses the feed's stamp,
 * a summary that changes whenever the feed does. But a heartbeat signs a new head without changing
 * any entry, and must not change the fact. So the head is replaced with the root of the state tree,
 * and the versions are left out. */
static enum fc_err pack_public_feed(struct collector *collector, const struct fc_hash *participant)
{
    struct fc_replica *public = fc_offer_run_public_layer(collector->run)->replica;
    struct fc_feed_stamp stamp;
    struct fc_replica_row row;
    enum fc_err err = fc_replica_row_get(public, participant, &row);
    if (err == FC_OK)
        err = fc_feed_stamp_read(public, fc_buf_span(&collector->takedowns), participant, &stamp);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    stamp.head = row.feed.root;
    stamp.version = stamp.deletes_from = 0;
    fc_feed_stamp_pack(&stamp, &collector->value);
    return FC_OK;
}

static void pack_identity(struct collector *collector, const struct fc_certificate *certificate)
{
    fc_pack_bin(&collector->value, certificate->name);
    fc_pack_bin(&collector->value, certificate->url);
    const struct fc_ledger *ledger = collector->run->layers[0].replica->ledger;
    struct fc_span name;
    size_t cursor = 0;
    while (fc_ledger_next_former_name(ledger, &certificate->participant, &cursor, &name))
        fc_pack_bin(&collector->value, name);
}

/* For a private view: adds one fact that covers a feed owner's name and URL, and the state of its
 * public feed. */
static enum fc_err add_feed_of_view(void *ctx, const struct fc_replica_row *row)
{
    struct collector *collector = ctx;
    const struct fc_hash *participant = &row->feed.participant;
    const struct fc_certificate *certificate =
        fc_offer_run_certificate(collector->run, participant);
    if (certificate)
        pack_identity(collector, certificate);
    const enum fc_err err = pack_public_feed(collector, participant);
    add_fact(collector, fc_offer_name_of_feed(participant));
    return err;
}

/* Adds a fact with the name and URL of each member that has changed either of them. Other members
 * need no fact: at their first change a new fact appears, and that counts as a difference too. */
static void add_renamed_members(struct collector *collector)
{
    const struct fc_ledger *ledger = collector->run->layers[0].replica->ledger;
    struct fc_participant member;
    size_t cursor = 0;
    while (fc_ledger_next_with_trait(ledger, FC_TRAIT_RENAMED, &cursor, &member)) {
        pack_identity(collector, &member.certificate->certificate);
        add_fact(collector, fc_offer_name_of_feed(&member.id));
    }
}

static bool has_registers(const struct fc_offer_run *run)
{
    for (uint32_t i = 0; i < run->issuers.count; i++)
        if (run->issuers.items[i].is_participant)
            return true;
    return run->mirrors.count > 0;
}

/* Adds a fact that changes with whatever may give a register's row another holder. Members are
 * dropped only with a charter, so their number stands for all who were merely admitted. */
static void add_members(struct collector *collector)
{
    static const enum fc_trait traits[] = {FC_TRAIT_RENAMED, FC_TRAIT_REVOCATION};
    const struct fc_ledger *ledger = collector->run->layers[0].replica->ledger;
    const struct fc_held *charter = fc_ledger_charter(ledger, nullptr);
    if (charter)
        fc_buf_append(&collector->value, &charter->record.hash, sizeof charter->record.hash);
    fc_pack_uint(&collector->value, fc_ledger_participant_count(ledger));
    for (size_t i = 0; i < sizeof traits / sizeof traits[0]; i++) {
        struct fc_participant member;
        size_t cursor = 0;
        while (fc_ledger_next_with_trait(ledger, traits[i], &cursor, &member)) {
            pack_identity(collector, &member.certificate->certificate);
            fc_pack_uint(&collector->value, member.revocation != nullptr);
        }
    }
    add_fact(collector, fc_offer_name_of_members());
}

/* For a private view: adds one fact that changes with any evidence in the public replica. Also
 * reads the takedowns, which pack_public_feed needs. */
static enum fc_err add_public_evidence(struct collector *collector)
{
    const struct fc_offer_layer *public = fc_offer_run_public_layer(collector->run);
    struct fc_offer_counters counters;
    const enum fc_err err = fc_offer_counters_get(public->txn, &counters);
    /* The counter rises whenever evidence changes. It restarts when the index is rebuilt, so the
     * value includes the epoch, which identifies that build. */
    if (counters.evidence > 0) {
        fc_pack_uint(&collector->value, public->replica->index->epoch);
        fc_pack_uint(&collector->value, counters.evidence);
        add_fact(collector, fc_offer_name_of_public_evidence());
    }
    if (err != FC_OK)
        return err;
    return fc_feed_stamp_takedowns(public->replica, &collector->takedowns);
}

static int compare_facts(const void *a, const void *b)
{
    return memcmp(a, b, FACT_BYTES);
}

enum fc_err fc_offer_facts_collect(struct fc_offer_run *run, struct fc_buf *out)
{
    struct collector collector = {.run = run, .facts = out};
    for (uint32_t i = 0; i < run->issuers.count; i++)
        add_issuer(&collector, &run->issuers.items[i]);
    for (uint32_t i = 0; i < run->mirrors.count; i++)
        add_mirror(&collector, &run->mirrors.items[i]);
    enum fc_err err = add_identities(&collector);
    /* One layer is the public replica alone; a private view has two. */
    if (run->layer_count == 1) {
        add_renamed_members(&collector);
        if (has_registers(run))
            add_members(&collector);
    } else if (err == FC_OK) {
        err = add_public_evidence(&collector);
        if (err == FC_OK)
            err = fc_replica_rows_each(run->layers[0].replica, add_feed_of_view, &collector);
    }
    if (out->len > 0)
        qsort(out->data, out->len / FACT_BYTES, FACT_BYTES, compare_facts);
    fc_buf_finish(&collector.value);
    fc_buf_finish(&collector.takedowns);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

void fc_offer_facts_compare(struct fc_span before, struct fc_span now, struct fc_docs *names)
{
    /* Merge the two sorted lists. A fact that is in only one of them has changed. */
    while (before.len >= FACT_BYTES || now.len >= FACT_BYTES) {
        int order = before.len >= FACT_BYTES ? -1 : 1;
        if (before.len >= FACT_BYTES && now.len >= FACT_BYTES)
            order = compare_facts(before.data, now.data);
        if (order != 0)
            fc_docs_add(names, fc_get_be32(order < 0 ? before.data : now.data));
        if (order <= 0)
            before = fc_span_from(before, FACT_BYTES);
        if (order >= 0)
            now = fc_span_from(now, FACT_BYTES);
    }
}
