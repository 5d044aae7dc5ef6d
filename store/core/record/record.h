/* Records: everything that is signed and gossiped.
 *
 * On the wire and at rest a record is the canonical array
 *     [type, body, [[signer, signature], ...]]
 * `body` is binary that holds a canonical array beginning [format, federation, ...]; a record's
 * hash is BLAKE2b-256 of the body's exact bytes, with a personal string by type ("fedcat.head.1"),
 * and each signature is Ed25519 over those 32 bytes. Signers ascend strictly, so the hash names the
 * statement and not who happened to sign it. protocol.md has every field; tests/vectors
 * freezes the bytes. */
#ifndef FC_STORE_CORE_RECORD_RECORD_H
#define FC_STORE_CORE_RECORD_RECORD_H

#include "store/util/crypto.h"
#include "store/util/limits.h"
#include "store/util/text.h"

/* X(ID, number, name, personal string of its hash, most signatures, most bytes, whose signatures).
 * A row gives a type its FC_RECORD_ID, what protocol.md and openapi.json list, and the
 * functions fc_NAME_parse and fc_NAME_body over a struct fc_NAME; its fields are fc_NAME_layout,
 * see store/core/record/body.h.
 *
 * What `admit` governors sign about a participant, under a charter. The ledger holds all of these
 * and knows which count; their structs begin as struct fc_governed does, and each has a file. */
#define FC_GOVERNED_TABLE(X)                                                                       \
    X(REVOCATION, 4, revocation, "fedcat.revoke.1", FC_SIGNATURES_MAX, FC_RECORD_BYTES_MAX,        \
      "by governors, at most 128")                                                                 \
    X(TAKEDOWN, 5, takedown, "fedcat.takedn.1", FC_SIGNATURES_MAX, FC_RECORD_BYTES_MAX,            \
      "by governors, at most 128")

/* All: carry is the list a charter's `carried` root commits to, evidence holds two signed records,
 * an application asks for a certificate and travels by file, never gossiped. */
#define FC_RECORD_TABLE(X)                                                                         \
    X(CHARTER, 1, charter, "fedcat.charter.1", FC_SIGNATURES_MAX, FC_RECORD_BYTES_MAX,             \
      "by governors, at most 128")                                                                 \
    X(CARRY, 2, carry, "fedcat.carry.1", 0, FC_CARRY_BYTES_MAX, "none")                            \
    X(CERTIFICATE, 3, certificate, "fedcat.cert.1", FC_SIGNATURES_MAX, FC_RECORD_BYTES_MAX,        \
      "by governors or the recovery key; at most 128")                                             \
    FC_GOVERNED_TABLE(X)                                                                           \
    X(DESCRIPTOR, 6, descriptor, "fedcat.descr.1", 1, FC_RECORD_BYTES_MAX,                         \
      "at most one, by the operator's feed key")                                                   \
    X(EVIDENCE, 7, evidence, "fedcat.evid.1", 0, FC_EVIDENCE_BYTES_MAX, "none")                    \
    X(CHECKPOINT, 8, checkpoint, "fedcat.check.1", 1, FC_RECORD_BYTES_MAX,                         \
      "at most one, by the operator's feed key")                                                   \
    X(HEAD, 9, head, "fedcat.head.1", 1, FC_RECORD_BYTES_MAX, "at most one, by the feed key")      \
    X(APPLICATION, 10, application, "fedcat.apply.1", 2, FC_RECORD_BYTES_MAX,                      \
      "at most two, by the feed key and the recovery key")

enum fc_record_type {
#define FC_RECORD_ENUM(ID, number, ...) FC_RECORD_##ID = number,
    FC_RECORD_TABLE(FC_RECORD_ENUM)
#undef FC_RECORD_ENUM
};
enum { /* how many there are, numbered from 1 */
#define FC_RECORD_ONE(...) +1
       FC_RECORD_TYPES = FC_RECORD_TABLE(FC_RECORD_ONE)
#undef FC_RECORD_ONE
};
/* In a switch: FC_GOVERNED_TABLE(FC_GOVERNED_CASE). */
#define FC_GOVERNED_CASE(ID, ...) case FC_RECORD_##ID:
/* "charter", "certificate"...; NULL for a number that is none. */
const char *fc_record_type_name(enum fc_record_type type);
/* Signed by `admit` governors: a certificate, or one of FC_GOVERNED_TABLE. It counts as long as
 * charters carry it over. */
bool fc_record_is_governed(enum fc_record_type type);

struct fc_signature {
    struct fc_key signer;
    struct fc_sig sig;
};

/* A parsed envelope; spans point into the bytes it was read from. */
struct fc_record {
    enum fc_record_type type;
    struct fc_span bytes; /* the whole record */
    struct fc_span body;
    struct fc_hash hash;
    struct fc_hash federation; /* zero in a charter of version 1 */
    uint32_t signature_count;
    struct fc_span signatures; /* signature_count encoded pairs; read with fc_record_signature */
};
/* Reads the envelope and checks canonical form, bounds and the order of signers; the body's fields
 * are checked by the parsers below. A carry list and evidence bear no signature, a head, descriptor
 * or checkpoint at most one, an application at most two. FC_E_FORMAT, FC_E_BOUND. */
enum fc_err fc_record_parse(struct fc_span bytes, struct fc_record *record);
/* Reads the body by the rules of its type and drops what it read. FC_E_FORMAT, FC_E_BOUND. */
enum fc_err fc_record_check_body(const struct fc_record *record);
void fc_record_signature(const struct fc_record *record, uint32_t index, struct fc_signature *out);
/* True when `key` is among the signers and its signature verifies. */
bool fc_record_signed_by(const struct fc_record *record, const struct fc_key *key);

/* Writes a record around a body; signatures are sorted, repeats refused (FC_E_ARG). FC_E_ARG for a
 * body that is no canonical array, FC_E_BOUND for more signatures or bytes than the type may have,
 * FC_E_NOMEM. Appends. */
enum fc_err fc_record_write(enum fc_record_type type, struct fc_span body,
                            const struct fc_signature *signatures, uint32_t count,
                            struct fc_buf *out);
/* Writes `record` with one more signature, by `secret`; one already there by that key is replaced.
 * How m governors sign one file after the other. Appends. */
enum fc_err fc_record_cosign(const struct fc_record *record,
                             const struct fc_sign_key *secret, struct fc_buf *out);
/* The same with a signature that was made elsewhere. It is not verified. */
enum fc_err fc_record_add_signature(const struct fc_record *record,
                                    const struct fc_signature *signature,
                                    struct fc_buf *out);
struct fc_hash fc_record_hash(enum fc_record_type type, struct fc_span body);

/* Versions of a feed: incarnation in the upper 16 bits, seq in the lower 48. */
typedef uint64_t fc_version;
static inline fc_version fc_version_make(uint16_t incarnation, uint64_t seq)
{
    return (fc_version)incarnation << 48 | (seq & 0xffffffffffffu);
}
static inline uint16_t fc_version_incarnation(fc_version version)
{
    return (uint16_t)(version >> 48);
}
static inline uint64_t fc_version_seq(fc_version version)
{
    return version & 0xffffffffffffu;
}
#define FC_SEQ_MAX 0xffffffffffffu
/* Of a head: incarnations and seqs begin with 1. */
static inline bool fc_version_valid(fc_version version)
{
    return fc_version_incarnation(version) > 0 && fc_version_seq(version) > 0;
}

struct fc_governor {
    struct fc_span name;
    struct fc_span country; /* ISO 3166-1 alpha-2 */
    struct fc_key key;
};

struct fc_charter {
    struct fc_hash federation; /* zero in version 1, whose record hash IS the federation id */
    uint64_t version;          /* 1, 2, ... */
    struct fc_span name;
    uint32_t governor_count;
    struct fc_governor governors[FC_GOVERNORS_MAX]; /* keys ascend strictly */
    uint32_t quorum;       /* signatures for the next charter: more than half, at most all */
    uint32_t admit;        /* signatures for certificates, revocations, takedowns: 1..count */
    uint32_t format;       /* FC_FORMAT */
    uint64_t heartbeat_ms; /* default for certificates */
    uint64_t quota_entries, quota_bytes;
    uint32_t quota_ops, quota_nodes;
    struct fc_hash previous; /* zero in version 1 */
    uint32_t carried_count;
    struct fc_hash carried; /* fc_merkle_root of the carry list; zero when empty */
};

struct fc_carry {
    struct fc_hash federation;
    uint64_t version; /* of the charter that commits to this list */
    uint32_t count;
    struct fc_span hashes; /* count x 32 bytes, ascending strictly */
};

struct fc_descriptor {
    struct fc_hash federation;
    struct fc_hash participant;                 /* operator */
    struct fc_key node_key;                     /* Curve25519 */
    uint32_t endpoint_count;                    /* 0: the node only dials out */
    struct fc_span endpoints[FC_ENDPOINTS_MAX]; /* "tcp://host:port" */
    struct fc_span region;
    uint64_t seq; /* the higher stands, of equals the lower hash */
    uint64_t time_ms;
    bool retired; /* gives the place up */
};

struct fc_certificate {
    struct fc_hash federation;
    struct fc_hash participant; /* fc_participant_id of the first feed and recovery keys */
    uint64_t g, r;              /* ordered by (g, r); the first is (1, 0) */
    struct fc_hash charter;     /* hash of the charter it was issued under */
    struct fc_span name;        /* legal name */
    struct fc_span country;
    struct fc_span url; /* DID or URL */
    struct fc_key feed_key;
    struct fc_key recovery_key;
    uint16_t incarnation; /* from 1 */
    uint64_t floor;       /* the incarnation's first head has seq floor + 1 and no previous head */
    uint64_t quota_entries, quota_bytes;
    uint32_t quota_ops, quota_nodes;
    uint64_t heartbeat_ms;
    struct fc_key node_key; /* first node, or zero */
    uint32_t endpoint_count;
    struct fc_span endpoints[FC_ENDPOINTS_MAX];
    uint64_t not_before_ms, not_after_ms; /* flags entries by the reader's clock, nothing else */
};

/* Every number in a record but a version: JSON carries it exactly, and sums do not overflow. */
#define FC_NUMBER_MAX 0x1fffffffffffffu

struct fc_governed { /* what those of FC_GOVERNED_TABLE begin with */
    struct fc_hash federation;
    struct fc_hash charter;
    struct fc_hash participant;
};

enum fc_revocation_mode { FC_REVOKE_FREEZE = 1, FC_REVOKE_REMOVE = 2 };

struct fc_revocation {
    struct fc_hash federation;
    struct fc_hash charter;
    struct fc_hash participant;
    uint64_t g; /* covers certificates up to this g, with every r */
    fc_version last_valid;
    struct fc_hash last_head; /* zero when unknown */
    enum fc_revocation_mode mode;
    struct fc_span reason;
};

struct fc_takedown {
    struct fc_hash federation;
    struct fc_hash charter;
    struct fc_hash participant;
    struct fc_hash key; /* H(key) */
    struct fc_hash commitment;
    struct fc_span reason;
};

struct fc_evidence { /* two whole records that one key should not both have signed */
    struct fc_hash federation;
    struct fc_span first; /* the one with the lower hash */
    struct fc_span second;
};

struct fc_checkpoint {
    struct fc_hash federation;
    struct fc_hash participant; /* operator */
    struct fc_key node_key;
    struct fc_hash charter;
    struct fc_hash digest; /* fc_replica_digest over all heads */
    uint64_t feeds, entries;
    uint64_t time_ms;
};

struct fc_head {
    struct fc_hash federation;
    struct fc_hash certificate;
    struct fc_hash participant;
    fc_version version;
    uint64_t time_ms;
    struct fc_hash previous; /* zero for an incarnation's first head */
    struct fc_hash ops;      /* hash of the ops' encoding; of an empty one for a heartbeat */
    struct fc_hash root;
    uint64_t entries, bytes; /* live entries, and the sum of their sizes */
};

struct fc_application {
    struct fc_certificate wanted; /* g 0, r 0, charter zero; signed by feed and recovery key */
};

/* Members for a union that has room for any of them. */
#define FC_RECORD_MEMBER(ID, number, name, ...) struct fc_##name name;
#define FC_RECORD_MEMBERS                                                                          \
    struct fc_governed governed;                                                                   \
    FC_RECORD_TABLE(FC_RECORD_MEMBER)
union fc_record_any {
    FC_RECORD_MEMBERS
};

/* fc_NAME_parse reads a body whose record has the type; FC_E_FORMAT, FC_E_BOUND. Rules a reader can
 * check alone (quorum over half, first keys, version 1 without previous, incarnation >= 1) are
 * checked. fc_NAME_body writes one; appends. FC_E_ARG when the reader would refuse it, FC_E_NOMEM.
 */
#define FC_RECORD_FUNCTIONS(ID, number, name, ...)                                                 \
    enum fc_err fc_##name##_parse(const struct fc_record *record,                      \
                                  struct fc_##name *out);                              \
    enum fc_err fc_##name##_body(const struct fc_##name *in, struct fc_buf *out);
FC_RECORD_TABLE(FC_RECORD_FUNCTIONS)
#undef FC_RECORD_FUNCTIONS
/* The same of any type: `out` is its struct, or a union that has it. */
enum fc_err fc_record_read_body(const struct fc_record *record, void *out);

/* Body, signed by one key, as a record: the common case. Appends. */
enum fc_err fc_record_sign(enum fc_record_type type, struct fc_span body,
                           const struct fc_sign_key *secret, struct fc_buf *out);

/* The id a participant keeps for life: hash of its first feed key and recovery key. */
struct fc_hash fc_participant_id(const struct fc_key *feed_key, const struct fc_key *recovery_key);
/* H(key): where an entry stands in the state tree. */
struct fc_hash fc_key_hash(struct fc_span key);
/* H(salt || content). */
struct fc_hash fc_commitment(const uint8_t salt[FC_SALT_BYTES], struct fc_span content);

#endif
