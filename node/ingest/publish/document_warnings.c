#include "node/ingest/publish/document_warnings.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/ingest/publish/existing_entries.h"
#include "store/util/list.h"
#include "store/util/text.h"

enum {
    DEFERRED_WARNINGS = 10000, /* further warnings count even if their entries are linked */
    /* Only this many bytes of a digest are kept in `links`. */
    DIGEST_BYTES = 8,
    READ_FEED_BYTES = 4 * 1024 * 1024, /* a larger feed's earlier offers are not read for links */
};

struct fc_deferred_warning {
    struct fc_hash key, subject; /* digests of the IRIs by which it may be linked */
    uint64_t document;
    char place[FC_WARNING_BYTES], text[FC_WARNING_BYTES];
};

static void copy_as_one_line(char out[FC_WARNING_BYTES], const char *text)
{
    size_t len = fc_utf8_fit(fc_span_str(text), FC_WARNING_BYTES - 1);
    for (size_t i = 0; i < len; i++)
        out[i] = (char)((uint8_t)text[i] < ' ' ? ' ' : text[i]);
    out[len] = '\0';
}

/* Returns the part of a warning that is the same in all warnings of its kind. That is the text
 * before the offending value, which is in quotation marks or follows a colon. If the warning begins
 * with the value, it is the text after the value. */
static struct fc_span fixed_part(const char *warning)
{
    if (warning[0] == '"')
        return fc_span_str(strrchr(warning, '"'));
    const struct fc_span unquoted = fc_span(warning, strcspn(warning, "\""));
    const char *colon = memmem(unquoted.data, unquoted.len, ": ", strlen(": "));
    if (colon)
        return fc_span(warning, (size_t)(colon - warning));
    return unquoted;
}

static bool same_kind(const char *a, const char *b)
{
    return fc_span_eq(fixed_part(a), fixed_part(b));
}

/* Counts a warning under its kind. `document` is the document's serial number, by which each
 * document is counted only once for a kind. */
static void count_warning(struct fc_document_warnings *warnings, uint64_t document,
                          const char *place, const char *warning)
{
    char text[FC_WARNING_BYTES];
    size_t kind = 0;
    copy_as_one_line(text, warning);
    while (kind < warnings->kind_count && !same_kind(warnings->kinds[kind].text, text))
        kind++;
    /* When the table is full, only the two deferred kinds still get an item. */
    if (kind == warnings->kind_count && kind >= FC_WARNING_KINDS &&
        !fc_desc_warning_is_void_if_linked(warning)) {
        warnings->others++;
        return;
    }
    if (kind == warnings->kind_count) {
        copy_as_one_line(warnings->kinds[kind].text, text);
        copy_as_one_line(warnings->kinds[kind].place, place);
        warnings->kind_count++;
    }
    if (warnings->kinds[kind].last_document != document)
        warnings->kinds[kind].documents++;
    warnings->kinds[kind].last_document = document;
}

static struct fc_hash digest_of(const char *iri)
{
    return fc_key_hash(fc_span_str(iri ? iri : ""));
}

static bool is_linked(const struct fc_document_warnings *warnings, const struct fc_hash *digest)
{
    return fc_hash_map_get(&warnings->links, fc_span(digest->b, DIGEST_BYTES)) != nullptr;
}

/* If memory runs out, the only harm is a needless warning. */
static void add_links(struct fc_document_warnings *warnings, struct fc_desc_strings links)
{
    for (uint32_t i = 0; i < links.count; i++) {
        const struct fc_hash digest = digest_of(links.items[i]);
        if (!is_linked(warnings, &digest) &&
            fc_hash_map_add(&warnings->links, fc_span(digest.b, DIGEST_BYTES), nullptr, 0) != FC_OK)
            return;
    }
}

/* Stores a warning until the report. Returns false if there is no space for it. */
static bool defer_warning(struct fc_document_warnings *warnings, const char *place,
                          const char *text, const struct fc_document *document)
{
    if (warnings->deferred_count == DEFERRED_WARNINGS ||
        !fc_list_room(warnings->deferred, warnings->deferred_count, warnings->deferred_cap))
        return false;
    struct fc_deferred_warning *deferred = &warnings->deferred[warnings->deferred_count++];
    deferred->key = digest_of(document->key);
    deferred->subject = digest_of(document->about.node ? document->about.node->id : nullptr);
    deferred->document = warnings->documents;
    copy_as_one_line(deferred->place, place);
    copy_as_one_line(deferred->text, text);
    return true;
}

void fc_document_warnings_add(struct fc_document_warnings *warnings, const char *place,
                              const struct fc_document *document)
{
    const struct fc_desc_strings texts = document->about.warnings;
    warnings->documents++;
    add_links(warnings, document->about.links);
    for (uint32_t i = 0; i < texts.count; i++)
        if (!fc_desc_warning_is_void_if_linked(texts.items[i]) ||
            !defer_warning(warnings, place, texts.items[i], document))
            count_warning(warnings, warnings->documents, place, texts.items[i]);
}

/* A deferred warning is void if some offer links to its entry. */
static bool is_void(const struct fc_document_warnings *warnings,
                    const struct fc_deferred_warning *deferred)
{
    return is_linked(warnings, &deferred->key) || is_linked(warnings, &deferred->subject);
}

static enum fc_err collect_key(void *key_hashes, const struct fc_message_entry *entry)
{
    fc_buf_append(key_hashes, &entry->entry.key_hash, sizeof entry->entry.key_hash);
    return fc_buf_check(key_hashes);
}

static enum fc_err add_links_of_entry(void *warnings, size_t index, enum fc_err code,
                                      struct fc_span content)
{
    struct fc_document document;
    (void)index;
    if (code == FC_OK && fc_document_check(nullptr, content, &document, nullptr) == FC_OK) {
        add_links(warnings, document.about.links);
        fc_document_finish(&document);
    }
    return FC_OK;
}

/* After an error, the warnings stand. */
static void add_links_in_feed(struct fc_document_warnings *warnings,
                              const struct fc_publisher *publisher)
{
    struct fc_buf key_hashes = {};
    if (fc_held_entries(publisher, collect_key, &key_hashes) == FC_OK && key_hashes.len > 0) {
        const struct fc_client_wanted wanted = {
            &publisher->participant, (const struct fc_hash *)(const void *)key_hashes.data,
            key_hashes.len / sizeof(struct fc_hash), warnings, add_links_of_entry};
        (void)!fc_held_contents(publisher, &wanted);
    }
    fc_buf_finish(&key_hashes);
}

static bool has_unlinked(const struct fc_document_warnings *warnings)
{
    for (size_t i = 0; i < warnings->deferred_count; i++)
        if (!is_void(warnings, &warnings->deferred[i]))
            return true;
    return false;
}

void fc_document_warnings_read_feed(struct fc_document_warnings *warnings,
                                    const struct fc_publisher *publisher)
{
    const bool has_small_feed =
        publisher->held_bytes > 0 && publisher->held_bytes <= READ_FEED_BYTES;
    if (has_small_feed && publisher->reporter.wants_notes &&
        warnings->documents <= DEFERRED_WARNINGS && has_unlinked(warnings))
        add_links_in_feed(warnings, publisher);
}

void fc_document_warnings_report(struct fc_document_warnings *warnings,
                                 const struct fc_reporter *reporter)
{
    for (size_t i = 0; i < warnings->deferred_count; i++) {
        const struct fc_deferred_warning *deferred = &warnings->deferred[i];
        if (!is_void(warnings, deferred))
            count_warning(warnings, deferred->document, deferred->place, deferred->text);
    }
    for (size_t i = 0; i < warnings->kind_count; i++) {
        const char *place = warnings->kinds[i].place;
        const char *text = warnings->kinds[i].text;
        uint64_t more = warnings->kinds[i].documents - 1;
        if (more > 0)
            fc_report_note(reporter, "warning: %s and %" PRIu64 " more: %s", place, more, text);
        else
            fc_report_note(reporter, "warning: %s: %s", place, text);
    }
    if (warnings->others > 0)
        fc_report_note(reporter, "warning: %" PRIu64 " more of other kinds", warnings->others);
    fc_document_warnings_finish(warnings);
}

void fc_document_warnings_finish(struct fc_document_warnings *warnings)
{
    free(warnings->deferred);
    fc_hash_map_finish(&warnings->links);
    memset(warnings, 0, sizeof *warnings);
}
