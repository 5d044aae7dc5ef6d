#include "net/session/line.h"

enum {
    SLOT_US = FC_SECOND_US / FC_LINE_SLOTS,
    ARRIVING_US = 3 * FC_SECOND_US / 2, /* after the last progress, a queue may still be draining */
    QUEUED_MEMORY_US = 60 * FC_SECOND_US,
};

/* -- the rate ---------------------------------------------------------------------------------- */

uint64_t fc_line_rate(const struct fc_core *core)
{
    const struct fc_line *line = &core->line;
    const uint64_t passed = (core->now_us / SLOT_US) - line->slot;
    uint64_t bytes = 0;
    for (uint64_t age = 0; age + passed < FC_LINE_SLOTS && age <= line->slot; age++)
        bytes += line->slot_bytes[(line->slot - age) % FC_LINE_SLOTS];
    return bytes;
}

uint64_t fc_line_peak(const struct fc_core *core)
{
    const struct fc_line *line = &core->line;
    return core->now_us - line->peak_us < FC_LINE_MEMORY_US ? line->peak : fc_line_rate(core);
}

static void count(struct fc_core *core, uint64_t bytes)
{
    struct fc_line *line = &core->line;
    const uint64_t slot = core->now_us / SLOT_US;
    for (uint64_t age = 0; age < FC_LINE_SLOTS && age < slot - line->slot; age++)
        line->slot_bytes[(slot - age) % FC_LINE_SLOTS] = 0;
    line->slot = slot;
    line->slot_bytes[slot % FC_LINE_SLOTS] += bytes;
    line->total_bytes += bytes;

    const uint64_t rate = fc_line_rate(core);
    if (rate >= fc_line_peak(core)) {
        line->peak = rate;
        line->peak_us = core->now_us;
    }
    if (rate >= FC_LINE_BUSY_BYTES_PER_S)
        fc_line_expect(core);
}

void fc_line_note_message(struct fc_core *core, struct fc_session *session, size_t bytes,
                          bool is_bulk)
{
    const uint64_t counted = fc_earlier(session->unread_bytes, bytes);
    session->unread_bytes -= counted;
    if (is_bulk)
        count(core, bytes - counted);
}

void fc_line_note_progress(struct fc_core *core, struct fc_session *session, uint64_t unread_bytes)
{
    if (unread_bytes > session->unread_bytes)
        count(core, unread_bytes - session->unread_bytes);
    session->unread_bytes = unread_bytes;
    core->line.progress_us = core->now_us;
    if (fc_line_peak(core) < FC_LINE_FAST_BYTES_PER_S)
        session->queued_us = core->now_us;
}

void fc_line_expect(struct fc_core *core)
{
    core->line.idle_at_us = core->now_us + FC_SECOND_US;
}

bool fc_line_is_idle(const struct fc_core *core)
{
    return core->now_us >= core->line.idle_at_us;
}

static bool has_progressed_within(const struct fc_core *core, uint64_t period_us)
{
    return core->line.progress_us != 0 && core->now_us - core->line.progress_us < period_us;
}

bool fc_line_is_slow(const struct fc_core *core)
{
    return has_progressed_within(core, FC_LINE_MEMORY_US);
}

/* -- timeouts ---------------------------------------------------------------------------------- */

bool fc_line_excuses(const struct fc_core *core, uint64_t since_us)
{
    return has_progressed_within(core, ARRIVING_US) && !fc_line_is_idle(core) &&
           core->now_us - since_us < FC_LINE_EXCUSE_US;
}

bool fc_line_times_out(const struct fc_core *core, uint64_t since_us, uint64_t *deadline_us)
{
    if (core->now_us < *deadline_us)
        return false;
    if (!fc_line_excuses(core, since_us))
        return true;
    *deadline_us = core->now_us + FC_SECOND_US;
    return false;
}

/* -- echoes ------------------------------------------------------------------------------------ */

static void send_echo(struct fc_core *core, struct fc_session *session)
{
    struct fc_echo *echo = &session->echo;
    echo->nonce = fc_rng_next(&core->rng);
    echo->sent_us = core->now_us;
    echo->is_under_way = true;
    /* This mark covers no record. */
    const struct fc_arrival_mark own = fc_replica_arrival_mark(core->config.replica);
    const uint64_t told = fc_earlier(session->told, own.index);
    const struct fc_wire ping = {.kind = FC_WIRE_PING,
                                 .ping = {.nonce = echo->nonce, .mark = {own.epoch, told, told}}};
    fc_session_send(core, session, &ping);
}

bool fc_line_has_room_for(struct fc_core *core, struct fc_session *session)
{
    struct fc_echo *echo = &session->echo;
    const bool is_recent = echo->answered_us != 0 &&
                           core->now_us - echo->answered_us <= FC_ECHO_US + FC_ECHO_QUICKEST_US;
    if (!is_recent)
        echo->prompt_count = 0;
    const bool is_lost = core->now_us - echo->sent_us > FC_ANSWER_US;
    if ((!echo->is_under_way || is_lost) && core->now_us >= echo->next_us && !session->blocked)
        send_echo(core, session);
    fc_core_review_at(core, core->now_us + FC_ECHO_US);
    /* An idle line needs an echo too, because the requests may be queued on the way out. */
    return echo->prompt_count >= FC_ECHOES ||
           (fc_line_is_idle(core) && is_recent && echo->took_us < FC_ECHO_IDLE_US);
}

bool fc_line_was_full_for(const struct fc_core *core, const struct fc_session *session)
{
    return session->queued_us != 0 && core->now_us - session->queued_us < QUEUED_MEMORY_US;
}

/* The quickest answer stands for the round trip without a queue. One that is much quicker than all
 * before shows that those were not prompt. */
void fc_line_note_pong(struct fc_core *core, struct fc_session *session, uint64_t nonce)
{
    struct fc_echo *echo = &session->echo;
    if (!echo->is_under_way || nonce != echo->nonce)
        return;
    const uint64_t took_us = core->now_us - echo->sent_us;
    if (echo->answered_us == 0 || took_us < echo->quickest_us) {
        if (took_us + FC_ECHO_DELAY_US < echo->quickest_us)
            echo->prompt_count = 0;
        echo->quickest_us = took_us;
    }
    const bool is_prompt =
        echo->quickest_us <= FC_ECHO_QUICKEST_US && took_us < echo->quickest_us + FC_ECHO_DELAY_US;
    if (took_us > FC_ECHO_QUICKEST_US)
        session->queued_us = core->now_us;
    echo->prompt_count = is_prompt ? echo->prompt_count + 1 : 0;
    echo->next_us = is_prompt ? echo->sent_us + FC_ECHO_US : core->now_us + FC_ECHO_US;
    echo->answered_us = core->now_us;
    echo->took_us = took_us;
    echo->is_under_way = false;
    if (echo->prompt_count == FC_ECHOES || fc_line_is_idle(core))
        fc_core_review_at(core, core->now_us);
}
