#include "node/ingest/register/offer_lookup.h"

#include "node/control/cli/rules/registers_client.h"
#include "store/model/description/document.h"

struct search {
    struct fc_offer_lookup *lookup;
    const struct fc_hash *holder;
};

static struct fc_span span_of(const struct fc_hash *hash)
{
    return fc_span(hash->b, sizeof hash->b);
}

static struct fc_hash subject_hash(const struct fc_hash *holder, const char *subject)
{
    return fc_hash2("fedcat.subject.1", span_of(holder), fc_span_str(subject));
}

/* Records which entry has this subject. If a second entry has it too, the key is set to NULL to
 * mark the subject as ambiguous. */
static enum fc_err add_subject(const struct search *search, const struct fc_document *document,
                               struct fc_span key, struct fc_span content)
{
    struct fc_offer_lookup *lookup = search->lookup;
    const struct fc_hash name = subject_hash(search->holder, document->subject);
    struct fc_register_offer *known = fc_hash_map_get(&lookup->subjects, span_of(&name));
    if (known) {
        known->key = nullptr;
        return FC_OK;
    }
    const struct fc_register_offer offer = {.key = fc_arena_copy(&lookup->arena, key),
                                            .sha256 = fc_sha256(content),
                                            .title_sha256 =
                                                fc_register_title_digest(document->name)};
    if (!offer.key)
        return FC_E_NOMEM;
    return fc_hash_map_add(&lookup->subjects, span_of(&name), &offer, sizeof offer);
}

static enum fc_err read_entry(void *ctx, const struct fc_message_entry *entry,
                              enum fc_err lookup_err, struct fc_span content)
{
    struct fc_document document = {};
    if (lookup_err != FC_OK)
        return lookup_err == FC_E_MISSING || lookup_err == FC_E_WITHHELD ? FC_OK : lookup_err;
    enum fc_err err = fc_document_read(content, &document, nullptr);
    if (err == FC_OK && document.subject)
        err = add_subject(ctx, &document, entry->entry.key, content);
    fc_document_finish(&document);
    return err == FC_E_NOMEM ? err : FC_OK;
}

static enum fc_err index_subjects_once(struct fc_offer_lookup *lookup,
                                       const struct fc_holder *holder)
{
    struct search search = {lookup, &holder->id};
    const struct fc_client_documents wanted = {&holder->id, nullptr, &search, read_entry};
    if (holder->entry_count > FC_REGISTER_SEARCHED_ENTRIES_MAX ||
        fc_hash_map_get(&lookup->searched, span_of(&holder->id)))
        return FC_OK;
    const enum fc_err err = fc_client_documents(lookup->client, &wanted);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    return fc_hash_map_add(&lookup->searched, span_of(&holder->id), nullptr, 0);
}

static enum fc_err resolve_subject(struct fc_offer_lookup *lookup, const struct fc_holder *holder,
                                   struct fc_register_offer *offer)
{
    const enum fc_err err = index_subjects_once(lookup, holder);
    const struct fc_hash name = subject_hash(&holder->id, offer->key);
    const struct fc_register_offer *known = fc_hash_map_get(&lookup->subjects, span_of(&name));
    if (err != FC_OK || !known || !known->key)
        return err;
    *offer = *known;
    return fc_client_linked_digest(lookup->client, &holder->id, offer->key, &offer->linked_sha256);
}

enum fc_err fc_offer_read_digests(struct fc_client *client, const struct fc_hash *holder,
                                  struct fc_register_offer *offer)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(offer->key));
    struct fc_buf content = {};
    enum fc_err err = fc_client_content(client, holder, &key_hash, &content);
    if (err == FC_OK) {
        struct fc_document document = {};
        if (fc_document_read(fc_buf_span(&content), &document, nullptr) == FC_OK)
            offer->title_sha256 = fc_register_title_digest(document.name);
        fc_document_finish(&document);
        offer->sha256 = fc_sha256(fc_buf_span(&content));
        err = fc_client_linked_digest(client, holder, offer->key, &offer->linked_sha256);
    }
    fc_buf_finish(&content);
    return err == FC_E_WITHHELD ? FC_OK : err;
}

enum fc_err fc_offer_lookup_resolve(struct fc_offer_lookup *lookup, const struct fc_holder *holder,
                                    struct fc_register_offer *offer)
{
    const enum fc_err err = fc_offer_read_digests(lookup->client, &holder->id, offer);
    return err == FC_E_MISSING ? resolve_subject(lookup, holder, offer) : err;
}

void fc_offer_lookup_finish(struct fc_offer_lookup *lookup)
{
    fc_hash_map_finish(&lookup->searched);
    fc_hash_map_finish(&lookup->subjects);
    fc_arena_finish(&lookup->arena);
}
