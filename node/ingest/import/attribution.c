/* Entries are grouped by each of four traits: feed version, host, folder and publisher. Each group
 * counts its "present" entries, which the catalogue lists, and its "missing" ones, which only the
 * feed has. A missing entry is then judged by the counts of its groups.
 *
 * For example, the catalogue lists 90 entries in a.example/dataset, and the feed has 3 more there
 * and 50 in b.example/data. The 3 are attributed to the catalogue. The 50 are not, unless they were
 * signed together with its entries. */
#include "node/ingest/import/attribution.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/split.h"
#include "node/ingest/import/deletions.h"
#include "node/ingest/import/unnamed_keys.h"
#include "node/ingest/publish/existing_entries.h"
#include "node/state/sources/feed_sources.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/hash_map.h"

/* What entries can have in common. */
enum trait { VERSION, HOST, FOLDER, PUBLISHER, TRAITS };

struct group {                 /* the entries with one value of a trait */
    uint64_t present, missing; /* how many the catalogue lists, and no longer lists */
    uint64_t largest_folder;   /* of a host: the most present entries in one folder */
    bool foreign;              /* of a host or version: it has entries of another catalogue */
};

/* An entry that the catalogue no longer lists. */
struct missing_entry {
    uint32_t groups[TRAITS]; /* its group number for each trait; 0: it lacks the trait */
    bool owned_by_source, attributed;
};

struct attribution {
    const struct fc_rdf *catalogue;
    const struct fc_harvest_names *gone; /* the keys of the missing entries, in the feed's order */
    struct fc_harvest_keys hashes;       /* the hashes of those keys, in the same order */
    struct missing_entry *missing_entries; /* in the same order */
    size_t next_gone; /* the index in `gone` that the scan of the feed will meet next */
    struct fc_hash_map group_numbers; /* of the groups, by a digest of their values */
    struct fc_buf groups;             /* an array of struct group; number 0 stands for none */
    uint64_t entries, publishers;     /* how many of each the catalogue has */
    struct fc_rdf *document;          /* scratch graph for a stored document */
    enum fc_err err;
};

static struct group *group_at(const struct attribution *attribution, uint32_t number)
{
    return (struct group *)(void *)attribution->groups.data + number;
}

/* Returns the number of the group with this value. Returns 0 for an empty value, and after an
 * error. */
static uint32_t find_or_add_group(struct attribution *attribution, uint8_t trait,
                                  struct fc_span value)
{
    if (value.len == 0 || attribution->err != FC_OK)
        return 0;
    const struct fc_hash digest = fc_hash2("fedcat.group", fc_span(&trait, 1), value);
    const struct fc_span key = fc_span(digest.b, sizeof digest.b / 2);
    const uint32_t *known = fc_hash_map_get(&attribution->group_numbers, key);
    if (known)
        return *known;
    uint32_t number = (uint32_t)(attribution->groups.len / sizeof(struct group));
    fc_buf_append(&attribution->groups, &(struct group){}, sizeof(struct group));
    attribution->err = attribution->groups.failed ? FC_E_NOMEM
                                                  : fc_hash_map_add(&attribution->group_numbers,
                                                                    key, &number, sizeof number);
    return attribution->err == FC_OK ? number : 0;
}

/* Whether an IRI says nothing about who assigned it. */
static bool is_generic_iri(const char *iri)
{
    static const char *const hosts[] = {
        "doi.org",  "dx.doi.org", "hdl.handle.net", "n2t.net",        "urn:doi",        "urn:nbn",
        "urn:uuid", "urn:fedcat", "urn:ckan",       "urn:x-iso19115", "urn:ogc-record", nullptr};
    return !iri[0] || fc_ascii_is_one_of(fc_harvest_host_of(iri), hosts) ||
           fc_ascii_begins(fc_span_str(iri), "doi:");
}

/* Returns the text of a property's value, or "" if there is none. For a blank node, returns its
 * foaf:name. */
static const char *value_of(const struct fc_rdf *rdf, fc_rdf_id node, const char *property)
{
    fc_rdf_id value = fc_rdf_object(rdf, node, property);
    if (value != FC_RDF_NONE && fc_rdf_kind(rdf, value) == FC_RDF_BLANK)
        value = fc_rdf_object(rdf, value, FC_FOAF "name");
    const struct fc_span text =
        value == FC_RDF_NONE ? fc_span("", 0) : fc_rdf_term(rdf, value).text;
    return text.len > 0 ? (const char *)text.data : "";
}

/* Sets the entry's publisher, host and folder groups. */
static void find_entry_groups(struct attribution *attribution, const struct fc_rdf *rdf,
                              fc_rdf_id entry, uint32_t groups[TRAITS])
{
    const char *address = (const char *)fc_rdf_term(rdf, entry).text.data;
    groups[PUBLISHER] = find_or_add_group(attribution, PUBLISHER,
                                          fc_span_str(value_of(rdf, entry, FC_DCT "publisher")));
    if (is_generic_iri(address))
        address = value_of(rdf, entry, FC_DCAT "landingPage");
    if (is_generic_iri(address))
        return;

    const struct fc_span host = fc_harvest_host_of(address);
    struct fc_span folder = fc_span_str((const char *)host.data);
    const char *fragment = strchr((const char *)host.data, '#');
    /* Cut off the last segment of the path. A final slash belongs to that segment. */
    while (folder.len > host.len && folder.data[folder.len - 1] == '/')
        folder.len--;
    if (folder.len > host.len)
        folder.len--;
    while (folder.len > host.len && folder.data[folder.len] != '/')
        folder.len--;
    /* For an IRI with a fragment, everything before the "#" serves as the folder. */
    if (fragment)
        folder.len = (size_t)(fragment - (const char *)host.data);

    groups[HOST] = find_or_add_group(attribution, HOST, host);
    groups[FOLDER] = find_or_add_group(attribution, FOLDER, folder);
}

static void count_present(struct attribution *attribution, fc_rdf_id entry)
{
    uint32_t groups[TRAITS] = {};
    find_entry_groups(attribution, attribution->catalogue, entry, groups);
    attribution->entries++;
    /* The catalogue does not know feed versions, so VERSION is left to count_version. */
    for (int trait = HOST; trait < TRAITS; trait++)
        if (groups[trait] != 0)
            group_at(attribution, groups[trait])->present++;

    struct group *host = group_at(attribution, groups[HOST]);
    /* The folder has just grown by one, so the maximum grows by at most one. */
    if (group_at(attribution, groups[FOLDER])->present > host->largest_folder)
        host->largest_folder++;
    /* the first entry of this publisher */
    if (group_at(attribution, groups[PUBLISHER])->present == 1)
        attribution->publishers++;
}

/* Called for each entry of the feed. If the entry is missing from the catalogue, its version group
 * is stored for later. If it is present, it is counted in its version group. */
static enum fc_err count_version(void *ctx, const struct fc_message_entry *message)
{
    struct attribution *attribution = ctx;
    const struct fc_entry *entry = &message->entry;
    char key[FC_KEY_BYTES_MAX + 1];
    uint32_t group =
        find_or_add_group(attribution, VERSION, fc_span(&entry->version, sizeof entry->version));
    (void)snprintf(key, sizeof key, "%.*s", (int)entry->key.len, (const char *)entry->key.data);
    if (attribution->next_gone < attribution->gone->count &&
        strcmp(key, attribution->gone->list[attribution->next_gone]) == 0)
        attribution->missing_entries[attribution->next_gone++].groups[VERSION] = group;
    else if (group && fc_dcat_has(attribution->catalogue, key))
        group_at(attribution, group)->present++;
    return attribution->err;
}

/* Receives the stored document of the missing entry at `index`, and counts the entry in each of its
 * groups. */
static enum fc_err count_missing(void *ctx, size_t index, enum fc_err lookup_err,
                                 struct fc_span content)
{
    struct attribution *attribution = ctx;
    struct missing_entry *missing_entry = &attribution->missing_entries[index];
    fc_rdf_id entry;
    if (missing_entry->owned_by_source)
        return FC_OK;
    enum fc_err err = fc_imported_read(attribution->document, attribution->gone->list[index],
                                       lookup_err, content, &entry);
    if (err != FC_OK)
        return err;
    find_entry_groups(attribution, attribution->document, entry, missing_entry->groups);
    for (int trait = 0; trait < TRAITS; trait++)
        group_at(attribution, missing_entry->groups[trait])->missing++;
    return attribution->err;
}

/* Fills in the counts of all groups: first from the catalogue's entries, then from the feed's list
 * of entries, and last from the documents of the missing entries. */
static enum fc_err count_all(struct attribution *attribution, const struct fc_publisher *publisher)
{
    struct fc_feed_sources sources;
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(attribution->catalogue, &count);
    for (size_t i = 0; i < count; i++)
        if ((i == 0 || triples[i].s != triples[i - 1].s) &&
            fc_rdf_kind(attribution->catalogue, triples[i].s) == FC_RDF_IRI &&
            fc_dcat_is_entry(attribution->catalogue, triples[i].s))
            count_present(attribution, triples[i].s);

    enum fc_err err = fc_feed_sources_read(publisher->home, &publisher->feed_key, true, &sources);
    for (size_t i = 0; i < attribution->gone->count && err == FC_OK; i++) {
        const struct fc_hash hash = fc_key_hash(fc_span_str(attribution->gone->list[i]));
        attribution->missing_entries[i].owned_by_source =
            fc_feed_sources_owner(&sources, &hash) != nullptr;
        err = fc_harvest_keys_add(&attribution->hashes, &hash);
    }
    fc_feed_sources_finish(&sources);

    if (err == FC_OK)
        err = fc_held_entries(publisher, count_version, attribution);
    const struct fc_client_wanted wanted = {&publisher->participant, attribution->hashes.list,
                                            attribution->hashes.count, attribution, count_missing};
    if (err != FC_OK)
        return err;
    return fc_held_contents(publisher, &wanted);
}

/* Whether the group that the missing entry has for `trait` belongs to this catalogue. It does if
 * the catalogue lists at least half of the group's entries, or if the group holds at least half of
 * the catalogue's entries. Group 0 has no present entries, so an entry that lacks the trait gives
 * false. */
static bool overlaps_catalogue(const struct attribution *attribution,
                               const struct missing_entry *missing_entry, enum trait trait)
{
    const struct group *group = group_at(attribution, missing_entry->groups[trait]);
    return group->present > 0 &&
           (group->present >= group->missing || 2 * group->present >= attribution->entries);
}

/* Whether the missing entry is in the same place as the catalogue's entries (see attribution.h). */
static bool shares_place(const struct attribution *attribution,
                         const struct missing_entry *missing_entry)
{
    const struct group *host = group_at(attribution, missing_entry->groups[HOST]);
    const uint32_t publisher = missing_entry->groups[PUBLISHER];
    /* Without a host, the publisher is the only evidence. That is weak, since one publisher often
     * has several catalogues. Many missing entries in one feed version suggest the import of
     * another catalogue. So the entry's version may have only one missing entry, or at most a
     * quarter as many as this catalogue has entries. */
    const uint64_t missing_in_version =
        group_at(attribution, missing_entry->groups[VERSION])->missing;
    if (!missing_entry->groups[HOST])
        return overlaps_catalogue(attribution, missing_entry, PUBLISHER) &&
               (missing_in_version == 1 || 4 * missing_in_version <= attribution->entries);

    /* The catalogue has a single publisher, and this entry names another. */
    if (attribution->publishers == 1 && publisher && group_at(attribution, publisher)->present == 0)
        return false;
    if (overlaps_catalogue(attribution, missing_entry, FOLDER))
        return true;

    /* The host is enough only if no folder there has more than half of the present entries. */
    const bool is_spread_over_folders = 2 * host->largest_folder <= host->present;
    return is_spread_over_folders && overlaps_catalogue(attribution, missing_entry, HOST);
}

/* Sets `attributed` for each missing entry. This takes two passes, because a shared version can
 * mislead. Suppose that a spreadsheet has edited one of this catalogue's entries together with one
 * of another catalogue's 50 entries on b.example. That one entry now shares a version with this
 * catalogue.
 *
 * The first pass judges each entry on its own, and so attributes that entry. But the other 49 are
 * not attributed, and this catalogue has nothing on their host. So their host and their versions
 * are marked as `foreign`.
 *
 * The second pass withdraws the attribution of every entry on a foreign host. For an entry without
 * a host, the mark on its version decides. */
static void attribute_missing_entries(struct attribution *attribution)
{
    struct missing_entry *end = attribution->missing_entries + attribution->gone->count;
    for (struct missing_entry *missing_entry = attribution->missing_entries; missing_entry < end;
         missing_entry++) {
        struct group *host = group_at(attribution, missing_entry->groups[HOST]);
        missing_entry->attributed = !missing_entry->owned_by_source &&
                                    (overlaps_catalogue(attribution, missing_entry, VERSION) ||
                                     shares_place(attribution, missing_entry));
        if (!missing_entry->attributed && missing_entry->groups[HOST] && host->present == 0)
            host->foreign = group_at(attribution, missing_entry->groups[VERSION])->foreign = true;
    }

    for (struct missing_entry *missing_entry = attribution->missing_entries; missing_entry < end;
         missing_entry++) {
        const uint32_t place = missing_entry->groups[missing_entry->groups[HOST] ? HOST : VERSION];
        missing_entry->attributed =
            missing_entry->attributed && !group_at(attribution, place)->foreign;
    }
}

enum fc_err fc_attribution_divide(const struct fc_publisher *publisher,
                                  const struct fc_rdf *catalogue, struct fc_harvest_names *gone,
                                  struct fc_harvest_names *kept)
{
    struct attribution attribution = {.catalogue = catalogue, .gone = gone};
    struct fc_harvest_names attributed_keys = {};
    attribution.missing_entries = calloc(gone->count, sizeof *attribution.missing_entries);
    fc_buf_append(&attribution.groups, &(struct group){}, sizeof(struct group)); /* number 0 */
    enum fc_err err = FC_E_NOMEM;
    if (attribution.missing_entries && !attribution.groups.failed)
        err = fc_rdf_create(&attribution.document);
    if (err == FC_OK)
        err = count_all(&attribution, publisher);
    if (err == FC_OK)
        attribute_missing_entries(&attribution);

    for (size_t i = 0; i < gone->count && err == FC_OK; i++)
        err = fc_harvest_names_add(attribution.missing_entries[i].attributed ? &attributed_keys
                                                                             : kept,
                                   fc_span_str(gone->list[i]));
    fc_harvest_names_finish(gone);
    *gone = attributed_keys;
    fc_rdf_destroy(attribution.document);
    fc_hash_map_finish(&attribution.group_numbers);
    fc_buf_finish(&attribution.groups);
    free(attribution.hashes.list);
    free(attribution.missing_entries);
    return err;
}
