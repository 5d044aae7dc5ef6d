/* A company number decides. Without one, both the host and the first word of the name must agree,
 * because registers give a reseller its supplier's website. */
#include "store/derived/offers/issuers/holder_match.h"

#include <stdlib.h>
#include <strings.h>

#include "store/util/quick_hash.h"
#include "store/util/sorted.h"
#include "store/util/text/words.h"

struct member {
    uint64_t word_hash;
    size_t position; /* among the ledger's participants */
};

void fc_holder_matcher_finish(struct fc_holder_matcher *matcher)
{
    fc_buf_finish(&matcher->members);
}

static struct fc_word first_word(struct fc_span name)
{
    struct fc_word_reader reader = fc_word_reader(name);
    struct fc_word word;
    return fc_word_next(&reader, &word) ? word : (struct fc_word){};
}

static uint64_t hash_of(const struct fc_word *word)
{
    return fc_quick_hash(0, fc_span(word->text, word->len));
}

static int compare_members(const void *a, const void *b)
{
    const struct member *left = a, *right = b;
    return (left->word_hash > right->word_hash) - (left->word_hash < right->word_hash);
}

static enum fc_err list_members(struct fc_holder_matcher *matcher)
{
    const size_t count = fc_ledger_participant_count(matcher->ledger);
    for (size_t i = 0; i < count; i++) {
        struct fc_participant who;
        fc_ledger_participant_at(matcher->ledger, i, &who);
        const struct fc_word word = first_word(who.certificate->certificate.name);
        const struct member member = {hash_of(&word), i};
        if (!who.revocation)
            fc_buf_append(&matcher->members, &member, sizeof member);
    }
    if (matcher->members.len > 0)
        qsort(matcher->members.data, matcher->members.len / sizeof(struct member),
              sizeof(struct member), compare_members);
    matcher->has_members = true;
    return fc_buf_check(&matcher->members);
}

/* Whether the member has another number of a kind that the row states. */
static bool has_conflicting_number(const struct fc_holder_matcher *matcher,
                                   const struct fc_hash *participant,
                                   const struct fc_identity_values *stated)
{
    const struct fc_member_identity *identity = fc_identities_of(matcher->identities, participant);
    for (uint32_t i = 0; identity && i < stated->count; i++) {
        const struct fc_identity_values *recorded = &identity->values[FC_IDENTITY_NUMBER];
        const char *number = stated->items[i];
        bool has_kind = false, has_number = false;
        for (uint32_t k = 0; k < recorded->count; k++) {
            has_kind |= strncmp(recorded->items[k], number, strcspn(number, ":") + 1) == 0;
            has_number |= strcmp(recorded->items[k], number) == 0;
        }
        if (has_kind && !has_number)
            return true;
    }
    return false;
}

static bool has_website(const struct fc_holder_matcher *matcher, const struct fc_participant *who,
                        const char *website)
{
    const struct fc_hash *owner = fc_identities_owner_of_iri(matcher->identities, website);
    const struct fc_span host = fc_host_without_www(fc_url_host(fc_span_str(website)));
    const struct fc_span own = fc_host_without_www(fc_url_host(who->certificate->certificate.url));
    return (owner && fc_hash_eq(owner, &who->id)) ||
           (host.len > 0 && host.len == own.len &&
            strncasecmp((const char *)host.data, (const char *)own.data, host.len) == 0);
}

/* Returns how many members match, and sets `*out` to one of them. */
static size_t match_by_website(const struct fc_holder_matcher *matcher,
                               const struct fc_register_row *row, struct fc_hash *out)
{
    const struct member *members = (const struct member *)(const void *)matcher->members.data;
    const size_t count = matcher->members.len / sizeof *members;
    const struct fc_word wanted = first_word(fc_span_str(row->holder_name));
    const uint64_t hash = hash_of(&wanted);
    size_t found = 0;
    for (size_t at = fc_lower_bound(i, count, members[i].word_hash < hash);
         wanted.len > 0 && at < count && members[at].word_hash == hash; at++) {
        struct fc_participant who;
        fc_ledger_participant_at(matcher->ledger, members[at].position, &who);
        const struct fc_word word = first_word(who.certificate->certificate.name);
        if (fc_span_eq(fc_span(word.text, word.len), fc_span(wanted.text, wanted.len)) &&
            has_website(matcher, &who, row->website)) {
            *out = who.id;
            found++;
        }
    }
    return found;
}

/* Returns 0, 1, or more if the numbers belong to different members. */
static size_t match_by_number(const struct fc_holder_matcher *matcher,
                              const struct fc_identity_values *numbers, struct fc_hash *out)
{
    size_t found = 0;
    for (uint32_t i = 0; i < numbers->count; i++) {
        const struct fc_hash *owner =
            fc_identities_owner(matcher->identities, fc_span_str(numbers->items[i]));
        if (owner && (found == 0 || !fc_hash_eq(owner, out))) {
            *out = *owner;
            found++;
        }
    }
    return found;
}

enum fc_err fc_holder_match(struct fc_holder_matcher *matcher, const struct fc_register_row *row,
                            struct fc_hash *out)
{
    const enum fc_issuers_state state = matcher->identities->state;
    struct fc_hash holder = {{0}};
    enum fc_err err = FC_OK;
    *out = row->holder;
    /* Identities that cannot be read might contradict a match by website. */
    if (!fc_hash_is_zero(out) || (state != FC_ISSUERS_READY && state != FC_ISSUERS_NONE))
        return FC_OK;
    size_t found = match_by_number(matcher, &row->company_numbers, &holder);
    if (found == 0 && row->website && row->holder_name) {
        err = matcher->has_members ? FC_OK : list_members(matcher);
        found = match_by_website(matcher, row, &holder);
    }
    if (found == 1 && !has_conflicting_number(matcher, &holder, &row->company_numbers))
        *out = holder;
    return err;
}
