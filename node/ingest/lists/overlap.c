#include "node/ingest/lists/overlap.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/formats/sheet/sheet.h"
#include "node/ingest/crawl/newest.h"
#include "node/ingest/publish/existing_entries.h"
#include "store/model/description/document.h"

enum verdict {
    SAME_LIST,
    OTHER_LIST,
    BY_HAND,        /* an offer with its own id, which was published without a list */
    SHARED_SERVICE, /* the same service, from another list */
    VERDICTS
};

struct check {
    const struct fc_list_overlap *overlap;
    struct fc_harvest_keys in_feed;
    uint64_t counts[VERDICTS];
};

static enum fc_err note_entry(void *keys, const struct fc_message_entry *entry)
{
    return fc_harvest_keys_add(keys, &entry->entry.key_hash);
}

static bool is_same_text(const char *a, const char *b)
{
    return a && b ? strcmp(a, b) == 0 : a == b;
}

static enum verdict compare(const struct fc_price_list *list, const struct fc_document *old,
                            const struct fc_document *fresh, bool is_from_rows)
{
    const struct fc_description *before = &old->about, *after = &fresh->about;
    const bool is_same_list = before->list && is_same_text(before->list, after->list);
    if (!is_same_list && is_same_text(fresh->key, list->service_key)) {
        if (!is_from_rows || !is_same_text(old->name, fresh->name))
            return OTHER_LIST;
        return before->list ? SHARED_SERVICE : SAME_LIST;
    }
    if (!is_same_list && before->list)
        return OTHER_LIST;
    if (!is_same_list && !list->settings.mapping)
        return BY_HAND;
    /* The service that a mapping made may be exchanged for the provider's own. */
    const bool has_other_service =
        before->variant_of && !is_same_text(before->variant_of, after->variant_of) &&
        !fc_span_begins(fc_span_str(before->variant_of), fc_span_str(list->prefix));
    if (!is_same_list && (!is_from_rows || has_other_service))
        return OTHER_LIST;
    return SAME_LIST;
}

static enum fc_err judge(const struct fc_list_overlap *overlap, const struct fc_hash *key_hash,
                         struct fc_span document, enum verdict *verdict)
{
    struct fc_buf content = {};
    struct fc_document old = {}, fresh = {};
    enum fc_err err = fc_held_content_anywhere(overlap->publisher, key_hash, &content);
    *verdict = SAME_LIST;
    if (err == FC_OK && !fc_span_eq(fc_buf_span(&content), document)) {
        *verdict = OTHER_LIST;
        if (fc_document_read(fc_buf_span(&content), &old, nullptr) == FC_OK &&
            fc_document_read(document, &fresh, nullptr) == FC_OK)
            *verdict = compare(overlap->list, &old, &fresh,
                               fc_sheet_listed_document(fc_buf_span(&content)));
    }
    fc_document_finish(&old);
    fc_document_finish(&fresh);
    fc_buf_finish(&content);
    return err == FC_E_MISSING || err == FC_E_WITHHELD ? FC_OK : err;
}

static enum fc_err check_document(void *ctx, const char *key, struct fc_span document)
{
    struct check *check = ctx;
    const struct fc_list_overlap *overlap = check->overlap;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    enum verdict verdict;
    if (!fc_harvest_keys_have(&check->in_feed, &key_hash) ||
        fc_harvest_keys_have(overlap->own[0], &key_hash) ||
        fc_harvest_keys_have(overlap->own[1], &key_hash))
        return FC_OK;
    const enum fc_err err = judge(overlap, &key_hash, document, &verdict);
    const bool is_taken = fc_harvest_keys_have(overlap->other_sources, &key_hash);
    if (is_taken && verdict != SHARED_SERVICE)
        verdict = OTHER_LIST;
    else if ((overlap->publisher->review.accepted & FC_HAZARD_REPLACES) && !is_taken)
        verdict = SAME_LIST;
    check->counts[verdict]++;
    if (err != FC_OK || verdict != OTHER_LIST)
        return err;
    const struct fc_hazard_finding finding = {
        .hazard = FC_HAZARD_REPLACES,
        .key = key,
        .problem = {.code = "other_list",
                    .message = "it would replace an entry of another list. Give this list its own "
                               "keys with --base; if a source reads it, use fedcat source run"}};
    return fc_hazard_findings_add(overlap->findings, &finding);
}

static bool is_about_another(void *subject, const struct fc_rdf_triple *triple)
{
    return triple->s != *(const fc_rdf_id *)subject;
}

static enum fc_err check_service(const struct check *check, struct fc_error *error)
{
    const char *key = check->overlap->list->settings.service;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key ? key : ""));
    if (!key || fc_harvest_keys_have(&check->in_feed, &key_hash))
        return FC_OK;
    return fc_error_set(error, FC_E_FORMAT,
                        "the feed has no entry with the key that --service names: publish the "
                        "service first; fedcat list shows the keys");
}

enum fc_err fc_list_overlap_find(struct fc_list_overlap *overlap, struct fc_error *error)
{
    const struct fc_publisher *publisher = overlap->publisher;
    struct check check = {.overlap = overlap};
    enum fc_err err =
        fc_client_entries(publisher->client, &publisher->participant, note_entry, &check.in_feed);
    if (err == FC_OK)
        err = fc_held_for_others(publisher, note_entry, &check.in_feed);
    if (err == FC_OK && publisher->audience.group)
        err = fc_held_entries(publisher, note_entry, &check.in_feed);
    fc_harvest_keys_sort(&check.in_feed);
    if (err == FC_OK || err == FC_E_MISSING) /* nothing was published yet */
        err = check_service(&check, error);
    if (err == FC_OK)
        err = fc_newest_each(overlap->documents, &check, check_document);
    if (err == FC_OK && check.counts[SHARED_SERVICE] > 0) {
        fc_rdf_id service = fc_rdf_find_iri(overlap->documents, overlap->list->service_key);
        fc_rdf_filter(overlap->documents, is_about_another, &service);
    }
    overlap->replaced = check.counts[OTHER_LIST];
    overlap->has_own_keys = check.counts[BY_HAND] == 0;
    free(check.in_feed.list);
    return err;
}
