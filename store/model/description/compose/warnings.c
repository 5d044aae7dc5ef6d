/* Warnings for the publisher about the description as a whole. */
#include <stdlib.h>

#include "store/core/record/part.h"
#include "store/model/description/compose/one_offer.h"
#include "store/model/description/describer.h"
#include "store/model/document/text.h"
#include "store/util/sorted.h"

static const char no_title[] =
    "no title, so it is listed by its identifier; add dct:title or schema:name";
static const char no_kind[] =
    "no known class, so it is not listed as a service or a dataset; add an \"@type\" such as "
    "schema:Service, gx:ServiceOffering or dcat:Dataset";

/* Whether the warning should be dropped if an offer links to the entry. An entry that only supports
 * an offer needs neither a title nor a class. */
bool fc_desc_warning_is_void_if_linked(const char *warning)
{
    return strcmp(warning, no_title) == 0 || strcmp(warning, no_kind) == 0;
}

/* Warns if the document has no IRI as its id, so that another member, which `key_substitute` names,
 * has become the entry's key. */
static void warn_of_substitute_key(struct fc_describer *describer)
{
    const struct fc_statements *statements = describer->statements;
    if (statements->key_substitute)
        fc_desc_add_string(describer, &describer->warnings,
                           fc_desc_printf(describer,
                                          "no id that is an IRI, so its %s is its key: %s; add "
                                          "\"@id\" to choose another",
                                          statements->key_substitute, statements->key));
}

/* Whether it is a part of a dataset, a DID document or a JSON-LD context. These describe no
 * offer. */
static bool is_technical(const struct fc_describer *describer)
{
    const struct fc_statements *statements = describer->statements;
    const struct fc_stmt_node *subject = describer->subject ? describer->subject->source : nullptr;
    /* A document that is only a JSON-LD context states nothing. */
    const bool is_context = statements->context_url_count > 0 && statements->node_count <= 1 &&
                            !(subject && (subject->properties || subject->type_count > 0));
    return is_context || strcmp(describer->result->kind, "did") == 0 ||
           (statements->key && fc_part_is(fc_span_str(statements->key)));
}

/* Warns if the entry has no title, or no class by which it is listed. FC_CLASS_CATALOG_PART is a
 * lone distribution or catalogue record. A signed label or status list (`has_evidence`) needs no
 * class. */
static void warn_of_empty_entry(struct fc_describer *describer)
{
    const struct fc_description *about = describer->result;
    const bool is_part =
        describer->subject && fc_desc_is_part_of_offer(describer) && about->is_supporting;
    if (is_technical(describer) || is_part)
        return;
    if (about->titles.count == 0)
        fc_desc_add_string(describer, &describer->warnings, no_title);
    if (describer->class == FC_CLASS_CATALOG_PART ||
        (describer->class == FC_CLASS_UNKNOWN && !about->has_evidence))
        fc_desc_add_string(describer, &describer->warnings, no_kind);
}

/* IDS is the International Data Spaces information model. */
static void warn_of_ids_model(struct fc_describer *describer)
{
    const struct fc_stmt_node *subject = describer->subject->source;
    const char *class = subject->type_count > 0 ? subject->types[0].iri : nullptr;
    const bool uses_ids = class ? strstr(class, "//w3id.org/idsa/") != nullptr
                                : fc_desc_uses_context(describer->statements, "w3id.org/idsa");
    if (uses_ids)
        fc_desc_add_string(describer, &describer->warnings,
                           "the IDS information model is not a known vocabulary, so its licence, "
                           "formats, coverage, endpoints and contracts are not read; add "
                           "dct:license and dcat:endpointURL, or describe it in DCAT");
}

static bool is_like_main(const struct fc_describer *describer, const struct fc_desc_node *node)
{
    return node != describer->subject && node->class == describer->subject->class &&
           fc_desc_has(node, FC_PROP_TITLE);
}

/* Counts the other subjects that have a title and the main one's class, and that mark_related has
 * not marked. */
static uint32_t count_unmarked_offers(const struct fc_describer *describer)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < describer->statements->node_count; i++) {
        const struct fc_desc_node *node = &describer->nodes[i];
        if (node->is_subject && node->visit_mark != describer->visit_mark &&
            is_like_main(describer, node))
            count++;
    }
    return count;
}

/* Marks the nodes that this one refers to, and the node itself if it refers to the main subject.
 * Merely being a credential's subject does not count. */
static void mark_related(struct fc_describer *describer, struct fc_desc_node *node)
{
    for (uint32_t i = 0; i < node->objects.count; i++) {
        struct fc_desc_object *object = &node->objects.items[i];
        struct fc_desc_node *target = fc_desc_node_of(describer, object);
        if (target == describer->subject)
            node->visit_mark = describer->visit_mark;
        else if (target && target != node && object->property != FC_PROP_CREDENTIAL_SUBJECT)
            target->visit_mark = describer->visit_mark;
    }
}

/* An entry shows only one offer, so this warns if its document has further, unrelated ones. An
 * offer counts as related if it refers to the main one, or if another node refers to it. Being
 * listed by a catalogue does not count, unless that catalogue is the main subject. */
static void warn_of_further_offers(struct fc_describer *describer)
{
    if (describer->statements->subject_count < 2 ||
        !fc_document_is_offer(fc_span_str(describer->result->kind)))
        return;
    /* With nothing marked yet, this counts all further offers. */
    describer->visit_mark++;
    if (count_unmarked_offers(describer) == 0)
        return;
    for (uint32_t i = 0; i < describer->statements->node_count; i++)
        if (describer->nodes[i].class != FC_CLASS_CATALOG ||
            &describer->nodes[i] == describer->subject)
            mark_related(describer, &describer->nodes[i]);
    if (count_unmarked_offers(describer) > 0)
        fc_desc_add_string(describer, &describer->warnings, FC_ONE_OFFER_WARNING);
}

/* Whether a name contains "license" or "licence", and is not about attribution. */
static bool is_about_license(const char *name)
{
    /* Every indexed entry comes here, and strcasestr is slow. */
    if (!strstr(name, "icen") && !strstr(name, "ICEN"))
        return false;
    const char *word = strcasestr(name, "licen");
    if (!word)
        return false;
    const char next = word[strlen("licen")];
    return next && strchr("sScC", next) && !strcasestr(name, "attribution");
}

/* Returns the name of a property that seems to state a licence, or NULL. It is called for nodes
 * from which no licence was read. */
static const char *unread_license(const struct fc_stmt_node *node)
{
    for (const struct fc_stmt_property *p = node ? node->properties : nullptr; p; p = p->next) {
        const bool says_nothing =
            p->values->kind == FC_STMT_BOOLEAN || (p->values->text && !p->values->text[0]);
        if (!says_nothing && is_about_license(p->name.local))
            return p->name.local;
    }
    return nullptr;
}

/* Whether the text seems to name a standard licence, which should have had a code. A provider's own
 * licence needs no warning. */
static bool looks_standard(const char *text)
{
    static const char *const markers[] = {
        "creativecommons", "creative commons",  "opendatacommons", "spdx.org", "opensource.org",
        "rdflicense",      "authority/licence", "cc-by",           "cc by",    "cc_by"};
    for (size_t i = 0; i < sizeof markers / sizeof markers[0]; i++)
        if (strcasestr(text, markers[i]))
            return true;
    return false;
}

static void warn_of_licenses(struct fc_describer *describer)
{
    const struct fc_description *about = describer->result;
    const char *unread =
        about->licenses.count == 0 ? unread_license(describer->subject->source) : nullptr;
    for (uint32_t i = 0; !unread && i < about->distribution_count; i++)
        if (about->distributions[i].licenses.count == 0)
            unread = unread_license(about->distributions[i].node);
    if (unread)
        fc_desc_add_string(
            describer, &describer->warnings,
            fc_desc_printf(describer,
                           "no licence was understood in \"%s\"; write dct:license "
                           "with the licence's URL or name",
                           fc_summary_truncate(describer, unread, FC_SUMMARY_WORD_BYTES_MAX)));

    for (uint32_t i = 0; i < about->licenses.count; i++) {
        const struct fc_desc_value *license = &about->licenses.items[i];
        const char *text =
            license->iri ? license->iri : fc_desc_value_name(license, nullptr, nullptr);
        if (license->code || !text || !looks_standard(text))
            continue;
        fc_desc_add_string(
            describer, &describer->warnings,
            fc_desc_printf(describer,
                           "the licence \"%s\" is not recognised, so license:open "
                           "does not find it; check its spelling, or use its SPDX "
                           "identifier",
                           fc_summary_truncate(describer, text, FC_SUMMARY_WORD_BYTES_MAX)));
        return;
    }
}

void fc_describe_warnings(struct fc_describer *describer)
{
    const struct fc_statements *statements = describer->statements;
    struct fc_desc_list *warnings = &describer->warnings;
    if (describer->budget <= 0) {
        fc_desc_add_string(describer, warnings,
                           "the description is incomplete, because too many nodes refer to the "
                           "same large nodes; split the document");
    }
    warn_of_substitute_key(describer);
    warn_of_empty_entry(describer);
    if (describer->subject) {
        warn_of_ids_model(describer);
        warn_of_further_offers(describer);
        warn_of_licenses(describer);
    }
    for (uint32_t i = 0; i < statements->unknown_context_count; i++) {
        fc_desc_add_string(
            describer, warnings,
            fc_desc_printf(describer,
                           "the context %s is unknown, so its terms were read by their names",
                           statements->unknown_contexts[i]));
    }

    if (warnings->count > 1)
        qsort(warnings->items, warnings->count, sizeof(const char *), fc_compare_strings);
    describer->result->warnings = fc_desc_dedup_strings(describer, warnings);
}
