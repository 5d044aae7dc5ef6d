/* The list of requirements that the readers fill, and how it becomes a query. */
#include <stdarg.h>
#include <stdio.h>

#include "node/formats/sentence/internal.h"
#include "store/search/parse/filter_syntax.h"
#include "store/util/append.h"

static struct fc_requirement *add(struct fc_reading *reading, struct fc_extent extent,
                                  enum fc_weight weight)
{
    struct fc_requirement *requirement = &reading->requirements[reading->requirement_count];
    if (reading->requirement_count < FC_SENTENCE_PARTS_MAX)
        reading->requirement_count++;
    else
        reading->is_too_long = true;
    *requirement = (struct fc_requirement){.kind = FC_PART_NOT_APPLIED,
                                           .first = extent.first,
                                           .last = extent.last,
                                           .field = "",
                                           .is_negated = extent.is_negated,
                                           .weight = weight};
    for (size_t i = extent.first; i <= extent.last; i++) {
        reading->phrases[i].is_used = true;
        reading->phrases[i].is_negated = extent.is_negated;
    }
    return requirement;
}

/* A range may be one that the parser refuses, as in "a PUE below 0". */
static bool is_valid(const struct fc_requirement *requirement)
{
    enum fc_query_field field;
    struct fc_span value = fc_span_str(requirement->value);
    return fc_query_field_find(fc_span_str(requirement->field), &field) != FC_OK ||
           !fc_filter_syntaxes[field].is_single || fc_query_value(field, value, &value);
}

struct fc_requirement *fc_require(struct fc_reading *reading, struct fc_extent extent,
                                  enum fc_weight weight, const char *field, const char *format, ...)
{
    struct fc_requirement *requirement = add(reading, extent, weight);
    va_list arguments;
    va_start(arguments, format);
    const int len = vsnprintf(requirement->value, sizeof requirement->value, format, arguments);
    va_end(arguments);
    requirement->field = field;
    if (len >= 0 && (size_t)len < sizeof requirement->value && is_valid(requirement))
        requirement->kind = FC_PART_REQUIREMENT;
    return requirement;
}

struct fc_requirement *fc_decline(struct fc_reading *reading, struct fc_extent extent,
                                  enum fc_weight weight)
{
    return add(reading, extent, weight);
}

struct fc_requirement *fc_requirement_on(struct fc_reading *reading, const char *field)
{
    for (size_t i = 0; i < reading->requirement_count; i++) {
        struct fc_requirement *requirement = &reading->requirements[i];
        if (requirement->kind == FC_PART_REQUIREMENT && !requirement->is_negated &&
            strcmp(requirement->field, field) == 0)
            return requirement;
    }
    return nullptr;
}

void fc_requirement_offer(struct fc_requirement *requirement)
{
    const int len = snprintf(requirement->other, sizeof requirement->other, "%s:%s",
                             requirement->field, requirement->value);
    if (len < 0 || (size_t)len >= sizeof requirement->other)
        requirement->other[0] = '\0';
    requirement->kind = FC_PART_NOT_APPLIED;
}

bool fc_requirement_is_size(const struct fc_requirement *requirement)
{
    static const char *const fields[] = {"vcpu", "ram", "gpus", "gpu", "gpu-memory", nullptr};
    return requirement->kind == FC_PART_REQUIREMENT && !requirement->is_negated &&
           fc_is_one_of(requirement->field, fields);
}

/* -- combining --------------------------------------------------------------------------------- */

static void move_requirement(struct fc_reading *reading, size_t from, size_t to)
{
    struct fc_requirement *requirements = reading->requirements;
    const struct fc_requirement moved = requirements[from];
    memmove(&requirements[to + 1], &requirements[to], (from - to) * sizeof moved);
    requirements[to] = moved;
}

void fc_requirements_sort(struct fc_reading *reading)
{
    const struct fc_requirement *requirements = reading->requirements;
    for (size_t i = 1; i < reading->requirement_count; i++) {
        if (requirements[i].is_alternative)
            continue;
        size_t to = 0;
        while (to < i &&
               (requirements[to].is_alternative || requirements[to].first <= requirements[i].first))
            to++;
        move_requirement(reading, i, to);
    }
}

static bool is_joined_by_or(const struct fc_reading *reading, const struct fc_requirement *first,
                            const struct fc_requirement *second)
{
    bool has_or = false;
    for (size_t i = first->last + 1; i < second->first; i++) {
        /* The slash in "4 vCPU / 16 GB" only separates. */
        if (fc_phrase_is(reading, i, FC_ROLE(OR)) && !fc_phrase_is(reading, i, FC_ROLE(PER)))
            has_or = true;
        else if (!fc_phrase_is(reading, i, FC_ROLES_SMALL))
            return false;
    }
    return has_or;
}

static bool is_wanted(const struct fc_requirement *requirement)
{
    return requirement->kind == FC_PART_REQUIREMENT && !requirement->is_negated;
}

/* An offer has only one of these, so two in a sentence mean either, whatever joins them. */
static bool has_one_value(const char *field)
{
    static const char *const fields[] = {"arch",     "gpu",  "os",       "cpu-maker", "disk-type",
                                         "category", "name", "provider", "",          nullptr};
    return fc_is_one_of(field, fields);
}

/* Makes the requirement at `index` an alternative of the last earlier one on its field. */
static void join_to_earlier(struct fc_reading *reading, size_t index)
{
    for (size_t i = index; i-- > 0;) {
        if (is_wanted(&reading->requirements[i]) &&
            strcmp(reading->requirements[i].field, reading->requirements[index].field) == 0) {
            reading->requirements[index].is_alternative = true;
            move_requirement(reading, index, i + 1);
            return;
        }
    }
}

static bool can_be_alternative(const struct fc_requirement *requirement)
{
    if (requirement->kind != FC_PART_REQUIREMENT && requirement->kind != FC_PART_NOT_APPLIED)
        return false;
    return !requirement->is_negated && strcmp(requirement->field, "sort") != 0 &&
           strcmp(requirement->field, "currency") != 0;
}

/* In "Postgres or MySQL", each side is a category and a word. Those are joined by their fields. */
static bool is_pair_of_engines(const struct fc_requirement *first,
                               const struct fc_requirement *second)
{
    return is_wanted(first) && !first->field[0] && strcmp(second->value, "database") == 0;
}

/* Declines both sides of an "or" between different filters, as one part. Applying one side alone
 * would drop offers that the other allows. A side may be several requirements on the same words. */
static void decline_alternatives(struct fc_reading *reading, size_t second)
{
    struct fc_requirement *requirements = reading->requirements;
    size_t first = second - 1, last = second;
    while (first > 0 && (requirements[first].is_alternative ||
                         requirements[first].first == requirements[first - 1].first))
        first--;
    while (last + 1 < reading->requirement_count &&
           requirements[last + 1].first == requirements[last].first)
        last++;
    for (size_t i = first; i <= last; i++) {
        requirements[i].kind = FC_PART_NOT_APPLIED;
        requirements[i].is_alternative = i > first;
    }
}

void fc_requirements_combine(struct fc_reading *reading)
{
    fc_requirements_sort(reading);
    for (size_t i = 1; i < reading->requirement_count; i++) {
        struct fc_requirement *first = &reading->requirements[i - 1];
        struct fc_requirement *second = &reading->requirements[i];
        if (!can_be_alternative(first) || !can_be_alternative(second) ||
            is_pair_of_engines(first, second) || !is_joined_by_or(reading, first, second))
            continue;
        if (is_wanted(first) && is_wanted(second) && strcmp(first->field, second->field) == 0) {
            second->is_alternative = true;
            continue;
        }
        decline_alternatives(reading, i);
    }
    for (size_t i = 1; i < reading->requirement_count; i++) {
        const struct fc_requirement *requirement = &reading->requirements[i];
        if (is_wanted(requirement) && !requirement->is_alternative &&
            has_one_value(requirement->field))
            join_to_earlier(reading, i);
    }
}

/* -- writing ----------------------------------------------------------------------------------- */

static bool takes_list(const char *field)
{
    static const char *const fields[] = {"arch",      "gpu",       "os",
                                         "cpu-maker", "disk-type", "category",
                                         "certified", "attested",  nullptr};
    return fc_is_one_of(field, fields);
}

static bool repeats_earlier(const struct fc_requirement *group, size_t index)
{
    for (size_t i = 0; i < index; i++)
        if (strcmp(group[i].value, group[index].value) == 0)
            return true;
    return false;
}

/* Beside OR, the words of a quotation need not be adjacent, and the parser warns of that. */
static void put_value(const struct fc_requirement *requirement, bool has_alternatives,
                      struct fc_buf *out)
{
    const bool is_name = strcmp(requirement->field, "name") == 0;
    if (requirement->field[0])
        fc_buf_format(out, "%s:", requirement->field);
    if (is_name && !has_alternatives)
        fc_buf_format(out, "\"%s\"", requirement->value);
    else
        fc_buf_text(out, requirement->value);
}

size_t fc_requirements_write(const struct fc_reading *reading, size_t index, struct fc_buf *out)
{
    const struct fc_requirement *group = &reading->requirements[index];
    size_t count = 1;
    while (index + count < reading->requirement_count && group[count].is_alternative)
        count++;
    if (group->kind == FC_PART_VERBATIM)
        fc_buf_put(out, fc_phrases_text(reading, group->first, group->last));
    if (group->kind != FC_PART_REQUIREMENT && group->kind != FC_PART_WORD)
        return count;
    if (group->is_negated)
        fc_buf_text(out, "-");
    put_value(group, count > 1, out);
    for (size_t i = 1; i < count; i++) {
        if (repeats_earlier(group, i))
            continue;
        if (takes_list(group->field)) {
            fc_buf_format(out, ",%s", group[i].value);
        } else {
            fc_buf_text(out, " OR ");
            put_value(&group[i], true, out);
        }
    }
    /* Kubernetes clusters and functions count as compute, but are no servers. */
    if (count == 1 && strcmp(group->field, "category") == 0 && strcmp(group->value, "compute") == 0)
        fc_buf_text(out, " -category:container,function");
    return count;
}
