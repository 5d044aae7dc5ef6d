#include "store/derived/offers/trust.h"

#include <stdlib.h>

#include "store/derived/offers/evidence.h"
#include "store/derived/offers/kept_lists.h"

static const struct fc_hash no_preferred_feed;

enum fc_err fc_trust_check(const struct fc_offer_run *run,
                           const struct fc_signed_credential *credential, struct fc_trust *out)
{
    const struct fc_issuer *issuer = fc_issuers_find(&run->issuers, credential->issuer);
    *out = (struct fc_trust){.problem = FC_PROBLEM_ISSUER_UNKNOWN};
    /* An issuer that is a participant keeps a register, and has no keys to sign credentials
     * with. */
    if (!issuer || issuer->is_participant)
        return FC_OK;
    uint64_t from_ms = 0, until_ms = 0;
    enum fc_err err = FC_E_SIGNATURE;
    /* A credential that is not plain may have been reworded without breaking its signature
     * (label.h), so it counts as badly signed. */
    if (fc_credential_is_plain(credential))
        err = run->checks->verify(credential->bytes, issuer, &from_ms, &until_ms);
    if (err == FC_OK)
        *out = (struct fc_trust){FC_PROBLEM_NONE, from_ms, until_ms};
    else
        out->problem = FC_PROBLEM_SIGNATURE;
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* -- status lists ------------------------------------------------------------------------------ */

/* Accumulates the newest versions of one status list. */
struct versions {
    struct fc_offer_run *run;
    struct fc_arena arena;
    bool has_version;
    uint64_t from_ms, until_ms;
    /* `bits` is scratch space for the version that is being added. */
    struct fc_buf bits, revoked, suspended;
};

/* ORs `bits` into `all`, which grows if it is shorter. */
static void merge_bits(struct fc_buf *all, struct fc_span bits)
{
    const size_t common = all->len < bits.len ? all->len : bits.len;
    for (size_t i = 0; i < common; i++)
        all->data[i] |= bits.data[i];
    fc_buf_append(all, bits.data + common, bits.len - common);
}

/* Finds the status list with this digest in a document, and checks its signature. `list` may be
 * used only if `trust->problem` is FC_PROBLEM_NONE afterwards. */
static enum fc_err find_trusted_list(struct fc_offer_run *run, struct fc_span document,
                                     const struct fc_hash *digest, struct fc_arena *arena,
                                     struct fc_list_credential *list, struct fc_trust *trust)
{
    struct fc_signed_credentials all;
    enum fc_err err = fc_signed_credentials_read(document, arena, &all);
    trust->problem = FC_PROBLEM_SIGNATURE;
    for (uint32_t i = 0; i < all.count && err == FC_OK && trust->problem != FC_PROBLEM_NONE; i++)
        if (fc_hash_eq(&all.items[i].digest, digest) &&
            fc_list_credential_read(&all.items[i], list))
            err = fc_trust_check(run, &all.items[i], trust);
    return err;
}

/* Adds a version if it is trusted. A newer one replaces those so far, one of the same date is
 * merged with them, and an older one is ignored. */
static enum fc_err add_version(struct versions *versions, struct fc_span document,
                               const struct fc_hash *digest)
{
    struct fc_list_credential list = {};
    struct fc_trust trust;
    enum fc_err err =
        find_trusted_list(versions->run, document, digest, &versions->arena, &list, &trust);
    if (err != FC_OK || trust.problem != FC_PROBLEM_NONE ||
        (versions->has_version && trust.from_ms < versions->from_ms))
        return err;

    fc_buf_clear(&versions->bits);
    err = versions->run->checks->decode_list(list.encoded, &versions->bits);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_OK;

    if (!versions->has_version || trust.from_ms > versions->from_ms) {
        versions->revoked.len = versions->suspended.len = 0;
        versions->until_ms = 0;
    }
    /* Of several versions with the same date, the earliest expiry counts. 0 means none. */
    if (trust.until_ms > 0 && (versions->until_ms == 0 || trust.until_ms < versions->until_ms))
        versions->until_ms = trust.until_ms;
    versions->has_version = true;
    versions->from_ms = trust.from_ms;
    if (list.revocation)
        merge_bits(&versions->revoked, fc_buf_span(&versions->bits));
    if (list.suspension)
        merge_bits(&versions->suspended, fc_buf_span(&versions->bits));
    return FC_OK;
}

static int compare_newest_first(const void *a, const void *b)
{
    const struct fc_evidence_row *left = a, *right = b;
    return (left->from_ms < right->from_ms) - (left->from_ms > right->from_ms);
}

/* Adds the newest versions that entries in feeds contain. */
static enum fc_err add_carried(struct versions *versions, struct fc_offer_name name)
{
    struct fc_buf found = {};
    enum fc_err err = fc_evidence_find(versions->run, name, &no_preferred_feed, SIZE_MAX, &found);
    struct fc_evidence_row *rows = (struct fc_evidence_row *)(void *)found.data;
    const size_t count = found.len / sizeof *rows;
    if (count > 0)
        qsort(rows, count, sizeof *rows, compare_newest_first);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_stored_entry stored;
        if (versions->has_version && rows[i].from_ms < versions->from_ms)
            break;
        fc_arena_clear(&versions->arena);
        err = fc_layer_read(rows[i].layer, rows[i].doc, SIZE_MAX, &versions->arena, &stored);
        if (err == FC_OK)
            err = add_version(versions, stored.content, &rows[i].digest);
    }
    fc_buf_finish(&found);
    return err;
}

/* Adds the replica's own copies (kept_lists.h). */
static enum fc_err add_kept(struct versions *versions, struct fc_offer_name name)
{
    struct fc_buf found = {};
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < versions->run->layer_count && err == FC_OK; i++)
        err = fc_kept_lists_find(versions->run->layers[i].read.txn, &name, &found);
    const struct fc_kept_list *lists = (const struct fc_kept_list *)(void *)found.data;
    for (size_t i = 0; i < found.len / sizeof *lists && err == FC_OK; i++) {
        fc_arena_clear(&versions->arena);
        if (!versions->has_version || lists[i].from_ms >= versions->from_ms)
            err = add_version(versions, lists[i].credential, &lists[i].digest);
    }
    fc_buf_finish(&found);
    return err;
}

static enum fc_err copy_bits_to_run(struct fc_offer_run *run, const struct fc_buf *bits,
                                    struct fc_span *out)
{
    if (bits->len > 0)
        *out = fc_span(fc_arena_copy(&run->arena, fc_buf_span(bits)), bits->len);
    return bits->failed || (bits->len > 0 && !out->data) ? FC_E_NOMEM : FC_OK;
}

enum fc_err fc_trust_find_newest_list(struct fc_offer_run *run, struct fc_offer_name name,
                                      struct fc_newest_list *out)
{
    const uint64_t parts[] = {name.scope, name.id};
    const struct fc_span key = fc_span(parts, sizeof parts);
    const struct fc_newest_list *cached = fc_hash_map_get(&run->lists, key);
    if (cached) {
        *out = *cached;
        return FC_OK;
    }

    struct versions versions = {.run = run};
    enum fc_err err = add_carried(&versions, name);
    if (err == FC_OK)
        err = add_kept(&versions, name);
    *out = (struct fc_newest_list){.from_ms = versions.from_ms, .until_ms = versions.until_ms};
    if (err == FC_OK)
        err = copy_bits_to_run(run, &versions.revoked, &out->revoked);
    if (err == FC_OK)
        err = copy_bits_to_run(run, &versions.suspended, &out->suspended);
    if (err == FC_OK)
        err = fc_hash_map_add(&run->lists, key, out, sizeof *out);

    fc_buf_finish(&versions.bits);
    fc_buf_finish(&versions.revoked);
    fc_buf_finish(&versions.suspended);
    fc_arena_finish(&versions.arena);
    return err;
}

/* Sets `*is_carried` if a feed carries this version of the list, or a later one. */
static enum fc_err check_carried(struct fc_offer_run *run, const struct fc_kept_list *kept,
                                 bool *is_carried)
{
    struct fc_buf found = {};
    const enum fc_err err = fc_evidence_find(run, kept->name, &no_preferred_feed, SIZE_MAX, &found);
    const struct fc_evidence_row *rows = (const struct fc_evidence_row *)(void *)found.data;
    *is_carried = false;
    for (size_t i = 0; i < found.len / sizeof *rows; i++)
        *is_carried |=
            rows[i].from_ms > kept->from_ms || fc_hash_eq(&rows[i].digest, &kept->digest);
    fc_buf_finish(&found);
    return err;
}

static enum fc_err append_if_uncarried(struct fc_offer_run *run, const struct fc_kept_list *kept,
                                       struct fc_buf *out)
{
    struct fc_arena arena = {};
    struct fc_list_credential list;
    struct fc_trust trust;
    bool is_carried;
    enum fc_err err = check_carried(run, kept, &is_carried);
    if (err != FC_OK || is_carried)
        return err;
    err = find_trusted_list(run, kept->credential, &kept->digest, &arena, &list, &trust);
    if (err == FC_OK && trust.problem == FC_PROBLEM_NONE)
        fc_buf_append(out, kept->credential.data, kept->credential.len);
    fc_arena_finish(&arena);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

enum fc_err fc_trust_find_uncarried_list(struct fc_offer_run *run, struct fc_buf *out)
{
    struct fc_buf found = {};
    enum fc_err err = fc_kept_lists_find(run->layers[0].read.txn, nullptr, &found);
    const struct fc_kept_list *lists = (const struct fc_kept_list *)(void *)found.data;
    for (size_t i = 0; i < found.len / sizeof *lists && err == FC_OK && out->len == 0; i++)
        err = append_if_uncarried(run, &lists[i], out);
    fc_buf_finish(&found);
    return err;
}
