#include "node/formats/dcat_ap/precedence.h"

#include <stdlib.h>
#include <string.h>

#include "store/derived/changelog/precedence.h"
#include "store/util/list.h"
#include "store/util/sorted.h"
#include "store/util/url.h"

void fc_dcat_members_finish(struct fc_dcat_members *members)
{
    for (size_t i = 0; i < members->count; i++) {
        free(members->list[i].name);
        free(members->list[i].url);
    }
    free(members->list);
    *members = (struct fc_dcat_members){0};
}

enum fc_err fc_dcat_members_add(struct fc_dcat_members *members,
                                const struct fc_certificate *certificate)
{
    struct fc_dcat_member member = {
        .id = certificate->participant,
        .name = (char *)fc_span_dup(certificate->name),
        .url = (char *)fc_span_dup(certificate->url),
        .since_ms = certificate->not_before_ms,
    };
    if (!member.name || !member.url || !fc_list_room_of(members->list, members->count)) {
        free(member.name);
        free(member.url);
        return FC_E_NOMEM;
    }
    members->list[members->count++] = member;
    members->sorted = false;
    return FC_OK;
}

static int by_age(const struct fc_dcat_member *a, const struct fc_dcat_member *b)
{
    if (a->since_ms != b->since_ms)
        return a->since_ms < b->since_ms ? -1 : 1;
    return fc_hash_cmp(&a->id, &b->id);
}

static int by_url(const void *left, const void *right)
{
    const struct fc_dcat_member *a = left, *b = right;
    int order = strcmp(a->url, b->url);
    return order ? order : by_age(a, b);
}

const struct fc_dcat_member *fc_dcat_members_find_by_url(struct fc_dcat_members *members,
                                                         const char *iri)
{
    if (!members->sorted && members->count > 0)
        qsort(members->list, members->count, sizeof *members->list, by_url);
    members->sorted = true;
    /* Binary search for the first member whose URL is not less than `iri`. The macro declares the
     * index `i`. */
    size_t from = fc_lower_bound(i, members->count, strcmp(members->list[i].url, iri) < 0);
    bool found = from < members->count && iri[0] && strcmp(members->list[from].url, iri) == 0;
    return found ? &members->list[from] : NULL;
}

static const struct fc_dcat_member *find_member(const struct fc_dcat_members *members,
                                                const struct fc_hash *id)
{
    for (size_t i = 0; i < members->count; i++)
        if (fc_hash_eq(&members->list[i].id, id))
            return &members->list[i];
    return NULL;
}

static struct fc_precedence precedence_of(const struct fc_dcat_members *members,
                                          const struct fc_hash *id, const char *iri)
{
    const struct fc_dcat_member *member = find_member(members, id);
    if (!member)
        return (struct fc_precedence){.participant = *id};
    return fc_precedence_of_member(id, fc_span_str(member->url), member->since_ms,
                                   fc_span_str(iri));
}

bool fc_dcat_members_before(const struct fc_dcat_members *members, const char *iri,
                            const struct fc_hash *a, const struct fc_hash *b)
{
    const struct fc_precedence first = precedence_of(members, a, iri);
    const struct fc_precedence second = precedence_of(members, b, iri);
    return fc_precedence_compare(&first, &second) < 0;
}
