/* Reads whether an offer, a file, a price or a certificate is current. */
#include "store/model/description/describer.h"
#include "store/model/description/ocean.h"
#include "store/model/document/text.h"
#include "store/model/vocabulary/tables.h"

static const struct fc_code *status_named(const char *code)
{
    return fc_code_find(FC_CODES_STATUS, fc_span_str(code));
}

/* An IRI or a prefixed name is also tried by its end. */
static const struct fc_code *find_status(struct fc_describer *describer, enum fc_code_list list,
                                         struct fc_desc_object *object)
{
    const char *text = fc_desc_scalar(describer, object);
    object->is_used = false; /* leave the text to the full-text search too */
    if (!text)
        return nullptr;
    const struct fc_code *found = fc_desc_cache_code(describer->cache, list, fc_span_str(text));
    if (found || !fc_iri_ok(text))
        return found;
    const char *local = fc_iri_local(text), *colon = strrchr(local, ':');
    return fc_desc_cache_code(describer->cache, list, fc_span_str(colon ? colon + 1 : local));
}

const struct fc_code *fc_desc_lifecycle(struct fc_describer *describer,
                                        const struct fc_desc_node *node)
{
    /* Documents of Ocean Protocol state this in their own way. */
    if (describer->dialect == &fc_vocabulary_ocean && node && node == describer->subject)
        return fc_ocean_lifecycle(node->source);
    struct fc_desc_objects objects = fc_desc_preferred_objects(describer, node, FC_PROP_LIFECYCLE);
    const struct fc_code *found = nullptr;
    for (uint32_t i = 0; !found && i < objects.count; i++)
        found = find_status(describer, FC_CODES_LIFECYCLE, &objects.items[i]);
    return found;
}

bool fc_desc_status_is_unknown(const struct fc_code *status)
{
    return status && strcmp(status->code, "unknown") == 0;
}

/* Returns NULL for a good status. */
static const struct fc_code *read_status(struct fc_describer *describer,
                                         struct fc_desc_object *object)
{
    if (object->text && object->len == 0)
        return nullptr;
    if (object->property == FC_PROP_SELLABLE) {
        const enum fc_desc_flag flag = fc_desc_flag(fc_desc_scalar(describer, object));
        if (flag == FC_DESC_UNKNOWN)
            return status_named("unknown");
        return flag == FC_DESC_NO ? status_named("unavailable") : nullptr;
    }
    const struct fc_code *status = find_status(describer, FC_CODES_LIFECYCLE, object);
    if (!status)
        status = find_status(describer, FC_CODES_STATUS, object);
    if (!status)
        return status_named("unknown");
    return strcmp(status->code, "current") == 0 ? nullptr : status;
}

const struct fc_code *fc_desc_status(struct fc_describer *describer,
                                     const struct fc_desc_node *node, enum fc_unread_fact fact)
{
    const struct fc_code *worst = fc_desc_lifecycle(describer, node);
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_CERTIFICATE_STATUS, FC_PROP_LIFECYCLE, FC_PROP_SELLABLE);
         *property; property++) {
        const struct fc_desc_objects objects = fc_desc_objects_of(describer, node, *property);
        for (uint32_t i = 0; i < objects.count; i++) {
            const struct fc_code *status = read_status(describer, &objects.items[i]);
            if (fc_desc_status_is_unknown(status))
                objects.items[i].unread = (uint8_t)fact;
            if (status && (!worst || fc_desc_status_is_unknown(worst)))
                worst = status;
        }
    }
    return worst;
}
