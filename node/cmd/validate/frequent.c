#include "node/cmd/validate/frequent.h"

#include <inttypes.h>

#include "store/rdf/graph/parse_error.h"
#include "store/util/append.h"
#include "store/util/list.h"
#include "store/util/quick_hash.h"

enum { KINDS_SHOWN = 10 };

/* Appends the text by which findings are grouped, and a NUL. It has the severity, the class and the
 * remedy. If the remedy does not name the property, the problem is used instead. */
static void put_kind(struct fc_buf *out, const struct fc_violation *violation)
{
    fc_buf_text(out, fc_violation_severity_name(violation->severity));
    if (violation->focus_class) {
        fc_buf_text(out, " in ");
        fc_buf_text(out, violation->focus_class);
    }
    fc_buf_text(out, ": ");
    const bool fix_names_property =
        violation->property && strstr(violation->fix, violation->property);
    fc_buf_text(out,
                violation->property && !fix_names_property ? violation->problem : violation->fix);
    fc_buf_append(out, "", 1);
}

enum fc_err fc_validate_frequent_add(struct fc_validate_frequent *frequent,
                                     const struct fc_violation *violation)
{
    fc_buf_clear(&frequent->text);
    put_kind(&frequent->text, violation);
    if (frequent->text.failed)
        return FC_E_NOMEM;
    const char *text = (const char *)frequent->text.data;
    const uint32_t hash = (uint32_t)fc_quick_hash(0, fc_buf_span(&frequent->text));
    struct fc_hash_probe probe = fc_hash_table_probe(&frequent->table, hash);
    while (fc_hash_probe_next(&probe)) {
        if (strcmp(frequent->kinds[probe.value].text, text) == 0) {
            frequent->kinds[probe.value].count++;
            return FC_OK;
        }
    }

    char *copy = strdup(text);
    if (!copy || !fc_list_room_of(frequent->kinds, frequent->count) ||
        fc_hash_table_reserve(&frequent->table, 1) != FC_OK) {
        free(copy);
        return FC_E_NOMEM;
    }
    fc_hash_table_add(&frequent->table, hash, (uint32_t)frequent->count);
    frequent->kinds[frequent->count++] = (struct fc_validate_kind){copy, 1};
    return FC_OK;
}

static int compare_counts(const void *a, const void *b)
{
    const struct fc_validate_kind *left = a, *right = b;
    if (left->count != right->count)
        return left->count < right->count ? 1 : -1;
    return strcmp(left->text, right->text);
}

void fc_validate_frequent_put(struct fc_validate_frequent *frequent, struct fc_buf *out)
{
    if (frequent->count == 0)
        return;
    qsort(frequent->kinds, frequent->count, sizeof *frequent->kinds, compare_counts);
    for (size_t i = 0; i < frequent->count && i < KINDS_SHOWN && frequent->kinds[i].count > 1;
         i++) {
        char count[32];
        fc_rdf_snprintf(count, sizeof count, "%8" PRIu64 "  ", frequent->kinds[i].count);
        fc_buf_text(out, i == 0 ? "Most frequent:\n" : "");
        fc_buf_text(out, count);
        fc_buf_text(out, frequent->kinds[i].text);
        fc_buf_text(out, "\n");
    }
    fc_buf_text(out, frequent->kinds[0].count > 1 ? "\n" : "");
}

void fc_validate_frequent_finish(struct fc_validate_frequent *frequent)
{
    for (size_t i = 0; i < frequent->count; i++)
        free(frequent->kinds[i].text);
    free(frequent->kinds);
    fc_hash_table_finish(&frequent->table);
    fc_buf_finish(&frequent->text);
    *frequent = (struct fc_validate_frequent){};
}
