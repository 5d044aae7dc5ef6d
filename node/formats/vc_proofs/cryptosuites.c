#include "node/formats/vc_proofs/graph.h"
#include "node/formats/vc_proofs/internal.h"
#include "store/util/crypto.h"
#include "store/util/json/jcs.h"
#include "store/util/json/view.h"

enum { GRAPH_STEPS_MAX = 100 * 1000 }; /* for all proofs of a document; readers wait */

static const struct fc_suite suites[] = {
    {"DataIntegrityProof", "eddsa-jcs-2022", FC_SUITE_EDDSA, false},
    {"DataIntegrityProof", "ecdsa-jcs-2019", FC_SUITE_ECDSA, false},
    {"DataIntegrityProof", "eddsa-rdfc-2022", FC_SUITE_EDDSA, true},
    {"DataIntegrityProof", "ecdsa-rdfc-2019", FC_SUITE_ECDSA, true},
    {"Ed25519Signature2020", NULL, FC_SUITE_EDDSA, true},
    {"JsonWebSignature2020", NULL, FC_SUITE_JWS, true},
};

const struct fc_suite *fc_suite_of(const struct fc_json_view *proof)
{
    const struct fc_json_view *type = fc_json_view_get(proof, "type");
    const struct fc_json_view *name = fc_json_view_get(proof, "cryptosuite");
    if (type && type->kind == FC_JSON_ARRAY) /* it may be an array of one type */
        type = type->count == 1 ? type->first : NULL;
    for (size_t i = 0; type && i < sizeof suites / sizeof suites[0]; i++)
        if (fc_json_view_is(type, suites[i].type) &&
            (!suites[i].name || (name && fc_json_view_is(name, suites[i].name))))
            return &suites[i];
    return NULL;
}

/* -- previous proofs --------------------------------------------------------------------------- */

static const struct fc_json_view *find_proof(const struct fc_proofs *of,
                                             const struct fc_json_view *id)
{
    for (size_t i = 0; i < of->count && id->kind == FC_JSON_TEXT; i++) {
        const struct fc_json_view *own = fc_json_view_get(of->proofs[i], "id");
        if (own && own->kind == FC_JSON_TEXT && fc_span_eq(own->text, id->text))
            return of->proofs[i];
    }
    return NULL;
}

/* Copy-on-write editing of parsed JSON, to build the variant of a document that a proof signs.
 * Copies share unchanged values. */

static struct fc_json_view *copy(struct fc_arena *arena, const struct fc_json_view *value)
{
    struct fc_json_view *made = fc_arena_take(arena, sizeof *made);
    if (made) {
        *made = *value;
        made->next = NULL;
    }
    return made;
}

static struct fc_json_view *create(struct fc_arena *arena, enum fc_json_kind kind)
{
    return copy(arena, &(struct fc_json_view){.kind = kind});
}

/* `*last`: the previous element, initially NULL. */
static bool append(struct fc_json_view *list, struct fc_json_view **last, struct fc_json_view *one)
{
    if (!one)
        return false;
    if (*last)
        (*last)->next = one;
    else
        list->first = one;
    *last = one;
    list->count++;
    return true;
}

static struct fc_json_view *filter(struct fc_arena *arena, const struct fc_json_view *object,
                                   struct fc_span name, struct fc_json_view **last)
{
    struct fc_json_view *made = object ? create(arena, FC_JSON_OBJECT) : NULL;
    *last = NULL;
    if (!made)
        return NULL;
    for (const struct fc_json_view *member = object->first; member; member = member->next)
        if (!fc_span_eq(member->name, name) && !append(made, last, copy(arena, member)))
            return NULL;
    return made;
}

/* All functions return NULL if the arena is full (fc_arena_fault) or if they are given NULL. */
static struct fc_json_view *edit_without(struct fc_arena *arena, const struct fc_json_view *object,
                                         const char *name)
{
    struct fc_json_view *last;
    return filter(arena, object, fc_span_str(name), &last);
}

/* Replaces or adds a member. `name` is borrowed. */
static struct fc_json_view *edit_with(struct fc_arena *arena, const struct fc_json_view *object,
                                      const char *name, const struct fc_json_view *value)
{
    struct fc_json_view *last;
    struct fc_json_view *made = filter(arena, object, fc_span_str(name), &last);
    struct fc_json_view *member = made && value ? copy(arena, value) : NULL;
    if (!member)
        return NULL;
    member->name = fc_span_str(name);
    member->hash = fc_json_view_hash(member->name);
    return append(made, &last, member) ? made : NULL;
}

static struct fc_json_view *edit_list(struct fc_arena *arena,
                                      const struct fc_json_view *const *items, size_t count)
{
    struct fc_json_view *made = create(arena, FC_JSON_ARRAY), *last = NULL;
    for (size_t i = 0; i < count && made; i++)
        if (!append(made, &last, copy(arena, items[i])))
            return NULL;
    return made;
}

/* The document with only the previous proofs that this one names, which it also signs (DI, 4.5,
 * "Verify Proof Sets and Chains"). */
static enum fc_err unsecure(struct fc_proofs *of, const struct fc_json_view *proof,
                            const struct fc_json_view **document)
{
    const struct fc_json_view *named = fc_json_view_get(proof, "previousProof");
    const struct fc_json_view *before[FC_PROOFS_MAX];
    size_t count = 0;
    *document = edit_without(&of->arena, of->document, "proof");
    if (!named)
        return *document ? FC_OK : fc_arena_fault(&of->arena);
    bool many = named->kind == FC_JSON_ARRAY;
    for (const struct fc_json_view *id = many ? named->first : named; id; id = id->next) {
        const struct fc_json_view *found = find_proof(of, id);
        if (!found || found == proof || count == FC_PROOFS_MAX)
            return FC_E_MISSING;
        before[count++] = found;
        if (!many)
            break;
    }
    *document = edit_with(&of->arena, *document, "proof", edit_list(&of->arena, before, count));
    return *document ? FC_OK : fc_arena_fault(&of->arena);
}

/* -- hashes ------------------------------------------------------------------------------------ */

static enum fc_err canonical(const struct fc_json_view *value, struct fc_buf *out)
{
    return fc_jcs_write_view(value, out, NULL);
}

static enum fc_err append_hash(struct fc_span text, bool sha384, struct fc_buf *out)
{
    if (sha384) {
        uint8_t hash[48];
        fc_sha384(text, hash);
        fc_buf_append(out, hash, sizeof hash);
    } else {
        struct fc_hash hash = fc_sha256(text);
        fc_buf_append(out, hash.b, sizeof hash.b);
    }
    return fc_buf_check(out);
}

/* Whether the two values are equivalent. */
static enum fc_err compare(const struct fc_json_view *a, const struct fc_json_view *b)
{
    struct fc_buf one = {0}, other = {0};
    enum fc_err err = canonical(a, &one);
    if (err == FC_OK)
        err = canonical(b, &other);
    if (err == FC_OK && !fc_span_eq(fc_buf_span(&one), fc_buf_span(&other)))
        err = FC_E_DENIED;
    fc_buf_finish(&one);
    fc_buf_finish(&other);
    return err;
}

/* The document's context must begin with the proof's, which then replaces it, because others may
 * have extended it since ("Data Integrity EdDSA Cryptosuites", 3.3.2; likewise for ECDSA). */
static enum fc_err use_context(struct fc_proofs *of, const struct fc_json_view *proof,
                               const struct fc_json_view **document)
{
    const struct fc_json_view *wanted = fc_json_view_get(proof, "@context");
    const struct fc_json_view *has = fc_json_view_get(*document, "@context");
    if (!wanted)
        return FC_OK;
    if (!has)
        return FC_E_DENIED;
    bool many = wanted->kind == FC_JSON_ARRAY;
    const struct fc_json_view *at = has->kind == FC_JSON_ARRAY ? has->first : has;
    for (const struct fc_json_view *one = many ? wanted->first : wanted; one; one = one->next) {
        enum fc_err err = at ? compare(one, at) : FC_E_DENIED;
        if (err != FC_OK)
            return err;
        at = has->kind == FC_JSON_ARRAY ? at->next : NULL;
        if (!many)
            break;
    }
    *document = edit_with(&of->arena, *document, "@context", wanted);
    return *document ? FC_OK : fc_arena_fault(&of->arena);
}

/* The hash function used in canonicalisation also depends on the key ("Data Integrity ECDSA
 * Cryptosuites", 3.2). `whole`: every part of the value must be covered. */
static enum fc_err append_value(struct fc_proofs *of, const struct fc_suite *suite,
                                const struct fc_json_view *value, bool whole, bool sha384,
                                struct fc_buf *out)
{
    const struct fc_graph_options options = {.hash = sha384 ? FC_CANON_SHA384 : FC_CANON_SHA256,
                                             .whole = whole,
                                             .built_in_contexts =
                                                 of->resolver && of->resolver->pinned_key,
                                             .work_max = GRAPH_STEPS_MAX / of->count,
                                             .limit = &of->limit,
                                             .approximation = &of->approximation};
    struct fc_buf text = {0};
    enum fc_err err = suite->graph ? fc_graph_canonical(value, &options, &text, &of->gap)
                                   : canonical(value, &text);
    if (err == FC_OK)
        err = append_hash(fc_buf_span(&text), sha384, out);
    fc_buf_finish(&text);
    return err;
}

/* The proof without its value, which is also signed. RDF-based suites give it the document's
 * context, ignoring its own. */
static enum fc_err read_options(struct fc_proofs *of, const struct fc_suite *suite,
                                const struct fc_json_view *proof,
                                const struct fc_json_view **options)
{
    const struct fc_json_view *context = fc_json_view_get(of->document, "@context");
    *options = edit_without(&of->arena, proof, suite->kind == FC_SUITE_JWS ? "jws" : "proofValue");
    if (suite->graph && !context)
        return FC_E_FORMAT;
    if (suite->graph)
        *options = edit_with(&of->arena, *options, "@context", context);
    return *options ? FC_OK : fc_arena_fault(&of->arena);
}

/* Canonicalising a large document is slow, so it is done once for all of its proofs. */
static enum fc_err append_document(struct fc_proofs *of, const struct fc_suite *suite,
                                   const struct fc_json_view *proof,
                                   const struct fc_json_view *document, bool sha384,
                                   struct fc_buf *out)
{
    struct fc_buf *known = &of->hashes[sha384];
    if (!suite->graph || fc_json_view_get(proof, "previousProof"))
        return append_value(of, suite, document, true, sha384, out);
    enum fc_err err =
        known->len > 0 ? FC_OK : append_value(of, suite, document, true, sha384, known);
    if (err != FC_OK)
        return err;
    fc_buf_append(out, known->data, known->len);
    return fc_buf_check(out);
}

enum fc_err fc_suite_document_hash(struct fc_proofs *of, const struct fc_suite *suite,
                                   const struct fc_json_view *proof, bool sha384,
                                   struct fc_buf *out)
{
    const struct fc_json_view *document = NULL;
    enum fc_err err = unsecure(of, proof, &document);
    if (err == FC_OK && !suite->graph)
        err = use_context(of, proof, &document);
    return err == FC_OK ? append_document(of, suite, proof, document, sha384, out) : err;
}

enum fc_err fc_suite_signed_bytes(struct fc_proofs *of, const struct fc_suite *suite,
                                  const struct fc_json_view *proof, bool sha384, struct fc_buf *out)
{
    const struct fc_json_view *options = NULL;
    enum fc_err err = read_options(of, suite, proof, &options);
    if (err == FC_OK)
        err = append_value(of, suite, options, false, sha384, out);
    return err == FC_OK ? fc_suite_document_hash(of, suite, proof, sha384, out) : err;
}
