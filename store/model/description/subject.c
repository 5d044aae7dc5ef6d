/* Chooses a document's main subject, and the kind of its entry ("service", "dataset" and so on).
 *
 * A document may describe several subjects, such as a service, its provider and a compliance
 * credential. The main one is that whose class has the lowest rank in FC_CLASS_TABLE
 * (vocabulary/terms.h), which also gives the kind.
 *
 * fc_describe_kind makes the choice by which the governors' rule sets validate an entry. All
 * releases must reach the same verdicts, so it never changes. fc_describe_subject makes a better
 * one for display and search: it ignores the document's layout, prefers the offer whose id is the
 * entry's key, keeps other issuers from adding to the subject, and recognises further formats. */
#include <assert.h>

#include "store/model/description/describer.h"
#include "store/model/vocabulary/tables.h"
#include "store/util/ascii.h"

#define ROW(id, kind, rank, dcat) {kind, rank},

static const struct {
    const char *kind;
    unsigned rank;
} classes[] = {FC_CLASS_TABLE(ROW)};
#undef ROW

/* Returns a subject's class, which may come from the credential around it. `credential` may be
 * NULL. */
static enum fc_term_class class_of(const struct fc_desc_node *node,
                                   const struct fc_desc_node *credential)
{
    const char *id = fc_desc_id(node);
    /* A credential can itself be the subject of another one, such as a compliance credential. Its
     * class is then ignored, because that other credential may have stated it. */
    enum fc_term_class credential_class =
        credential && !credential->is_subject ? credential->class : FC_CLASS_UNKNOWN;
    /* The credential's class is used in two cases. A compliance credential only certifies the
     * service that it names, and must not be listed as that service. And a subject without a class
     * takes the credential's, because Gaia-X put the class there until October 2022. */
    if (credential_class == FC_CLASS_COMPLIANCE ||
        (node->class == FC_CLASS_UNKNOWN && credential_class != FC_CLASS_UNKNOWN)) {
        return credential_class;
    }
    /* TM Forum's APIs may leave the class out. */
    if (node->class == FC_CLASS_UNKNOWN && id &&
        fc_ascii_begins(fc_span_str(id), "urn:ngsi-ld:product-offering:")) {
        return FC_CLASS_SERVICE;
    }
    return node->class;
}

static bool has_entry_key(const struct fc_describer *describer, const struct fc_desc_node *node)
{
    return node && describer->statements->key &&
           fc_desc_compare(fc_desc_id(node), describer->statements->key) == 0;
}

/* Ranks a candidate for the main subject; lower is better. The rank of its class is doubled, which
 * leaves the lowest bit to break a tie in favour of the candidate whose id, or whose credential's
 * id, is the entry's key.
 *
 * A node that has the key but neither a known class nor a credential ranks like a participant.
 * Otherwise its own provider would become the main subject. */
static unsigned rank_of(const struct fc_describer *describer, const struct fc_desc_node *node,
                        const struct fc_desc_node *credential, enum fc_term_class class)
{
    unsigned rank = classes[class].rank;
    if (!credential && has_entry_key(describer, node) && class == FC_CLASS_UNKNOWN)
        rank = classes[FC_CLASS_PARTICIPANT].rank;
    const bool matches_key = has_entry_key(describer, node) || has_entry_key(describer, credential);
    return (2 * rank) + (matches_key ? 0 : 1);
}

static void choose_by_rank(struct fc_describer *describer, const struct fc_stmt_subject *candidates,
                           uint32_t count)
{
    const struct fc_statements *statements = describer->statements;
    unsigned best = UINT32_MAX;
    assert(describer->nodes);
    describer->class = FC_CLASS_UNKNOWN;
    for (uint32_t i = 0; i < count; i++) {
        const struct fc_stmt_subject *subject = &candidates[i];
        struct fc_desc_node *node = &describer->nodes[subject->node->number];
        struct fc_desc_node *credential =
            subject->credential ? &describer->nodes[subject->credential->number] : nullptr;
        enum fc_term_class class = class_of(node, credential);
        unsigned rank = rank_of(describer, node, credential, class);
        if (rank < best) {
            best = rank;
            describer->subject = node;
            describer->credential = credential;
            describer->class = class;
        }
    }

    /* Plain JSON, as from the API of a portal, has files but no class. */
    if (describer->class == FC_CLASS_UNKNOWN && !describer->credential &&
        fc_desc_has(describer->subject, FC_PROP_DISTRIBUTION) &&
        describer->subject->source->type_count == 0) {
        describer->class = FC_CLASS_DATA_PRODUCT;
    }

    describer->result->kind = classes[describer->class].kind;
    const bool is_credential =
        describer->subject ? describer->credential != nullptr : statements->credential_count > 0;
    /* A DID document, and a credential about nothing known, have kinds that no class gives. */
    if (statements->is_did_document)
        describer->result->kind = "did";
    else if (describer->class == FC_CLASS_UNKNOWN && is_credential)
        describer->result->kind = "credential";
}

void fc_describe_kind(struct fc_describer *describer)
{
    choose_by_rank(describer, describer->statements->written_subjects,
                   describer->statements->written_subject_count);
}

/* An offer's document may also describe what the offer refers to, such as its catalogue or a
 * dataset that it serves. The offer that has the entry's key is then the main subject. */
static void prefer_subject_with_key(struct fc_describer *describer)
{
    const struct fc_statements *statements = describer->statements;
    for (uint32_t i = 0; !describer->credential && i < statements->subject_count; i++) {
        struct fc_desc_node *node = &describer->nodes[statements->subjects[i].node->number];
        const char *kind = classes[node->class].kind;
        if (has_entry_key(describer, node) && !statements->subjects[i].credential &&
            !statements->is_did_document && fc_document_is_offer(fc_span_str(kind))) {
            describer->subject = node;
            describer->class = node->class;
            describer->result->kind = kind;
            return;
        }
    }
}

/* Scores a credential by what its issuer states about the main subject; higher is better. Each
 * criterion is a bit that outweighs all lower ones. IS_HOLDER means that the issuer is also the
 * holder of the presentation. */
static unsigned credential_score(struct fc_describer *describer,
                                 const struct fc_stmt_node *credential)
{
    enum { STATES_ANYTHING = 1, IS_HOLDER = 2, STATES_PROVIDER = 4, STATES_NAME = 8 };
    /* Each of the document's issuers has one bit, and each value has the bits of the issuers who
     * state it. */
    const uint32_t bit = fc_stmt_issuer_bit(credential);
    const char *holder =
        fc_stmt_text(fc_stmt_values_named(describer->statements->presentation, "holder"));
    const char *issuer = fc_stmt_text(fc_stmt_values_named(credential, "issuer"));
    unsigned score = 0;
    for (const struct fc_stmt_property *property = describer->subject->source->properties; property;
         property = property->next) {
        const enum fc_property meaning =
            fc_desc_cache_property(describer->cache, &property->name).property;
        for (const struct fc_stmt_value *value = property->values; value; value = value->next) {
            if (!(value->issuers & bit))
                continue;
            score |= STATES_ANYTHING;
            if (meaning == FC_PROP_PROVIDER)
                score |= STATES_PROVIDER;
            if (meaning == FC_PROP_TITLE || meaning == FC_PROP_LEGAL_NAME)
                score |= STATES_NAME;
        }
    }
    if (score > 0 && holder && fc_desc_compare(holder, issuer) == 0)
        score |= IS_HOLDER;
    return score;
}

/* Several credentials may be about the main subject. Chooses the one with the best score. */
static void choose_credential(struct fc_describer *describer)
{
    enum { CREDENTIALS_TRIED = 64 };
    const struct fc_statements *statements = describer->statements;
    unsigned best = credential_score(describer, describer->credential->source);
    for (uint32_t i = 0, tried = 0; i < statements->subject_count && tried < CREDENTIALS_TRIED;
         i++) {
        const struct fc_stmt_subject *subject = &statements->subjects[i];
        if (subject->node != describer->subject->source || !subject->credential)
            continue;
        if (class_of(&describer->nodes[subject->node->number],
                     &describer->nodes[subject->credential->number]) != describer->class)
            continue;
        const unsigned score = credential_score(describer, subject->credential);
        tried++;
        if (score > best) {
            best = score;
            describer->credential = &describer->nodes[subject->credential->number];
        }
    }
}

/* Keeps other issuers from adding claims to the chosen credential's. If its issuer states anything
 * about a node, what others state about that node is removed. Nodes that only others describe stay,
 * and their issuers are listed in `other_issuers`. Sets of issuers are bit masks over
 * `statements->issuers`. */
static void keep_to_one_issuer(struct fc_describer *describer)
{
    const struct fc_statements *statements = describer->statements;
    const uint32_t chosen_issuer = fc_stmt_issuer_bit(describer->credential->source);
    uint32_t other_issuers = 0;
    for (uint32_t i = 0; i < statements->node_count; i++) {
        const uint32_t issuers = fc_stmt_issuers_of(statements->nodes[i]);
        if (issuers & chosen_issuer)
            fc_stmt_keep_issuer(statements->nodes[i], chosen_issuer);
        /* the node is not itself a credential */
        else if (!fc_stmt_issuer_bit(statements->nodes[i]))
            other_issuers |= issuers;
    }

    struct fc_desc_list names = {};
    for (uint32_t i = 0; i < statements->issuer_count; i++)
        if ((other_issuers & (1U << i)) && statements->issuers[i][0])
            fc_desc_add_string(describer, &names, statements->issuers[i]);
    describer->result->other_issuers = fc_desc_dedup_strings(describer, &names);
    fc_desc_remap_nodes(describer);
}

/* -- formats that choose_by_rank does not recognise -------------------------------------------- */

/* Returns the value of the named property if that is exactly one node, else NULL. */
static const struct fc_stmt_node *node_named(const struct fc_stmt_node *node, const char *name)
{
    const struct fc_stmt_value *value = fc_stmt_values_named(node, name);
    return value && value->kind == FC_STMT_NODE && !value->next ? value->node : nullptr;
}

/* Returns the class of an Ocean Protocol asset, or FC_CLASS_UNKNOWN if the node is not one. */
static enum fc_term_class ocean_class(const struct fc_stmt_node *asset)
{
    const struct fc_stmt_node *metadata = node_named(asset, "metadata");
    const bool is_ocean = fc_stmt_values_named(asset, "chainId") ||
                          fc_stmt_values_named(asset, "nftAddress") ||
                          (asset->id && strncmp(asset->id, "did:op:", 7) == 0);
    if (!metadata || !is_ocean)
        return FC_CLASS_UNKNOWN;
    if (fc_stmt_has_type_named(metadata, "dataset"))
        return FC_CLASS_DATA_PRODUCT;
    return fc_stmt_has_type_named(metadata, "algorithm") ? FC_CLASS_PRODUCT : FC_CLASS_RESOURCE;
}

/* The same for an asset of the ENVITED-X dataspace. It has no title itself, but a nested
 * description whose property tells its class. */
static enum fc_term_class envited_x_class(const struct fc_desc_node *asset)
{
    static const struct {
        const char *section;
        enum fc_term_class class;
    } sections[] = {{"hasServiceOffering", FC_CLASS_SERVICE},
                    {"hasResourceDescription", FC_CLASS_DATA_PRODUCT},
                    {"hasDataResource", FC_CLASS_DATA_PRODUCT},
                    {"hasSoftwareResource", FC_CLASS_RESOURCE},
                    {"hasCodeArtifact", FC_CLASS_RESOURCE}};
    if (fc_desc_has(asset, FC_PROP_TITLE) || asset->class == FC_CLASS_PARTICIPANT)
        return FC_CLASS_UNKNOWN;
    for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++)
        if (node_named(asset->source, sections[i].section))
            return sections[i].class;
    return FC_CLASS_UNKNOWN;
}

/* Detects a dialect: a format that is recognised by its shape, and has its own table of property
 * names. Sets it, and returns the class that it gives the subject, or FC_CLASS_UNKNOWN if there is
 * none. */
static enum fc_term_class recognise_dialect(struct fc_describer *describer)
{
    enum fc_term_class class = ocean_class(describer->subject->source);
    if (class != FC_CLASS_UNKNOWN) {
        describer->dialect = &fc_vocabulary_ocean;
        return class;
    }
    class = envited_x_class(describer->subject);
    if (class != FC_CLASS_UNKNOWN)
        describer->dialect = &fc_vocabulary_envited_x;
    return class;
}

/* Guesses the class of a subject that has no known one, from the name of its class in any
 * namespace, or from its members. */
static enum fc_term_class guess_class(const struct fc_describer *describer)
{
    static const struct {
        const char *name;
        enum fc_term_class class;
    } names[] = {{"Service", FC_CLASS_PRODUCT},
                 {"PublicService", FC_CLASS_PRODUCT}, /* CPSV-AP */
                 {"Application", FC_CLASS_PRODUCT},
                 {"SoftwareApplication", FC_CLASS_PRODUCT},
                 {"WebApplication", FC_CLASS_PRODUCT},
                 {"SoftwareSourceCode", FC_CLASS_PRODUCT}, /* CodeMeta */
                 {"WebAPI", FC_CLASS_API},
                 {"Offering", FC_CLASS_RESOURCE}}; /* SEDIMARK */
    const struct fc_stmt_node *subject = describer->subject->source;
    if (describer->statements->is_product_offering)
        return FC_CLASS_SERVICE;
    if (!describer->credential &&
        fc_stmt_values_named(subject, "serviceName")) /* the UK's G-Cloud */
        return FC_CLASS_SERVICE;
    if (!fc_desc_has(describer->subject, FC_PROP_TITLE))
        return FC_CLASS_UNKNOWN;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (fc_stmt_has_type_named(subject, names[i].name))
            return names[i].class;
    return fc_stmt_values_named(subject, "apis") ? FC_CLASS_API : FC_CLASS_UNKNOWN; /* APIs.json */
}

/* Finds a class for a subject that choose_by_rank left unknown. A service keeps its class, but
 * may still be in a dialect. A dialect changes the meanings of properties, so the nodes are then
 * mapped again. */
static void correct_kind(struct fc_describer *describer)
{
    const bool is_unknown = describer->class == FC_CLASS_UNKNOWN;
    enum fc_term_class class = FC_CLASS_UNKNOWN;
    if (is_unknown || describer->class == FC_CLASS_SERVICE)
        class = recognise_dialect(describer);
    if (is_unknown && !describer->dialect && !describer->statements->is_did_document)
        class = guess_class(describer);
    if (is_unknown && class != FC_CLASS_UNKNOWN) {
        describer->class = class;
        describer->result->kind = classes[class].kind;
    }
    if (describer->dialect)
        fc_desc_remap_nodes(describer);
}

static void choose_subject(struct fc_describer *describer, const struct fc_stmt_subject *candidates,
                           uint32_t count)
{
    const struct fc_statements *statements = describer->statements;
    choose_by_rank(describer, candidates, count);
    if (describer->subject)
        prefer_subject_with_key(describer);
    /* A presentation, which is a bundle of credentials, or a document with several issuers may mix
     * claims from different parties. */
    if (describer->subject && describer->credential &&
        (statements->issuer_count > 1 || statements->presentation)) {
        choose_credential(describer);
        keep_to_one_issuer(describer);
    }
    if (describer->subject)
        correct_kind(describer);
}

void fc_describe_subject(struct fc_describer *describer)
{
    const struct fc_statements *statements = describer->statements;
    choose_subject(describer, statements->subjects, statements->subject_count);
    /* A subject of no known kind, such as a web page or a catalogue's record, may only point to the
     * offer that is written beside it. */
    if (describer->subject && strcmp(describer->result->kind, "other") == 0 &&
        statements->written_subject_count > statements->subject_count)
        choose_subject(describer, statements->written_subjects, statements->written_subject_count);
    describer->result->node = describer->subject ? describer->subject->source : nullptr;
    describer->result->credential = describer->credential ? describer->credential->source : nullptr;
}

bool fc_document_is_offer(struct fc_span kind)
{
    static const char *const offers[] = {"service", "data service", "dataset", "resource", nullptr};
    return fc_span_is_one_of(kind, offers);
}
