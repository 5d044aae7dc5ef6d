#include "node/state/restricted/opened_links.h"

#include "store/util/pack.h"

enum { LINK_FIELDS = 5 };

enum fc_err fc_opened_link_get(struct fc_replica *view, const struct fc_note_key *key,
                               struct fc_buf *buf, struct fc_opened_link *out)
{
    struct fc_unpack in;
    *out = (struct fc_opened_link){.state = FC_OPENED_NONE};
    enum fc_err err = fc_note_get(view, key, buf);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;

    fc_unpack_init(&in, fc_buf_span(buf));
    fc_unpack_array(&in, LINK_FIELDS, LINK_FIELDS);
    out->state = (enum fc_opened_state)fc_unpack_uint(&in, FC_OPENED_DECRYPTED);
    out->version = fc_unpack_uint(&in, UINT64_MAX);
    fc_unpack_fixed(&in, out->commitment.b, sizeof out->commitment.b);
    fc_unpack_fixed(&in, out->real_key_hash.b, sizeof out->real_key_hash.b);
    out->group_keys = fc_unpack_bin(&in, buf->len);
    return fc_unpack_end(&in) == FC_OK ? FC_OK : FC_E_CORRUPT;
}

enum fc_err fc_opened_link_put(struct fc_replica *view, const struct fc_note_key *key,
                               const struct fc_opened_link *link)
{
    struct fc_buf row = {};
    if (link->state == FC_OPENED_NONE)
        return fc_note_delete(view, key);

    fc_pack_array(&row, LINK_FIELDS);
    fc_pack_uint(&row, link->state);
    fc_pack_uint(&row, link->version);
    fc_pack_bin(&row, fc_span(link->commitment.b, sizeof link->commitment.b));
    fc_pack_bin(&row, fc_span(link->real_key_hash.b, sizeof link->real_key_hash.b));
    fc_pack_bin(&row, link->group_keys);
    enum fc_err err = fc_note_put(view, key, &row);
    fc_buf_finish(&row);
    return err;
}

struct fc_note_key fc_opened_claim_key(const struct fc_hash *participant,
                                       const struct fc_opened_link *link,
                                       const struct fc_hash *outer_key_hash)
{
    struct fc_note_key key = fc_note_key(FC_OPENED_CLAIM, participant, &link->real_key_hash);
    uint8_t version[8];
    fc_put_be64(version, ~link->version); /* inverted, so that the highest sorts first */
    fc_note_key_append(&key, version, sizeof version);
    fc_note_key_append(&key, outer_key_hash->b, sizeof outer_key_hash->b);
    return key;
}

enum fc_err fc_opened_first_claim(struct fc_replica *view, const struct fc_hash *participant,
                                  const struct fc_hash *real_key_hash,
                                  struct fc_hash *outer_key_hash)
{
    struct fc_note_key key = fc_note_key(FC_OPENED_CLAIM, participant, real_key_hash);
    enum fc_err err = fc_note_next(view, key.len, &key);
    if (err == FC_OK)
        *outer_key_hash = fc_note_key_last(&key);
    return err;
}

/* Returns FC_E_MISSING unless the offer has been decrypted. */
static enum fc_err read_offer_link(struct fc_replica *view, const struct fc_hash *participant,
                                   const struct fc_hash *outer_key_hash, struct fc_opened_link *out)
{
    struct fc_buf buf = {};
    struct fc_note_key key = fc_note_key(FC_OPENED_OFFER, participant, outer_key_hash);
    enum fc_err err = fc_opened_link_get(view, &key, &buf, out);
    out->group_keys = (struct fc_span){}; /* it points into `buf` */
    fc_buf_finish(&buf);
    return err == FC_OK && out->state != FC_OPENED_DECRYPTED ? FC_E_MISSING : err;
}

enum fc_err fc_opened_find_outer(struct fc_replica *view, struct fc_replica *source,
                                 const struct fc_hash *participant,
                                 const struct fc_hash *real_key_hash,
                                 struct fc_hash *outer_key_hash)
{
    struct fc_opened_link link;
    struct fc_buf buf = {};
    struct fc_entry outer;
    enum fc_err err = fc_opened_first_claim(view, participant, real_key_hash, outer_key_hash);
    if (err == FC_OK)
        err = read_offer_link(view, participant, outer_key_hash, &link);
    if (err == FC_OK)
        err = fc_replica_entry(source, participant, outer_key_hash, &buf, &outer);
    if (err == FC_OK &&
        (outer.state != FC_CONTENT_PRESENT || !fc_hash_eq(&outer.commitment, &link.commitment) ||
         fc_replica_hidden(source, participant, outer.version)))
        err = FC_E_MISSING;
    fc_buf_finish(&buf);
    return err;
}

enum fc_err fc_opened_find_shown_key(struct fc_replica *view, const struct fc_hash *participant,
                                     const struct fc_hash *outer_key_hash,
                                     struct fc_hash *real_key_hash)
{
    struct fc_opened_link link;
    struct fc_hash shown;
    enum fc_err err = read_offer_link(view, participant, outer_key_hash, &link);
    if (err == FC_OK)
        err = fc_opened_first_claim(view, participant, &link.real_key_hash, &shown);
    if (err != FC_OK)
        return err;
    *real_key_hash = link.real_key_hash;
    return fc_hash_eq(&shown, outer_key_hash) ? FC_OK : FC_E_MISSING;
}
