/* Besides offers, a view stores bookkeeping rows, called notes. Each encrypted ("outer") entry has
 * a note called its link, which records the result of the last attempt to decrypt the entry. An
 * update loads the old link, determines the new one, and stores it if it differs.
 *
 * A decrypted offer is shown under its real key. A provider may put the same real key into several
 * encrypted entries, so each of them gets a second note, its claim to that key. Only the entry with
 * the first claim, the one with the highest version, is shown. When that entry goes, the key is
 * "vacated", and the entry with the next claim takes its place. */
#include "node/state/restricted/decrypt.h"

#include <string.h>

#include "node/formats/restricted/group.h"
#include "node/formats/restricted/offer.h"
#include "node/state/restricted/opened_links.h"
#include "store/derived/views/derived.h"
#include "store/derived/views/source.h"

enum { DAMAGED_TO_LOG = 10 }; /* per view; status counts them all */

enum fc_err fc_opened_totals_get(struct fc_replica *view, struct fc_opened_totals *out)
{
    const struct fc_note_key key = fc_note_key(FC_OPENED_TOTALS, nullptr, nullptr);
    struct fc_buf row = {};
    struct fc_unpack in;
    enum fc_err err = fc_note_get(view, &key, &row);
    fc_unpack_init(&in, fc_buf_span(&row));
    fc_unpack_array(&in, 2, 2);
    out->damaged = fc_unpack_uint(&in, UINT64_MAX);
    out->waiting = fc_unpack_uint(&in, UINT64_MAX);
    if (err == FC_OK && fc_unpack_end(&in) != FC_OK)
        err = FC_E_CORRUPT;
    fc_buf_finish(&row);
    return err;
}

enum fc_err fc_opened_totals_put(struct fc_replica *view, const struct fc_opened_totals *totals)
{
    const struct fc_note_key key = fc_note_key(FC_OPENED_TOTALS, nullptr, nullptr);
    struct fc_buf row = {};
    fc_pack_array(&row, 2);
    fc_pack_uint(&row, totals->damaged);
    fc_pack_uint(&row, totals->waiting);
    enum fc_err err = fc_note_put(view, &key, &row);
    fc_buf_finish(&row);
    return err;
}

static void wipe_keys(struct fc_decryptor *decryptor)
{
    if (decryptor->keys.data)
        fc_wipe(decryptor->keys.data, decryptor->keys.len);
    fc_buf_clear(&decryptor->keys);
    decryptor->keys_loaded = false;
}

void fc_decryptor_finish(struct fc_decryptor *decryptor)
{
    wipe_keys(decryptor);
    fc_buf_finish(&decryptor->keys);
    fc_buf_finish(&decryptor->document);
}

void fc_decryptor_select(struct fc_decryptor *decryptor, const struct fc_hash *participant)
{
    wipe_keys(decryptor);
    decryptor->participant = *participant;
    decryptor->gained_keys = false;
}

/* -- one encrypted entry ----------------------------------------------------------------------- */

/* An encrypted entry that is being updated. */
struct item {
    struct fc_hash key_hash;
    struct fc_note_key key; /* the key of its link */
    struct fc_entry outer;
    bool exists;                          /* `outer` is set */
    struct fc_opened_link old_link, link; /* the stored link, and the new one */
    struct fc_buf outer_buf, link_buf;
};

static void item_finish(struct item *item)
{
    fc_buf_finish(&item->outer_buf);
    fc_buf_finish(&item->link_buf);
}

static enum fc_err get_link(struct fc_decryptor *decryptor, enum fc_opened_note kind,
                            struct item *item)
{
    item->key = fc_note_key((char)kind, &decryptor->participant, &item->key_hash);
    return fc_opened_link_get(decryptor->view, &item->key, &item->link_buf, &item->old_link);
}

/* Reads the entry with `item->key_hash` from the public replica, and its old link from the view. If
 * the entry is gone, the new link keeps the state FC_OPENED_NONE, so storing it deletes the old
 * one. */
static enum fc_err item_load(struct fc_decryptor *decryptor, struct item *item)
{
    enum fc_err err = fc_derived_source_entry(decryptor->source, &decryptor->participant,
                                              &item->key_hash, &item->outer_buf, &item->outer);
    item->exists = err == FC_OK;
    if (item->exists) {
        bool is_group = fc_restricted_kind(item->outer.key) == FC_RESTRICTED_GROUP;
        item->link.version = item->outer.version;
        item->link.commitment = item->outer.commitment;
        return get_link(decryptor, is_group ? FC_OPENED_GROUP : FC_OPENED_OFFER, item);
    }

    /* The entry is gone, so its link may be of either kind. */
    if (err == FC_E_MISSING)
        err = get_link(decryptor, FC_OPENED_OFFER, item);
    if (err == FC_OK && item->old_link.state == FC_OPENED_NONE)
        err = get_link(decryptor, FC_OPENED_GROUP, item);
    return err;
}

/* Whether the link was made for the entry's present content. The commitment is a hash of that. */
static bool has_same_content(const struct item *item)
{
    return item->exists && item->old_link.state != FC_OPENED_NONE &&
           fc_hash_eq(&item->old_link.commitment, &item->outer.commitment);
}

/* Reads the encrypted document into `decryptor->document`. Returns FC_E_MISSING if the entry is
 * gone or its content is unavailable. In the latter case, the new link's state records why. */
static enum fc_err read_document(struct fc_decryptor *decryptor, struct item *item)
{
    if (!item->exists)
        return FC_E_MISSING;
    fc_buf_clear(&decryptor->document);
    enum fc_err err = fc_replica_content(decryptor->source, &decryptor->participant,
                                         &item->key_hash, &decryptor->document);
    if (err != FC_E_MISSING && err != FC_E_WITHHELD && err != FC_E_CORRUPT)
        return err;
    item->link.state = err == FC_E_WITHHELD ? FC_OPENED_WITHHELD : FC_OPENED_PENDING;
    return FC_E_MISSING;
}

/* Turns the result of decrypting into the link's state. FC_E_DENIED means that no key fits. */
static enum fc_err set_link_state(struct fc_decryptor *decryptor, struct item *item,
                                  enum fc_err result, const struct fc_error *error)
{
    if (result == FC_E_NOMEM)
        return result;
    if (result == FC_OK || result == FC_E_DENIED) {
        item->link.state = result == FC_OK ? FC_OPENED_DECRYPTED : FC_OPENED_LOCKED;
        return FC_OK;
    }
    item->link.state = FC_OPENED_DAMAGED;
    if (decryptor->log && decryptor->totals.damaged < DAMAGED_TO_LOG)
        fc_log_say(decryptor->log, FC_LOG_WARNING, "cannot open %.*s of feed %.8s: %s",
                   (int)item->outer.key.len, (const char *)item->outer.key.data,
                   fc_hex_of(&decryptor->participant),
                   error->text[0] ? error->text : fc_err_text(result));
    return FC_OK;
}

/* Stores the new link, and updates the totals and the notes of entries that wait for content. */
static enum fc_err store_link(struct fc_decryptor *decryptor, const struct item *item)
{
    static const struct fc_buf empty;
    const struct fc_note_key key =
        fc_note_key(FC_OPENED_WAITING, &decryptor->participant, &item->key_hash);
    bool was_pending = item->old_link.state == FC_OPENED_PENDING;
    bool is_pending = item->link.state == FC_OPENED_PENDING;
    enum fc_err err = fc_opened_link_put(decryptor->view, &item->key, &item->link);
    if (err == FC_OK && is_pending && !was_pending)
        err = fc_note_put(decryptor->view, &key, &empty);
    if (err == FC_OK && was_pending && !is_pending)
        err = fc_note_delete(decryptor->view, &key);

    if (is_pending)
        decryptor->totals.waiting++;
    if (was_pending)
        decryptor->totals.waiting--;
    if (item->link.state == FC_OPENED_DAMAGED)
        decryptor->totals.damaged++;
    if (item->old_link.state == FC_OPENED_DAMAGED)
        decryptor->totals.damaged--;
    decryptor->changed = true;
    return err;
}

static bool is_unchanged(const struct item *item)
{
    return item->link.state == item->old_link.state &&
           item->link.version == item->old_link.version &&
           fc_hash_eq(&item->link.commitment, &item->old_link.commitment);
}

/* Whether the entry's present content has been tried already. The states from FC_OPENED_LOCKED
 * upwards are the results of an attempt: locked, damaged or decrypted. */
static bool is_link_current(const struct item *item)
{
    return has_same_content(item) && item->outer.state == FC_CONTENT_PRESENT &&
           item->old_link.state >= FC_OPENED_LOCKED;
}

/* -- groups ------------------------------------------------------------------------------------ */

/* Tries to open a group with the reading key, and stores the group's keys in its link. */
static enum fc_err update_group(struct fc_decryptor *decryptor, struct item *item)
{
    if (is_link_current(item))
        return FC_OK;

    struct fc_restricted_group group = {};
    struct fc_error error = {};
    const struct fc_restricted_place place = {decryptor->participant, item->outer.key};
    enum fc_err err = read_document(decryptor, item);
    if (err == FC_OK) {
        err = fc_restricted_group_open(fc_buf_span(&decryptor->document), &place, decryptor->secret,
                                       &group, &error);
        err = set_link_state(decryptor, item, err, &error);
    }
    if (err == FC_E_MISSING)
        err = FC_OK;

    item->link.group_keys = fc_span(group.keys, group.key_count * sizeof *group.keys);
    if (group.key_count > 0 && !fc_span_eq(item->link.group_keys, item->old_link.group_keys))
        decryptor->gained_keys = true;
    if (err == FC_OK && !is_unchanged(item)) {
        wipe_keys(decryptor); /* so that they are loaded again, with this change */
        err = store_link(decryptor, item);
    }
    fc_restricted_group_finish(&group);
    return err;
}

/* Loads the keys of all of the participant's groups that the view could open. */
static enum fc_err load_keys(struct fc_decryptor *decryptor)
{
    struct fc_note_key key = fc_note_key(FC_OPENED_GROUP, &decryptor->participant, nullptr);
    const size_t prefix_len = key.len;
    struct fc_buf buf = {};
    struct fc_opened_link link;
    enum fc_err err = FC_OK;
    while (err == FC_OK && decryptor->keys.len / sizeof(struct fc_group_key) < FC_OPENER_KEYS_MAX) {
        err = fc_note_next(decryptor->view, prefix_len, &key);
        if (err == FC_OK)
            err = fc_opened_link_get(decryptor->view, &key, &buf, &link);
        if (err == FC_OK)
            fc_buf_append(&decryptor->keys, link.group_keys.data, link.group_keys.len);
    }
    fc_buf_finish(&buf);

    if (err == FC_OK && decryptor->log) /* the loop stopped at the limit */
        fc_log_say(decryptor->log, FC_LOG_WARNING,
                   "a provider has more than %d group keys: some of its offers stay unreadable",
                   FC_OPENER_KEYS_MAX);
    decryptor->keys_loaded = true;
    if (err == FC_OK || err == FC_E_MISSING)
        return fc_buf_check(&decryptor->keys);
    return err;
}

/* -- offers ------------------------------------------------------------------------------------ */

/* Completes the link of a decrypted offer. The offer is withheld if the governors have blocked its
 * real key, or this node's operator has taken that key down. */
static enum fc_err apply_blocks(struct fc_decryptor *decryptor, struct item *item,
                                struct fc_span real_key)
{
    const struct fc_entry entry = {.key = real_key, .key_hash = fc_key_hash(real_key)};
    bool withheld = false;
    enum fc_err err =
        fc_derived_source_withholds(decryptor->source, &decryptor->participant, &entry, &withheld);
    item->link.real_key_hash = withheld ? (struct fc_hash){{0}} : entry.key_hash;
    item->link.state = withheld ? FC_OPENED_WITHHELD : FC_OPENED_DECRYPTED;
    return err;
}

/* Tries to decrypt an offer. Sets the new link, and on success `opened`. */
static enum fc_err open_offer(struct fc_decryptor *decryptor, struct item *item,
                              struct fc_restricted_opened *opened)
{
    struct fc_error error = {};
    const struct fc_restricted_place place = {decryptor->participant, item->outer.key};
    enum fc_err err = decryptor->keys_loaded || !item->exists ? FC_OK : load_keys(decryptor);
    size_t key_count = decryptor->keys.len / sizeof(struct fc_group_key);

    /* Without any group key the offer is locked, and its document need not be read. */
    if (err == FC_OK && key_count == 0 && item->exists && item->outer.state == FC_CONTENT_PRESENT)
        return set_link_state(decryptor, item, FC_E_DENIED, &error);
    if (err == FC_OK)
        err = read_document(decryptor, item);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;

    err = fc_restricted_offer_open(fc_buf_span(&decryptor->document), &place,
                                   (const void *)decryptor->keys.data, key_count, opened, &error);
    err = set_link_state(decryptor, item, err, &error);
    if (err == FC_OK && item->link.state == FC_OPENED_DECRYPTED)
        err = apply_blocks(decryptor, item, opened->offer.key);
    return err;
}

/* Fills `opened` from the plain text that the view already has, since the offer's group may no
 * longer open. Leaves `opened` empty if the link is unchanged, because nothing will be stored then.
 * Returns FC_E_MISSING if the view shows another entry under the real key. */
static enum fc_err load_offer_from_view(struct fc_decryptor *decryptor, struct item *item,
                                        struct fc_restricted_opened *opened, struct fc_buf *buf)
{
    const struct fc_hash *participant = &decryptor->participant;
    struct fc_hash real_key_hash;
    struct fc_entry entry;
    enum fc_err err =
        fc_opened_find_shown_key(decryptor->view, participant, &item->key_hash, &real_key_hash);
    if (err == FC_OK)
        err = fc_derived_source_entry(decryptor->view, participant, &real_key_hash, buf, &entry);
    if (err == FC_OK)
        err = apply_blocks(decryptor, item, entry.key);
    if (err != FC_OK || is_unchanged(item))
        return err;
    err = fc_replica_content(decryptor->view, participant, &real_key_hash, &opened->plain);
    opened->offer = (struct fc_restricted_offer){entry.key, entry.media_type, entry.status,
                                                 fc_buf_span(&opened->plain)};
    return err;
}

static enum fc_err show_offer(struct fc_decryptor *decryptor, const struct item *item,
                              const struct fc_restricted_offer *offer)
{
    struct fc_entry entry = {.key = offer->key,
                             .media_type = offer->media_type,
                             .status = offer->status,
                             .version = item->outer.version};
    memcpy(entry.salt, item->outer.salt, sizeof entry.salt);
    return fc_derived_put(decryptor->view, &decryptor->participant, &entry, offer->document);
}

/* Stores an offer's new link, replaces its claim, and shows `offer` if the new claim is the first.
 * `offer` is read only if the new link's state is FC_OPENED_DECRYPTED.
 *
 * If the entry was shown under a real key and no longer is, `*vacated_key` is set to that key's
 * hash. The old text is then still in the view, until refill_vacated_key removes it. Otherwise
 * `*vacated_key` is set to zero. */
static enum fc_err store_offer(struct fc_decryptor *decryptor, const struct item *item,
                               const struct fc_restricted_offer *offer, struct fc_hash *vacated_key)
{
    static const struct fc_buf empty;
    const struct fc_hash *participant = &decryptor->participant;
    struct fc_note_key key = fc_opened_claim_key(participant, &item->old_link, &item->key_hash);
    struct fc_hash real_key_hash;

    /* Withdraw the old claim. fc_opened_find_shown_key succeeds only if it was the one shown. */
    enum fc_err err =
        fc_opened_find_shown_key(decryptor->view, participant, &item->key_hash, &real_key_hash);
    *vacated_key = err == FC_OK ? real_key_hash : (struct fc_hash){{0}};
    if (err == FC_E_MISSING)
        err = FC_OK;
    if (err == FC_OK && item->old_link.state == FC_OPENED_DECRYPTED)
        err = fc_note_delete(decryptor->view, &key);
    if (err == FC_OK)
        err = store_link(decryptor, item);
    if (err != FC_OK || item->link.state != FC_OPENED_DECRYPTED)
        return err;

    /* Add the new claim, and show the offer if that is the first claim. */
    key = fc_opened_claim_key(participant, &item->link, &item->key_hash);
    err = fc_note_put(decryptor->view, &key, &empty);
    if (err == FC_OK)
        err =
            fc_opened_find_shown_key(decryptor->view, participant, &item->key_hash, &real_key_hash);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    /* If the entry is shown under the same real key as before, that key is not vacated after
     * all. */
    if (fc_hash_eq(&real_key_hash, vacated_key))
        *vacated_key = (struct fc_hash){{0}};
    return show_offer(decryptor, item, offer);
}

/* Tries to fill a vacated real key with the entry that now has the first claim to it, and sets
 * `*shown` to whether that succeeded. The view keeps only the text that it shows, so the entry must
 * be decrypted again. An entry that is not decrypted loses its claim, so the next call tries
 * another. Returns FC_E_MISSING if no claim is left. */
static enum fc_err promote_claim(struct fc_decryptor *decryptor,
                                 const struct fc_hash *real_key_hash, bool *shown)
{
    struct item item = {};
    struct fc_restricted_opened opened = {};
    struct fc_hash vacated_key = {{0}};
    enum fc_err err = fc_opened_first_claim(decryptor->view, &decryptor->participant, real_key_hash,
                                            &item.key_hash);
    if (err == FC_OK)
        err = item_load(decryptor, &item);
    if (err == FC_OK && item.old_link.state != FC_OPENED_DECRYPTED)
        err = FC_E_CORRUPT;
    /* If the entry has changed or gone since it made the claim, its new link stays FC_OPENED_NONE,
     * and store_offer only withdraws the claim. The entry's own update, which is still to come,
     * decrypts any new content. */
    if (err == FC_OK && has_same_content(&item))
        err = open_offer(decryptor, &item, &opened);
    if (err == FC_OK)
        err = store_offer(decryptor, &item, &opened.offer, &vacated_key);
    /* store_offer reports the key as vacated again if this entry could not fill it. */
    *shown = fc_hash_is_zero(&vacated_key);
    fc_restricted_opened_finish(&opened);
    item_finish(&item);
    return err;
}

/* Deletes the offer under a real key, and tries the remaining claims until one can be shown. */
static enum fc_err refill_vacated_key(struct fc_decryptor *decryptor,
                                      const struct fc_hash *real_key_hash)
{
    bool shown = false;
    enum fc_err err = fc_derived_delete(decryptor->view, &decryptor->participant, real_key_hash);
    while (err == FC_OK && !shown)
        err = promote_claim(decryptor, real_key_hash, &shown);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err update_offer(struct fc_decryptor *decryptor, struct item *item, bool retry)
{
    const bool is_current = is_link_current(item);
    const bool was_read = is_current && item->old_link.state == FC_OPENED_DECRYPTED;
    const bool should_retry = retry && item->old_link.state == FC_OPENED_LOCKED;
    /* If the content is the same, a damaged offer stays so, and so does a locked one unless there
     * are new keys to try. A decrypted one is checked again, because its version or a block on its
     * real key may have changed. */
    if (is_current && !was_read && !should_retry)
        return FC_OK;

    struct fc_restricted_opened opened = {};
    struct fc_buf buf = {};
    struct fc_hash vacated_key = {{0}};
    /* Reuse the view's plain text if it has one, and otherwise decrypt. */
    enum fc_err err = FC_E_MISSING;
    if (was_read)
        err = load_offer_from_view(decryptor, item, &opened, &buf);
    if (err == FC_E_MISSING)
        err = open_offer(decryptor, item, &opened);
    if (err == FC_OK && !is_unchanged(item))
        err = store_offer(decryptor, item, &opened.offer, &vacated_key);
    fc_restricted_opened_finish(&opened);
    fc_buf_finish(&buf);
    if (err == FC_OK && !fc_hash_is_zero(&vacated_key))
        err = refill_vacated_key(decryptor, &vacated_key);
    return err;
}

enum fc_err fc_decryptor_update(struct fc_decryptor *decryptor,
                                const struct fc_hash *outer_key_hash, bool retry)
{
    struct item item = {.key_hash = *outer_key_hash};
    enum fc_err err = item_load(decryptor, &item);
    enum fc_restricted_kind kind =
        item.exists ? fc_restricted_kind(item.outer.key) : FC_RESTRICTED_NONE;
    bool encrypted = kind == FC_RESTRICTED_OFFER || kind == FC_RESTRICTED_GROUP;
    if (err == FC_OK && (encrypted || item.old_link.state != FC_OPENED_NONE)) {
        if (item.key.b[0] == FC_OPENED_GROUP) /* a note's key begins with its kind */
            err = update_group(decryptor, &item);
        else
            err = update_offer(decryptor, &item, retry);
    }
    item_finish(&item);
    return err;
}
