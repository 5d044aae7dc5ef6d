/* Reads the requirements that have no number: the kind of service, features, certificates and the
 * order. */
#include <stdio.h>

#include "node/formats/sentence/internal.h"
#include "store/model/description/attributes.h"

static struct fc_extent with_negation(const struct fc_reading *reading, size_t index)
{
    struct fc_extent extent = {index, index, false};
    fc_extent_add_negation(reading, &extent);
    return extent;
}

/* Adds a requirement whose negation has no filter, and so is not applied. */
static struct fc_requirement *require_unless_negated(struct fc_reading *reading,
                                                     struct fc_extent extent, enum fc_weight weight,
                                                     const char *field, const char *value)
{
    if (extent.is_negated)
        return fc_decline(reading, extent, weight);
    return fc_require(reading, extent, weight, field, "%s", value);
}

/* Adds a requirement that the negation in its words is a part of, as in "no minimum term". */
static void require_as_wanted(struct fc_reading *reading, struct fc_extent extent,
                              enum fc_weight weight, const char *field, const char *value)
{
    fc_require(reading, extent, weight, field, "%s", value)->is_negated = false;
}

/* -- the kind of service ----------------------------------------------------------------------- */

#define SERVER_ROLES (FC_ROLE(SERVER) | FC_ROLE(VIRTUAL_MACHINE))

/* These have no other meaning, unlike "security" or "network". */
static bool is_specific(const char *category)
{
    static const char *const categories[] = {"object-storage", "block-storage",   "file-storage",
                                             "database",       "kubernetes",      "bare-metal",
                                             "load-balancer",  "virtual-machine", nullptr};
    return fc_is_one_of(category, categories);
}

/* Whether a phrase before `end` is about a machine. */
static bool mentions_machine(const struct fc_reading *reading, size_t end, uint64_t roles)
{
    for (size_t i = 0; i < end; i++)
        if (reading->phrases[i].roles & roles)
            return true;
    for (size_t i = 0; i < reading->requirement_count; i++) {
        const struct fc_requirement *requirement = &reading->requirements[i];
        if (requirement->first < end && fc_requirement_is_size(requirement))
            return true;
    }
    return false;
}

/* In "a VM for my database" and "a GPU for AI", the category is what the machine is for. It then
 * counts as an ordinary word. */
static bool is_purpose(const struct fc_reading *reading, size_t index, const char *category)
{
    const uint64_t machines = SERVER_ROLES | FC_ROLE(GPU) | FC_ROLE(GPU_MODEL);
    if (strcmp(category, "bare-metal") == 0)
        return false;
    if (!is_specific(category))
        return mentions_machine(reading, reading->phrase_count, machines);
    if (fc_phrase_before(reading, index, FC_ROLE(FOR), FC_ROLE(FILLER)) != FC_NO_PHRASE &&
        mentions_machine(reading, index, machines))
        return true;
    if (fc_phrase_before(reading, index, FC_ROLE(OR), FC_ROLES_SMALL) != FC_NO_PHRASE)
        return false;
    for (size_t i = 0; i < index; i++)
        if (reading->phrases[i].roles & FC_ROLE(VIRTUAL_MACHINE))
            return true;
    return false;
}

static void read_category(struct fc_reading *reading, size_t index)
{
    struct fc_phrase *phrase = &reading->phrases[index];
    const bool is_engine = phrase->roles & FC_ROLE(ENGINE);
    const char *category = is_engine ? "database" : phrase->values[FC_ROLE_CATEGORY];
    if (is_purpose(reading, index, category)) {
        phrase->roles = 0;
        return;
    }
    const struct fc_extent extent = with_negation(reading, index);
    const enum fc_weight weight = is_specific(category) ? FC_WEIGHT_MACHINE : FC_WEIGHT_EVERYDAY;
    require_unless_negated(reading, extent, weight, "category", category)->admits_place =
        is_specific(category) || strcmp(category, "backup") == 0;
    if (!is_engine || extent.is_negated)
        return;
    /* In quotes or as a prefix, the word brings no synonyms, such as other databases. */
    const char *word = phrase->values[FC_ROLE_ENGINE];
    const char *quote = strchr(word, '*') ? "" : "\"";
    fc_require(reading, extent, FC_WEIGHT_NONE, "", "%s%s%s", quote, word, quote);
}

static bool has_size(const struct fc_reading *reading)
{
    for (size_t i = 0; i < reading->requirement_count; i++)
        if (fc_requirement_is_size(&reading->requirements[i]))
            return true;
    return reading->has_size_filter;
}

/* Reads "server" or "storage" once all else is known. Beside a size, neither adds a filter, because
 * many machines state no category. */
static void read_general_word(struct fc_reading *reading, size_t index)
{
    const bool is_server = fc_phrase_is(reading, index, SERVER_ROLES);
    const bool is_storage = fc_phrase_is(reading, index, FC_ROLE(STORAGE));
    const bool is_virtual = fc_phrase_is(reading, index, FC_ROLE(VIRTUAL_MACHINE));
    const enum fc_weight weight = is_virtual ? FC_WEIGHT_MACHINE : FC_WEIGHT_EVERYDAY;
    const bool is_implied = has_size(reading) || reading->has_category_filter ||
                            fc_requirement_on(reading, "category") ||
                            fc_requirement_on(reading, "name");
    const bool is_feature = is_storage && (fc_requirement_on(reading, "disk-type") ||
                                           fc_phrase_find(reading, SERVER_ROLES) != FC_NO_PHRASE);
    const struct fc_extent extent = {index, index, false};
    struct fc_requirement *requirement;
    if ((!is_server && !is_storage) || is_implied || is_feature) {
        requirement = fc_require(reading, extent, weight, "", "%s", "");
        requirement->kind = FC_PART_DEFAULT;
    } else {
        requirement = require_unless_negated(reading, with_negation(reading, index), weight,
                                             "category", is_server ? "compute" : "storage");
    }
    requirement->admits_place = is_server;
}

/* -- features ---------------------------------------------------------------------------------- */

static void read_code(struct fc_reading *reading, size_t index)
{
    const char *name = reading->phrases[index].values[FC_ROLE_CODE];
    struct fc_span text = fc_phrases_text(reading, index, index);
    const enum fc_attribute attribute = fc_attribute_named(fc_span_str(name));
    struct fc_attribute_value value = fc_attribute_read(attribute, text, fc_span_str(""));
    if (!value.is_known) /* it has an ending, as in "SSD-vel" */
        value = fc_attribute_read(
            attribute, fc_span_str(reading->tokens.items[reading->phrases[index].token].text),
            fc_span_str(""));
    const struct fc_extent extent = with_negation(reading, index);
    /* An NVMe disk is an SSD. */
    const char *also = strcmp(value.code, "ssd") == 0 ? ",nvme" : "";
    if (value.is_known)
        fc_require(reading, extent, FC_WEIGHT_OTHER, name, "%s%s", value.code, also);
    else
        fc_decline(reading, extent, FC_WEIGHT_OTHER);
}

static void read_gpu(struct fc_reading *reading, size_t index)
{
    /* A model that follows takes this word. */
    if (fc_phrase_after(reading, index, FC_ROLE(GPU_MODEL), FC_ROLES_SMALL | FC_ROLE(GPU)) !=
        FC_NO_PHRASE)
        return;
    struct fc_extent extent = {index, index, false};
    fc_extent_add(&extent, fc_phrase_after(reading, index, FC_ROLE(GPU), 0));
    fc_extent_add_negation(reading, &extent);
    const bool is_implied = fc_requirement_on(reading, "gpus") ||
                            fc_requirement_on(reading, "gpu") ||
                            fc_requirement_on(reading, "gpu-memory");
    if (is_implied && !extent.is_negated)
        return;
    fc_require(reading, extent, FC_WEIGHT_MACHINE, "gpus", ">=1")->admits_place = true;
}

static void read_sharing(struct fc_reading *reading, size_t index)
{
    struct fc_extent extent = {index, index, false};
    const bool is_shared = fc_phrase_is(reading, index, FC_ROLE(SHARED));
    /* "dedicated IP" and "shared bikes" are about something else. */
    const size_t noun = fc_phrase_after(reading, index, ~FC_ROLES_SMALL, 0);
    if (fc_phrase_is(reading, noun, FC_ROLE(GPU) | FC_ROLE(CATEGORY) | FC_ROLE(STORAGE)) ||
        (fc_phrase_is_unknown(reading, index + 1) && !reading->phrases[index + 1].starts_clause &&
         (index == 0 || !(reading->phrases[index - 1].roles & FC_ROLE(ATTRIBUTE))))) {
        reading->phrases[index].roles = 0;
        return;
    }
    if (fc_phrase_has(reading, noun, FC_ROLE_ATTRIBUTE, "vcpu"))
        extent.last = noun;
    if (fc_phrase_has(reading, fc_phrase_before(reading, index, FC_ROLE(ATTRIBUTE), 0),
                      FC_ROLE_ATTRIBUTE, "vcpu"))
        extent.first--;
    fc_extent_add_negation(reading, &extent);
    require_as_wanted(reading, extent, FC_WEIGHT_OTHER, "dedicated-cpu",
                      is_shared == extent.is_negated ? "yes" : "no");
}

static void read_support(struct fc_reading *reading, size_t index)
{
    struct fc_extent extent = {index, index, false};
    const size_t after = fc_phrase_after(reading, index, FC_ROLE(ATTRIBUTE), FC_ROLES_SMALL);
    const size_t before = fc_phrase_before(reading, index, FC_ROLE(ATTRIBUTE), FC_ROLES_SMALL);
    if (fc_phrase_has(reading, after, FC_ROLE_ATTRIBUTE, "support-hours"))
        extent.last = after;
    if (fc_phrase_has(reading, before, FC_ROLE_ATTRIBUTE, "support-hours"))
        extent.first = before;
    fc_extent_add_negation(reading, &extent);
    require_unless_negated(reading, extent, FC_WEIGHT_OTHER, "support-hours", "24/7");
}

/* Reads an attribute that has no number. */
static void read_attribute(struct fc_reading *reading, size_t index)
{
    const char *name = reading->phrases[index].values[FC_ROLE_ATTRIBUTE];
    const enum fc_attribute attribute = fc_attribute_named(fc_span_str(name));
    const struct fc_attribute_definition *definition = &fc_attributes[attribute];
    const struct fc_extent extent = with_negation(reading, index);
    if (attribute == FC_ATTRIBUTE_GPUS || attribute == FC_ATTRIBUTE_GPU) {
        read_gpu(reading, index);
    } else if (definition->type == FC_ATTRIBUTE_FLAG) {
        require_as_wanted(reading, extent, FC_WEIGHT_OTHER, name, extent.is_negated ? "no" : "yes");
    } else if (attribute == FC_ATTRIBUTE_RENEWABLE) {
        if (!fc_requirement_on(reading, name))
            require_unless_negated(reading, extent, FC_WEIGHT_OTHER, name, ">=100");
    } else if (attribute == FC_ATTRIBUTE_SUPPORT_HOURS &&
               fc_phrase_find(reading, FC_ROLE(ALWAYS)) != FC_NO_PHRASE) {
        return; /* "support around the clock" */
    } else if (definition->type == FC_ATTRIBUTE_QUANTITY && attribute > FC_ATTRIBUTE_GPU_MEMORY &&
               !fc_requirement_on(reading, name)) {
        /* Every machine has cores, memory and a disk. "Good availability" is a wish. */
        reading->phrases[index].roles = 0;
    }
}

static void read_scheme(struct fc_reading *reading, size_t index)
{
    const char *scheme = reading->phrases[index].values[FC_ROLE_SCHEME];
    bool is_attested = false;
    for (size_t i = 0; i < reading->phrase_count; i++)
        is_attested |= (reading->phrases[i].roles & FC_ROLE(ATTESTED)) != 0;
    struct fc_requirement *requirement =
        require_unless_negated(reading, with_negation(reading, index), FC_WEIGHT_OTHER,
                               is_attested ? "attested" : "certified", scheme);
    if (requirement->kind == FC_PART_REQUIREMENT)
        (void)snprintf(requirement->other, sizeof requirement->other, "%s:%s",
                       is_attested ? "certified" : "attested", scheme);
}

/* -- terms and the order ----------------------------------------------------------------------- */

static void read_commitment(struct fc_reading *reading, size_t index)
{
    struct fc_extent extent = {index, index, false};
    while (fc_extent_add(
        &extent, fc_phrase_after(reading, extent.last, FC_ROLE(COMMITMENT), FC_ROLE(FILLER))))
        continue;
    const bool is_monthly =
        fc_phrase_has(reading, fc_phrase_before(reading, index, FC_ROLE(PERIOD), 0), FC_ROLE_PERIOD,
                      "month") ||
        fc_phrase_has(reading, fc_phrase_after(reading, extent.last, FC_ROLE(PERIOD), 0),
                      FC_ROLE_PERIOD, "month");
    /* "no annual contract" */
    fc_extent_add(&extent, fc_phrase_before(reading, index, FC_ROLE(PERIOD), 0));
    fc_extent_add_negation(reading, &extent);
    if (extent.is_negated || is_monthly)
        require_as_wanted(reading, extent, FC_WEIGHT_OTHER, "min-term", "<=1");
    else if (!fc_requirement_on(reading, "min-term"))
        reading->phrases[index].roles = 0;
}

static void read_free(struct fc_reading *reading, size_t index)
{
    struct fc_extent extent = with_negation(reading, index);
    const size_t noun = fc_phrase_after(reading, index, FC_ROLE(ATTRIBUTE), 0);
    const bool is_about_feature =
        noun != FC_NO_PHRASE ||
        (index > 0 && !reading->phrases[index].starts_clause &&
         fc_phrase_is_unknown(reading, index - 1) && reading->phrase_count > 3);
    /* "free traffic" is no free offer. */
    if (is_about_feature) {
        fc_extent_add(&extent, noun);
        fc_decline(reading, extent, FC_WEIGHT_OTHER);
    } else {
        require_unless_negated(reading, extent, FC_WEIGHT_OTHER, "price", "free");
    }
}

/* "most RAM" */
static void read_most(struct fc_reading *reading, size_t index)
{
    struct fc_extent extent = {index, index, false};
    const size_t noun =
        fc_phrase_after(reading, index, FC_ROLE(ATTRIBUTE) | FC_ROLE(MEMORY), FC_ROLE(FILLER));
    enum fc_attribute attribute = FC_ATTRIBUTES;
    if (fc_phrase_is(reading, noun, FC_ROLE(MEMORY)))
        attribute = FC_ATTRIBUTE_RAM;
    else if (noun != FC_NO_PHRASE)
        attribute =
            fc_attribute_named(fc_span_str(reading->phrases[noun].values[FC_ROLE_ATTRIBUTE]));
    if (attribute == FC_ATTRIBUTES || fc_attributes[attribute].type != FC_ATTRIBUTE_QUANTITY) {
        reading->phrases[index].roles &= ~FC_ROLE(MOST);
        return;
    }
    extent.last = noun;
    fc_require(reading, extent, FC_WEIGHT_OTHER, "sort", "-%s", fc_attributes[attribute].name);
}

static void read_sovereign(struct fc_reading *reading, size_t index)
{
    /* Nobody asks for the CLOUD Act, so its name means the same with and without "no". */
    require_as_wanted(reading, with_negation(reading, index), FC_WEIGHT_DECISIVE, "sovereign", "");
}

/* -- all wishes -------------------------------------------------------------------------------- */

static void read_wish(struct fc_reading *reading, size_t index)
{
    const uint64_t roles = reading->phrases[index].roles;
    const struct fc_extent alone = {index, index, false};
    if (roles & FC_ROLES_PLACE)
        fc_places_read(reading, index);
    else if (roles & (FC_ROLE(PROVIDER) | FC_ROLE(MACHINE_NAME) | FC_ROLE(GPU_MODEL)))
        fc_names_read(reading, index);
    else if (roles & (SERVER_ROLES | FC_ROLE(STORAGE) | FC_ROLES_SMALL))
        return;
    else if (roles & (FC_ROLE(CATEGORY) | FC_ROLE(ENGINE)))
        read_category(reading, index);
    else if (roles & FC_ROLE(CODE))
        read_code(reading, index);
    else if (roles & (FC_ROLE(GPU) | FC_ROLE(GPU_SERIES)))
        read_gpu(reading, index);
    else if (roles & (FC_ROLE(DEDICATED) | FC_ROLE(SHARED)))
        read_sharing(reading, index);
    else if (roles & FC_ROLE(ALWAYS))
        read_support(reading, index);
    else if (roles & FC_ROLE(ATTRIBUTE))
        read_attribute(reading, index);
    else if (roles & FC_ROLE(SCHEME))
        read_scheme(reading, index);
    else if (roles & FC_ROLE(SOVEREIGN))
        read_sovereign(reading, index);
    else if (roles & FC_ROLE(COMMITMENT))
        read_commitment(reading, index);
    else if (roles & FC_ROLE(NO_COMMITMENT))
        require_unless_negated(reading, with_negation(reading, index), FC_WEIGHT_OTHER, "min-term",
                               "<=1");
    else if (roles & FC_ROLE(EXIT))
        require_unless_negated(reading, with_negation(reading, index), FC_WEIGHT_OTHER, "exit",
                               "stated");
    else if (roles & FC_ROLE(FREE))
        read_free(reading, index);
    else if (roles & FC_ROLE(CHEAPEST))
        require_unless_negated(reading, with_negation(reading, index), FC_WEIGHT_OTHER, "sort",
                               "monthly");
    else if (roles & FC_ROLE(MOST))
        read_most(reading, index);
    else if (roles & FC_ROLE(UNFILTERED))
        fc_decline(reading, with_negation(reading, index), FC_WEIGHT_DECISIVE);
    else if (roles & FC_ROLE(VERSUS))
        fc_require(reading, alone, FC_WEIGHT_OTHER, "", "%s", "")->kind = FC_PART_DEFAULT;
}

void fc_wishes_read(struct fc_reading *reading)
{
    for (size_t i = 0; i < reading->phrase_count; i++) {
        struct fc_phrase *phrase = &reading->phrases[i];
        /* The code list calls "VM" and "compute" categories too. */
        if (fc_phrase_has(reading, i, FC_ROLE_CATEGORY, "virtual-machine") ||
            fc_phrase_has(reading, i, FC_ROLE_CATEGORY, "compute"))
            phrase->roles = FC_ROLE(VIRTUAL_MACHINE);
        if (fc_phrase_has(reading, i, FC_ROLE_CATEGORY, "storage"))
            phrase->roles = FC_ROLE(STORAGE);
    }
    for (size_t i = 0; i < reading->phrase_count; i++)
        if (!reading->phrases[i].is_used)
            read_wish(reading, i);
    for (size_t i = 0; i < reading->phrase_count; i++)
        if (fc_phrase_is(reading, i, SERVER_ROLES | FC_ROLE(STORAGE) | FC_ROLE(CLOUD)))
            read_general_word(reading, i);
}
