#include "node/formats/vc_proofs/status_list.h"

#include <string.h>

#include "node/formats/vc_jwt/did.h"
#include "node/formats/vc_jwt/token.h"
#include "node/os/gzip.h"
#include "store/model/document/text.h"
#include "store/util/json/base64.h"

/* The limit on a decompressed list. The standard's minimum of 16 KiB is not enforced: it protects
 * the holders' privacy, which ignoring a shorter list would not restore. */
enum { BITS_BYTES_MAX = 4 * 1024 * 1024 }; /* 33 million credentials */

void fc_status_list_finish(struct fc_status_list *list)
{
    fc_buf_finish(&list->bits);
}

/* -- one document ------------------------------------------------------------------------------ */

/* A credential as it was signed: the JSON object, or the payload of the token. */
struct parsed_list {
    struct fc_vc_token token;
    struct fc_arena arena;
    const struct fc_json_view *root;      /* the document, if it is JSON */
    const struct fc_json_view *statement; /* the credential: `root`, or the content of `token` */
};

static enum fc_err open_list(struct fc_span document, struct parsed_list *parsed)
{
    struct fc_jwt jwt;
    *parsed = (struct parsed_list){.statement = nullptr};
    struct fc_span token = document;
    enum fc_err err = FC_OK;
    if (!fc_jwt_split(document, &jwt)) { /* JSON, which may be the envelope of a JWT */
        err = fc_json_view_load(&parsed->arena, document, true, &parsed->root, nullptr);
        const char *id = fc_member_id(parsed->root);
        token = id ? fc_jwt_in_data_url(id) : fc_span(nullptr, 0);
    }
    if (err == FC_OK && token.len > 0)
        err = fc_token_open(token, &parsed->token);
    parsed->statement = token.len > 0 ? parsed->token.statement : parsed->root;
    return err;
}

static void close_list(struct parsed_list *parsed)
{
    fc_token_close(&parsed->token);
    fc_arena_finish(&parsed->arena);
}

static bool has_purpose(const struct fc_json_view *subject, const char *wanted)
{
    const struct fc_json_view *purposes = fc_json_view_get(subject, "statusPurpose");
    for (const struct fc_json_view *item = fc_json_view_first(purposes); item;
         item = fc_json_view_after(purposes, item)) {
        const char *purpose = fc_json_view_text(item);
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
    list->revocation = has_purpose(subject, "revocation");
    list->suspension = has_purpose(subject, "suspension");
    return typed ? fc_json_view_text(fc_json_view_get(subject, "encodedList")) : nullptr;
}

uint64_t fc_status_list_since_ms(struct fc_span document)
{
    struct parsed_list parsed;
    struct fc_credential verdict;
    const bool is_list = open_list(document, &parsed) == FC_OK &&
                         read_subject(parsed.statement, &(struct fc_status_list){});
    close_list(&parsed);
    if (!is_list || fc_credential_check(document, nullptr, 0, &verdict) != FC_OK)
        return 0;
    return verdict.valid_from_ms;
}

enum fc_err fc_status_list_decode(const char *text, struct fc_buf *bits)
{
    struct fc_buf packed = {};
    /* "u" is the Multibase prefix of base64url. */
    if (text[0] == 'u')
        text++;
    enum fc_err err = fc_base64_any_decode(text, &packed);
    if (err == FC_OK)
        err = fc_gzip_unpack(fc_buf_span(&packed), BITS_BYTES_MAX, bits);
    fc_buf_finish(&packed);
    if (err == FC_E_NOMEM)
        return err;
    return err == FC_OK && bits->len > 0 ? FC_OK : FC_E_FORMAT;
}

/* Decodes `text` into `list->bits`. If it is malformed, marks the list as invalid in `list->gap`.
 * The only error is FC_E_NOMEM. */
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
    /* The best list so far. Until a valid one is found, `best->gap` holds the reason to report. The
     * reasons are numbered in the order of the checks, so the highest belongs to the candidate that
     * passed the most checks. */
    struct fc_status_list *best;
};

/* Sets `*is_issuer` to whether the verdict's issuer is `issuer`. The verdict holds only a truncated
 * copy of a long DID, such as a did:jwk with an RSA key. Such a DID contains its key, so if the
 * truncated part matches, that key is compared with the signing key. May return FC_E_NOMEM. */
static enum fc_err check_issuer(const struct fc_credential *verdict, const char *issuer,
                                bool *is_issuer)
{
    struct fc_did_key issuer_key;
    *is_issuer = strcmp(verdict->issuer, issuer) == 0;
    if (*is_issuer || !fc_did_is_self_contained(issuer) ||
        strncmp(verdict->issuer, issuer, sizeof verdict->issuer - 1) != 0)
        return FC_OK;
    enum fc_err err = fc_did_self_key(issuer, nullptr, &issuer_key);
    if (err == FC_OK) {
        struct fc_hash key = fc_jose_key_hash(issuer_key.key);
        *is_issuer = fc_hash_eq(&key, &verdict->key);
        fc_did_key_finish(&issuer_key);
    }
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* Checks that the issuer signed the list, that it is the only signed object (`tokens`) in its
 * document, and that it is currently valid. If not, sets `list->gap`. */
static enum fc_err verify_list(const struct search *search, struct fc_span document,
                               struct fc_status_list *list)
{
    struct fc_credential verdict;
    enum fc_err err =
        fc_credential_check(document, search->source->resolver, search->source->now_ms, &verdict);
    bool is_issuer = false;
    if (err == FC_OK)
        err = check_issuer(&verdict, search->issuer, &is_issuer);
    if (err != FC_OK)
        return err;
    if (verdict.state != FC_CREDENTIAL_VERIFIED || verdict.tokens != 1 || !is_issuer)
        list->gap = FC_STANDING_SIGNER;
    else if (verdict.period != FC_CREDENTIAL_CURRENT)
        list->gap = FC_STANDING_PERIOD;
    list->since_ms = verdict.valid_from_ms;
    list->vouched = verdict.source.vouched;
    list->key = verdict.key;
    return FC_OK;
}

/* A valid list beats an invalid one, and of two invalid ones the one that is closer to valid wins.
 * Of valid lists, prefer one with a vouched key, then the newer one, then one for revocation. */
static bool is_better(const struct fc_status_list *list, const struct fc_status_list *other)
{
    if (list->gap || other->gap)
        return !list->gap || (other->gap && list->gap > other->gap);
    if (list->vouched != other->vouched)
        return list->vouched;
    if (list->since_ms != other->since_ms)
        return list->since_ms > other->since_ms;
    return list->revocation && !other->revocation;
}

/* Whether `a` and `b` are valid versions of a list, of which neither is known to be newer. Anyone
 * can republish an old version, so the caller counts a bit as set if it is set in either. */
static bool is_tie(const struct fc_status_list *a, const struct fc_status_list *b)
{
    return !a->gap && !b->gap && a->vouched == b->vouched && a->since_ms == b->since_ms &&
           a->revocation == b->revocation && a->suspension == b->suspension &&
           (a->vouched || fc_hash_eq(&a->key, &b->key));
}

static enum fc_err merge_bits(struct fc_buf *bits, struct fc_span more)
{
    size_t common = bits->len < more.len ? bits->len : more.len;
    for (size_t i = 0; i < common; i++)
        bits->data[i] |= more.data[i];
    fc_buf_append(bits, more.data + common, more.len - common);
    return fc_buf_check(bits);
}

/* Compares one entry under the list's URL with the best so far; each participant can publish one
 * such entry. A better list replaces the best, and one that ties is merged into it. Only valid
 * lists that win or tie are decompressed. */
static enum fc_err consider_list(void *ctx, struct fc_span document)
{
    struct search *search = ctx;
    struct fc_status_list list = {.gap = FC_STANDING_NO_GAP}, *best = search->best;
    struct parsed_list parsed;
    enum fc_err err = open_list(document, &parsed);
    const char *encoded = err == FC_OK ? read_subject(parsed.statement, &list) : nullptr;
    if (encoded) {
        err = verify_list(search, document, &list);
    } else if (err != FC_E_NOMEM) {
        list.gap = FC_STANDING_FORM;
        err = FC_OK;
    }
    if (err == FC_OK && !list.gap && (is_better(&list, best) || is_tie(&list, best)))
        err = read_bits(encoded, &list);
    close_list(&parsed);

    /* Compare again, because decompressing may have shown the list to be invalid. */
    if (err == FC_OK && is_better(&list, best)) {
        fc_status_list_finish(best);
        *best = list;
        return FC_OK;
    }
    if (err == FC_OK && is_tie(&list, best))
        err = merge_bits(&best->bits, fc_buf_span(&list.bits));
    fc_status_list_finish(&list);
    return err;
}

enum fc_err fc_status_list_find(const struct fc_standing_source *source, const char *address,
                                const char *issuer, struct fc_status_list *list)
{
    struct search search = {.source = source, .issuer = issuer, .best = list};
    *list = (struct fc_status_list){.gap = FC_STANDING_MISSING};
    return source->entries(source->ctx, address, consider_list, &search);
}

bool fc_status_list_bit(const struct fc_status_list *list, bool suspension, uint64_t index,
                        bool *set)
{
    if (!(suspension ? list->suspension : list->revocation) || index / 8 >= list->bits.len)
        return false;
    *set = list->bits.data[index / 8] >> (7 - index % 8) & 1;
    return true;
}
