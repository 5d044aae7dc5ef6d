#include "store/search/read/places.h"

#include <stdlib.h>
#include <string.h>

#include "store/index/analyser/origin_values.h"
#include "store/search/read/joint_search.h"
#include "store/util/list.h"
#include "store/util/quick_hash.h"
#include "store/util/sorted.h"

/* Identifiers that were looked for: what a page and its facets ask, they ask again. */
enum { ASKED = 4096 };
struct asked {
    char *text; /* NULL: free */
    uint32_t len, first, count;
};

struct fc_places {
    uint64_t number;        /* of the commit; 0: of this run alone */
    uint64_t public_number; /* the same for the public replica */
    uint64_t digest; /* a sum, because merging the index reorders the entries */
    struct fc_provider_place *list;
    uint32_t count, cap;
    uint32_t entries; /* of them, the others are certificates */
    bool is_located;
    struct fc_located *located;
    uint32_t located_count, located_cap;
    struct asked *asked;
};

static void drop_located(struct fc_places *places)
{
    for (uint32_t i = 0; i < places->located_count; i++)
        fc_docs_destroy(places->located[i].docs);
    free(places->located);
}

void fc_places_destroy(struct fc_places *places)
{
    if (!places)
        return;
    drop_located(places);
    for (size_t i = 0; places->asked && i < ASKED; i++)
        free(places->asked[i].text);
    free(places->asked);
    for (uint32_t i = 0; i < places->count; i++)
        free(places->list[i].name);
    free(places->list);
    free(places);
}

/* -- the list ---------------------------------------------------------------------------------- */

static uint64_t hash_of(struct fc_span name, const char *country)
{
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.place.1");
    fc_hasher_add(&hasher, fc_span_str(country));
    fc_hasher_add(&hasher, fc_span("", 1));
    fc_hasher_add(&hasher, name);
    struct fc_hash hash = fc_hasher_end(&hasher);
    return fc_get_be64(hash.b);
}

static void set_country(struct fc_provider_place *place, struct fc_span country)
{
    if (country.len < sizeof place->country)
        memcpy(place->country, country.data ? (const void *)country.data : "", country.len);
}

static enum fc_err add(struct fc_places *places, const struct fc_provider_place *place)
{
    if (!fc_list_room(places->list, places->count, places->cap))
        return FC_E_NOMEM;
    places->list[places->count++] = *place;
    places->digest += fc_quick_hash(place->said + place->doc, fc_span(place->id, sizeof place->id));
    return FC_OK;
}

/* A term of an entry, which is seen. */
static enum fc_err add_entry(struct fc_search_run *run, struct fc_places *places,
                             struct fc_span term, uint32_t doc)
{
    struct fc_provider_place place = {.doc = doc};
    struct fc_index_doc row;
    if (term.len < FC_INDEX_EQUAL_BYTES || term.len > FC_INDEX_PLACE_BYTES)
        return FC_E_CORRUPT;
    enum fc_err err = fc_run_doc(run, doc, &row);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    memcpy(place.id, term.data + 1, sizeof place.id);
    set_country(&place, fc_span(term.data + FC_INDEX_EQUAL_BYTES, term.len - FC_INDEX_EQUAL_BYTES));
    place.generation = row.generation;
    place.said = hash_of(row.name, place.country);
    return add(places, &place);
}

static enum fc_err add_row(struct fc_search_run *run, struct fc_places *places, uint32_t chunk,
                           struct fc_span term, struct fc_span row)
{
    uint32_t list[64], from = 0;
    struct fc_docs *docs = fc_docs_create();
    enum fc_err err = docs ? fc_docs_unpack(docs, chunk, row) : FC_E_NOMEM;
    for (size_t count = 1; count > 0 && err == FC_OK;) {
        count = fc_docs_up(docs, from, list, sizeof list / sizeof list[0]);
        for (size_t i = 0; i < count && err == FC_OK; i++)
            if (fc_docs_has(run->seen, list[i]))
                err = add_entry(run, places, term, list[i]);
        if (count > 0)
            from = list[count - 1] + 1;
    }
    fc_docs_destroy(docs);
    return err;
}

/* Rows of a chunk whose terms begin with a byte that no word begins with. */
static enum fc_err add_chunk(struct fc_search_run *run, struct fc_kv_cursor *cursor,
                             struct fc_places *places, uint32_t chunk)
{
    static const uint8_t kind = FC_TERM_PLACE;
    struct fc_index_key from = fc_index_key_item(FC_TIER_TEXT, chunk, fc_span(&kind, 1));
    struct fc_kv_scan scan = fc_kv_scan_with(cursor, fc_index_span(&from));
    while (fc_kv_scan_next(&scan)) {
        struct fc_span term = fc_span(scan.key.data + from.len - 1, scan.key.len - from.len + 1);
        scan.err = add_row(run, places, chunk, term, scan.value);
    }
    return fc_kv_scan_end(&scan);
}

static enum fc_err add_pending(struct fc_search_run *run, struct fc_places *places)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->pending_count && err == FC_OK; i++) {
        struct fc_span items = run->pending[i].terms.items, bytes;
        uint8_t tag;
        while (err == FC_OK && fc_terms_next(&items, &tag, &bytes))
            if (tag == FC_TIER_TEXT && bytes.len > 0 && bytes.data[0] == FC_TERM_PLACE)
                err = add_entry(run, places, bytes, run->pending[i].doc);
    }
    return err;
}

static enum fc_err add_certificates(struct fc_search_run *run, struct fc_places *places)
{
    const struct fc_ledger *ledger = run->replica->ledger;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger) && err == FC_OK; i++) {
        struct fc_participant who;
        uint8_t term[FC_INDEX_EQUAL_BYTES];
        fc_ledger_participant_at(ledger, i, &who);
        const struct fc_certificate *certificate = &who.certificate->certificate;
        places->digest += fc_quick_hash(i, certificate->name);
        if (certificate->url.len == 0 || who.revocation)
            continue;
        struct fc_provider_place place = {.certified = true, .generation = (uint32_t)i};
        fc_index_equal_term(certificate->url, term);
        memcpy(place.id, term + 1, sizeof place.id);
        set_country(&place, certificate->country);
        place.said = hash_of(certificate->name, place.country);
        err = add(places, &place);
    }
    return err;
}

static int compare_places(const void *a, const void *b)
{
    const struct fc_provider_place *left = a, *right = b;
    int order = memcmp(left->id, right->id, sizeof left->id);
    if (order)
        return order;
    if (left->said != right->said)
        return left->said < right->said ? -1 : 1;
    return left->doc > right->doc ? -1 : left->doc < right->doc;
}

/* Adds the public replica's entries to a view's list, each with the view's generation of its feed.
 */
static enum fc_err add_public(struct fc_search_run *run, const struct fc_places *public,
                              struct fc_places *places)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < public->count && err == FC_OK; i++) {
        struct fc_provider_place place = public->list[i];
        struct fc_index_generation of;
        struct fc_replica_row row;
        if (place.certified)
            continue;
        err = fc_index_generation_get(fc_run_public(run)->txn, place.generation, &of);
        if (err != FC_OK)
            return err == FC_E_MISSING ? FC_E_CORRUPT : err;
        err = fc_replica_row_get(run->replica, &of.participant, &row);
        place.generation = err == FC_OK ? row.feed.generation : 0; /* no feed has that */
        place.is_public = true;
        place.name = NULL;
        if (err == FC_OK || err == FC_E_MISSING)
            err = add(places, &place);
    }
    return err;
}

static enum fc_err make_list(struct fc_search_run *run, const struct fc_places *public,
                             struct fc_places *places)
{
    struct fc_kv_cursor *cursor = NULL;
    enum fc_err err = fc_kv_cursor_open(run->txn, FC_TABLE_INDEX, &cursor);
    for (size_t at = 0; at < run->merged_count && err == FC_OK; at++)
        err = add_chunk(run, cursor, places, run->merged_chunks[at]);
    if (cursor)
        fc_kv_cursor_close(cursor);
    if (err == FC_OK)
        err = add_pending(run, places);
    if (err == FC_OK && public)
        err = add_public(run, public, places);
    places->entries = places->count;
    if (err == FC_OK)
        err = add_certificates(run, places);
    if (err == FC_OK && places->count > 0)
        qsort(places->list, places->count, sizeof *places->list, compare_places);
    return err;
}

/* `public`: the public replica's list, if `run` reads a view. */
static enum fc_err get_with(struct fc_search_run *run, const struct fc_places *public,
                            struct fc_places **out)
{
    struct fc_query_memory *memory = run->memory;
    uint64_t public_number = fc_run_public(run)->number;
    *out = memory->places;
    if (run->has_places ||
        (memory->places && run->number > 0 && memory->places->number == run->number &&
         public_number > 0 && memory->places->public_number == public_number))
        return FC_OK;
    struct fc_places *places = calloc(1, sizeof *places);
    enum fc_err err = places ? make_list(run, public, places) : FC_E_NOMEM;
    if (err != FC_OK) {
        fc_places_destroy(places);
        return err;
    }
    places->number = run->number;
    places->public_number = public_number;
    fc_places_destroy(memory->places);
    *out = memory->places = places;
    run->has_places = true;
    return FC_OK;
}

static enum fc_err get(struct fc_search_run *run, struct fc_places **out)
{
    struct fc_places *public = NULL;
    enum fc_err err = run->view > 0 ? get_with(fc_run_public(run), NULL, &public) : FC_OK;
    *out = NULL;
    return err == FC_OK ? get_with(run, public, out) : err;
}

enum fc_err fc_run_has_places(struct fc_search_run *run, bool *any)
{
    enum fc_err err = FC_OK;
    *any = false;
    for (uint32_t i = 0; i < run->part_count && err == FC_OK && !*any; i++) {
        struct fc_places *places;
        err = get(run->parts[i], &places);
        *any = err == FC_OK && places->entries > 0;
    }
    return err;
}

enum fc_err fc_run_places_digest(struct fc_search_run *run, uint64_t *digest)
{
    struct fc_places *places;
    enum fc_err err = get(run, &places);
    *digest = err == FC_OK ? places->digest : 0;
    return err;
}

/* -- whom an identifier means ------------------------------------------------------------------ */

struct range {
    const struct fc_provider_place *first;
    uint32_t count;
};

static struct range range_of(const struct fc_places *places, const uint8_t id[FC_PLACE_ID_BYTES])
{
    uint32_t low = (uint32_t)fc_lower_bound(i, places->count,
                                            memcmp(places->list[i].id, id, FC_PLACE_ID_BYTES) < 0),
             end;
    for (end = low; end < places->count; end++)
        if (memcmp(places->list[end].id, id, FC_PLACE_ID_BYTES) != 0)
            break;
    return (struct range){places->list + low, end - low};
}

/* Where this identifier is kept, in the one place it may have. */
static struct asked *asked_of(struct fc_places *places, struct fc_span provider)
{
    if (!places->asked)
        places->asked = calloc(ASKED, sizeof *places->asked);
    return places->asked ? &places->asked[fc_quick_hash(0, provider) % ASKED] : NULL;
}

static struct range meant_by(struct fc_places *places, struct fc_span provider)
{
    uint8_t term[FC_INDEX_EQUAL_BYTES];
    struct asked *asked = asked_of(places, provider);
    if (asked && asked->text && fc_span_eq(fc_span(asked->text, asked->len), provider))
        return (struct range){places->list + asked->first, asked->count};
    fc_index_equal_term(provider, term);
    struct range range = range_of(places, term + 1);
    char *text = asked ? malloc(provider.len) : NULL;
    if (!text)
        return range;
    memcpy(text, provider.data, provider.len);
    free(asked->text);
    *asked = (struct asked){.text = text,
                            .len = (uint32_t)provider.len,
                            .first = (uint32_t)(range.first - places->list),
                            .count = range.count};
    return range;
}

static const struct fc_provider_place *choose(struct range range, uint32_t generation)
{
    const struct fc_provider_place *certified = NULL, *other = NULL;
    bool rivals = false, differ = false;
    for (uint32_t i = 0; i < range.count; i++) {
        const struct fc_provider_place *place = &range.first[i];
        if (place->certified) {
            rivals = rivals || certified != NULL;
            certified = place;
            continue;
        }
        if (place->generation == generation)
            return place;
        differ = differ || (other && other->said != place->said);
        other = other ? other : place;
    }
    if (certified && !rivals)
        return certified;
    return differ ? NULL : other;
}

/* Whether it does not matter who asks where it is. */
static bool is_one_country(struct range range)
{
    for (uint32_t i = 1; i < range.count; i++)
        if (strcmp(range.first[i].country, range.first[0].country) != 0)
            return false;
    return true;
}

enum fc_err fc_run_place(struct fc_search_run *run, struct fc_span provider, uint32_t generation,
                         const struct fc_provider_place **place)
{
    struct fc_places *places;
    *place = NULL;
    enum fc_err err = get(run, &places);
    if (err != FC_OK || places->count == 0 || provider.len == 0)
        return err;
    *place = choose(meant_by(places, provider), generation);
    return FC_OK;
}

enum fc_err fc_run_place_country(struct fc_search_run *run, struct fc_span provider,
                                 uint32_t generation, struct fc_span *country)
{
    struct fc_places *places;
    *country = (struct fc_span){0};
    enum fc_err err = get(run, &places);
    if (err != FC_OK || places->count == 0 || provider.len == 0)
        return err;
    struct range range = meant_by(places, provider);
    const struct fc_provider_place *place =
        range.count > 0 && is_one_country(range) ? range.first : choose(range, generation);
    if (place)
        *country = fc_run_keep(run, fc_span_str(place->country));
    return run->err;
}

enum fc_err fc_run_place_name(struct fc_search_run *run, const struct fc_provider_place *place,
                              struct fc_span *name)
{
    struct fc_participant who;
    enum fc_err err = FC_OK;
    *name = (struct fc_span){0};
    if (place->name) {
        *name = fc_run_keep(run, fc_span(place->name, place->name_len));
        return run->err;
    }
    if (place->certified) {
        fc_ledger_participant_at(run->replica->ledger, place->generation, &who);
        *name = fc_run_keep(run, who.certificate->certificate.name);
        err = run->err;
    } else {
        err = fc_run_name(place->is_public ? fc_run_public(run) : run, place->doc, name);
    }
    /* of the list that was just asked for: it is this index's own */
    struct fc_provider_place *kept =
        run->memory->places->list + (place - run->memory->places->list);
    kept->name = err == FC_OK ? malloc(name->len + 1) : NULL;
    if (kept->name && name->len > 0)
        memcpy(kept->name, name->data, name->len);
    kept->name_len = (uint32_t)name->len;
    return err;
}

/* -- documents of a provider ------------------------------------------------------------------- */

static enum fc_err provided(struct fc_search_run *run, const uint8_t id[FC_PLACE_ID_BYTES],
                            struct fc_docs *docs)
{
    uint8_t term[FC_INDEX_EQUAL_BYTES] = {FC_TERM_EQUAL};
    memcpy(term + 1, id, FC_PLACE_ID_BYTES);
    return fc_run_item(run, FC_TIER_PROVIDER, fc_span(term, sizeof term), docs);
}

static bool means(struct range range, uint32_t generation, const struct fc_provider_place *place)
{
    const struct fc_provider_place *meant = choose(range, generation);
    return meant && meant->said == place->said;
}

/* Keeps those documents that mean this place by the identifier. */
static enum fc_err keep_meant(struct fc_search_run *run, struct range range,
                              const struct fc_provider_place *place, struct fc_docs *docs)
{
    uint32_t list[64], from = 0;
    enum fc_err err = FC_OK;
    for (size_t count = 1; count > 0 && err == FC_OK;) {
        count = fc_docs_up(docs, from, list, sizeof list / sizeof list[0]);
        for (size_t i = 0; i < count && err == FC_OK; i++) {
            struct fc_index_doc row;
            err = fc_run_doc(run, list[i], &row);
            if (err == FC_OK && !means(range, row.generation, place))
                fc_docs_remove(docs, list[i]);
            from = list[i] + 1;
        }
    }
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

static enum fc_err add_provided(struct fc_search_run *run, const struct fc_places *places,
                                const struct fc_provider_place *place, struct fc_docs *docs)
{
    struct range range = range_of(places, place->id);
    struct fc_docs *theirs = fc_docs_create();
    enum fc_err err = theirs ? provided(run, place->id, theirs) : FC_E_NOMEM;
    if (err == FC_OK)
        fc_docs_and(theirs, run->seen);
    if (err == FC_OK && range.count > 1)
        err = keep_meant(run, range, place, theirs);
    if (err == FC_OK)
        fc_docs_or(docs, theirs);
    fc_docs_destroy(theirs);
    return err;
}

static enum fc_err named_docs(struct fc_search_run *run, const void *named, struct fc_docs *docs)
{
    struct fc_places *places;
    enum fc_err err = get(run, &places);
    for (uint32_t i = 0; err == FC_OK && i < places->count; i++) {
        const struct fc_provider_place *place = &places->list[i];
        uint32_t doc = place->is_public ? place->doc : fc_part_joint_doc(run, place->doc);
        if (!place->certified && fc_docs_has(named, doc))
            err = add_provided(run, places, place, docs);
    }
    return err;
}

enum fc_err fc_run_places_named(struct fc_search_run *run, const struct fc_docs *named,
                                struct fc_docs *docs)
{
    return fc_run_gather(run, named_docs, named, docs);
}

static enum fc_err certified_docs(struct fc_search_run *run, const void *members,
                                  struct fc_docs *docs)
{
    struct fc_places *places;
    enum fc_err err = get(run, &places);
    for (uint32_t i = 0; err == FC_OK && i < places->count; i++)
        if (places->list[i].certified && fc_docs_has(members, places->list[i].generation))
            err = add_provided(run, places, &places->list[i], docs);
    return err;
}

enum fc_err fc_run_places_certified(struct fc_search_run *run, const struct fc_docs *members,
                                    struct fc_docs *docs)
{
    return fc_run_gather(run, certified_docs, members, docs);
}

/* -- countries --------------------------------------------------------------------------------- */

static enum fc_err country_of(struct fc_places *places, const char *country, struct fc_docs **docs)
{
    for (uint32_t i = 0; i < places->located_count; i++)
        if (strcmp(places->located[i].country, country) == 0) {
            *docs = places->located[i].docs;
            return FC_OK;
        }
    if (!fc_list_room(places->located, places->located_count, places->located_cap))
        return FC_E_NOMEM;
    struct fc_located *located = &places->located[places->located_count];
    *located = (struct fc_located){.docs = fc_docs_create()};
    if (!located->docs)
        return FC_E_NOMEM;
    strcpy(located->country, country); /* a place's: it fits */
    places->located_count++;
    *docs = located->docs;
    return FC_OK;
}

/* All merged documents that have some value of a facet. */
static enum fc_err having(struct fc_kv_cursor *cursor, enum fc_facet facet, uint32_t chunk,
                          struct fc_docs *docs)
{
    struct fc_index_key from =
        fc_index_key_item((uint8_t)(FC_TAG_FACET + facet), chunk, (struct fc_span){0});
    struct fc_docs_bits bits = {0};
    bool any = false;
    struct fc_kv_scan scan = fc_kv_scan_with(cursor, fc_index_span(&from));
    for (; fc_kv_scan_next(&scan); any = true)
        scan.err = fc_docs_bits_add(&bits, scan.value);
    enum fc_err err = fc_kv_scan_end(&scan);
    return err == FC_OK && any ? fc_docs_take(docs, chunk, &bits) : err;
}

static bool pending_has(const struct fc_unmerged *pending, uint8_t wanted)
{
    struct fc_span items = pending->terms.items, bytes;
    uint8_t tag;
    while (fc_terms_next(&items, &tag, &bytes))
        if (tag == wanted)
            return true;
    return false;
}

/* Documents that were read and say no country. */
static enum fc_err find_unsaid(struct fc_search_run *run, struct fc_docs *unsaid)
{
    struct fc_docs *said = fc_docs_create();
    struct fc_kv_cursor *cursor = NULL;
    enum fc_err err = said ? fc_kv_cursor_open(run->txn, FC_TABLE_INDEX, &cursor) : FC_E_NOMEM;
    for (size_t at = 0; at < run->merged_count && err == FC_OK; at++) {
        const uint32_t chunk = run->merged_chunks[at];
        err = having(cursor, FC_FACET_KIND, chunk, unsaid);
        if (err == FC_OK)
            err = having(cursor, FC_FACET_COUNTRY, chunk, said);
    }
    if (cursor)
        fc_kv_cursor_close(cursor);
    if (err == FC_OK)
        fc_docs_minus(unsaid, said);
    for (uint32_t i = 0; i < run->pending_count && err == FC_OK; i++)
        if (pending_has(&run->pending[i], FC_TAG_FACET + FC_FACET_KIND) &&
            !pending_has(&run->pending[i], FC_TAG_FACET + FC_FACET_COUNTRY))
            fc_docs_add(unsaid, run->pending[i].doc);
    fc_docs_and(unsaid, run->seen);
    fc_docs_destroy(said);
    return err;
}

static enum fc_err locate(struct fc_places *places, const char *country, uint32_t doc,
                          struct fc_docs *rest)
{
    struct fc_docs *docs;
    if (country[0] == '\0')
        return FC_OK;
    enum fc_err err = country_of(places, country, &docs);
    if (err == FC_OK) {
        fc_docs_add(docs, doc);
        fc_docs_remove(rest, doc);
    }
    return err;
}

/* Those of `theirs`, one by one: whom the identifier means depends on who uses it. */
static enum fc_err locate_each(struct fc_search_run *run, struct fc_places *places,
                               struct range range, const struct fc_docs *theirs,
                               struct fc_docs *rest)
{
    uint32_t list[64], from = 0;
    enum fc_err err = FC_OK;
    for (size_t count = 1; count > 0 && err == FC_OK;) {
        count = fc_docs_up(theirs, from, list, sizeof list / sizeof list[0]);
        for (size_t i = 0; i < count && err == FC_OK; i++) {
            struct fc_index_doc row;
            err = fc_run_doc(run, list[i], &row);
            const struct fc_provider_place *place =
                err == FC_OK ? choose(range, row.generation) : NULL;
            if (place)
                err = locate(places, place->country, list[i], rest);
            from = list[i] + 1;
        }
    }
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

static enum fc_err locate_provider(struct fc_search_run *run, struct fc_places *places,
                                   struct range range, struct fc_docs *rest)
{
    struct fc_docs *theirs = fc_docs_create(), *docs;
    enum fc_err err = theirs ? provided(run, range.first->id, theirs) : FC_E_NOMEM;
    if (err == FC_OK)
        fc_docs_and(theirs, rest);
    if (err != FC_OK || fc_docs_count(theirs) == 0)
        goto out;
    if (!is_one_country(range)) {
        err = locate_each(run, places, range, theirs, rest);
    } else if (range.first->country[0] != '\0') {
        err = country_of(places, range.first->country, &docs);
        if (err == FC_OK) {
            fc_docs_or(docs, theirs);
            fc_docs_minus(rest, theirs);
        }
    }
out:
    fc_docs_destroy(theirs);
    return err;
}

struct feeds {
    struct fc_search_run *run;
    struct fc_places *places;
    struct fc_docs *rest;
    struct fc_docs *listed; /* the documents with FC_ORIGIN_MARK_LISTED */
};

static enum fc_err add_marked(struct fc_search_run *run, uint64_t mark, struct fc_docs *docs)
{
    const struct fc_filter_item item = fc_origin_item(mark);
    return fc_run_item(run, FC_TAG_FILTER, fc_span(item.bytes, item.len), docs);
}

static enum fc_err add_supporting(struct fc_search_run *run, struct fc_docs *docs)
{
    static const uint8_t mark = FC_FILTER_SUPPORTING;
    return fc_run_item(run, FC_TAG_FILTER, fc_span(&mark, sizeof mark), docs);
}

/* Removes a signer's copies of other providers' sizes, which do not take its country. */
static enum fc_err remove_listed_copies(const struct feeds *feeds,
                                        const struct fc_certificate *signer, struct fc_docs *theirs)
{
    struct fc_origin_marks marks;
    struct fc_docs *copies = fc_docs_create(), *own = fc_docs_create();
    enum fc_err err = copies && own ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK) {
        fc_docs_or(copies, theirs);
        fc_docs_and(copies, feeds->listed);
    }
    if (err == FC_OK && fc_docs_count(copies) > 0) {
        fc_run_signer_marks(feeds->run, signer, &marks);
        for (uint32_t i = 0; i < marks.count && err == FC_OK; i++)
            err = add_marked(feeds->run, marks.items[i], own);
        fc_docs_minus(copies, own);
        fc_docs_minus(theirs, copies);
    }
    fc_docs_destroy(copies);
    fc_docs_destroy(own);
    return err;
}

static enum fc_err locate_feed(void *ctx, const struct fc_replica_row *row)
{
    const struct feeds *feeds = ctx;
    struct fc_participant who;
    struct fc_provider_place place = {.doc = 0};
    struct fc_docs *theirs = NULL, *docs;
    if (fc_ledger_participant(feeds->run->replica->ledger, &row->feed.participant, &who) != FC_OK)
        return FC_OK;
    set_country(&place, who.certificate->certificate.country);
    if (place.country[0] == '\0')
        return FC_OK;
    theirs = fc_docs_create();
    enum fc_err err =
        theirs ? fc_run_generation(feeds->run, row->feed.generation, theirs) : FC_E_NOMEM;
    if (err == FC_OK)
        fc_docs_and(theirs, feeds->rest);
    if (err == FC_OK && fc_docs_count(feeds->listed) > 0)
        err = remove_listed_copies(feeds, &who.certificate->certificate, theirs);
    if (err == FC_OK && fc_docs_count(theirs) > 0)
        err = country_of(feeds->places, place.country, &docs);
    else
        docs = NULL;
    if (err == FC_OK)
        fc_docs_or(docs, theirs);
    fc_docs_destroy(theirs);
    return err;
}

static enum fc_err locate_all(struct fc_search_run *run, struct fc_places *places)
{
    struct fc_docs *rest = fc_docs_create();
    enum fc_err err = rest ? find_unsaid(run, rest) : FC_E_NOMEM;
    for (uint32_t i = 0; i < places->count && err == FC_OK && fc_docs_count(rest) > 0;) {
        struct range range = {&places->list[i], 1};
        while (i + range.count < places->count &&
               memcmp(range.first[range.count].id, range.first->id, FC_PLACE_ID_BYTES) == 0)
            range.count++;
        err = locate_provider(run, places, range, rest);
        i += range.count;
    }
    /* A register's row or an address says nothing about where the member that keeps it is. */
    struct fc_docs *supporting = fc_docs_create();
    if (err == FC_OK)
        err = supporting ? add_supporting(run, supporting) : FC_E_NOMEM;
    if (err == FC_OK)
        fc_docs_minus(rest, supporting);
    fc_docs_destroy(supporting);

    struct feeds feeds = {run, places, rest, fc_docs_create()};
    if (err == FC_OK)
        err = feeds.listed ? add_marked(run, FC_ORIGIN_MARK_LISTED, feeds.listed) : FC_E_NOMEM;
    if (err == FC_OK && fc_docs_count(rest) > 0)
        err = fc_replica_rows_each(run->replica, locate_feed, &feeds);
    fc_docs_destroy(feeds.listed);
    fc_docs_destroy(rest);
    return err;
}

enum fc_err fc_run_located(struct fc_search_run *run, const struct fc_located **list,
                           uint32_t *count)
{
    struct fc_places *places;
    enum fc_err err = get(run, &places);
    if (err == FC_OK && !places->is_located) {
        err = locate_all(run, places);
        places->is_located = err == FC_OK;
        if (err != FC_OK) {
            drop_located(places);
            places->located = NULL;
            places->located_count = places->located_cap = 0;
        }
    }
    *list = err == FC_OK ? places->located : NULL;
    *count = err == FC_OK ? places->located_count : 0;
    return err;
}
