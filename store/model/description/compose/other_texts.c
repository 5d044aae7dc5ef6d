/* Collects the texts that no field of the description has used, so that a search finds them too.
 * Only prose is wanted: IRIs, numbers, hashes and the contents of proofs are left out. This step
 * runs after those that read texts, which set `is_used` on what they take. */
#include <stdlib.h>

#include "store/model/description/describer.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

/* Whether the text is a machine's token rather than words. It must be ASCII, have no space anywhere
 * after a letter, and be one of:
 * - a number or date: no letters, not counting a "T" or "Z" after the first digit;
 * - a hash or id: SHORTEST_HEX or more hexadecimal digits, and nothing else;
 * - a key or signature: SHORTEST_HASH or more characters, including a digit. */
static bool is_opaque_token(const char *text)
{
    enum { SHORTEST_HASH = 32, SHORTEST_HEX = 24 /* 96 bits, as in generated ids */ };
    size_t len = 0;
    size_t digits = 0;
    size_t letters = 0;
    for (; text[len]; len++) {
        uint8_t c = (uint8_t)text[len];
        if (c >= 0x80 || (c == ' ' && letters > 0))
            return false;
        const bool is_timestamp_letter = digits > 0 && (c == 'T' || c == 'Z');
        if (fc_ascii_digit(c))
            digits++;
        else if (fc_ascii_letter(c) && !is_timestamp_letter)
            letters++;
    }
    bool hex = len >= SHORTEST_HEX && strspn(text, "0123456789abcdefABCDEF") == len;
    return letters == 0 || hex || (len >= SHORTEST_HASH && digits > 0);
}

/* Whether the text is a polygon in WKT, such as "POLYGON((1 2,..." or "MULTIPOLYGON Z EMPTY". */
static bool is_wkt_polygon(const char *text)
{
    if (strncmp(text, "MULTI", 5) == 0)
        text += 5;
    if (strncmp(text, "POLYGON", 7) != 0)
        return false;
    text += 7;
    text += strspn(text, "ZM \t\r\n");
    if (*text != '(')
        return strcmp(text, "EMPTY") == 0;
    text += strspn(text, "( \t\r\n");
    return strspn(text, "+-.0123456789") > 0;
}

static bool is_prose(const char *text)
{
    bool is_json = text[0] == '{' || (text[0] == '[' && text[1] && strchr("{[\"", text[1]));
    return !is_json && !is_wkt_polygon(text) && !fc_iri_ok(text) && !is_opaque_token(text) &&
           strcmp(text, "true") != 0 && strcmp(text, "false") != 0;
}

/* Excludes a node's texts from the search, and those of the blank nodes nested up to `levels` below
 * it. A subject of the document is never excluded. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void hide_from_search(struct fc_desc_node *node, unsigned levels)
{
    if (!node || node->is_subject || node->is_hidden)
        return;
    node->is_hidden = true;
    for (uint32_t i = 0; levels > 0 && i < node->objects.count; i++) {
        struct fc_desc_node *inner = node->objects.items[i].node;
        if (inner && !inner->source->id)
            hide_from_search(inner, levels - 1);
    }
}

/* Whether a property's unused texts are indexed. These properties hold technical data, coordinates
 * or fixed codes. */
static bool is_searched(enum fc_property property)
{
    return property != FC_PROP_IGNORED && property != FC_PROP_STATUS &&
           property != FC_PROP_GEOMETRY && property != FC_PROP_CENTROID &&
           property != FC_PROP_ROLE && property != FC_PROP_EXPORT_REQUEST &&
           property != FC_PROP_EXPORT_FORMAT;
}

static void add_prose(struct fc_describer *describer, struct fc_desc_list *texts, const char *text)
{
    if (text && is_prose(text))
        fc_desc_append(describer, texts, &(struct fc_desc_text){text, nullptr},
                       sizeof(struct fc_desc_text));
}

/* Adds the prose in fields that usually hold codes or numbers, such as the price "on request" or an
 * unknown format. Those texts count as used, but search_texts.c does not list their fields. */
static void add_free_texts(struct fc_describer *describer, struct fc_desc_list *texts)
{
    const struct fc_description *about = describer->result;
    const struct fc_desc_values lists[] = {about->formats, about->frequencies, about->languages};
    add_prose(describer, texts, about->version);
    for (uint32_t i = 0; i < about->prices.count; i++)
        if (about->prices.items[i].main_charge)
            add_prose(describer, texts, about->prices.items[i].main_charge->amount);
    for (uint32_t i = 0; i < about->hosting.count; i++) {
        const char *place = about->hosting.items[i];
        if (strlen(place) > 2) /* not a country code */
            add_prose(describer, texts, place);
    }
    for (uint32_t i = 0; i < about->site_codes.count; i++)
        add_prose(describer, texts, about->site_codes.items[i]);
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        for (uint32_t k = 0; k < lists[i].count; k++) {
            const struct fc_desc_value *value = &lists[i].items[k];
            if (!value->code)
                add_prose(describer, texts, fc_desc_value_name(value, nullptr, about->language));
        }
    }
}

void fc_describe_other_texts(struct fc_describer *describer)
{
    enum { HIDDEN_LEVELS = 4 };
    struct fc_desc_list texts = {};

    /* Hide the nodes that are values of an ignored property (proofs, checksums, keys and the like)
     * or of credentialStatus. */
    for (uint32_t i = 0; i < describer->statements->node_count; i++) {
        for (const enum fc_property *property = FC_PROPS(FC_PROP_IGNORED, FC_PROP_STATUS);
             *property; property++) {
            struct fc_desc_objects ignored =
                fc_desc_objects_of(describer, &describer->nodes[i], *property);
            for (uint32_t k = 0; k < ignored.count; k++)
                hide_from_search(ignored.items[k].node, HIDDEN_LEVELS);
        }
    }

    /* Collect the unused prose of the other nodes. A node with `inlined_at` is skipped, because its
     * texts have been copied to the node that refers to it. */
    for (uint32_t i = 0; i < describer->statements->node_count; i++) {
        const struct fc_desc_node *node = &describer->nodes[i];
        for (uint32_t k = 0; !node->is_hidden && !node->inlined_at && k < node->objects.count;
             k++) {
            struct fc_desc_object *object = &node->objects.items[k];
            if (!object->is_used && object->text && is_searched(object->property) &&
                is_prose(object->text)) {
                fc_desc_add_texts(describer, &texts, (struct fc_desc_objects){object, 1});
            }
        }
    }

    add_free_texts(describer, &texts);
    /* Sort, so that the result does not depend on the order of the nodes. */
    if (texts.count > 1)
        qsort(texts.items, texts.count, sizeof(struct fc_desc_text), fc_desc_compare_texts);
    describer->result->other_texts = fc_desc_dedup_texts(describer, &texts);
}
