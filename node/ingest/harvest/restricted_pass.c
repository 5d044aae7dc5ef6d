#include "node/ingest/harvest/restricted_pass.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/ingest/harvest/internal.h"
#include "node/ingest/harvesters/offer_ids.h"
#include "node/ingest/harvesters/signed_documents.h"
#include "node/ingest/import/deletions.h"
#include "node/ingest/import/unnamed_keys.h"
#include "node/ingest/publish/existing_entries.h"
#include "node/os/clock.h"
#include "store/core/record/part.h"

enum { NAMES_REPORTED = 20 };

static const char state_file[] = "restricted_ledger";

/* The context of two visitors of the feed's entries. collect_selected adds the entries that are in
 * `keys` to `names`. collect_foreign adds those that are not in `keys` to `foreign`. */
struct selection {
    const struct fc_harvest_keys *keys;
    struct fc_harvest_keys *foreign;
    struct fc_harvest_names names;
};

struct errors {
    const struct fc_reporter *reporter;
    uint64_t count;
};

enum fc_err fc_restricted_pass_init(struct fc_restricted_pass *pass, const struct fc_home *home,
                                    const struct fc_source *source, const char *folder)
{
    *pass = (struct fc_restricted_pass){.source = source, .folder = folder};
    enum fc_err err =
        fc_source_keys_load_file(home, source->name, FC_SOURCE_RESTRICTED_KEYS, &pass->own_keys);
    fc_harvest_keys_sort(&pass->own_keys);
    if (err != FC_OK)
        return err;
    return fc_harvest_state_read(folder, state_file, &pass->crawl.state);
}

void fc_restricted_pass_finish(struct fc_restricted_pass *pass)
{
    fc_private_crawl_finish(&pass->crawl);
    fc_harvest_names_finish(&pass->deletion.kept);
    free(pass->own_keys.list);
    free(pass->no_longer_public.list);
}

static enum fc_err collect_foreign(void *ctx, const struct fc_message_entry *entry)
{
    const struct selection *selection = ctx;
    if (fc_harvest_keys_have(selection->keys, &entry->entry.key_hash))
        return FC_OK;
    return fc_harvest_keys_add(selection->foreign, &entry->entry.key_hash);
}

enum fc_err fc_restricted_pass_prepare(struct fc_restricted_pass *pass,
                                       struct fc_publisher *publisher,
                                       struct fc_harvest_keys *others)
{
    struct selection selection = {.keys = &pass->own_keys, .foreign = others};
    const struct fc_audience audience = {.group = fc_source_group(pass->source)};
    /* Select the group only to test that the node can publish to it. FC_E_CLOSED means that the
     * connection to the node was lost. */
    enum fc_err err = fc_audience_choose(publisher, &audience);
    if (err == FC_E_NOMEM || err == FC_E_CLOSED)
        return err;
    if (err != FC_OK) {
        fc_report_note(&publisher->reporter, "%s: %s", pass->source->name,
                       fc_publisher_explain(publisher, err));
        pass->group_unusable = true;
        pass->crawled = false;
    }

    /* Set the audience for the public pass. `is_public` lets it replace restricted offers, which it
     * needs only if the source has some. */
    publisher->audience = (struct fc_audience){.is_public = pass->own_keys.count > 0,
                                               .otherwise = FC_AUDIENCE_PUBLIC_IF_NEW};
    /* This lists the restricted offers outside the publisher's audience. The audience is now the
     * public, so it lists them all. */
    err = fc_held_for_others(publisher, collect_foreign, &selection);
    fc_harvest_keys_sort(others);
    return err;
}

static void report_entry_error(void *ctx, const char *name, const char *text)
{
    struct errors *errors = ctx;
    if (errors->count++ < NAMES_REPORTED)
        fc_report_note(errors->reporter, "%s: %s", name, text);
}

/* Reports the parser's warnings, a missing page, and the missing entries that were not deleted. */
static void report_details(const struct fc_restricted_pass *pass,
                           const struct fc_reporter *reporter)
{
    const struct fc_download *download = &pass->crawl.download;
    fc_report(reporter, (struct fc_report_event){.kind = FC_REPORT_DIAGNOSTICS,
                                                 .diagnostics = &download->catalogue.odds});
    if (download->crawl.missing[0])
        fc_report_note(reporter, "a page is missing: %s", download->crawl.missing);
    for (size_t i = 0; i < pass->deletion.kept.count && i < NAMES_REPORTED; i++)
        fc_report_note(reporter, "%s: missing from the source but kept",
                       pass->deletion.kept.list[i]);
}

/* Keeps identifiers stable between harvests: a connector's offer ids, and the keys made for records
 * without an IRI. */
static enum fc_err prepare_catalogue(struct fc_restricted_pass *pass,
                                     const struct fc_harvest *harvest)
{
    struct fc_download *download = &pass->crawl.download;
    struct fc_rdf *rdf = download->catalogue.rdf;
    enum fc_err err = FC_OK;
    /* Only the harvester for dataspace connectors has `save_state`. */
    if (download->harvester->save_state)
        err = fc_offer_ids_keep_hashed(rdf, pass->folder, !harvest->dry_run);
    if (err != FC_OK)
        return err;
    /* The last argument says whether the crawl is known to have delivered every record. */
    return fc_unnamed_keys_keep(harvest, &download->catalogue,
                                !harvest->part && !pass->crawl.coverage.doubt[0]);
}

/* Publishes the private crawl's records and applies the deletion rule. `new_keys` receives the
 * source's restricted keys. */
static enum fc_err publish_to_group(struct fc_restricted_pass *pass, const struct fc_harvest *plan,
                                    struct fc_harvest_keys *new_keys)
{
    struct fc_private_crawl *crawl = &pass->crawl;
    struct fc_catalogue *catalogue = &crawl->download.catalogue;
    struct errors errors = {.reporter = &plan->publisher->reporter};
    struct fc_harvest_keys absent = {};
    /* Set up an import like that of the public pass. `mine` holds the source's restricted keys
     * before it, and `now` receives those after it. `absent` receives the keys that were not
     * delivered. `part` means that pages are missing. */
    struct fc_harvest harvest = *plan;
    harvest.mine = &pass->own_keys;
    harvest.now = new_keys;
    harvest.absent = &absent;
    harvest.keep = true; /* only the deletion rule deletes */
    harvest.part = crawl->download.crawl.missing[0] || catalogue->pages.part;
    harvest.input = catalogue->has_rows ? FC_PLAN_ROWS : FC_PLAN_RECORDS;
    harvest.findings = &catalogue->findings;
    harvest.ctx = &errors;
    harvest.fault = report_entry_error;
    const struct fc_deletion_rule rule = {&harvest, &crawl->download, &crawl->coverage,
                                          &crawl->state};

    enum fc_err err = prepare_catalogue(pass, &harvest);
    if (err == FC_OK && crawl->download.harvester->publishes_documents)
        err = fc_signed_documents_publish(&harvest, catalogue->rdf, &pass->counts);
    else if (err == FC_OK)
        err = fc_harvest_run(&harvest, catalogue->rdf, &pass->counts);
    if (err == FC_OK)
        err = fc_deletion_rule_apply(&rule, &pass->deletion);
    if (plan->publisher->review.held > 0)
        fc_coverage_note_held(&crawl->coverage);

    pass->counts.deleted = pass->deletion.deleted;
    pass->bad_values = fc_rdf_diagnostics_count_lossy(&catalogue->odds);
    report_details(pass, errors.reporter);
    free(absent.list);
    if (err != FC_OK || plan->dry_run)
        return err;
    fc_coverage_advance(&crawl->coverage, &crawl->state, &catalogue->inventory, fc_clock_wall_ms());
    return fc_harvest_state_write(pass->folder, state_file, &crawl->state);
}

static enum fc_err collect_selected(void *ctx, const struct fc_message_entry *entry)
{
    struct selection *selection = ctx;
    if (fc_harvest_keys_have(selection->keys, &entry->entry.key_hash) &&
        !fc_part_is(entry->entry.key))
        return fc_harvest_names_add(&selection->names, entry->entry.key);
    return FC_OK;
}

/* Deletes the entries that were left behind when their audience changed. `list` enumerates the
 * entries of the old audience, which is the public or other groups. An entry that was republished
 * for its new audience is no longer among them. Any that is still there and is in `keys` is
 * deleted. */
static enum fc_err delete_remaining(
    struct fc_restricted_pass *pass, const struct fc_harvest *plan,
    const struct fc_harvest_keys *keys,
    enum fc_err (*list)(const struct fc_publisher *,
                        enum fc_err (*)(void *, const struct fc_message_entry *), void *))
{
    struct selection selection = {.keys = keys};
    if (keys->count == 0 || plan->dry_run)
        return FC_OK;
    enum fc_err err = list(plan->publisher, collect_selected, &selection);
    if (err == FC_OK && selection.names.count > 0)
        err = fc_harvest_delete(plan->publisher, &selection.names, &pass->counts.deleted);
    fc_harvest_names_finish(&selection.names);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* The pass has three steps, each with its own result:
 * 1. Publish to the group, and delete the offers left in former groups (`err`).
 * 2. Save the source's restricted keys (`save_err`).
 * 3. Delete the public entries that have become private (`delete_err`).
 *
 * The later steps run even if the first fails, so that the source still owns what it has published,
 * and nothing private stays public. The first error is returned. */
enum fc_err fc_restricted_pass_run(struct fc_restricted_pass *pass, const struct fc_harvest *plan)
{
    struct fc_publisher *publisher = plan->publisher;
    struct fc_harvest_keys new_keys = {};
    const char *group = fc_source_group(pass->source);
    enum fc_err err = FC_OK;
    publisher->audience = (struct fc_audience){.group = group};
    if (pass->crawled)
        err = publish_to_group(pass, plan, &new_keys);

    /* An offer can move to its new audience only if its record was read. If the source has a group,
     * the crawl with the credential reads the records. Otherwise the public pass does, and
     * `plan->part` says that it missed some. A held record may not have moved. */
    const bool saw_all_records =
        publisher->review.held == 0 &&
        (group ? pass->crawled && !pass->crawl.coverage.partial : !plan->part);
    if (err == FC_OK && saw_all_records)
        /* Delete the source's offers that are still in a former group; fc_held_for_others lists the
         * offers outside the current one. */
        err = delete_remaining(pass, plan, &pass->own_keys, fc_held_for_others);

    /* After a partial or failed pass, the source keeps its earlier keys too. */
    for (size_t i = 0; i < pass->own_keys.count && (!saw_all_records || err != FC_OK); i++)
        if (fc_harvest_keys_add(&new_keys, &pass->own_keys.list[i]) != FC_OK)
            err = FC_E_NOMEM;
    fc_harvest_keys_sort(&new_keys);
    enum fc_err save_err = FC_OK;
    if (!plan->dry_run && err != FC_E_NOMEM && new_keys.count + pass->own_keys.count > 0)
        save_err = fc_source_keys_save(publisher->home, pass->source->name,
                                       FC_SOURCE_RESTRICTED_KEYS, &new_keys);
    free(pass->own_keys.list);
    pass->own_keys = new_keys;

    /* Delete the public entries that the source has made private, even after an error. */
    publisher->audience = (struct fc_audience){.group = nullptr};
    fc_harvest_keys_sort(&pass->no_longer_public);
    const enum fc_err delete_err =
        delete_remaining(pass, plan, &pass->no_longer_public, fc_held_entries);
    if (err != FC_OK)
        return err;
    return save_err != FC_OK ? save_err : delete_err;
}

void fc_restricted_pass_redact_error(const struct fc_restricted_pass *pass,
                                     const struct fc_reporter *reporter, enum fc_err err,
                                     struct fc_error *error)
{
    /* If no page was parsed, the message cannot quote a record. */
    if (!pass->crawl.download.first_page_read && err != FC_E_FORMAT)
        return;
    fc_report_note(reporter, "%s: %s", pass->source->name, error->text);
    (void)fc_error_set(error, err,
                       "its restricted records cannot be read; fedcat source run %s shows why",
                       pass->source->name);
}

bool fc_restricted_pass_describe_problem(const struct fc_restricted_pass *pass,
                                         struct fc_error *out)
{
    const char *name = pass->source->name;
    if (pass->group_unusable)
        (void)fc_error_set(out, FC_OK,
                           "its restricted records are withheld, because its group cannot be used; "
                           "fedcat source run %s shows why",
                           name);
    else if (pass->crawl.coverage.partial)
        (void)fc_error_set(
            out, FC_OK,
            "some restricted records could not be read, so none were deleted; fedcat "
            "source run %s shows why",
            name);
    else if (pass->deletion.too_many)
        (void)fc_error_set(
            out, FC_OK,
            "%zu restricted entries are no longer in the source, too many to delete "
            "automatically. To delete them, run: fedcat source run %s --max-delete 100%%",
            pass->deletion.kept.count, name);
    else if (pass->counts.failed + pass->bad_values > 0)
        (void)fc_error_set(out, FC_OK,
                           "%" PRIu64
                           " restricted entries or values were skipped or repaired; fedcat "
                           "source run %s names them",
                           pass->counts.failed + pass->bad_values, name);
    else
        return false;
    return true;
}
