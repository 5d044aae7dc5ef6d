#include "node/state/conditions/board.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "node/os/clock.h"
#include "store/util/list.h"

static constexpr uint64_t event_lifetime_us = 3600ULL * 1000 * 1000;

struct posting {
    enum fc_condition condition;
    char *subject, *detail;
    uint64_t expires_us; /* on the monotonic clock; UINT64_MAX for never */
};

struct fc_board {
    pthread_mutex_t mutex; /* guards the rest */
    struct posting *postings;
    size_t count, cap;
    uint64_t last_counts[FC_CONDITION_COUNT];
    struct fc_waiting_feeds waiting;
    enum fc_err waiting_err;                                       /* why `waiting` is not known */
    struct fc_board_delivery deliveries[FC_BOARD_DELIVERIES_KEPT]; /* a ring */
};

struct fc_board *fc_board_create(void)
{
    struct fc_board *board = calloc(1, sizeof *board);
    if (board)
        pthread_mutex_init(&board->mutex, nullptr);
    return board;
}

static void posting_finish(struct posting *posting)
{
    free(posting->subject);
    free(posting->detail);
}

void fc_board_destroy(struct fc_board *board)
{
    if (!board)
        return;
    for (size_t i = 0; i < board->count; i++)
        posting_finish(&board->postings[i]);
    free(board->postings);
    free(board->waiting.list);
    pthread_mutex_destroy(&board->mutex);
    free(board);
}

/* Removes the postings that match, and any that have expired. The caller holds the mutex. */
static void remove_postings(struct fc_board *board, enum fc_condition condition,
                            const char *subject)
{
    const uint64_t now_us = board->count > 0 ? fc_clock_mono_us() : 0;
    size_t kept = 0;
    for (size_t i = 0; i < board->count; i++) {
        struct posting *posting = &board->postings[i];
        const bool matches =
            posting->condition == condition && (!subject || strcmp(posting->subject, subject) == 0);
        if (matches || posting->expires_us <= now_us)
            posting_finish(posting);
        else
            board->postings[kept++] = *posting;
    }
    board->count = kept;
}

static void post_until(struct fc_board *board, enum fc_condition condition, const char *subject,
                       const char *detail, uint64_t expires_us)
{
    if (!board)
        return;
    struct posting posting = {condition, strdup(subject), strdup(detail), expires_us};
    pthread_mutex_lock(&board->mutex);
    remove_postings(board, condition, subject);
    if (posting.subject && posting.detail &&
        fc_list_room(board->postings, board->count, board->cap))
        board->postings[board->count++] = posting;
    else
        posting_finish(&posting);
    pthread_mutex_unlock(&board->mutex);
}

void fc_board_post(struct fc_board *board, enum fc_condition condition, const char *subject,
                   const char *detail)
{
    post_until(board, condition, subject, detail, UINT64_MAX);
}

void fc_board_post_event(struct fc_board *board, enum fc_condition condition, const char *subject,
                         const char *detail)
{
    post_until(board, condition, subject, detail, fc_clock_mono_us() + event_lifetime_us);
}

void fc_board_withdraw(struct fc_board *board, enum fc_condition condition, const char *subject)
{
    if (!board)
        return;
    pthread_mutex_lock(&board->mutex);
    remove_postings(board, condition, subject);
    pthread_mutex_unlock(&board->mutex);
}

void fc_board_read(struct fc_board *board, struct fc_conditions *conditions)
{
    if (!board)
        return;
    const uint64_t now_us = fc_clock_mono_us();
    pthread_mutex_lock(&board->mutex);
    for (size_t i = 0; i < board->count; i++) {
        const struct posting *posting = &board->postings[i];
        if (posting->expires_us > now_us)
            fc_conditions_add(conditions, posting->condition, "%s", posting->detail);
    }
    pthread_mutex_unlock(&board->mutex);
}

void fc_board_set_last_count(struct fc_board *board, enum fc_condition condition, uint64_t count)
{
    if (!board)
        return;
    pthread_mutex_lock(&board->mutex);
    board->last_counts[condition] = count;
    pthread_mutex_unlock(&board->mutex);
}

uint64_t fc_board_last_count(struct fc_board *board, enum fc_condition condition)
{
    if (!board)
        return 0;
    pthread_mutex_lock(&board->mutex);
    const uint64_t count = board->last_counts[condition];
    pthread_mutex_unlock(&board->mutex);
    return count;
}

static enum fc_err copy_feeds(const struct fc_waiting_feed *list, size_t count,
                              struct fc_waiting_feeds *out)
{
    *out = (struct fc_waiting_feeds){};
    if (count == 0)
        return FC_OK;
    out->list = calloc(count, sizeof *list);
    if (!out->list)
        return FC_E_NOMEM;
    memcpy(out->list, list, count * sizeof *list);
    out->count = count;
    return FC_OK;
}

enum fc_err fc_board_post_waiting_feeds(struct fc_board *board, const struct fc_waiting_feed *list,
                                        size_t count)
{
    if (!board)
        return FC_OK;
    pthread_mutex_lock(&board->mutex);
    free(board->waiting.list);
    const enum fc_err err = copy_feeds(list, count, &board->waiting);
    board->waiting_err = err;
    pthread_mutex_unlock(&board->mutex);
    return err;
}

enum fc_err fc_board_waiting_feeds(struct fc_board *board, const struct fc_home *home,
                                   struct fc_waiting_feeds *out)
{
    if (!board)
        return fc_waiting_feeds_read(home, out);
    pthread_mutex_lock(&board->mutex);
    enum fc_err err = copy_feeds(board->waiting.list, board->waiting.count, out);
    if (err == FC_OK)
        err = board->waiting_err;
    pthread_mutex_unlock(&board->mutex);
    return err;
}

void fc_board_post_delivery(struct fc_board *board, uint64_t index,
                            const struct fc_board_delivery *delivery)
{
    if (!board)
        return;
    pthread_mutex_lock(&board->mutex);
    board->deliveries[index % FC_BOARD_DELIVERIES_KEPT] = *delivery;
    pthread_mutex_unlock(&board->mutex);
}

bool fc_board_delivery(struct fc_board *board, uint64_t index, const struct fc_hash *head,
                       struct fc_board_delivery *out)
{
    if (!board)
        return false;
    pthread_mutex_lock(&board->mutex);
    *out = board->deliveries[index % FC_BOARD_DELIVERIES_KEPT];
    pthread_mutex_unlock(&board->mutex);
    return fc_hash_eq(&out->head, head);
}
