#include "node/formats/dcat_ap/precedence.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "store/derived/changelog/precedence.h"
#include "store/util/list.h"
#include "store/util/sorted.h"
#include "store/util/url.h"

enum { HOST_BYTES = 256 };

/* Copies a host in lower case. Of one that is longer than DNS allows, it copies the end. */
static struct fc_span fold_host(struct fc_span host, uint8_t out[HOST_BYTES])
{
    const size_t len = host.len < HOST_BYTES ? host.len : HOST_BYTES;
    for (size_t i = 0; i < len; i++)
        out[i] = (uint8_t)tolower(host.data[host.len - len + i]);
    return fc_span(out, len);
}

static enum fc_err add_domain(struct fc_dcat_members *members,
                              const struct fc_certificate *certificate)
{
    uint8_t folded[HOST_BYTES];
    const struct fc_span domain =
        fold_host(fc_host_without_www(fc_url_host(certificate->url)), folded);
    if (domain.len == 0 || fc_hash_map_get(&members->domains, domain))
        return FC_OK;
    return fc_hash_map_add(&members->domains, domain, &certificate->participant,
                           sizeof certificate->participant);
}

void fc_dcat_members_finish(struct fc_dcat_members *members)
{
    for (size_t i = 0; i < members->count; i++) {
        free(members->list[i].name);
        free(members->list[i].url);
    }
    free(members->list);
    fc_hash_map_finish(&members->domains);
    *members = (struct fc_dcat_members){};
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
    return add_domain(members, certificate);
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
    return found ? &members->list[from] : nullptr;
}

static const struct fc_dcat_member *find_member(const struct fc_dcat_members *members,
                                                const struct fc_hash *id)
{
    for (size_t i = 0; i < members->count; i++)
        if (fc_hash_eq(&members->list[i].id, id))
            return &members->list[i];
    return nullptr;
}

bool fc_dcat_members_is_foreign(const struct fc_dcat_members *members, const char *iri,
                                const struct fc_hash *participant)
{
    uint8_t folded[HOST_BYTES];
    const struct fc_hash *owner = nullptr;
    /* An export asks this of every node, so it looks up the host and its parent domains instead of
     * trying each member. */
    struct fc_span host = fold_host(fc_url_host(fc_span_str(iri)), folded);
    for (; host.len > 0 && !owner; fc_span_take(&host, '.'))
        owner = fc_hash_map_get(&members->domains, host);
    if (!owner || fc_hash_eq(owner, participant))
        return false;
    const struct fc_dcat_member *member = find_member(members, participant);
    return !member || !fc_url_domain_contains(fc_span_str(member->url), fc_span_str(iri));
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
