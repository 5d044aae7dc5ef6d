/* Unowned entries. A source deletes only what its key list names, and that list is lost with its
 * machine. So an entry that left the source before the first harvest on a new machine would stay
 * for ever. Such entries cannot be told from those of `fedcat import`, so they are only reported.
 *
 * sources/NAME/unowned lists their keys, one per line. A first harvest creates the file, and later
 * ones refresh it until none is left or the operator removes it. Entries that may belong to another
 * restored source are left out until that one has been harvested. */
#include "node/ingest/harvest/internal.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/formats/dcat_import/split.h"
#include "node/ingest/import/deletions.h"
#include "node/ingest/publish/existing_entries.h"
#include "node/ingest/register/own_rows.h"
#include "node/state/sources/published.h"
#include "node/state/sources/source.h"
#include "store/core/record/part.h"
#include "store/model/description/list_entry.h"
#include "store/util/append.h"
#include "store/util/os/file.h"

struct scan {
    const struct fc_unowned *search;
    struct fc_harvest_keys hosts; /* hashes of the hosts of the source's keys */
    /* The keys that other restored sources owned at the time of the backup. Those sources may still
     * adopt them. */
    struct fc_harvest_keys undecided;
    struct fc_buf lines; /* the contents of the file `unowned` */
    uint64_t count;
    bool has_undecided; /* an entry was left out because it is in `undecided` */
};

static enum fc_err hash_host(struct fc_span key, struct fc_hash *out)
{
    char *text = (char *)fc_span_dup(key);
    if (!text)
        return FC_E_NOMEM;
    *out = fc_key_hash(fc_harvest_host_of(text));
    free(text);
    return FC_OK;
}

/* Visits an entry, and adds the host in its key to `scan->hosts` if the source owns it. A host that
 * was just added is not repeated. */
static enum fc_err collect_host(void *ctx, const struct fc_message_entry *entry)
{
    struct scan *scan = ctx;
    struct fc_harvest_keys *hosts = &scan->hosts;
    struct fc_hash host;
    if (!fc_harvest_keys_have(scan->search->own, &entry->entry.key_hash))
        return FC_OK;
    enum fc_err err = hash_host(entry->entry.key, &host);
    if (err != FC_OK || (hosts->count > 0 && fc_hash_eq(&hosts->list[hosts->count - 1], &host)))
        return err;
    return fc_harvest_keys_add(hosts, &host);
}

/* Whether this kind of source could have published the entry. fc_dcat_is_split recognises the DCAT
 * importer's documents, which a source of signed documents never publishes. */
static bool could_be_of_source(const struct fc_unowned *search, struct fc_span key,
                               struct fc_span content)
{
    /* A price list's offers link its list entry, which is still in use although no source owns it.
     */
    if (search->list_key)
        return !fc_span_eq(key, fc_span_str(search->list_key)) &&
               fc_span_contains(content, search->list_key);
    return !fc_span_begins(key, fc_span_str(FC_LIST_KEY_PREFIX)) &&
           !fc_span_contains(content, FC_LIST_KEY_PREFIX) &&
           fc_dcat_is_split(content) != search->has_signed_documents;
}

/* Visits an entry, and lists it if it has no owner but may have come from this source. The parts of
 * large datasets and the rows of registers are never listed. */
static enum fc_err collect_unowned(void *ctx, const struct fc_message_entry *entry)
{
    struct scan *scan = ctx;
    const struct fc_unowned *search = scan->search;
    const struct fc_hash *key_hash = &entry->entry.key_hash;
    struct fc_buf content = {}, key = {};
    struct fc_hash host;
    if (fc_harvest_keys_have(search->own, key_hash) ||
        fc_harvest_keys_have(search->others, key_hash) || fc_part_is(entry->entry.key) ||
        fc_entry_is_register_row(entry))
        return FC_OK;

    enum fc_err err = hash_host(entry->entry.key, &host);
    if (err != FC_OK || !fc_harvest_keys_have(&scan->hosts, &host))
        return err;
    if (fc_harvest_keys_have(&scan->undecided, key_hash)) {
        scan->has_undecided = true;
        return FC_OK;
    }

    /* Copy the key, because the next call to the node overwrites it. */
    fc_buf_put(&key, entry->entry.key);
    err = fc_buf_check(&key);
    if (err == FC_OK)
        err = fc_held_content_anywhere(search->publisher, key_hash, &content);
    if (err == FC_OK && could_be_of_source(search, fc_buf_span(&key), fc_buf_span(&content))) {
        fc_buf_put(&scan->lines, fc_buf_span(&key));
        fc_buf_text(&scan->lines, "\n");
        scan->count++;
    }
    fc_buf_finish(&content);
    fc_buf_finish(&key);
    return err == FC_E_MISSING || err == FC_E_WITHHELD ? FC_OK : err;
}

/* Calls back for the public entries, and for those of the source's group. */
static enum fc_err visit_entries(struct scan *scan,
                                 enum fc_err (*each)(void *ctx,
                                                     const struct fc_message_entry *entry))
{
    struct fc_publisher in_group = *scan->search->publisher;
    in_group.audience.group = fc_source_group(scan->search->source);
    enum fc_err err = fc_held_entries(scan->search->publisher, each, scan);
    if (err == FC_OK && in_group.audience.group)
        err = fc_held_entries(&in_group, each, scan);
    return err == FC_E_MISSING || err == FC_E_DENIED ? FC_OK : err;
}

/* Fills `scan->undecided` from the other restored sources that publish to the same feed (`as`). */
static enum fc_err read_undecided(struct scan *scan)
{
    const struct fc_home *home = scan->search->publisher->home;
    const struct fc_source *source = scan->search->source;
    struct fc_source *sources = nullptr;
    size_t count = 0;
    enum fc_err err = fc_source_list(home, &sources, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        const struct fc_source *other = &sources[i];
        if (other->restored.needs_check && strcmp(other->name, source->name) != 0 &&
            strcmp(other->as, source->as) == 0)
            err = fc_source_keys_load_file(home, other->name, FC_SOURCE_BACKUP_KEYS,
                                           &scan->undecided);
    }
    fc_harvest_keys_sort(&scan->undecided);
    free(sources);
    return err;
}

static enum fc_err find_unowned(struct scan *scan)
{
    enum fc_err err = read_undecided(scan);
    if (err == FC_OK)
        err = visit_entries(scan, collect_host);
    fc_harvest_keys_sort(&scan->hosts);
    if (err == FC_OK)
        err = visit_entries(scan, collect_unowned);
    if (err != FC_OK)
        return err;
    return fc_buf_check(&scan->lines);
}

enum fc_err fc_unowned_write_list(const struct fc_unowned *search, uint64_t *count)
{
    struct scan scan = {.search = search};
    char *path = fc_source_path(search->publisher->home, search->source->name, "unowned");
    *count = 0;
    if (!path)
        return FC_E_NOMEM;

    /* A first harvest searches if the feed already had entries, and a later one while the file
     * exists. */
    bool should_search =
        search->first_harvest ? search->publisher->held_bytes > 0 : access(path, F_OK) == 0;
    /* After a partial harvest, existing records would look unowned, so there is no search. The file
     * is then written even though it is empty, which makes the next harvest search. The same is
     * done while entries are undecided. */
    enum fc_err err = should_search && !search->partial ? find_unowned(&scan) : FC_OK;
    if (err == FC_OK && should_search && (scan.count > 0 || scan.has_undecided || search->partial))
        err = fc_file_write(path, fc_buf_span(&scan.lines), 0600, false);
    else if (err == FC_OK && should_search && unlink(path) != 0 && errno != ENOENT)
        err = fc_file_error(errno);

    *count = scan.count;
    fc_buf_finish(&scan.lines);
    free(scan.hosts.list);
    free(scan.undecided.list);
    free(path);
    return err;
}
