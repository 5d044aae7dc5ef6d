/* Chooses the subject that a document is about. */
#include "store/model/description/describer.h"
#include "store/util/ascii.h"

#define ROW(id, kind, rank, dcat) {kind, rank},
static const struct {
    const char *kind;
    unsigned rank;
} classes[] = {FC_CLASS_TABLE(ROW)};
#undef ROW

static enum fc_term_class class_of(const struct fc_desc_node *node,
                                   const struct fc_desc_node *credential)
{
    const char *id = fc_desc_id(node);
    /* Compliance credentials make statements about other credentials, whose classes these are not.
     */
    enum fc_term_class stated =
        credential && !credential->subject ? credential->class : FC_CLASS_UNKNOWN;
    /* A compliance credential is not the service that it names. Until October 2022, Gaia-X put the
     * subject's class on the credential. */
    if (stated == FC_CLASS_COMPLIANCE ||
        (node->class == FC_CLASS_UNKNOWN && stated != FC_CLASS_UNKNOWN)) {
        return stated;
    }
    /* TM Forum's APIs may leave the class out. */
    if (node->class == FC_CLASS_UNKNOWN && id &&
        fc_ascii_begins(fc_span_str(id), "urn:ngsi-ld:product-offering:")) {
        return FC_CLASS_SERVICE;
    }
    return node->class;
}

static bool has_key(const struct fc_describer *d, const struct fc_desc_node *node)
{
    return node && d->statements->key && fc_desc_compare(fc_desc_id(node), d->statements->key) == 0;
}

/* Lower is better. The key decides between equals, and for any subject that is not an offer. */
static unsigned rank_of(const struct fc_describer *d, const struct fc_desc_node *node,
                        const struct fc_desc_node *credential, enum fc_term_class class)
{
    unsigned rank = classes[class].rank;
    if (!credential && has_key(d, node) && class == FC_CLASS_UNKNOWN)
        rank = classes[FC_CLASS_PARTICIPANT].rank;
    return (2 * rank) + !(has_key(d, node) || has_key(d, credential));
}

void fc_describe_subject(struct fc_describer *d)
{
    const struct fc_statements *statements = d->statements;
    unsigned best = UINT32_MAX;
    d->class = FC_CLASS_UNKNOWN;
    for (uint32_t i = 0; i < statements->subject_count; i++)
        d->nodes[statements->subjects[i].node->number].subject = true;
    for (uint32_t i = 0; i < statements->subject_count; i++) {
        const struct fc_stmt_subject *subject = &statements->subjects[i];
        struct fc_desc_node *node = &d->nodes[subject->node->number];
        struct fc_desc_node *credential =
            subject->credential ? &d->nodes[subject->credential->number] : NULL;
        enum fc_term_class class = class_of(node, credential);
        unsigned rank = rank_of(d, node, credential, class);
        if (rank < best) {
            best = rank;
            d->main = node;
            d->credential = credential;
            d->class = class;
        }
    }
    /* Plain JSON, as from the API of a portal, has files but no class. */
    if (d->class == FC_CLASS_UNKNOWN && !d->credential &&
        fc_desc_has(d->main, FC_PROP_DISTRIBUTION) && d->main->source->type_count == 0) {
        d->class = FC_CLASS_DATA_PRODUCT;
    }
    d->about->node = d->main ? d->main->source : NULL;
    d->about->kind = classes[d->class].kind;
    if (statements->did) {
        d->about->kind = "did";
    } else if (d->class == FC_CLASS_UNKNOWN &&
               (d->main ? d->credential != NULL : statements->credential_count > 0)) {
        d->about->kind = "credential";
    }
}

bool fc_document_is_offer(struct fc_span kind)
{
    static const char *const offers[] = {"service", "data service", "dataset", "resource", NULL};
    return fc_span_is_one_of(kind, offers);
}
