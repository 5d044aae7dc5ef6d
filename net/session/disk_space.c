#include "net/session/disk_space.h"

#include "net/session/pending.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

/* Typical values for estimating a feed's size on disk: how much its documents are compressed, and
 * the size of an entry's rows in the feed and the search index. */
enum { COMPRESSION_RATIO = 3, BYTES_PER_ENTRY = 1200 };

/* Keeps the products below from overflowing, whatever a head states. */
static constexpr uint64_t stated_max = (uint64_t)1 << 44;
static constexpr uint64_t permille_max = (uint64_t)1 << 19;

static_assert(FC_SPACE_WAITING_MAX == FC_PENDING_MAX / 2, "see fc_pending_has_room");

static uint64_t at_most(uint64_t value, uint64_t limit)
{
    return value < limit ? value : limit;
}

static uint64_t saturating_sub(uint64_t value, uint64_t base)
{
    return value > base ? value - base : 0;
}

static size_t position_of(const struct fc_space_state *space, const struct fc_hash *participant)
{
    return fc_lower_bound(i, space->waiting_count,
                          fc_hash_cmp(&space->waiting[i].participant, participant) < 0);
}

const struct fc_waiting_feed *fc_space_waiting(const struct fc_core *core,
                                               const struct fc_hash *participant)
{
    const struct fc_space_state *space = &core->space;
    const size_t at = position_of(space, participant);
    const bool is_listed =
        at < space->waiting_count && fc_hash_eq(&space->waiting[at].participant, participant);
    return is_listed ? &space->waiting[at] : nullptr;
}

enum fc_err fc_space_put_waiting(struct fc_core *core, const struct fc_waiting_feed *feed)
{
    struct fc_space_state *space = &core->space;
    const size_t at = position_of(space, &feed->participant);
    if (!fc_space_waiting(core, &feed->participant)) {
        if (!fc_list_room(space->waiting, space->waiting_count, space->waiting_cap))
            return FC_E_NOMEM;
        /* NOLINTNEXTLINE(clang-analyzer-core.NonNullParamChecker): it has a capacity */
        memmove(space->waiting + at + 1, space->waiting + at,
                (space->waiting_count - at) * sizeof *space->waiting);
        space->waiting_count++;
    } else if (memcmp(&space->waiting[at], feed, sizeof *feed) == 0) {
        return FC_OK;
    }
    space->waiting[at] = *feed;
    space->changes++;
    return FC_OK;
}

static void remove_at(struct fc_space_state *space, size_t at)
{
    space->waiting_count--;
    memmove(space->waiting + at, space->waiting + at + 1,
            (space->waiting_count - at) * sizeof *space->waiting);
    space->changes++;
}

void fc_space_caught_up(struct fc_core *core, const struct fc_hash *participant, fc_version version)
{
    const struct fc_waiting_feed *feed = fc_space_waiting(core, participant);
    if (feed && feed->version <= version)
        remove_at(&core->space, (size_t)(feed - core->space.waiting));
}

/* Whether some peer has sent a head of this feed that is still to be fetched. */
static bool is_offered(const struct fc_core *core, const struct fc_hash *participant)
{
    for (uint32_t i = 0; i < core->session_count; i++)
        for (uint32_t j = 0; j < core->sessions[i]->pending_count; j++)
            if (core->sessions[i]->pending[j].wait == FC_WAIT_LOAD &&
                fc_hash_eq(&core->sessions[i]->pending[j].participant, participant))
                return true;
    return false;
}

/* A feed normally waits until an undamaged copy of the awaited version is stored. The feed of a
 * revoked or unknown member may never reach that version, so it waits only while a peer offers
 * it. */
static bool has_stopped_waiting(const struct fc_core *core, const struct fc_waiting_feed *waiting)
{
    struct fc_replica *replica = core->config.replica;
    struct fc_participant member;
    struct fc_feed feed;
    if (fc_ledger_participant(fc_replica_ledger(replica), &waiting->participant, &member) !=
            FC_OK ||
        member.revocation)
        return !is_offered(core, &waiting->participant);
    return fc_replica_feed(replica, &waiting->participant, &feed) == FC_OK && !feed.damaged &&
           feed.version >= waiting->version;
}

void fc_space_set(struct fc_core *core, const struct fc_disk_space *disk)
{
    struct fc_space_state *space = &core->space;
    const uint64_t before = space->disk.free_bytes;
    space->is_limited = true;
    space->disk = *disk;
    for (size_t i = space->waiting_count; i-- > 0;)
        if (has_stopped_waiting(core, &space->waiting[i]))
            remove_at(space, i);
    if (space->waiting_count > 0 && disk->free_bytes > before) {
        /* A waiting feed may fit now, so run the catch-up scheduler at once. */
        core->catchup_due = true;
        core->deadline_us = 0;
    }
}

const struct fc_space_state *fc_space_state(const struct fc_core *core)
{
    return &core->space;
}

static bool is_own(const struct fc_core *core, const struct fc_hash *participant)
{
    const struct fc_disk_space *disk = &core->space.disk;
    return fc_hash_eq(participant, &core->config.participant) ||
           (disk->is_own && disk->is_own(disk->ctx, participant));
}

/* Estimates how much more disk space the feed will take at `head` than it does now. Returns 0 if it
 * does not grow. */
static uint64_t estimate_growth(const struct fc_core *core, const struct fc_head *head)
{
    struct fc_feed held;
    if (fc_replica_feed(core->config.replica, &head->participant, &held) != FC_OK)
        held = (struct fc_feed){};
    const uint64_t entries = at_most(head->entries, stated_max);
    const uint64_t bytes = at_most(head->bytes, stated_max);
    return saturating_sub((bytes / COMPRESSION_RATIO) + (entries * BYTES_PER_ENTRY),
                          (held.bytes / COMPRESSION_RATIO) + (held.entries * BYTES_PER_ENTRY));
}

static void start_waiting(struct fc_core *core, const struct fc_head *head, uint64_t needed_bytes,
                          uint64_t measured_permille)
{
    const struct fc_waiting_feed *known = fc_space_waiting(core, &head->participant);
    const fc_version version =
        known && known->version > head->version ? known->version : head->version;
    const struct fc_waiting_feed feed = {head->participant, version, needed_bytes,
                                         measured_permille};
    if (fc_space_put_waiting(core, &feed) != FC_OK)
        core->err = FC_E_NOMEM;
}

bool fc_space_fits(struct fc_core *core, const struct fc_head *head, uint64_t promised_bytes,
                   uint64_t *needed_bytes)
{
    *needed_bytes = 0;
    if (!core->space.is_limited)
        return true;

    const struct fc_waiting_feed *known = fc_space_waiting(core, &head->participant);
    const uint64_t estimated = estimate_growth(core, head);
    /* There are two predictions of the need, and the larger one is used. `estimated` assumes
     * typical entries. `measured` applies the ratio of disk space to stated size that was seen when
     * an earlier transfer of this feed ran out of space.
     *
     * That ratio is ignored for a newer head that does not make the stored feed grow, because the
     * publisher may have removed what did not fit. */
    const bool is_measured = known && (estimated > 0 || head->version <= known->version);
    const uint64_t permille = is_measured ? at_most(known->measured_permille, permille_max) : 0;
    const uint64_t measured = at_most(head->bytes, stated_max) * permille / 1000;
    *needed_bytes = measured > estimated ? measured : estimated;

    if (*needed_bytes <= saturating_sub(core->space.disk.free_bytes, promised_bytes) ||
        is_own(core, &head->participant))
        return true;
    start_waiting(core, head, *needed_bytes, permille);
    return false;
}

bool fc_space_is_insufficient(const struct fc_core *core, const struct fc_hash *participant,
                              fc_version version, uint64_t promised_bytes)
{
    const struct fc_waiting_feed *feed = fc_space_waiting(core, participant);
    return core->space.is_limited && feed && version <= feed->version &&
           feed->needed_bytes > saturating_sub(core->space.disk.free_bytes, promised_bytes) &&
           !is_own(core, participant);
}

bool fc_space_is_used_up(const struct fc_core *core, const struct fc_hash *participant,
                         uint64_t unwritten_bytes)
{
    return core->space.is_limited && core->space.disk.free_bytes <= unwritten_bytes &&
           !(participant && is_own(core, participant));
}

/* Never reduces the free space to 0, which would end transfers on a mere estimate. Only the
 * driver's measurement (fc_space_set) can do that. */
void fc_space_spend(struct fc_core *core, uint64_t bytes)
{
    uint64_t *free_bytes = &core->space.disk.free_bytes;
    if (*free_bytes > 0)
        *free_bytes = saturating_sub(*free_bytes - 1, bytes) + 1;
}

void fc_space_give_up(struct fc_core *core, const struct fc_head *head, uint64_t needed_bytes)
{
    needed_bytes = at_most(needed_bytes, stated_max);
    const uint64_t stated = head->bytes > 0 ? head->bytes : 1;
    /* Both the size and its ratio to the stated size are rounded up. */
    start_waiting(core, head, needed_bytes + 1, (needed_bytes * 1000 / stated) + 1);
}
