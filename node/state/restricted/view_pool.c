#include "node/state/restricted/view_pool.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/index/postings/observer.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/util/list.h"
#include "store/util/os/directory.h"
#include "store/util/os/entropy.h"
#include "store/util/os/file.h"

/* the initial size of a view's LMDB map, which grows as needed */
enum { FIRST_MAP_BYTES = 16 * 1024 * 1024 };

/* Returns a view's path, which the caller frees, or NULL when out of memory. An empty name gives
 * the folder of all views. */
static char *view_path(const struct fc_home *home, const char *name)
{
    char *path = nullptr;
    return asprintf(&path, "%s/views/%s", home->path, name) < 0 ? nullptr : path;
}

static bool is_absent(const char *path)
{
    return path && access(path, F_OK) != 0 && errno == ENOENT;
}

static enum fc_err remove_files(const struct fc_home *home, const char *name)
{
    char *path = view_path(home, name);
    enum fc_err err = path ? fc_directory_remove(path) : FC_E_NOMEM;
    if (err != FC_OK && is_absent(path))
        err = FC_OK;
    free(path);
    return err;
}

bool fc_view_pool_has_key_file(const struct fc_home *home, const char *name)
{
    char *path = nullptr;
    if (asprintf(&path, "%s/keys/reading-%s.key", home->path, name) < 0)
        return true;
    bool absent = is_absent(path);
    free(path);
    return !absent;
}

enum fc_err fc_private_views_delete_orphans(const struct fc_home *home)
{
    struct fc_directory views = {};
    char *path = view_path(home, "");
    enum fc_err err = path ? fc_directory_list_if_any(path, "*", &views) : FC_E_NOMEM;
    for (size_t i = 0; i < views.count; i++) {
        const char *name = views.entries[i].name;
        /* A view's folder has the name of its reading key, and those names have a fixed length. */
        bool is_view = strlen(name) == FC_READING_KEY_NAME_BYTES - 1;
        if (!is_view || fc_view_pool_has_key_file(home, name))
            continue;
        enum fc_err remove_err = remove_files(home, name);
        if (err == FC_OK)
            err = remove_err;
    }
    fc_directory_finish(&views);
    free(path);
    return err;
}

/* -- opening and closing, under the mutex ------------------------------------------------------ */

static void close_view(struct fc_private_views *views, struct fc_private_view *view)
{
    assert(view->users == 0);
    if (!view->replica)
        return;
    while (view->spare_count > 0)
        fc_reader_close(view->spare[--view->spare_count]);
    fc_readers_destroy(view->readers);
    fc_replica_close(view->replica);
    view->readers = nullptr;
    view->replica = nullptr;
    views->open_count--;
}

/* Closes the least recently read views that are not in use, until another may be opened. Views that
 * were only opened to be updated thus go before those that have readers. */
static void evict_unused_views(struct fc_private_views *views)
{
    while (views->open_count >= FC_PRIVATE_VIEWS_OPEN_MAX) {
        struct fc_private_view *oldest = nullptr;
        for (size_t i = 0; i < views->count; i++) {
            struct fc_private_view *view = views->list[i];
            if (view->replica && view->users == 0 &&
                (!oldest || view->last_read < oldest->last_read))
                oldest = view;
        }
        if (!oldest)
            return;
        close_view(views, oldest);
    }
}

static enum fc_err make_folder(const struct fc_home *home)
{
    char *path = view_path(home, "");
    if (!path)
        return FC_E_NOMEM;
    enum fc_err err = mkdir(path, 0700) == 0 || errno == EEXIST ? FC_OK : fc_file_error(errno);
    free(path);
    return err;
}

static enum fc_err open_view(struct fc_private_views *views, struct fc_private_view *view,
                             bool create)
{
    char *path = view_path(views->home, view->key.name);
    /* A view must catch up before it is read, so in a read-only home that is done in a copy. */
    const bool is_read_only = fc_kv_lmdb_is_read_only(fc_replica_kv(views->watch.source));
    const struct fc_kv_lmdb_config kv_config = {.path = path,
                                                .create = create,
                                                .map_bytes = FIRST_MAP_BYTES,
                                                .if_read_only =
                                                    is_read_only ? FC_LMDB_COPY : FC_LMDB_FAIL};
    struct fc_replica_config config = {.verifier = fc_verifier_plain(),
                                       .federation = views->federation,
                                       .create = create,
                                       .observer = &fc_search_index,
                                       .derived = true};

    enum fc_err err = path ? fc_entropy_fill(config.seed, sizeof config.seed) : FC_E_NOMEM;
    if (err == FC_OK && create)
        err = make_folder(views->home);
    if (err == FC_OK)
        err = fc_kv_lmdb_open(&kv_config, &config.kv);
    if (err == FC_OK)
        err = fc_replica_open(&config, &view->replica);
    free(path);
    if (err != FC_OK)
        return err;

    views->open_count++;
    err = fc_readers_create(view->replica, &view->readers);
    if (err != FC_OK)
        close_view(views, view);
    return err;
}

enum fc_err fc_view_pool_acquire_locked(struct fc_private_views *views,
                                        struct fc_private_view *view, bool create)
{
    if (view->gone || view->damaged)
        return FC_E_AGAIN;
    enum fc_err err = FC_OK;
    if (!view->replica) {
        evict_unused_views(views);
        err = open_view(views, view, create);
    }
    if (err == FC_OK)
        view->users++;
    return err;
}

enum fc_err fc_view_pool_acquire(struct fc_private_views *views, struct fc_private_view *view,
                                 bool create)
{
    pthread_mutex_lock(&views->mutex);
    enum fc_err err = fc_view_pool_acquire_locked(views, view, create);
    pthread_mutex_unlock(&views->mutex);
    return err;
}

void fc_view_pool_release(struct fc_private_views *views, struct fc_private_view *view)
{
    pthread_mutex_lock(&views->mutex);
    view->users--;
    pthread_mutex_unlock(&views->mutex);
}

enum fc_err fc_view_pool_discard(struct fc_private_views *views, struct fc_private_view *view)
{
    assert(view->damaged); /* so nobody opens it again meanwhile */
    pthread_mutex_lock(&views->mutex);
    bool in_use = view->users > 0;
    if (!in_use)
        close_view(views, view);
    pthread_mutex_unlock(&views->mutex);
    if (in_use)
        return FC_E_AGAIN;
    return remove_files(views->home, view->key.name);
}

void fc_view_pool_check_directories(struct fc_private_views *views)
{
    pthread_mutex_lock(&views->mutex);
    for (size_t i = 0; i < views->count; i++) {
        struct fc_private_view *view = views->list[i];
        char *path = view->replica ? view_path(views->home, view->key.name) : nullptr;
        if (is_absent(path))
            view->damaged = true;
        free(path);
    }
    pthread_mutex_unlock(&views->mutex);
}

/* -- the list ---------------------------------------------------------------------------------- */

size_t fc_view_pool_find(const struct fc_private_views *views, const char *name)
{
    size_t low = 0, high = views->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (strcmp(views->list[middle]->key.name, name) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

size_t fc_view_pool_range(const struct fc_private_views *views, const struct fc_hash *participant,
                          size_t *count)
{
    /* A view's name begins with its participant's id, so a participant's views are adjacent. */
    const char *id = fc_hex_of(participant);
    size_t first = fc_view_pool_find(views, id), end = first;
    while (end < views->count && fc_hash_eq(&views->list[end]->key.participant, participant))
        end++;
    *count = end - first;
    return first;
}

/* Adds a view for the key, or marks the existing one as no longer gone. */
static enum fc_err ensure_view(struct fc_private_views *views, const struct fc_reading_key *key)
{
    size_t index = fc_view_pool_find(views, key->name);
    if (index < views->count && strcmp(views->list[index]->key.name, key->name) == 0) {
        views->list[index]->gone = false;
        return FC_OK;
    }

    struct fc_private_view *view = calloc(1, sizeof *view);
    if (!view || !fc_list_room(views->list, views->count, views->cap)) {
        free(view);
        return FC_E_NOMEM;
    }
    view->key = *key;
    for (size_t i = views->count++; i > index; i--)
        views->list[i] = views->list[i - 1];
    views->list[index] = view;
    return FC_OK;
}

enum fc_err fc_view_pool_load_keys(struct fc_private_views *views)
{
    struct fc_reading_keys keys;
    enum fc_err err = fc_reading_keys_load(views->home, nullptr, &keys);
    if (err != FC_OK)
        return err;

    pthread_mutex_lock(&views->mutex);
    /* Mark all views as gone. ensure_view then clears the mark for each key that still exists. */
    for (size_t i = 0; i < views->count; i++)
        views->list[i]->gone = true;
    for (size_t i = 0; i < keys.count && err == FC_OK; i++)
        err = ensure_view(views, &keys.list[i]);
    pthread_mutex_unlock(&views->mutex);

    fc_reading_keys_finish(&keys);
    fc_view_pool_drop_gone(views);
    if (err != FC_OK)
        return err;
    return fc_private_views_delete_orphans(views->home);
}

static void destroy_view(struct fc_private_views *views, struct fc_private_view *view)
{
    /* Clear the condition that a failed update of this view may have raised. */
    if (views->log)
        fc_board_withdraw(views->log->board, FC_CONDITION_TASK_FAILING, view->key.name);
    close_view(views, view);
    fc_wipe(&view->key, sizeof view->key);
    free(view);
}

void fc_view_pool_drop_gone(struct fc_private_views *views)
{
    size_t kept = 0;
    pthread_mutex_lock(&views->mutex);
    for (size_t i = 0; i < views->count; i++) {
        struct fc_private_view *view = views->list[i];
        if (view->gone && view->users == 0)
            destroy_view(views, view);
        else
            views->list[kept++] = view;
    }
    views->count = kept;
    pthread_mutex_unlock(&views->mutex);
}

enum fc_err fc_private_views_create(const struct fc_home *home, struct fc_replica *source,
                                    struct fc_private_views **out)
{
    struct fc_private_views *views = calloc(1, sizeof *views);
    *out = views;
    if (!views)
        return FC_E_NOMEM;
    views->home = home;
    views->federation = fc_replica_federation(source);
    views->watch.source = source;
    (void)pthread_mutex_init(&views->mutex, nullptr); /* cannot fail with default attributes */
    return FC_OK;
}

void fc_private_views_destroy(struct fc_private_views *views)
{
    if (!views)
        return;
    for (size_t i = 0; i < views->count; i++)
        destroy_view(views, views->list[i]);
    free((void *)views->list);
    fc_feed_watch_finish(&views->watch);
    pthread_mutex_destroy(&views->mutex);
    free(views);
}
