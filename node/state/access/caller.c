#include "node/state/access/caller.h"

#include "node/state/home/token.h"

bool fc_caller_publishes(const struct fc_caller *caller, const struct fc_hash *participant)
{
    for (uint32_t i = 0; i < caller->participant_count; i++)
        if (fc_hash_eq(&caller->participants[i], participant))
            return true;
    return caller->any_participant;
}

enum fc_err fc_caller_add_participant(struct fc_caller *caller, const struct fc_hash *participant)
{
    if (fc_caller_publishes(caller, participant))
        return FC_OK;
    if (caller->participant_count == FC_CALLER_PARTICIPANTS_MAX)
        return FC_E_BOUND;
    caller->participants[caller->participant_count++] = *participant;
    return FC_OK;
}

bool fc_caller_reads(const struct fc_caller *caller, const struct fc_hash *participant)
{
    for (uint32_t i = 0; i < caller->reads_for_count; i++)
        if (fc_hash_eq(&caller->reads_for[i], participant))
            return true;
    return false;
}

enum fc_err fc_caller_add_reader_role(struct fc_caller *caller, const struct fc_hash *participant)
{
    if (fc_caller_reads(caller, participant))
        return FC_OK;
    if (caller->reads_for_count == FC_CALLER_PARTICIPANTS_MAX)
        return FC_E_BOUND;

    uint32_t pos = caller->reads_for_count++;
    for (; pos > 0 && memcmp(&caller->reads_for[pos - 1], participant, sizeof *participant) > 0;
         pos--)
        caller->reads_for[pos] = caller->reads_for[pos - 1];
    caller->reads_for[pos] = *participant;
    return FC_OK;
}

bool fc_caller_has_role(const struct fc_caller *caller)
{
    return caller->governor || caller->reader || caller->any_participant ||
           caller->participant_count > 0 || caller->reads_for_count > 0;
}

/* The length of the control character that `text` begins with (C0, DEL, C1, line separators and
 * bidirectional overrides), or 0. */
static size_t control_char_length(const uint8_t *text, size_t len)
{
    if (text[0] < ' ' || text[0] == 0x7f)
        return 1;
    if (len >= 2 && text[0] == 0xc2 && text[1] < 0xa0) /* U+0080 to U+009F */
        return 2;
    if (len < 3 || text[0] != 0xe2)
        return 0;
    /* U+2028 to U+202E, and U+2066 to U+2069. */
    bool separator_or_override = text[1] == 0x80 && text[2] >= 0xa8 && text[2] <= 0xae;
    bool isolate = text[1] == 0x81 && text[2] >= 0xa6 && text[2] <= 0xa9;
    return separator_or_override || isolate ? 3 : 0;
}

void fc_caller_set_text(char field[FC_CALLER_TEXT_BYTES], struct fc_span text)
{
    size_t len = text.len < FC_CALLER_TEXT_BYTES ? text.len : FC_CALLER_TEXT_BYTES - 1, used = 0;
    /* Do not cut before a UTF-8 continuation byte. */
    while (len > 0 && len < text.len && (text.data[len] & 0xc0) == 0x80)
        len--;

    for (size_t pos = 0; pos < len;) {
        size_t control_len = control_char_length(text.data + pos, len - pos);
        field[used++] = (char)(control_len ? ' ' : text.data[pos]);
        pos += control_len ? control_len : 1;
    }
    field[used] = 0;
}

void fc_caller_of_token(const struct fc_token *token, struct fc_caller *caller)
{
    bool publisher = token->role == FC_TOKEN_PUBLISHER;
    /* A token names at most one participant, so each of the two counts is 0 or 1. `any` marks a
     * publisher for every participant here, and `reads` a token that sees its participant's
     * restricted offers. */
    *caller = (struct fc_caller){
        .method = FC_CALLER_TOKEN,
        .id = fc_hash("fedcat.holder.1", fc_span(token->hash.b, sizeof token->hash.b)),
        .token_created_ms = token->created_ms,
        .may_apply = !publisher && token->role != FC_TOKEN_READER,
        .governor = token->role == FC_TOKEN_GOVERNOR,
        .any_participant = publisher && token->any,
        .participant_count = publisher && !token->any,
        .participants = {token->participant},
        /* A reader's token for one participant gets `reads_for` instead of the general reader
         * role. */
        .reader = token->role == FC_TOKEN_READER && !token->reads,
        .reads_for_count = token->reads,
        .reads_for = {token->participant},
    };
    fc_caller_set_text(caller->subject, fc_span_str(token->name));
    fc_caller_set_text(caller->name, fc_span_str(token->name));
}
