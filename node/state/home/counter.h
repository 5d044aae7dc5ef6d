/* "Never sign twice": what a feed key signed last, kept beside the key and synced to the disk
 * before a signature leaves. Never copied into a backup; a key without its counter cannot sign.
 *
 * Two files, KEY.count0 and KEY.count1, are written in turn, whole, with a serial number and a
 * hash: a write that was cut off leaves the other one. Each holds the last delta in full, so that
 * a crash between signing and committing loses nothing: what was signed is submitted again.
 * Erasure drops the delta once the store has it, and keeps the version and the head. */
#ifndef FC_NODE_STATE_HOME_COUNTER_H
#define FC_NODE_STATE_HOME_COUNTER_H

#include "store/core/record/delta.h"

struct fc_counter; /* open and locked against every other process */

struct fc_counter_state {
    uint64_t serial;            /* 0: nothing was ever signed */
    struct fc_hash participant; /* zero while nothing was signed */
    fc_version version;
    struct fc_hash head_hash;
    struct fc_span head_record, ops; /* the last delta; valid until the next advance */
    const struct fc_content *contents;
    uint32_t content_count;
};

/* A zero counter for a new key. FC_E_KNOWN when one is there. */
enum fc_err fc_counter_create(const char *key_path, const struct fc_key *key);
/* Locks the key's directory against other processes that create, rename or erase a counter. Close
 * the descriptor to release it. Returns -1 and sets errno on failure. */
int fc_counter_lock_directory(const char *key_path);
/* A zero counter in place of a missing or damaged counter. The store must hold a head that the key has
 * signed, or the key would sign its first version again. */
enum fc_err fc_counter_replace(const char *key_path, const struct fc_key *key);
/* Makes sure that the state is on the disk, so its signed record may leave. FC_E_COUNTER: none, or
 * of another key, or neither file is whole. FC_E_LOCKED, FC_E_FULL, FC_E_IO, FC_E_NOMEM. */
enum fc_err fc_counter_open(const char *key_path, const struct fc_key *key,
                            struct fc_counter **counter);
/* The same for who knows the feed's head to be `stored`, or NULL. Where that is what was signed
 * last, its delta is not read, which may have megabytes: the state is without. */
enum fc_err fc_counter_open_after(const char *key_path, const struct fc_key *key,
                                  const struct fc_hash *stored,
                                  struct fc_counter **counter);
/* Like fc_counter_open, but writes nothing: for reports, never for signing or sending. */
enum fc_err fc_counter_open_to_read(const char *key_path, const struct fc_key *key,
                                    struct fc_counter **counter);
/* What the counter claims to have signed last, without the delta. Takes no lock and verifies no
 * checksum: for reports, never for signing. False if the counter is missing or unreadable. */
bool fc_counter_peek(const char *key_path, const struct fc_key *key, struct fc_counter_state *out);
/* The public key that the counter belongs to, read in the same way. The key file may be gone. */
bool fc_counter_peek_key(const char *key_path, struct fc_key *out);
/* Renames a key file and its counter, as far as they exist. Waits for a process that is signing,
 * which would otherwise write under the old name. FC_E_LOCKED, FC_E_IO, FC_E_NOMEM. */
enum fc_err fc_counter_rename_key(const char *from, const char *to);
void fc_counter_close(struct fc_counter *counter); /* NULL is fine */
const struct fc_counter_state *fc_counter_state(const struct fc_counter *counter);

/* Checks, writes and syncs. On FC_OK the signed record may leave. FC_E_COUNTER, FC_E_FORMAT (the
 * record is no head by this key), FC_E_FULL, FC_E_IO, FC_E_NOMEM: it must not, but after the last
 * three the next open may find it signed. */
enum fc_err fc_counter_advance(struct fc_counter *counter, struct fc_span head_record,
                               struct fc_span ops, const struct fc_content *contents,
                               uint32_t count);

/* The next advance must be a skip (feed_skip.h), and need not follow the last signed head. */
void fc_counter_allow_skip(struct fc_counter *counter);

/* Erases every delta but the last from the files. Not after fc_counter_open_after (FC_E_ARG).
 * FC_E_IO. */
enum fc_err fc_counter_erase_earlier(struct fc_counter *counter);
/* The hash of the head that the last one follows; zero if there is none, or it was not read. */
struct fc_hash fc_counter_previous_head(const struct fc_counter_state *state);
/* Whether the last delta was erased, so that it cannot be submitted again from here. */
bool fc_counter_is_erased(const struct fc_counter_state *state);

/* These two need no key file, and a signer waits for them instead of failing. Errors of
 * fc_counter_open. The first reads the state without its head record and delta. */
enum fc_err fc_counter_read_last(const char *key_path, struct fc_counter_state *last);
struct fc_counter_erasure {
    bool changed;
    bool has_contents; /* the last delta is still there, with documents */
};
/* Erases the earlier deltas, and also the last one if its head is `stored` (may be NULL): a head
 * that is durable in the store or can never be applied. A crash at any point keeps the version. */
enum fc_err fc_counter_erase(const char *key_path, const struct fc_hash *stored,
                             struct fc_counter_erasure *result);

/* The bytes of one file, checked whole; spans point into them. `*contents` are the state's, from
 * the heap: free them, also after a failure. FC_E_FORMAT, FC_E_NOMEM. */
enum fc_err fc_counter_parse(struct fc_span bytes, const struct fc_key *key,
                             struct fc_counter_state *state,
                             struct fc_content **contents);

#endif
