#include "node/formats/vc_proofs/credential_status.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/vc_jwt/did.h"
#include "node/formats/vc_jwt/token.h"
#include "node/formats/vc_jwt/verdict.h"
#include "node/os/gzip.h"
#include "store/model/description/credential_status.h"
#include "store/model/description/document.h"
#include "store/model/document/text.h"
#include "store/util/json/base64.h"

/* -- status entries, as store/model/description/credential_status.c writes them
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

/* Status list: an issuer's bitmap of revoked or suspended credentials, found among the entries and
 * verified (see node/formats/vc_proofs/credential_status.h for when it counts). */

struct fc_status_list {
    enum fc_standing_gap gap; /* why no valid list was found; 0: one was */
    struct fc_buf bits;
    bool revocation, suspension; /* its purposes */
    bool vouched;                /* as in fc_credential_source */
    struct fc_hash key;          /* the signing key */
    uint64_t since_ms;
};

/* There is no minimum: the standard's 16 KiB protect the holders' privacy, which ignoring a shorter
 * list would not restore. */
enum { BITS_BYTES_MAX = 4 * 1024 * 1024 }; /* 33 million credentials */

static void status_list_finish(struct fc_status_list *list)
{
    fc_buf_finish(&list->bits);
}

/* -- one document ------------------------------------------------------------------------------ */

/* A credential as it was signed: the JSON object, or the payload of the token. */
struct reading {
    struct fc_vc_token token;
    struct fc_arena arena;
    const struct fc_json_view *root;
    const struct fc_json_view *statement;
};

static enum fc_err open_list(struct fc_span document, struct reading *reading)
{
    struct fc_jwt jwt;
    *reading = (struct reading){.statement = NULL};
    bool bare = fc_jwt_split(document, &jwt);
    enum fc_err err =
        bare ? FC_OK : fc_json_view_load(&reading->arena, document, true, &reading->root, NULL);
    const char *id = fc_member_id(reading->root);
    struct fc_span token = bare ? document : id ? fc_jwt_in_data_url(id) : fc_span(NULL, 0);
    if (err == FC_OK && token.len > 0)
        err = fc_token_open(token, &reading->token);
    reading->statement = token.len > 0 ? reading->token.statement : reading->root;
    return err;
}

static void close_list(struct reading *reading)
{
    fc_token_close(&reading->token);
    fc_arena_finish(&reading->arena);
}

static bool is_for(const struct fc_json_view *subject, const char *wanted)
{
    const struct fc_json_view *purposes = fc_json_view_get(subject, "statusPurpose");
    for (const struct fc_json_view *v = fc_json_view_first(purposes); v;
         v = fc_json_view_after(purposes, v)) {
        const char *purpose = fc_json_view_text(v);
        if (purpose && strcmp(purpose, wanted) == 0)
            return true;
    }
    return false;
}

/* Returns the encoded bits and records their purpose; NULL if it is not a status list. */
static const char *read_subject(const struct fc_json_view *statement, struct fc_status_list *list)
{
    const struct fc_json_view *subject =
        fc_json_view_first(fc_json_view_get(statement, "credentialSubject"));
    bool typed = fc_member_has_type(subject, "BitstringStatusList") ||
                 fc_member_has_type(subject, "StatusList2021");
    list->revocation = is_for(subject, "revocation");
    list->suspension = is_for(subject, "suspension");
    return typed ? fc_json_view_text(fc_json_view_get(subject, "encodedList")) : NULL;
}

enum fc_err fc_status_list_decode(const char *text, struct fc_buf *bits)
{
    struct fc_buf packed = {0};
    enum fc_err err = fc_base64_any_decode(text + (text[0] == 'u'), &packed);
    if (err == FC_OK)
        err = fc_gzip_unpack(fc_buf_span(&packed), BITS_BYTES_MAX, bits);
    fc_buf_finish(&packed);
    if (err == FC_E_NOMEM)
        return err;
    return err == FC_OK && bits->len > 0 ? FC_OK : FC_E_FORMAT;
}

/* Sets the gap if the bits are invalid. FC_E_NOMEM. */
static enum fc_err read_bits(const char *text, struct fc_status_list *list)
{
    const enum fc_err err = fc_status_list_decode(text, &list->bits);
    if (err != FC_OK)
        list->gap = FC_STANDING_FORM;
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* -- the entries under its URL ----------------------------------------------------------------- */

struct search {
    const struct fc_standing_source *source;
    const char *issuer;
    struct fc_status_list *best; /* its gap is that of the closest candidate */
};

/* A verdict has only the start of a long DID, such as a did:jwk with an RSA key. Such a DID
 * contains its key, which is compared instead of the rest. FC_E_NOMEM. */
static enum fc_err is_by(const struct fc_credential *by, const char *issuer, bool *is)
{
    struct fc_did_key own;
    *is = strcmp(by->issuer, issuer) == 0;
    if (*is || !fc_did_is_self_contained(issuer) ||
        strncmp(by->issuer, issuer, sizeof by->issuer - 1) != 0)
        return FC_OK;
    enum fc_err err = fc_did_self_key(issuer, NULL, &own);
    if (err == FC_OK) {
        struct fc_hash key = fc_jose_key_hash(own.key);
        *is = fc_hash_eq(&key, &by->key);
        fc_did_key_finish(&own);
    }
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* Checks that the issuer signed it and that it is currently valid. */
static enum fc_err judge(const struct search *search, struct fc_span document,
                         struct fc_status_list *list)
{
    struct fc_credential by;
    enum fc_err err =
        fc_credential_check(document, search->source->resolver, search->source->now_ms, &by);
    bool own = false;
    if (err == FC_OK)
        err = is_by(&by, search->issuer, &own);
    if (err != FC_OK)
        return err;
    if (by.state != FC_CREDENTIAL_VERIFIED || by.tokens != 1 || !own)
        list->gap = FC_STANDING_SIGNER;
    else if (by.period != FC_CREDENTIAL_CURRENT)
        list->gap = FC_STANDING_PERIOD;
    list->since_ms = by.valid_from_ms;
    list->vouched = by.source.vouched;
    list->key = by.key;
    return FC_OK;
}

static bool is_better(const struct fc_status_list *list, const struct fc_status_list *than)
{
    if (list->gap || than->gap)
        return !list->gap || (than->gap && list->gap > than->gap);
    if (list->vouched != than->vouched)
        return list->vouched;
    return list->since_ms != than->since_ms ? list->since_ms > than->since_ms
                                            : list->revocation && !than->revocation;
}

/* Two versions of a list of which neither is known to be newer. Anyone can republish an old one, so
 * a bit counts if it is set in either. */
static bool is_tie(const struct fc_status_list *a, const struct fc_status_list *b)
{
    return !a->gap && !b->gap && a->vouched == b->vouched && a->since_ms == b->since_ms &&
           a->revocation == b->revocation && a->suspension == b->suspension &&
           (a->vouched || fc_hash_eq(&a->key, &b->key));
}

static enum fc_err merge(struct fc_buf *bits, struct fc_span more)
{
    size_t common = bits->len < more.len ? bits->len : more.len;
    for (size_t i = 0; i < common; i++)
        bits->data[i] |= more.data[i];
    fc_buf_append(bits, more.data + common, more.len - common);
    return fc_buf_check(bits);
}

/* Every entry under the URL is examined; each participant has at most one. Only lists that the
 * issuer signed are decompressed. */
static enum fc_err look_at(void *ctx, struct fc_span document)
{
    struct search *search = ctx;
    struct fc_status_list list = {.gap = FC_STANDING_NO_GAP}, *best = search->best;
    struct reading reading;
    enum fc_err err = open_list(document, &reading);
    const char *encoded = err == FC_OK ? read_subject(reading.statement, &list) : NULL;
    if (encoded) {
        err = judge(search, document, &list);
    } else if (err != FC_E_NOMEM) {
        list.gap = FC_STANDING_FORM;
        err = FC_OK;
    }
    if (err == FC_OK && !list.gap && (is_better(&list, best) || is_tie(&list, best)))
        err = read_bits(encoded, &list);
    close_list(&reading);
    if (err == FC_OK && is_better(&list, best)) {
        status_list_finish(best);
        *best = list;
        return FC_OK;
    }
    if (err == FC_OK && is_tie(&list, best))
        err = merge(&best->bits, fc_buf_span(&list.bits));
    status_list_finish(&list);
    return err;
}

/* FC_OK with the issuer's newest list under that URL, or the reason why there is none. FC_E_NOMEM,
 * the source's errors. */
static enum fc_err status_list_find(const struct fc_standing_source *source, const char *address,
                                    const char *issuer, struct fc_status_list *list)
{
    struct search search = {.source = source, .issuer = issuer, .best = list};
    *list = (struct fc_status_list){.gap = FC_STANDING_MISSING};
    return source->entries(source->ctx, address, look_at, &search);
}

/* False: the list has another purpose, or the index is out of range. */
static bool status_list_bit(const struct fc_status_list *list, bool suspension, uint64_t index,
                            bool *set)
{
    if (!(suspension ? list->suspension : list->revocation) || index / 8 >= list->bits.len)
        return false;
    *set = list->bits.data[index / 8] >> (7 - index % 8) & 1;
    return true;
}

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
        status_list_finish(&lists->known[i].found);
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
    enum fc_err err = status_list_find(&lists->source, place->list, place->issuer, &known->found);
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
    else if (!status_list_bit(list, place->suspension, place->index, &set))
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
