#include "node/http/html/member.h"

#include "node/control/rpc/entry_warnings.h"
#include "store/derived/offers/issuers/identities.h"
#include "store/model/description/origin.h"
#include "store/util/ascii.h"
#include "store/util/text/words.h"

enum { NAME_BYTES = 1024 }; /* more than a certificate has */

bool fc_shown_member_read(struct fc_html_page *page, struct fc_replica *replica,
                          const struct fc_hash *id, struct fc_shown_member *out)
{
    struct fc_participant participant;
    char state[FC_SHOW_STATE_BYTES];
    *out = (struct fc_shown_member){};
    if (fc_ledger_participant(fc_replica_ledger(replica), id, &participant) != FC_OK ||
        fc_message_participant_of(replica, &participant, &out->message) != FC_OK)
        return false;
    out->certificate = participant.certificate->certificate;
    const struct fc_show_participant shown = {out->message, out->certificate};
    fc_show_participant_state(&shown, fc_http_now_ms(page->call), state);
    out->state = fc_page_copy(page, fc_span_str(state));
    out->name = fc_page_copy(page, out->certificate.name);
    out->href = fc_page_format(page, "%s/participants/%s", page->root, fc_hex_of(id));
    if (participant.revocation)
        out->reason = fc_page_copy(page, participant.revocation->revocation.reason);
    out->key_warnings = fc_warnings_of_keys(replica, &participant);
    return true;
}

/* Folds a name and drops its punctuation, so that "HUB S.A.S." is "Hub SAS". */
static struct fc_span letters_of(const char *name, char out[NAME_BYTES])
{
    const size_t folded = fc_fold(fc_span_str(name), out, NAME_BYTES);
    size_t len = 0;
    for (size_t i = 0; i < folded; i++)
        if (!strchr(" .,-", out[i]))
            out[len++] = out[i];
    return fc_span(out, len);
}

bool fc_shown_member_is(const struct fc_shown_member *member, struct fc_replica *replica,
                        const char *iri, const char *name)
{
    struct fc_identities identities = {};
    struct fc_origin_marks marks = {};
    char own[NAME_BYTES], other[NAME_BYTES];
    if (name && fc_span_eq(letters_of(member->name, own), letters_of(name, other)))
        return true;
    if (fc_identities_refresh(replica, &identities) == FC_OK)
        fc_identities_signer_marks(&identities, fc_replica_ledger(replica), &member->certificate,
                                   &marks);
    fc_identities_finish(&identities);
    return fc_origin_is_signer(&marks, fc_span_str(iri ? iri : ""), fc_span_str(name ? name : ""));
}

static bool has_imposed_keys_now(const struct fc_shown_member *member)
{
    return member->key_warnings >> FC_WARNING_IMPOSED_KEYS & 1;
}

void fc_page_member_badges(struct fc_html_page *page, const struct fc_shown_member *member)
{
    for (struct fc_span rest = fc_span_str(member->state); rest.len > 0;) {
        const char *state = fc_page_copy(page, fc_ascii_trim(fc_span_take(&rest, ',')));
        if (strcmp(state, "ok") != 0 || !has_imposed_keys_now(member))
            fc_page_state_badge(page, state);
    }
    fc_page_warning_badges(page, member->key_warnings);
}

static const struct fc_warning_definition *key_warning(const struct fc_shown_member *member)
{
    return &fc_warnings[has_imposed_keys_now(member) ? FC_WARNING_IMPOSED_KEYS
                                                     : FC_WARNING_IMPOSED_KEYS_EARLIER];
}

const char *fc_page_imposed_keys_text(struct fc_html_page *page,
                                      const struct fc_shown_member *member)
{
    if (member->key_warnings == 0)
        return nullptr;
    return fc_page_message(page, key_warning(member)->explanation, "name", member->name, nullptr);
}

void fc_page_member_notices(struct fc_html_page *page, const struct fc_shown_member *member)
{
    if (member->message.contested)
        fc_page_notice(page, FC_TONE_BAD, fc_word(page->words, "flag.contested"),
                       fc_page_message(page, "flag.contested_text", "name", member->name, nullptr));
    if (member->key_warnings != 0)
        fc_page_notice(page, key_warning(member)->grave ? FC_TONE_BAD : FC_TONE_WARN,
                       fc_page_word(page, "state", key_warning(member)->name),
                       fc_page_imposed_keys_text(page, member));
    if (!member->message.revoked)
        return;
    /* A freeze keeps what was there, and a removal does not. */
    const char *key = strstr(member->state, "frozen") ? "flag.frozen" : "flag.member_revoked";
    fc_page_notice_begin(page, FC_TONE_BAD, nullptr,
                         fc_page_message(page, key, "name", member->name, nullptr));
    fc_page_reason(page, "governors", member->reason);
    fc_page_notice_end(page);
}

void fc_page_ending_notice(struct fc_html_page *page, const char *name, uint64_t until_ms)
{
    const uint64_t soon_ms = 30ULL * 24 * 60 * 60 * 1000, now_ms = fc_http_now_ms(page->call);
    if (until_ms >= now_ms + soon_ms)
        return;
    fc_page_notice(page, FC_TONE_WARN, nullptr,
                   fc_page_message(page, until_ms > now_ms ? "flag.ending" : "flag.expired", "name",
                                   name, "date", fc_page_date(page, until_ms), nullptr));
}

void fc_page_reason(struct fc_html_page *page, const char *by, const char *reason)
{
    if (!reason || !reason[0])
        return;
    fc_page_put(page, "<p>");
    fc_page_put_rich(page, fc_page_format(page, "withheld.%s", by),
                     fc_page_placeholder(page, "reason", "<q>%s</q>", reason),
                     (struct fc_placeholder){});
    fc_page_put(page, "</p>");
}
