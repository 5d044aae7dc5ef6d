#include "net/exchange/catchup_budget.h"

#include "net/exchange/serve.h"
#include "net/session/line.h"

enum {
    ENTRY_BYTES = 128,           /* what an entry takes beyond its document, roughly */
    BLOCK_BYTES_MIN = 32 * 1024, /* a smaller block says nothing of the next one */
};

static uint64_t budget_bytes(const struct fc_core *core)
{
    const uint64_t least = fc_line_is_slow(core) ? FC_LINE_BUSY_BYTES_PER_S : FC_BUDGET_START_BYTES;
    const uint64_t peak = fc_line_peak(core);
    return peak < least ? least : fc_earlier(peak, FC_BUDGET_BYTES_MAX);
}

/* The budget is full of promises, which a peer may fail to keep. So if the line still has room for
 * another peer's data, only that peer's own bytes in flight count. */
static uint64_t room_bytes(struct fc_core *core, struct fc_session *session)
{
    const uint64_t budget = budget_bytes(core), own = session->in_flight_bytes;
    const uint64_t own_max = fc_earlier(budget, FC_WINDOW_BYTES);
    if (own >= own_max)
        return 0;
    if (core->budget.in_flight_bytes < budget)
        return fc_earlier(budget - core->budget.in_flight_bytes, own_max - own);
    return fc_line_has_room_for(core, session) ? own_max - own : 0;
}

bool fc_budget_admits(struct fc_core *core, struct fc_session *session)
{
    const uint32_t transfers_max = core->budget.transfers < FC_LOADS_MAX ? FC_SERVED_MAX : 1;
    return session->transfers < transfers_max && room_bytes(core, session) != 0;
}

/* -- estimates --------------------------------------------------------------------------------- */

static uint64_t first_block_bytes_max(const struct fc_catchup *load)
{
    const uint64_t entries_bytes = fc_earlier(load->signed_entries, UINT32_MAX) * ENTRY_BYTES;
    const uint64_t bytes = fc_earlier(load->signed_bytes, UINT32_MAX) + entries_bytes;
    return fc_earlier(bytes, FC_BLOCK_OPEN_BYTES) + (2 * load->head.len);
}

/* A head gives the size of the whole feed before compression. How much of that really comes is
 * taken from the latest transfers of the same kind. */
static uint64_t guess_first_block_bytes(const struct fc_core *core, const struct fc_catchup *load)
{
    const struct fc_size_record *sizes = &core->budget.sizes[load->is_update];
    uint64_t bytes = first_block_bytes_max(load);
    if (sizes->received_bytes < sizes->expected_bytes)
        bytes = bytes * sizes->received_bytes / sizes->expected_bytes;
    return fc_earlier(bytes, FC_PACKED_BLOCK_BYTES);
}

static void note_first_block(struct fc_core *core, const struct fc_catchup *load, uint64_t bytes)
{
    struct fc_size_record *sizes = &core->budget.sizes[load->is_update];
    sizes->expected_bytes += first_block_bytes_max(load) - (sizes->expected_bytes / 4);
    sizes->received_bytes += bytes - (sizes->received_bytes / 4);
}

static uint64_t estimate_in_flight(const struct fc_core *core, const struct fc_catchup *load)
{
    if (load->stage == FC_STAGE_WALK)
        return 0;
    if (load->credit.block_bytes == 0)
        return guess_first_block_bytes(core, load);
    return load->credit.window * load->credit.block_bytes;
}

void fc_budget_update(struct fc_core *core, struct fc_catchup *load)
{
    struct fc_budget *budget = &core->budget;
    struct fc_session *session = load->session;
    struct fc_credit *credit = &load->credit;
    const bool is_receiving = load->used && load->stage != FC_STAGE_THROUGH;
    if (is_receiving && !credit->is_counted) {
        if (budget->transfers++ == 0)
            fc_line_expect(core);
        if (session->transfers++ == 0)
            budget->senders++;
    } else if (!is_receiving && credit->is_counted) {
        budget->transfers--;
        if (--session->transfers == 0)
            budget->senders--;
    }
    credit->is_counted = is_receiving;

    const uint64_t bytes = is_receiving ? estimate_in_flight(core, load) : 0;
    budget->in_flight_bytes += bytes - credit->in_flight_bytes;
    session->in_flight_bytes += bytes - credit->in_flight_bytes;
    credit->in_flight_bytes = bytes;
}

/* -- credit ------------------------------------------------------------------------------------ */

uint32_t fc_budget_open(struct fc_core *core, struct fc_catchup *load)
{
    const uint64_t blocks = fc_earlier(budget_bytes(core) / FC_PACKED_BLOCK_BYTES, FC_CREDIT);
    load->credit.window = blocks == 0 ? 1 : (uint32_t)blocks;
    load->credit.wide_window = 0;
    load->credit.block_bytes = 0;
    fc_budget_update(core, load);
    return load->credit.window;
}

static void send_more(struct fc_core *core, struct fc_catchup *load, uint32_t blocks)
{
    if (load->credit.window == 0) {
        load->begun_us += core->now_us - load->credit.starved_us;
        fc_catchup_await_block(core, load);
    }
    load->credit.window += blocks;
    fc_budget_update(core, load);
    const struct fc_wire more = {.kind = FC_WIRE_MORE, .more = {.id = load->id, .credit = blocks}};
    fc_session_send(core, load->session, &more);
}

void fc_budget_note_block(struct fc_core *core, struct fc_catchup *load,
                          const struct fc_wire_block *block)
{
    struct fc_credit *credit = &load->credit;
    const uint64_t bytes = block->head.len + block->items.len + block->frames.len;
    if (credit->block_bytes == 0) {
        note_first_block(core, load, bytes);
        credit->block_bytes = block->items.len != 0 ? BLOCK_BYTES_MIN : FC_PACKED_BLOCK_BYTES;
    }
    if (credit->block_bytes < bytes)
        credit->block_bytes = bytes;
    if (credit->window != 0 && --credit->window == 0) {
        credit->starved_us = core->now_us;
        load->deadline_us = FC_NEVER;
    }
    fc_budget_update(core, load);
    core->catchup_due = true;
}

/* A peer keeps at most FC_CREDIT_MAX unused units, and silently drops the rest. So a larger window
 * may hold less than it seems, and could run dry if it were left to shrink. Each of its blocks is
 * therefore replaced, and it grows only to half the budget. */
static uint32_t blocks_for_wide_window(struct fc_core *core, struct fc_catchup *load)
{
    struct fc_credit *credit = &load->credit;
    const uint64_t bytes_max = fc_earlier(budget_bytes(core) / 2, FC_WINDOW_BYTES);
    if (credit->wide_window > credit->window && credit->wide_window < FC_WINDOW_BLOCKS &&
        load->session->in_flight_bytes + (2 * credit->block_bytes) <= bytes_max)
        credit->wide_window++;
    return credit->wide_window - credit->window;
}

static uint32_t blocks_to_grant(struct fc_core *core, struct fc_catchup *load)
{
    struct fc_credit *credit = &load->credit;
    if (credit->wide_window != 0)
        return blocks_for_wide_window(core, load);
    const uint32_t window_max = load->whole ? FC_CREDIT_MAX : FC_CREDIT;
    const uint64_t room = credit->window < window_max ? room_bytes(core, load->session) : 0;
    uint64_t blocks = fc_earlier(room / credit->block_bytes, window_max - credit->window);
    if (blocks == 0 && room != 0 && credit->window == 0)
        blocks = 1;
    if (credit->window + blocks == FC_CREDIT_MAX &&
        (FC_CREDIT_MAX + 1) * credit->block_bytes <= budget_bytes(core) / 2)
        credit->wide_window = FC_CREDIT_MAX;
    return (uint32_t)blocks;
}

void fc_budget_grant(struct fc_core *core)
{
    const uint32_t first = core->budget.credit_next;
    for (uint32_t i = 0; i < core->load_count; i++) {
        const uint32_t turn = (first + i) % core->load_count;
        struct fc_catchup *load = core->loads[turn];
        if (!load->used || (load->stage != FC_STAGE_BLOCKS && load->stage != FC_STAGE_FOLLOW))
            continue;
        const uint32_t blocks = blocks_to_grant(core, load);
        if (blocks != 0) {
            core->budget.credit_next = turn + 1;
            send_more(core, load, blocks);
        }
    }
}
