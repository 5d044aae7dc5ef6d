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
struct member {
    uint32_t groups[TRAITS];    /* 0: it lacks the trait */
    bool harvested, attributed; /* a source owns it; it is this catalogue's */
};

struct attribution {
    const struct fc_rdf *catalogue;
    const struct fc_harvest_names *gone;
    struct fc_harvest_keys hashes; /* in the order of `gone`, which is that of the feed */
    struct member *members;        /* in the same order */
    size_t next_gone;
    struct fc_hash_map group_numbers; /* of the groups, by a digest of their values */
    struct fc_buf groups;             /* an array of struct group; number 0 stands for none */
    uint64_t entries, publishers;     /* of the catalogue */
    struct fc_rdf *document;
    enum fc_err err;
};

static struct group *group_at(const struct attribution *attribution, uint32_t number)
{
    return (struct group *)(void *)attribution->groups.data + number;
}

/* Returns 0 for an empty value, and after an error. */
static uint32_t find_group(struct attribution *attribution, uint8_t trait, struct fc_span value)
{
    if (value.len == 0 || attribution->err != FC_OK)
        return 0;
    const struct fc_hash digest = fc_hash2("fedcat.group", fc_span(&trait, 1), value);
    const struct fc_span key = fc_span(digest.b, sizeof digest.b / 2);
    const uint32_t *known = fc_hash_map_get(&attribution->group_numbers, key);
    if (known)
        return *known;
    uint32_t number = (uint32_t)(attribution->groups.len / sizeof(struct group));
    fc_buf_append(&attribution->groups, &(struct group){0}, sizeof(struct group));
    attribution->err = attribution->groups.failed ? FC_E_NOMEM
                                                  : fc_hash_map_add(&attribution->group_numbers,
                                                                    key, &number, sizeof number);
    return attribution->err == FC_OK ? number : 0;
}

/* Whether an IRI says nothing about who assigned it. */
static bool is_anonymous(const char *iri)
{
    static const char *const hosts[] = {
        "doi.org",  "dx.doi.org", "hdl.handle.net", "n2t.net",        "urn:doi",        "urn:nbn",
        "urn:uuid", "urn:fedcat", "urn:ckan",       "urn:x-iso19115", "urn:ogc-record", NULL};
    return !iri[0] || fc_ascii_is_one_of(fc_harvest_host_of(iri), hosts) ||
           fc_ascii_begins(fc_span_str(iri), "doi:");
}

/* An IRI or literal, or the name of a blank node; "" if there is none. */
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
    groups[PUBLISHER] =
        find_group(attribution, PUBLISHER, fc_span_str(value_of(rdf, entry, FC_DCT "publisher")));
    if (is_anonymous(address))
        address = value_of(rdf, entry, FC_DCAT "landingPage");
    if (is_anonymous(address))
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
    if (fragment) /* the document in which it is defined */
        folder.len = (size_t)(fragment - (const char *)host.data);

    groups[HOST] = find_group(attribution, HOST, host);
    groups[FOLDER] = find_group(attribution, FOLDER, folder);
}

static void count_present(struct attribution *attribution, fc_rdf_id entry)
{
    uint32_t groups[TRAITS] = {0};
    find_entry_groups(attribution, attribution->catalogue, entry, groups);
    attribution->entries++;
    for (int trait = HOST; trait < TRAITS; trait++)
        if (groups[trait] != 0)
            group_at(attribution, groups[trait])->present++;

    struct group *host = group_at(attribution, groups[HOST]);
    if (group_at(attribution, groups[FOLDER])->present > host->largest_folder)
        host->largest_folder++;
    if (group_at(attribution, groups[PUBLISHER])->present == 1)
        attribution->publishers++;
}

static enum fc_err count_version(void *ctx, const struct fc_message_entry *message)
{
    struct attribution *attribution = ctx;
    const struct fc_entry *entry = &message->entry;
    char key[FC_KEY_BYTES_MAX + 1];
    uint32_t group =
        find_group(attribution, VERSION, fc_span(&entry->version, sizeof entry->version));
    (void)snprintf(key, sizeof key, "%.*s", (int)entry->key.len, (const char *)entry->key.data);
    if (attribution->next_gone < attribution->gone->count &&
        strcmp(key, attribution->gone->list[attribution->next_gone]) == 0)
        attribution->members[attribution->next_gone++].groups[VERSION] = group;
    else if (group && fc_dcat_has(attribution->catalogue, key))
        group_at(attribution, group)->present++;
    return attribution->err;
}

static enum fc_err count_missing(void *ctx, size_t index, enum fc_err code, struct fc_span content)
{
    struct attribution *attribution = ctx;
    struct member *member = &attribution->members[index];
    fc_rdf_id entry;
    if (member->harvested)
        return FC_OK;
    enum fc_err err = fc_imported_read(attribution->document, attribution->gone->list[index], code,
                                       content, &entry);
    if (err != FC_OK)
        return err;
    find_entry_groups(attribution, attribution->document, entry, member->groups);
    for (int trait = 0; trait < TRAITS; trait++)
        group_at(attribution, member->groups[trait])->missing++;
    return attribution->err;
}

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
        attribution->members[i].harvested = fc_feed_sources_owner(&sources, &hash) != NULL;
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

/* Whether the entries that the catalogue lists in the member's group are at least half of that
 * group, or of the catalogue. */
static bool overlaps_catalogue(const struct attribution *attribution, const struct member *member,
                               enum trait trait)
{
    const struct group *group = group_at(attribution, member->groups[trait]);
    return group->present > 0 &&
           (group->present >= group->missing || 2 * group->present >= attribution->entries);
}

/* Whether the member is in the same place as the catalogue's entries (see attribution.h). */
static bool is_in_place(const struct attribution *attribution, const struct member *member)
{
    const struct group *host = group_at(attribution, member->groups[HOST]);
    const uint32_t publisher = member->groups[PUBLISHER];
    /* One publisher often has several catalogues, so many such entries at once are another one. */
    const uint64_t missing_in_version = group_at(attribution, member->groups[VERSION])->missing;
    if (!member->groups[HOST])
        return overlaps_catalogue(attribution, member, PUBLISHER) &&
               (missing_in_version == 1 || 4 * missing_in_version <= attribution->entries);
    if (attribution->publishers == 1 && publisher && group_at(attribution, publisher)->present == 0)
        return false;
    if (overlaps_catalogue(attribution, member, FOLDER))
        return true;
    const bool is_spread_over_folders = 2 * host->largest_folder <= host->present;
    return is_spread_over_folders && overlaps_catalogue(attribution, member, HOST);
}

/* A spreadsheet can edit entries of several catalogues in one version. So a version is no evidence
 * on a host where the catalogue has nothing and another one has something. An entry without a host
 * belongs with those that came with it. */
static void attribute_members(struct attribution *attribution)
{
    struct member *end = attribution->members + attribution->gone->count;
    for (struct member *member = attribution->members; member < end; member++) {
        struct group *host = group_at(attribution, member->groups[HOST]);
        member->attributed =
            !member->harvested &&
            (overlaps_catalogue(attribution, member, VERSION) || is_in_place(attribution, member));
        if (!member->attributed && member->groups[HOST] && host->present == 0)
            host->foreign = group_at(attribution, member->groups[VERSION])->foreign = true;
    }

    for (struct member *member = attribution->members; member < end; member++) {
        const uint32_t place = member->groups[member->groups[HOST] ? HOST : VERSION];
        member->attributed = member->attributed && !group_at(attribution, place)->foreign;
    }
}

enum fc_err fc_attribution_divide(const struct fc_publisher *publisher,
                                  const struct fc_rdf *catalogue, struct fc_harvest_names *gone,
                                  struct fc_harvest_names *kept)
{
    struct attribution attribution = {.catalogue = catalogue, .gone = gone};
    struct fc_harvest_names own = {0};
    attribution.members = calloc(gone->count, sizeof *attribution.members);
    fc_buf_append(&attribution.groups, &(struct group){0}, sizeof(struct group)); /* number 0 */
    enum fc_err err = FC_E_NOMEM;
    if (attribution.members && !attribution.groups.failed)
        err = fc_rdf_create(&attribution.document);
    if (err == FC_OK)
        err = count_all(&attribution, publisher);
    if (err == FC_OK)
        attribute_members(&attribution);

    for (size_t i = 0; i < gone->count && err == FC_OK; i++)
        err = fc_harvest_names_add(attribution.members[i].attributed ? &own : kept,
                                   fc_span_str(gone->list[i]));
    fc_harvest_names_finish(gone);
    *gone = own;
    fc_rdf_destroy(attribution.document);
    fc_hash_map_finish(&attribution.group_numbers);
    fc_buf_finish(&attribution.groups);
    free(attribution.hashes.list);
    free(attribution.members);
    return err;
}
