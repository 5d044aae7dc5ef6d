/* fedcat source check: previews a URL before it is added as a source. Needs no node. */
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/cli/faults.h"
#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/split.h"
#include "node/ingest/crawl/page_list.h"
#include "node/ingest/harvest/discover.h"
#include "node/ingest/harvest/download.h"
#include "node/ingest/harvest/run.h"
#include "node/ingest/harvesters/oai/sets.h"
#include "store/core/record/part.h"

struct checking {
    struct fc_cli *cli;
    struct fc_faults faults;
    uint64_t entries;
    struct fc_oai_sets sets;
};

static enum fc_err count_entry(void *ctx, const char *iri, struct fc_span document)
{
    struct checking *checking = ctx;
    (void)document;
    checking->entries += !fc_part_is(fc_span_str(iri));
    return FC_OK;
}

static void keep_fault(void *ctx, const char *name, const char *text)
{
    struct checking *checking = ctx;
    fc_faults_keep(&checking->faults, checking->cli, name, text);
}

static void keep_bare(void *ctx, const char *iri)
{
    keep_fault(ctx, iri, "is listed in the catalogue but not described");
}

static enum fc_exit print(struct checking *checking, const struct fc_download *gather)
{
    struct fc_cli *cli = checking->cli;
    const struct fc_rdf_diagnostics *odds = &gather->catalogue.odds;
    bool whole = checking->faults.count == 0 && fc_rdf_diagnostics_values(odds) == 0 &&
                 !gather->visit.missing[0] && checking->entries > 0;
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_json_text(json, "catalogue", gather->url);
        fc_json_uint(json, "pages", gather->visit.count);
        fc_json_uint(json, "bytes", gather->visit.bytes);
        fc_json_uint(json, "entries", checking->entries);
        fc_json_text(json, "missing", gather->visit.missing[0] ? gather->visit.missing : NULL);
        fc_faults_json(json, &checking->faults, "entry");
        fc_rdf_diagnostics_json(json, odds);
        fc_oai_sets_json(&checking->sets, json);
        fc_json_end(json);
        enum fc_exit status = fc_cli_print_json(cli, json);
        return status != FC_EXIT_OK || whole ? status : FC_EXIT_PARTLY;
    }
    printf("%s: %" PRIu64 " %s, %zu page%s, %" PRIu64 " bytes\n", gather->url, checking->entries,
           fc_cli_entries(checking->entries), gather->visit.count,
           gather->visit.count == 1 ? "" : "s", gather->visit.bytes);
    (void)fflush(stdout);
    fc_faults_print(&checking->faults, NULL);
    fc_rdf_diagnostics_print(odds, !cli->quiet);
    if (gather->visit.missing[0])
        fc_cli_warn(cli, "a page is missing: %s", gather->visit.missing);
    return whole ? FC_EXIT_OK : FC_EXIT_PARTLY;
}

static enum fc_err look_into(struct checking *checking, struct fc_download *gather, char *fault,
                             size_t fault_bytes)
{
    const struct fc_dcat_split split = {checking, count_entry, keep_fault};
    enum fc_err err = fc_download_run(gather, fault, fault_bytes);
    if (err == FC_OK && gather->kind->documents)
        return fc_newest_each(gather->catalogue.rdf, checking, count_entry);
    if (err == FC_OK)
        err = fc_dcat_split(gather->catalogue.rdf, &split);
    if (err == FC_OK)
        err = fc_dcat_listed_bare(gather->catalogue.rdf, keep_bare, checking);
    return err;
}

enum fc_exit fc_source_check(struct fc_cli *cli, const char *url, bool any_address,
                             struct fc_crawl_credential *credential)
{
    struct checking checking = {.cli = cli};
    char folder[PATH_MAX];
    struct fc_find find = {.url = url, .any_address = any_address, .credential = credential};
    enum fc_err err = fc_discover_catalogue(&find);
    struct fc_download gather = {.kind = find.kind,
                                 .url = find.found,
                                 .folder = folder,
                                 .credential = credential,
                                 .any_address = any_address,
                                 .anew = true,
                                 .cli = cli};
    if (err != FC_OK)
        return fc_source_refuse(cli, url, err, find.fault);
    if (fc_download_folder_create(folder) != FC_OK)
        return fc_cli_fail(cli, FC_E_IO, "%s", folder);
    const struct fc_crawl_setup source = {
        .kind = find.kind, .url = find.found, .credential = credential, .any_address = any_address};
    fc_oai_sets_fetch(&source, &checking.sets);
    if (!cli->json && !cli->quiet) /* first, since reading all records may take hours */
        fc_oai_sets_print(&checking.sets);
    err = look_into(&checking, &gather, find.fault, sizeof find.fault);
    enum fc_exit status = err == FC_OK ? print(&checking, &gather)
                                       : fc_source_refuse(cli, find.found, err, find.fault);
    fc_download_folder_remove(folder);
    fc_download_finish(&gather);
    fc_faults_finish(&checking.faults);
    fc_oai_sets_finish(&checking.sets);
    return status;
}

enum fc_exit fc_source_refuse(struct fc_cli *cli, const char *url, enum fc_err err,
                              const char *fault)
{
    if (err == FC_E_DENIED && strstr(fault, "private network"))
        fc_cli_warn(cli, "%s: %s: use --any-address if this is intended", url, fault);
    else
        fc_cli_warn(cli, "%s: %s", url, fault[0] ? fault : fc_err_text(err));
    return err == FC_E_AGAIN || err == FC_E_STALE ? FC_EXIT_FAILED : fc_cli_exit(err);
}
