/* Inside the ledger: what its files share. */
#ifndef FC_STORE_CORE_LEDGER_PRIV_H
#define FC_STORE_CORE_LEDGER_PRIV_H

#include "store/core/ledger/ledger.h"
#include "store/core/ledger/recent.h"
#include "store/util/hash_table.h"

enum {
    LEDGER_RECOVERIES_MAX = 64,         /* r within one g */
    LEDGER_RIVALS_MAX = 16,             /* charters that follow one and the same */
    LEDGER_DISPUTED_MAX = 256,          /* charters outside the chain during a dispute */
    LEDGER_IDLE_MAX = 16384,            /* records about participants that do not count */
    LEDGER_IDLE_CERTIFICATES_MAX = 256, /* certificates of one participant among them */
    LEDGER_NODE_KEYS_MAX = 256,         /* node keys one feed key may describe */
};

/* What two contradicting records are about. */
struct about {
    enum fc_record_type type;
    struct fc_hash participant;        /* zero for charters */
    struct fc_hash records[2];         /* ascending */
    uint16_t incarnation;              /* of heads */
    struct fc_hash certificates[2];    /* that the heads name */
    struct fc_certificate certificate; /* the first of two recoveries */
    struct fc_hash previous;           /* of charters: the one both follow */
};

struct fact { /* a record as it was read: shared between rolls, and as it is once it is in one */
    size_t refs;
    struct fc_hash id;    /* over all bytes: the record's hash leaves signatures out */
    struct fc_key signer; /* of a descriptor or checkpoint */
    struct about *about;  /* of evidence */
    struct fc_held held;  /* the last: its allocation ends with the member its type uses */
};

struct slot { /* a held record; never moves */
    struct fact *fact;
    size_t at;          /* in the list of all records */
    bool counts;        /* its charter is in the chain and every later one carries it; evidence or
                           a descriptor: the certificates it rests on do */
    bool doubled;       /* a recovery beside another one at the same (g, r) */
    bool conflicted;    /* a recovery at or above two that contradict each other */
    bool lined;         /* a certificate whose heads are the feed's, now or before */
    struct slot *carry; /* a charter's list; NULL: none, or not held */
    size_t chain_at;    /* a charter's place in the chain, from 1; 0: not in it */
};
struct slots {
    struct slot **list;
    size_t count, cap;
};

struct claim { /* a place for a node */
    struct fc_key key;
    struct party *party;
    struct slot *descriptor; /* NULL: from the certificate */
    bool first;              /* the certificate names it */
    bool raised;             /* stands in the registry */
};
struct claims {
    struct claim **list;
    size_t count, cap;
};

enum { /* lists of FC_GOVERNED_TABLE */
#define PARTY_ONE(...) +1
       PARTY_GOVERNED = FC_GOVERNED_TABLE(PARTY_ONE)
#undef PARTY_ONE
};
struct party {
    struct fc_hash id;
    struct slots certificates; /* ascending by g, r, hash */
    struct slots descriptors;  /* ascending by node key, signer */
    struct slots evidence;
    union {
        struct slots governed[PARTY_GOVERNED];
        struct { /* revocations; takedowns, ascending by key, commitment... */
#define PARTY_SLOTS(ID, number, name, ...) struct slots name##s;
            FC_GOVERNED_TABLE(PARTY_SLOTS)
#undef PARTY_SLOTS
        };
    };
    /* Decided from the above: */
    const struct fc_certificate *first; /* one with the keys that the id is the hash of; or NULL */
    struct slot *certificate, *revocation;
    bool recovery_frozen, unsettled;
    bool has_foreign_keys; /* see fc_ledger_has_foreign_keys */
    struct claims claims; /* ascending by key */
};

/* Which records are held and which charters pinned, as a sum over hashes of their bytes. It tells
 * rolls of one process apart; nothing that is signed or sent rests on it. */
struct set_sum {
    uint64_t words[4];
};

struct party_traits {
    struct fc_hash id;
    unsigned traits; /* enum fc_trait */
};
struct reachable {    /* the nodes with an endpoint */
    uint32_t *places; /* in the roll's `nodes`, ascending */
    size_t count, cap;
};
struct recent_updates { /* a ring; it is emptied by a change that may concern everyone */
    struct set_sum before[FC_LEDGER_UPDATES_KEPT];
    struct fc_ledger_update updates[FC_LEDGER_UPDATES_KEPT];
    size_t total; /* since it was emptied */
};

/* What the records held say, but for checkpoints, on which nothing rests. A roll follows from the
 * set of its records and pins; one that several ledgers hold never changes. */
struct roll {
    size_t refs;
    struct roll *next; /* in the pool's chain */
    bool pooled;       /* to be found there */
    struct set_sum set;
    bool digest_known;
    struct fc_hash digest;
    struct fc_hash federation;
    struct fc_verifier verifier;
    struct slots records;       /* all of them, in no order */
    struct fc_hash_table table; /* first four bytes of a record's hash -> index in `records` */
    size_t idle_count;
    struct slots charters, carries;
    struct slots disputes; /* evidence about charters */
    struct slots chain;    /* charters in force, version 1 first */
    bool disputed;
    bool waiting; /* a charter could follow, were its carry list held */
    struct fc_hash *pins;
    size_t pin_count;
    struct party **parties; /* ascending by id */
    size_t party_count, party_cap;
    size_t certified_count; /* parties that hold a certificate; they are what others see */
    size_t certified_cap;
    struct party **certified;
    struct claims nodes;  /* ascending by key, one for each */
    struct reachable reachable;
    struct claims rivals; /* claims to keys that are somebody else's */
    struct party_traits *traits; /* of the parties that have or had any, ascending by id */
    size_t trait_count, trait_cap;
    struct fc_hash_table key_holders; /* store/core/ledger/key_holders.c */
    struct recent_updates recent; /* how it came about; no decision rests on that */
};

struct fc_ledger {
    struct roll *roll;
    struct fc_ledger_pool *pool; /* NULL: not one of a pool's */
    bool still;                  /* others read it meanwhile: nothing is noted in the roll */
    struct fact **checkpoints;   /* ascending by hash */
    struct fact **by_operator; /* the same, ascending by participant; NULL if `still` */
    size_t checkpoint_count, checkpoint_cap, by_operator_cap;
    size_t *checkpoint_sharers;  /* how many ledgers have this `checkpoints`; NULL while that is */
    struct spare_roll *spare;    /* store/core/ledger/sharing.c; or NULL */
    struct fc_buf sorted_hashes; /* store/core/ledger/digest.c; empty until it is needed */
};

/* store/core/ledger/fact.c */
struct fc_hash fc_fact_id(struct fc_span record);
/* Reads a record into memory of its own. FC_E_ARG for a head or an application. */
enum fc_err fc_fact_make(const struct fc_record *record, struct fact **out);
void fc_fact_release(struct fact *fact); /* NULL is fine */
/* Whom a record is about. */
void fc_fact_name(const struct fact *fact, struct fc_ledger_change *change);
/* Takes the fact over, also when it fails: NULL then. */
struct slot *fc_slot_create(struct fact *fact);
void fc_slot_destroy(struct slot *slot); /* NULL is fine */

/* store/core/ledger/lookup_tables.c */
struct roll *fc_roll_create(const struct fc_hash *federation, struct fc_verifier verifier);
void fc_roll_release(struct roll *roll); /* NULL is fine */
enum fc_err fc_slots_add(struct slots *slots, struct slot *slot);
enum fc_err fc_slots_insert(struct slots *slots, size_t at, struct slot *slot);
/* Keeps the order. */
void fc_slots_remove(struct slots *slots, const struct slot *slot);
void fc_claims_finish(struct claims *claims);
struct slot *fc_ledger_slot(const struct roll *roll, const struct fc_hash *hash);
/* A record whose hash starts with these bytes (4 to 32 of them), or NULL. */
struct slot *fc_ledger_slot_by_prefix(const struct roll *roll, const uint8_t *prefix, size_t len);
/* A charter that is held, in the chain or not; NULL. */
struct slot *fc_ledger_held_charter(const struct roll *roll, const struct fc_hash *hash);
struct party *fc_ledger_party(const struct roll *roll, const struct fc_hash *id);
/* The same, made if it is not there. */
enum fc_err fc_roll_party(struct roll *roll, const struct fc_hash *id, struct party **out);
/* A slot among the records of the roll; `forget` destroys it. */
enum fc_err fc_roll_enter(struct roll *roll, struct slot *slot);
void fc_roll_forget(struct roll *roll, struct slot *slot);
/* Adds a hash to what tells rolls apart, or takes it away. */
void fc_roll_sum(struct roll *roll, const struct fc_hash *hash, bool takes_away);
/* FC_E_AGAIN for a record that would not count, once the roll holds too many such records. */
enum fc_err fc_roll_check_idle(const struct roll *roll, bool counts);
/* What governors signed, and what rests on it: counts, or not. */
void fc_ledger_count(struct roll *roll, struct slot *slot, bool counts);

/* store/core/ledger/signatures.c */
bool fc_ledger_verify(const struct roll *roll, const struct fc_record *record,
                      const struct fc_key *key);
/* Signatures by governors of a charter, verified; how many. */
uint32_t fc_ledger_signatures(const struct roll *roll, const struct fc_record *record,
                              const struct fc_charter *charter);
enum fc_err fc_ledger_charter_signed(const struct roll *roll, const struct fc_record *record,
                                     const struct fc_charter *charter);

/* store/core/ledger/node.c: below 0 if the signer of the checkpoint `a` is older than that of `b`,
 * which has the same operator; 0 if they are equally new. */
int fc_roll_compare_signers(const struct roll *roll, const struct fact *a, const struct fact *b);

/* store/core/ledger/pins.c */
bool fc_roll_is_pinned(const struct roll *roll, const struct fc_hash *charter);
/* Whether a pin chose a rival of this held charter, or of one before it. */
bool fc_roll_excludes(const struct roll *roll, const struct slot *charter);

/* store/core/ledger/carry_lists.c */
enum fc_err fc_ledger_add_carry(const struct roll *roll, const struct slot *slot);
/* Gives a charter its list, or a list to the charters that commit to it. */
void fc_ledger_match(struct roll *roll, struct slot *slot);
bool fc_ledger_counts(const struct roll *roll, const struct fc_hash *charter,
                      const struct fc_hash *record);
/* During a dispute, whether a pin can end a record that counts, and whether every pin would. A
 * carry list that is not held is taken to omit it. Both are false if there is no dispute. */
bool fc_ledger_pin_may_end(const struct roll *roll, const struct fc_hash *record);
bool fc_ledger_every_pin_ends(const struct roll *roll, const struct fc_hash *record);

/* store/core/ledger/roll.c */
/* What fc_ledger_add does, in two steps. The first changes nothing but the slot, which is not in a
 * roll yet; what it displaces is. */
enum fc_err fc_roll_check(const struct roll *roll, struct slot *slot, struct slot **displaced,
                          struct fc_ledger_change *change);
/* Takes the slot over. FC_E_NOMEM: the roll is of no more use. */
enum fc_err fc_roll_file(struct roll *roll, struct slot *slot, struct slot *displaced,
                         struct fc_ledger_change *change);
enum fc_err fc_roll_pin(struct roll *roll, const struct fc_hash *charter);

/* store/core/ledger/clone.c */
struct roll *fc_roll_clone(const struct roll *roll); /* NULL when out of memory */

/* store/core/ledger/sharing.c */
/* Call before the roll, or the list of checkpoints, is changed. FC_E_NOMEM changes nothing. */
enum fc_err fc_ledger_own_roll(struct fc_ledger *ledger);
enum fc_err fc_ledger_own_checkpoints(struct fc_ledger *ledger);
void fc_ledger_release_checkpoints(struct fc_ledger *ledger);
/* Call before fc_roll_file, with its arguments. After any other change, drop the spare roll. */
void fc_ledger_note_for_spare(struct fc_ledger *ledger, const struct slot *slot,
                              const struct slot *displaced);
void fc_ledger_drop_spare(struct fc_ledger *ledger);

/* store/core/ledger/digest.c: call after a record was filed. */
void fc_ledger_update_digest(struct fc_ledger *ledger, const struct fc_hash *added,
                             const struct fc_ledger_change *change);

/* store/core/ledger/recent.c: `before` is what the roll held until then. */
void fc_roll_note_update(struct roll *roll, const struct set_sum *before,
                         struct fc_ledger_update update);

/* Adds the keys of the party's certificates to `roll->key_holders`, under its short id. */
enum fc_err fc_party_list_keys(struct roll *roll, const struct party *party);
static inline uint32_t fc_party_short_id(const struct party *party)
{
    return fc_get_be32(party->id.b) >> 1; /* the table cannot hold UINT32_MAX */
}

/* store/core/ledger/traits.c */
enum fc_err fc_party_update_traits(struct roll *roll, const struct party *party);

/* store/core/ledger/reachable.c: `place` is that of a node in the roll's `nodes`. */
void fc_reachable_node_inserted(struct reachable *reachable, size_t place);
void fc_reachable_node_removed(struct reachable *reachable, size_t place);
enum fc_err fc_reachable_set(struct reachable *reachable, size_t place, bool has_endpoint);

/* store/core/ledger/pool.c */
enum fc_err fc_ledger_pool_add(struct fc_ledger *ledger, const struct fc_record *record,
                               struct fc_ledger_change *change);
enum fc_err fc_ledger_pool_pin(struct fc_ledger *ledger, const struct fc_hash *charter);
/* The one fact of a record, with a reference for the caller. */
enum fc_err fc_ledger_pool_fact(struct fc_ledger_pool *pool, const struct fc_record *record,
                                struct fact **out);
/* Gives up a reference of a ledger's. */
void fc_ledger_pool_leave(struct fc_ledger_pool *pool, struct roll *roll);

/* store/core/ledger/charter.c */
enum fc_err fc_ledger_add_charter(const struct roll *roll, const struct slot *slot,
                                  struct fc_ledger_change *change);
/* Two held charters that follow the same one. */
bool fc_ledger_rivals(const struct roll *roll, const struct fc_hash *a, const struct fc_hash *b);
/* The chain from version 1 on, as the held charters, disputes and pins have it. */
enum fc_err fc_ledger_rechain(struct roll *roll);

/* store/core/ledger/party.c */
/* Decides anew what stands for a party, and which of its nodes are members. */
enum fc_err fc_party_decide(struct roll *roll, struct party *party);
enum fc_err fc_ledger_add_certificate(const struct roll *roll, const struct slot *slot,
                                      struct slot **displaced);
/* A recovery has been filed: marks it and the other one at its place, which is returned; NULL. */
struct slot *fc_party_double(struct party *party, struct slot *recovery);
enum fc_err fc_ledger_add_governed(const struct roll *roll, const struct slot *slot,
                                   const struct fc_hash *charter);
/* Equal in all that a recovery may not change, and of one base. */
bool fc_certificate_same_line(const struct fc_certificate *a, const struct fc_certificate *b);
/* Under both the same heads are valid. */
bool fc_certificate_same_heads(const struct fc_certificate *a, const struct fc_certificate *b);
/* Whether the participant's id is the hash of these keys. */
bool fc_certificate_has_first_keys(const struct fc_certificate *certificate);
/* Whether it is a recovery with the party's first recovery key. `party` may be NULL. */
bool fc_party_is_owners_recovery(const struct party *party,
                                 const struct fc_certificate *certificate);
/* Where a certificate stands in its party's list, or would. */
size_t fc_party_certificate_place(const struct party *party, const struct slot *slot);
/* Whether the feed goes on, or went, under the same incarnation, key and floor. */
bool fc_party_lined(const struct party *party, const struct fc_certificate *certificate);
/* The certificate a recovery certificate extends; NULL. */
struct slot *fc_party_base(const struct party *party, const struct fc_certificate *recovery);
bool fc_party_contested(const struct party *party, uint16_t incarnation);
/* Whether a certificate that the recovery extends counts. */
bool fc_party_base_counts(const struct party *party, const struct fc_certificate *recovery);
/* Whether evidence about the participant rests on certificates that count. */
bool fc_party_evidence_counts(const struct roll *roll, const struct party *party,
                              const struct about *about);

/* Whether one of FC_GOVERNED_TABLE counts. */
void fc_governed_count(struct roll *roll, struct slot *slot);

/* store/core/ledger/imposed.c */
bool fc_party_has_foreign_keys(const struct party *party);

/* store/core/ledger/takedown.c */
/* Where a takedown stands in its party's list, or would. */
size_t fc_party_takedown_place(const struct party *party, const struct slot *slot);
/* The takedowns of one key, which are adjacent in that list. `party` may be NULL. */
struct slot *const *fc_party_takedowns_of(const struct party *party, const struct fc_hash *key_hash,
                                          size_t *count);

/* store/core/ledger/cut_off.c */
struct cut_off {
    uint16_t incarnation; /* of its signer; 0: the party has none in effect */
    uint64_t time_ms;
};
/* A cut-off that names another signer. Holding it would keep out the original, which has its hash.
 */
bool fc_cut_off_is_copy(const struct fact *fact);
struct cut_off fc_party_cut_off(const struct party *party);
/* Whether the cut-off ends what this key signed at this time. */
bool fc_party_is_void(const struct party *party, struct cut_off cut_off,
                      const struct fc_key *signer, uint64_t time_ms);

/* store/core/ledger/node.c */
/* Checks, and finds what the new one displaces. */
enum fc_err fc_ledger_add_descriptor(const struct roll *roll, struct slot *slot,
                                     struct slot **displaced);
/* Whether a checkpoint may be held. */
enum fc_err fc_roll_check_checkpoint(const struct roll *roll, struct fact *fact);
bool fc_roll_is_node_of(const struct roll *roll, const struct fc_hash *participant,
                        const struct fc_key *key);
/* Where a descriptor stands in its party's list, or would. */
size_t fc_party_descriptor_place(const struct party *party, const struct slot *slot);
/* Which of a party's nodes are members, now that its certificate is decided. */
enum fc_err fc_party_claim(struct roll *roll, struct party *party);
/* Whether another participant claims one of its nodes too. `party` may be NULL. */
bool fc_party_has_rival_claim(const struct roll *roll, const struct party *party);

/* store/core/ledger/evidence.c */
enum fc_err fc_ledger_add_evidence(const struct roll *roll, struct slot *slot,
                                   struct slot **displaced);
enum fc_err fc_roll_evidence(const struct roll *roll, struct fc_span first, struct fc_span second,
                             struct fc_buf *out);

#endif
