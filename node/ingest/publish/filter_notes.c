#include "node/ingest/publish/filter_notes.h"

#include <inttypes.h>

#include "node/os/clock.h"
#include "store/model/description/buyer_filters.h"
#include "store/model/description/document.h"

static void report_unread(const struct fc_reporter *reporter, const char *key,
                          const struct fc_desc_unread *unread)
{
    static const char *const effects[] = {
        [FC_UNREAD_HOSTING] = "must be in the set of hosting-only; state each site's country",
        [FC_UNREAD_JURISDICTION] =
            "must be in the set of jurisdiction-only; state each party's country",
        [FC_UNREAD_CERTIFICATE] = "voids the certificate; give only its name, status and dates",
        [FC_UNREAD_PRICE] =
            "keeps its plan out of price filters; state only the conditions that the manual lists",
        [FC_UNREAD_LIFECYCLE] = "makes its lifecycle unknown; use a status such as \"active\""};
    fc_report_note(reporter, "warning: %s: not understood: \"%s\" in %s %s", key, unread->text,
                   unread->path, effects[unread->fact]);
}

static void report_offer(const struct fc_reporter *reporter, const char *key,
                         const struct fc_description *about, bool lists_all)
{
    struct fc_buf filters = {0};
    /* The node adds the linked entries later, so only it can tell. */
    if (about->unresolved.count > 0) {
        fc_report_note(reporter,
                       "%s: its filters depend on the entries that it links; once those are "
                       "published, see fedcat get --about",
                       key);
        return;
    }
    for (uint32_t i = 0; i < about->not_understood.count; i++)
        report_unread(reporter, key, &about->not_understood.items[i]);
    fc_desc_buyer_filters(about, fc_clock_wall_ms(), &filters);
    /* Every offer that states nothing passes this one. */
    const bool is_trivial = fc_span_eq(fc_buf_span(&filters), fc_span_str("lifecycle:current")) &&
                            about->not_understood.count == 0;
    if (!filters.failed && (lists_all || !is_trivial))
        fc_report_note(reporter, "%s: passes %.*s", key, (int)filters.len,
                       (const char *)filters.data);
    fc_buf_finish(&filters);
}

void fc_filter_notes_add(struct fc_filter_notes *notes, const struct fc_reporter *reporter,
                         const char *key, const struct fc_description *about)
{
    if (!reporter->wants_notes || !about->kind ||
        !(fc_desc_has_buyer_filters(about) || about->not_understood.count > 0))
        return;
    const bool is_unclear = about->not_understood.count > 0 && about->unresolved.count == 0;
    notes->offers++;
    notes->unclear_offers += is_unclear;
    if (notes->lists_all || notes->offers <= FC_FILTER_NOTES_MAX ||
        (is_unclear && notes->unclear_offers <= FC_FILTER_NOTES_MAX))
        report_offer(reporter, key, about, notes->lists_all);
    else
        notes->unlisted_offers++;
}

void fc_filter_notes_add_document(struct fc_filter_notes *notes, const struct fc_reporter *reporter,
                                  struct fc_span bytes)
{
    struct fc_document document;
    if (!reporter->wants_notes || fc_document_check(NULL, bytes, &document, NULL) != FC_OK)
        return;
    fc_filter_notes_add(notes, reporter, document.key, &document.about);
    fc_document_finish(&document);
}

void fc_filter_notes_close(const struct fc_filter_notes *notes, const struct fc_reporter *reporter)
{
    if (notes->unlisted_offers > 0)
        fc_report_note(reporter,
                       "%" PRIu64 " more offers are not listed; %" PRIu64 " of all %" PRIu64
                       " have something that was not understood. See fedcat get --about KEY",
                       notes->unlisted_offers, notes->unclear_offers, notes->offers);
}
