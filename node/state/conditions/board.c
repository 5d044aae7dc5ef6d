#include "node/state/conditions/board.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "node/os/clock.h"
#include "store/util/list.h"

static const uint64_t event_lifetime_us = 3600ULL * 1000 * 1000;

struct posting {
    enum fc_condition condition;
    char *subject, *detail;
    uint64_t expires_us; /* on the monotonic clock; UINT64_MAX for never */
};

struct fc_board {
    pthread_mutex_t mutex; /* guards the rest */
    struct posting *postings;
    size_t count, cap;
};

struct fc_board *fc_board_create(void)
{
    struct fc_board *board = calloc(1, sizeof *board);
    if (board)
        pthread_mutex_init(&board->mutex, NULL);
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
