#include "node/formats/vc_proofs/credential_status.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/vc_jwt/verdict.h"
#include "node/formats/vc_proofs/status_list.h"
#include "store/model/description/credential_status.h"
#include "store/model/description/document.h"

/* A credential's reference to one bit of a status list. */
struct status_entry {
    bool suspension;                 /* the bit means suspended, as opposed to revoked */
    uint64_t index;                  /* UINT64_MAX: unknown */
    const char *list, *issuer;       /* the list's URL, and the credential's issuer */
    char text[2 * FC_KEY_BYTES_MAX]; /* storage for `list` and `issuer` */
};

/* Parses "PURPOSE INDEX LIST ISSUER", as store/model/description/credential_status.c writes it. */
static bool parse_status_entry(const char *text, struct status_entry *entry)
{
    char *parts[4], *rest = entry->text;
    snprintf(entry->text, sizeof entry->text, "%s", text);
    for (size_t i = 0; i < 4; i++) {
        parts[i] = strsep(&rest, " ");
        if (!parts[i])
            return false;
    }
    entry->suspension = strcmp(parts[0], "suspension") == 0;
    /* An index that starts with "-" is unknown. So is one of more than 18 digits, which no list is
     * long enough for. */
    entry->index =
        parts[1][0] == '-' || strlen(parts[1]) > 18 ? UINT64_MAX : strtoull(parts[1], nullptr, 10);
    entry->list = parts[2];
    entry->issuer = parts[3];
    return true;
}

/* The cache has space for the lists of two documents with the maximum number of status entries. */
enum { CACHED_MAX = 2 * FC_STATUS_ENTRIES_MAX };

struct cached_list {
    char *list, *issuer;
    /* The serial number of the last document that was charged for this list. It prevents charging a
     * document twice. */
    uint64_t document_serial;
    struct fc_status_list found;
};

struct fc_standing_lists {
    struct fc_standing_source source;
    struct cached_list cached[CACHED_MAX];
    size_t count, bytes;      /* the number of cached lists, and their total size */
    uint64_t document_serial; /* the serial number of the current document */
    size_t document_bytes;    /* size of the current document's lists */
};

struct fc_standing_lists *fc_standing_create(const struct fc_standing_source *source)
{
    struct fc_standing_lists *lists = calloc(1, sizeof *lists);
    if (lists)
        lists->source = *source;
    return lists;
}

static void cached_list_finish(struct cached_list *cached)
{
    free(cached->list);
    free(cached->issuer);
    fc_status_list_finish(&cached->found);
}

static void clear_cache(struct fc_standing_lists *lists)
{
    for (size_t i = 0; i < lists->count; i++)
        cached_list_finish(&lists->cached[i]);
    lists->count = lists->bytes = 0;
}

void fc_standing_destroy(struct fc_standing_lists *lists)
{
    if (lists)
        clear_cache(lists);
    free(lists);
}

/* Makes sure that the cache can take all lists of the next document. */
static void begin_document(struct fc_standing_lists *lists)
{
    if (lists->count > CACHED_MAX - FC_STATUS_ENTRIES_MAX || lists->bytes > FC_STANDING_BYTES_MAX)
        clear_cache(lists);
    lists->document_serial++;
    lists->document_bytes = 0;
}

static enum fc_err load_list(struct fc_standing_lists *lists, const struct status_entry *entry)
{
    struct cached_list *cached = &lists->cached[lists->count];
    *cached = (struct cached_list){.list = strdup(entry->list), .issuer = strdup(entry->issuer)};
    enum fc_err err = FC_E_NOMEM;
    if (cached->list && cached->issuer)
        err = fc_status_list_find(&lists->source, entry->list, entry->issuer, &cached->found);
    if (err != FC_OK) {
        cached_list_finish(cached);
        return err;
    }
    lists->count++;
    lists->bytes += cached->found.bits.len;
    return FC_OK;
}

/* Gets a list from the cache, loading it if necessary. The first time that a document uses a list,
 * the list's size is "charged" to the document's limit, even if it was cached. Sets `*found` to
 * NULL if that limit is already exceeded or the cache is full. */
static enum fc_err find_list(struct fc_standing_lists *lists, const struct status_entry *entry,
                             const struct fc_status_list **found)
{
    size_t at = 0;
    *found = nullptr;
    while (at < lists->count && (strcmp(lists->cached[at].list, entry->list) != 0 ||
                                 strcmp(lists->cached[at].issuer, entry->issuer) != 0))
        at++;
    bool charged = at < lists->count && lists->cached[at].document_serial == lists->document_serial;
    if (!charged && (at == CACHED_MAX || lists->document_bytes > FC_STANDING_BYTES_MAX))
        return FC_OK;

    enum fc_err err = FC_OK;
    if (at == lists->count)
        err = load_list(lists, entry);
    if (err != FC_OK)
        return err;
    struct cached_list *cached = &lists->cached[at];
    if (!charged)
        lists->document_bytes += cached->found.bits.len;
    cached->document_serial = lists->document_serial;
    *found = &cached->found;
    return FC_OK;
}

/* -- checking the status ----------------------------------------------------------------------- */

/* Whether a list may decide this credential's status. It may if its signing key is known to belong
 * to the issuer (`vouched`). Otherwise anyone could have published a DID document that adds their
 * own key to the issuer's, so the list must be signed with the same key as the credential. */
static bool is_authoritative(const struct fc_status_list *list, const struct status_entry *entry,
                             const struct fc_credential *credential)
{
    return list->vouched ||
           (credential->state == FC_CREDENTIAL_VERIFIED &&
            strcmp(credential->issuer, entry->issuer) == 0 && !fc_hash_is_zero(&list->key) &&
            fc_hash_eq(&credential->key, &list->key));
}

/* Returns the status that one list gives the credential. If the list cannot decide, the state is
 * "unknown", and `gap` gives the reason. `list` is NULL if a limit kept it from being loaded. */
static struct fc_standing look_up_status(const struct fc_status_list *list,
                                         const struct status_entry *entry,
                                         const struct fc_credential *credential)
{
    struct fc_standing standing = {.state = FC_STANDING_UNKNOWN};
    bool set = false;
    if (!list)
        standing.gap = FC_STANDING_MANY; /* the document refers to too many or too large lists */
    else if (list->gap)
        standing.gap = list->gap;
    else if (!is_authoritative(list, entry, credential))
        standing.gap = FC_STANDING_UNVOUCHED;
    else if (!fc_status_list_bit(list, entry->suspension, entry->index, &set))
        standing.gap = FC_STANDING_PLACE; /* the list has no bit for this index and purpose */
    else if (!set)
        standing.state = FC_STANDING_CLEAR;
    else
        standing.state = entry->suspension ? FC_STANDING_SUSPENDED : FC_STANDING_REVOKED;
    fc_verdict_copy(standing.list, sizeof standing.list, entry->list);
    return standing;
}

/* Looks up each of the document's references to a status list, and stores the worst result in
 * `out->standing`. */
enum fc_err fc_standing_judge(struct fc_standing_lists *lists, const struct fc_document_fact *facts,
                              uint32_t count, struct fc_credential *out)
{
    struct fc_standing worst = {.state = FC_STANDING_NONE};
    begin_document(lists);
    for (uint32_t i = 0; i < count; i++) {
        const struct fc_status_list *list = nullptr;
        struct status_entry entry = {.list = ""};
        if (facts[i].field != FC_FIELD_STATUS)
            continue;
        /* FC_STATUS_INCOMPLETE stands for status entries that were not extracted. `list` then stays
         * NULL, which makes the status unknown. */
        if (strcmp(facts[i].text, FC_STATUS_INCOMPLETE) != 0) {
            if (!parse_status_entry(facts[i].text, &entry))
                continue;
            enum fc_err err = find_list(lists, &entry, &list);
            if (err != FC_OK)
                return err;
        }
        struct fc_standing standing = look_up_status(list, &entry, out);
        /* Keep the worst status, which has the highest value. If several are unknown, prefer the
         * reason that there were too many lists. */
        if (standing.state > worst.state ||
            (standing.state == worst.state && standing.gap == FC_STANDING_MANY))
            worst = standing;
    }
    out->standing = worst;
    return FC_OK;
}

enum fc_err fc_standing_check(const struct fc_standing_source *source, struct fc_span document,
                              struct fc_credential *out)
{
    struct fc_document description;
    enum fc_err err = fc_document_show(document, &description, nullptr, nullptr);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_OK;
    struct fc_standing_lists *lists = fc_standing_create(source);
    if (lists)
        err = fc_standing_judge(lists, description.facts, description.fact_count, out);
    else
        err = FC_E_NOMEM;
    fc_standing_destroy(lists);
    fc_document_finish(&description);
    return err;
}
