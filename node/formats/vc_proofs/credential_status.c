#include "node/formats/vc_proofs/credential_status.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/vc_jwt/verdict.h"
#include "node/formats/vc_proofs/status_list.h"
#include "store/model/description/document.h"
#include "store/model/description/status.h"

/* -- status entries, as store/model/description/status.c writes them
 * ------------------------------------
 */

struct place {
    bool suspension;
    uint64_t index; /* UINT64_MAX: unknown */
    const char *list, *issuer;
    char text[2 * FC_KEY_BYTES_MAX];
};

static bool read_place(const char *text, struct place *place)
{
    char *parts[4], *rest = place->text;
    snprintf(place->text, sizeof place->text, "%s", text);
    for (size_t i = 0; i < 4; i++)
        if (!(parts[i] = strsep(&rest, " ")))
            return false;
    place->suspension = strcmp(parts[0], "suspension") == 0;
    place->index =
        parts[1][0] == '-' || strlen(parts[1]) > 18 ? UINT64_MAX : strtoull(parts[1], NULL, 10);
    place->list = parts[2];
    place->issuer = parts[3];
    return true;
}

/* -- list cache -------------------------------------------------------------------------------- */

enum { CACHED_MAX = 2 * FC_STATUS_ENTRIES_MAX };

struct known {
    char *list, *issuer;
    uint64_t document; /* the last document charged for it */
    struct fc_status_list found;
};
struct fc_standing_lists {
    struct fc_standing_source source;
    struct known known[CACHED_MAX];
    size_t count, bytes;
    uint64_t document;     /* number of documents checked */
    size_t document_bytes; /* size of the current document's lists */
};

struct fc_standing_lists *fc_standing_create(const struct fc_standing_source *source)
{
    struct fc_standing_lists *lists = calloc(1, sizeof *lists);
    if (lists)
        lists->source = *source;
    return lists;
}

static void empty(struct fc_standing_lists *lists)
{
    for (size_t i = 0; i < lists->count; i++) {
        free(lists->known[i].list);
        free(lists->known[i].issuer);
        fc_status_list_finish(&lists->known[i].found);
    }
    lists->count = lists->bytes = 0;
}

void fc_standing_destroy(struct fc_standing_lists *lists)
{
    if (lists)
        empty(lists);
    free(lists);
}

/* Makes sure that the cache can take all lists of the next document. */
static void begin_document(struct fc_standing_lists *lists)
{
    if (lists->count > CACHED_MAX - FC_STATUS_ENTRIES_MAX || lists->bytes > FC_STANDING_BYTES_MAX)
        empty(lists);
    lists->document++;
    lists->document_bytes = 0;
}

static enum fc_err load(struct fc_standing_lists *lists, const struct place *place)
{
    struct known *known = &lists->known[lists->count++];
    *known = (struct known){.list = strdup(place->list), .issuer = strdup(place->issuer)};
    if (!known->list || !known->issuer)
        return FC_E_NOMEM;
    enum fc_err err =
        fc_status_list_find(&lists->source, place->list, place->issuer, &known->found);
    lists->bytes += known->found.bits.len;
    return err;
}

/* `*found` NULL: the document's lists exceed the limit. A cached list counts towards it too. */
static enum fc_err find_list(struct fc_standing_lists *lists, const struct place *place,
                             const struct fc_status_list **found)
{
    size_t at = 0;
    *found = NULL;
    while (at < lists->count && (strcmp(lists->known[at].list, place->list) != 0 ||
                                 strcmp(lists->known[at].issuer, place->issuer) != 0))
        at++;
    bool charged = at < lists->count && lists->known[at].document == lists->document;
    if (!charged && (at == CACHED_MAX || lists->document_bytes > FC_STANDING_BYTES_MAX))
        return FC_OK;
    enum fc_err err = at == lists->count ? load(lists, place) : FC_OK;
    struct known *known = &lists->known[at];
    lists->document_bytes += charged ? 0 : known->found.bits.len;
    known->document = lists->document;
    *found = &known->found;
    return err;
}

/* -- checking the status ----------------------------------------------------------------------- */

/* If no certificate covers a DID, anyone can publish a document for it that adds their own key to
 * the issuer's. */
static bool counts(const struct fc_status_list *list, const struct place *place,
                   const struct fc_credential *of)
{
    return list->vouched ||
           (of->state == FC_CREDENTIAL_VERIFIED && strcmp(of->issuer, place->issuer) == 0 &&
            !fc_hash_is_zero(&list->key) && fc_hash_eq(&of->key, &list->key));
}

static struct fc_standing look_up(const struct fc_status_list *list, const struct place *place,
                                  const struct fc_credential *of)
{
    struct fc_standing says = {.state = FC_STANDING_UNKNOWN};
    bool set = false;
    if (!list)
        says.gap = FC_STANDING_MANY;
    else if (list->gap)
        says.gap = list->gap;
    else if (!counts(list, place, of))
        says.gap = FC_STANDING_UNVOUCHED;
    else if (!fc_status_list_bit(list, place->suspension, place->index, &set))
        says.gap = FC_STANDING_PLACE;
    else
        says.state = !set                ? FC_STANDING_CLEAR
                     : place->suspension ? FC_STANDING_SUSPENDED
                                         : FC_STANDING_REVOKED;
    fc_verdict_copy(says.list, sizeof says.list, place->list);
    return says;
}

enum fc_err fc_standing_judge(struct fc_standing_lists *lists, const struct fc_document_fact *facts,
                              uint32_t count, struct fc_credential *out)
{
    struct fc_standing worst = {.state = FC_STANDING_NONE};
    begin_document(lists);
    for (uint32_t i = 0; i < count; i++) {
        const struct fc_status_list *list = NULL;
        struct place place = {.list = ""};
        if (facts[i].field != FC_FIELD_STATUS)
            continue;
        if (strcmp(facts[i].text, FC_STATUS_INCOMPLETE) != 0) {
            if (!read_place(facts[i].text, &place))
                continue;
            enum fc_err err = find_list(lists, &place, &list);
            if (err != FC_OK)
                return err;
        }
        struct fc_standing says = look_up(list, &place, out);
        if (says.state > worst.state || (says.state == worst.state && says.gap == FC_STANDING_MANY))
            worst = says;
    }
    out->standing = worst;
    return FC_OK;
}

enum fc_err fc_standing_check(const struct fc_standing_source *source, struct fc_span document,
                              struct fc_credential *out)
{
    struct fc_document read;
    enum fc_err err = fc_document_show(document, &read, NULL, NULL);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_OK;
    struct fc_standing_lists *lists = fc_standing_create(source);
    err = lists ? fc_standing_judge(lists, read.facts, read.fact_count, out) : FC_E_NOMEM;
    fc_standing_destroy(lists);
    fc_document_finish(&read);
    return err;
}
