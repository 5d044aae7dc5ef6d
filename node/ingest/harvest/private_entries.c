#include "node/ingest/harvest/private_entries.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/formats/dcat_import/split.h"
#include "node/ingest/crawl/newest.h"
#include "node/ingest/harvest/download.h"
#include "node/ingest/harvest/folder_guard.h"
#include "store/core/record/part.h"
#include "store/core/record/record.h"
#include "store/util/bytes.h"
#include "store/util/os/file.h"

struct comparison {
    /* Hashes for each entry of the anonymous crawl: of its key, and of its key and content
     * together. */
    struct fc_harvest_keys keys, content_hashes;
    struct fc_private_entries *out;
};

static struct fc_hash hash_key_and_content(const struct fc_hash *key_hash, struct fc_span document)
{
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.version.1");
    fc_hasher_add(&hasher, fc_span(key_hash->b, sizeof key_hash->b));
    fc_hasher_add(&hasher, document);
    return fc_hasher_end(&hasher);
}

static enum fc_err add_public(void *ctx, const char *key, struct fc_span document)
{
    struct comparison *comparison = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    const struct fc_hash content_hash = hash_key_and_content(&key_hash, document);
    if (!fc_part_is(fc_span_str(key)))
        comparison->out->public_entries++;
    enum fc_err err = fc_harvest_keys_add(&comparison->keys, &key_hash);
    if (err != FC_OK)
        return err;
    return fc_harvest_keys_add(&comparison->content_hashes, &content_hash);
}

static enum fc_err compare_with_public(void *ctx, const char *key, struct fc_span document)
{
    struct comparison *comparison = ctx;
    struct fc_private_entries *out = comparison->out;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    const struct fc_hash content_hash = hash_key_and_content(&key_hash, document);
    bool part = fc_part_is(fc_span_str(key));
    if (!fc_harvest_keys_have(&comparison->keys, &key_hash)) {
        if (!part)
            out->hidden_entries++;
        return fc_harvest_names_add(&out->hidden, fc_span_str(key));
    }
    if (part || fc_harvest_keys_have(&comparison->content_hashes, &content_hash))
        return FC_OK;
    return fc_harvest_names_add(&out->reduced, fc_span_str(key));
}

/* Errors in single entries are ignored here. The harvest itself reports those of public entries,
 * and the others could reveal private records. */
static void ignore_error(void *ctx, const char *name, const char *text)
{
    (void)ctx;
    (void)name;
    (void)text;
}

/* Calls `each` with the key and document of every entry that the download would publish. */
static enum fc_err each_entry(const struct fc_download *download, void *ctx,
                              enum fc_err (*each)(void *ctx, const char *key,
                                                  struct fc_span document))
{
    const struct fc_dcat_split split = {.ctx = ctx, .each = each, .fault = ignore_error};
    return download->harvester->publishes_documents
               ? fc_newest_each(download->catalogue.rdf, ctx, each)
               : fc_dcat_split(download->catalogue.rdf, &split);
}

enum fc_err fc_private_entries_find(const struct fc_download *anonymous, bool anonymous_succeeded,
                                    struct fc_crawl_credential *credential,
                                    struct fc_private_crawl *crawl, struct fc_private_entries *out,
                                    struct fc_error *error)
{
    char folder[PATH_MAX];
    struct comparison comparison = {.out = out};
    struct fc_folder_guard guard = {};
    struct fc_download *authenticated = &crawl->download;
    *authenticated =
        (struct fc_download){.harvester = anonymous->harvester,
                             .url = anonymous->url,
                             .given_url = anonymous->given_url,
                             .folder = folder,
                             .credential = credential,
                             .any_address = anonymous->any_address,
                             .ignore_cache = true,
                             .reporter = anonymous->reporter,
                             .context_folder = anonymous->context_folder,
                             .keep_keys = anonymous->keep_keys,
                             .ctx = anonymous->ctx,
                             .list.settings = anonymous->list.settings,
                             .catalogue.is_reviewed = true,
                             .catalogue.audience_stated = true}; /* it is never public */

    enum fc_err err = fc_download_folder_create(folder);
    if (err != FC_OK) {
        return fc_error_set(error, err, "cannot create %s: set TMPDIR to a writable folder",
                            folder);
    }

    err = fc_folder_guard_start(&guard, folder);
    if (err == FC_OK && anonymous_succeeded)
        err = each_entry(anonymous, &comparison, add_public);
    /* Dataspace connectors invent new offer ids for every response. Save those of the anonymous
     * crawl where the second crawl will load them, so that equal offers compare as equal. */
    if (err == FC_OK && anonymous_succeeded && authenticated->harvester->save_state)
        err = authenticated->harvester->save_state(&anonymous->catalogue, folder, true);
    fc_harvest_keys_sort(&comparison.keys);
    fc_harvest_keys_sort(&comparison.content_hashes);

    /* `false` rules out a harvest of changes, because the comparison needs all records. */
    if (err == FC_OK)
        err = fc_coverage_download(&crawl->coverage, &crawl->state, authenticated, false, error);
    if (err == FC_OK && !authenticated->crawl.unchanged)
        err = each_entry(authenticated, &comparison, compare_with_public);

    fc_download_folder_remove(folder);
    fc_folder_guard_finish(&guard);
    /* The download outlives this function, so clear its pointers to the local `folder`. */
    authenticated->folder = authenticated->crawl.folder = authenticated->fetched_contexts.folder =
        nullptr;
    out->public_keys = comparison.keys;
    free(comparison.content_hashes.list);
    return err;
}

/* Lists the sorted hashes of what the source shows without a credential. A failure leaves none. */
static enum fc_err list_public(const struct fc_download *download, struct comparison *comparison)
{
    char url[FC_SOURCE_URL_BYTES_MAX + 1], given_url[FC_SOURCE_URL_BYTES_MAX + 1];
    struct fc_download anonymous = *download;
    struct fc_private_crawl crawl = {};
    struct fc_private_entries seen = {};
    struct fc_error error = {};
    /* The oldest sources still have their password in their URLs. */
    anonymous.url = fc_source_display_url(download->url, url);
    anonymous.given_url =
        download->given_url ? fc_source_display_url(download->given_url, given_url) : nullptr;

    enum fc_err err = FC_OK;
    if (fc_private_entries_find(&anonymous, false, nullptr, &crawl, &seen, &error) == FC_OK &&
        !crawl.download.crawl.unchanged)
        err = each_entry(&crawl.download, comparison, add_public);
    fc_harvest_keys_sort(&comparison->content_hashes);
    fc_private_crawl_finish(&crawl);
    fc_private_entries_finish(&seen);
    return err;
}

struct new_entries {
    const struct fc_download *download;
    const struct fc_harvest_keys *known;
    struct comparison public;
    bool has_public;
};

static enum fc_err hide_if_new(void *ctx, const char *key, struct fc_span document)
{
    struct new_entries *entries = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    if (fc_part_is(fc_span_str(key)) || fc_harvest_keys_have(entries->known, &key_hash))
        return FC_OK;

    /* Most harvests bring nothing new, and then need no second download. */
    const enum fc_err err =
        entries->has_public ? FC_OK : list_public(entries->download, &entries->public);
    entries->has_public = true;
    const struct fc_hash content_hash = hash_key_and_content(&key_hash, document);
    if (err != FC_OK || fc_harvest_keys_have(&entries->public.content_hashes, &content_hash))
        return err;
    entries->public.out->hidden_entries++;
    return fc_harvest_names_add(&entries->public.out->hidden, fc_span_str(key));
}

enum fc_err fc_private_entries_find_new(const struct fc_download *download,
                                        const struct fc_harvest_keys *known,
                                        struct fc_private_entries *out)
{
    struct new_entries entries = {.download = download, .known = known, .public.out = out};
    const enum fc_err err = each_entry(download, &entries, hide_if_new);
    free(entries.public.keys.list);
    free(entries.public.content_hashes.list);
    return err;
}

void fc_private_crawl_finish(struct fc_private_crawl *crawl)
{
    fc_download_finish(&crawl->download);
    fc_harvest_state_finish(&crawl->state);
    *crawl = (struct fc_private_crawl){.coverage.changes_only = false};
}

void fc_private_entries_finish(struct fc_private_entries *entries)
{
    fc_harvest_names_finish(&entries->hidden);
    fc_harvest_names_finish(&entries->reduced);
    free(entries->public_keys.list);
    *entries = (struct fc_private_entries){.hidden_entries = 0};
}

enum fc_err fc_private_entries_set_cache_mode(const char *folder, bool anonymous)
{
    const struct fc_crawl cache = {.folder = folder};
    char *marker = nullptr;
    if (asprintf(&marker, "%s/anonymous", folder) < 0)
        return FC_E_NOMEM;
    /* The marker file exists while the cached pages are from anonymous crawls. */
    bool changed = anonymous != (access(marker, F_OK) == 0);
    enum fc_err err = changed ? fc_crawl_forget(&cache) : FC_OK;
    if (err == FC_OK && changed && anonymous)
        err = fc_file_write(marker, fc_span_str(""), 0600, false);
    else if (err == FC_OK && changed && unlink(marker) != 0)
        err = fc_file_error(errno);
    free(marker);
    return err;
}
