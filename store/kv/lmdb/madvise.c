#include "store/kv/lmdb/madvise.h"

#include <sys/mman.h>

void fc_lmdb_advice_init(struct fc_lmdb_advice *advice)
{
    *advice = (struct fc_lmdb_advice){.map = nullptr};
    (void)pthread_mutex_init(&advice->mutex, nullptr); /* cannot fail */
}

void fc_lmdb_advice_finish(struct fc_lmdb_advice *advice)
{
    pthread_mutex_destroy(&advice->mutex);
}

/* If the advice is ignored, only time is lost. */
static void apply_advice(const struct fc_lmdb_advice *advice)
{
    if (advice->map)
        (void)madvise(advice->map, advice->bytes, advice->scans > 0 ? MADV_NORMAL : MADV_RANDOM);
}

void fc_lmdb_advice_set_map(struct fc_lmdb_advice *advice, void *map, size_t bytes)
{
    pthread_mutex_lock(&advice->mutex);
    advice->map = map;
    advice->bytes = bytes;
    apply_advice(advice);
    pthread_mutex_unlock(&advice->mutex);
}

void *fc_lmdb_advice_get_map(struct fc_lmdb_advice *advice)
{
    pthread_mutex_lock(&advice->mutex);
    void *map = advice->map;
    pthread_mutex_unlock(&advice->mutex);
    return map;
}

void fc_lmdb_advice_pass(struct fc_lmdb_advice *advice, bool begins)
{
    pthread_mutex_lock(&advice->mutex);
    const bool was_scanning = advice->scans > 0;
    if (begins)
        advice->scans++;
    else
        advice->scans--;
    if ((advice->scans > 0) != was_scanning)
        apply_advice(advice);
    pthread_mutex_unlock(&advice->mutex);
}
