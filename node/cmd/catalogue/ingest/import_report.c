/* Names from node/ingest/import/import.h that are used here: `counts.earlier` is how many entries
 * of this catalogue the feed had before, and `counts.gone` is how many of those the input lacks.
 * "Unattributed" entries were imported earlier, but cannot be traced to this catalogue, so they are
 * kept. The catalogue's `odds` are its parser diagnostics, and `pages.part` means that the input
 * has only some of its pages. */
#include "node/cmd/catalogue/ingest/import_report.h"

#include <inttypes.h>
#include <string.h>

#include "node/cmd/catalogue/ingest/list_options.h"
#include "node/control/render/record_text.h"
#include "node/control/rpc/groups/group_members.h"
#include "store/rdf/graph/parse_error.h"

enum {
    ENTRIES_PER_REASON = 8, /* entries named per reason */
    REASONS_MAX = 64,
    KEYS_PRINTED = 20,
};

void fc_import_keys_json(struct fc_json *json, const char *name, char *const *keys, size_t count)
{
    fc_json_array(json, name);
    for (size_t i = 0; i < count; i++)
        fc_json_text(json, nullptr, keys[i]);
    fc_json_end(json);
}

static enum fc_exit print_json(struct fc_cli *cli, const struct fc_import_report *report)
{
    struct fc_json *json = fc_json_create();
    char version[FC_VERSION_TEXT_BYTES];
    fc_version signed_version = report->publisher->version;
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", &report->publisher->participant);
    fc_json_text(json, "name", report->publisher->name);
    fc_json_text(json, "version",
                 signed_version ? fc_version_text(signed_version, version) : nullptr);
    fc_json_bool(json, "dry_run", report->dry_run);
    fc_group_members_keyless_json(json, report->publisher->keyless_members);
    fc_import_report_json(json, report);
    fc_change_review_json(json, &report->publisher->review);
    fc_import_keys_json(json, "deleted_keys", report->deleted.list, report->deleted.count);
    fc_import_keys_json(json, "kept_keys", report->unattributed.list, report->unattributed.count);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

/* Prints the entries that failed. Only the first ENTRIES_PER_REASON entries with the same message
 * are printed, because thousands may share one. Once `reasons` is full, its last slot counts all
 * further messages together.
 *
 * Entries that failed with `quota_message` are not listed: fc_faults_print_shared prints one line
 * for all of them. */
static void print_failures(const struct fc_faults *faults, const char *quota_message)
{
    struct {
        const char *text;
        uint64_t count;
    } reasons[REASONS_MAX] = {{0}};
    for (size_t i = 0; i < faults->count; i++) {
        size_t slot = 0;
        if (fc_fault_is(&faults->list[i], quota_message) ||
            fc_fault_text_is_not_stored(faults->list[i].text))
            continue;
        while (slot < REASONS_MAX - 1 && reasons[slot].text &&
               strcmp(reasons[slot].text, faults->list[i].text) != 0)
            slot++;
        if (!reasons[slot].text)
            reasons[slot].text = faults->list[i].text;
        if (reasons[slot].count++ < ENTRIES_PER_REASON)
            (void)fprintf(stderr, "%s: %s\n", faults->list[i].place, faults->list[i].text);
    }

    for (size_t i = 0; i < REASONS_MAX; i++)
        if (reasons[i].count > ENTRIES_PER_REASON)
            (void)fprintf(stderr, "and %" PRIu64 " more: %s\n",
                          reasons[i].count - ENTRIES_PER_REASON,
                          i < REASONS_MAX - 1 ? reasons[i].text : "for other reasons");
    fc_faults_print_shared(faults, quota_message);
}

static void warn_of_missing_pages(struct fc_cli *cli, const struct fc_import_report *report)
{
    const struct fc_dcat_pages *pages = &report->catalogue->pages;
    char page_text[64] = "", entries[96] = "", next[512] = "";
    /* A harvest reports missing pages itself. With --keep, nothing would be deleted anyway, so
     * --quiet may suppress the warning. */
    if (!pages->part || report->harvested || (report->keep && cli->quiet))
        return;

    if (pages->page > 0 && pages->pages > 0)
        fc_rdf_snprintf(page_text, sizeof page_text, "page %" PRIu64 " of %" PRIu64 ", ",
                        pages->page, pages->pages);
    if (pages->total > 0)
        fc_rdf_snprintf(entries, sizeof entries, "%" PRIu64 " of %" PRIu64 " entries",
                        pages->entries, pages->total);
    else
        fc_rdf_snprintf(entries, sizeof entries, "%" PRIu64 " entries", pages->entries);
    if (pages->next)
        fc_rdf_snprintf(next, sizeof next, " (%s)", pages->next);
    (void)fprintf(stderr,
                  "%s: %s%s; download the other pages too%s and import them all together. Until "
                  "then nothing is deleted\n",
                  report->name, page_text, entries, next);
}

void fc_import_keys_print(const struct fc_cli *cli, const char *label, char *const *keys,
                          size_t count)
{
    for (size_t i = 0; i < count && i < KEYS_PRINTED; i++)
        fc_cli_note(cli, "%s %s", label, keys[i]);
    if (count > KEYS_PRINTED)
        fc_cli_note(cli, "%s %zu more, which are not listed here", label, count - KEYS_PRINTED);
}

static void print_unattributed(struct fc_cli *cli, const struct fc_import_report *report)
{
    const struct fc_harvest_names *kept = &report->unattributed;
    if (kept->count == 0)
        return;
    fc_cli_note(cli,
                "%s: %s the %zu entries below, which were imported earlier and are kept. If any "
                "were removed from this catalogue, use fedcat delete, or import it with a --prefix "
                "that covers them",
                report->name,
                report->counts.earlier ? "does not seem to be the origin of"
                                       : "has nothing in common with",
                kept->count);
    fc_import_keys_print(cli, "kept", kept->list, kept->count);
}

static void print_text(struct fc_cli *cli, const struct fc_import_report *report)
{
    const struct fc_harvest_counts *counts = &report->counts;
    char version[FC_VERSION_TEXT_BYTES];
    printf("%s: %s%" PRIu64 " new, %" PRIu64 " changed, %" PRIu64 " unchanged, %" PRIu64
           " deleted, %" PRIu64 " failed",
           report->publisher->name, report->dry_run ? "dry run: " : "", counts->fresh,
           counts->changed, counts->unchanged, counts->deleted, counts->failed);
    if (report->publisher->version)
        printf("; version %s", fc_version_text(report->publisher->version, version));
    (void)putchar('\n');
    (void)fflush(stdout);

    /* `full` is the message about an exhausted quota, or empty. */
    print_failures(&report->faults, report->publisher->full);
    fc_rdf_diagnostics_print(&report->catalogue->odds, !cli->quiet);
    if (report->list)
        fc_list_print_notes(cli, report->name, report->list);
    warn_of_missing_pages(cli, report);
    fc_import_keys_print(cli, report->dry_run ? "would delete" : "deleted", report->deleted.list,
                         report->deleted.count);
    print_unattributed(cli, report);
}

enum fc_exit fc_import_report_print(struct fc_cli *cli, const struct fc_import_report *report)
{
    const struct fc_harvest_counts *counts = &report->counts;
    enum fc_exit status = FC_EXIT_OK;
    if (cli->json)
        status = print_json(cli, report);
    else
        print_text(cli, report);

    /* A lossy diagnostic means that the parser changed or dropped a value. Missing pages are
     * acceptable with --keep. */
    bool is_complete = counts->failed == 0 &&
                       fc_rdf_diagnostics_count_lossy(&report->catalogue->odds) == 0 &&
                       (report->keep || !report->catalogue->pages.part);
    const struct fc_change_review *review = &report->publisher->review;
    if (review->has_stopped && review->is_strict && !(review->holds & FC_HAZARD_DELETES))
        fc_cli_warn(cli, "nothing was imported; fix the input or omit --strict");
    if (status == FC_EXIT_OK && review->holds)
        return FC_EXIT_PARTLY;
    if (status != FC_EXIT_OK || is_complete)
        return status;
    if (review->has_stopped)
        return FC_EXIT_USAGE;
    return counts->fresh + counts->changed + counts->unchanged > 0 ? FC_EXIT_PARTLY : FC_EXIT_USAGE;
}
