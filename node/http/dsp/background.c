#include "node/http/dsp/background.h"

#include <stdlib.h>

/* -- locating a page --------------------------------------------------------------------------- */

struct locating {
    struct fc_scanner_task task;
    struct fc_dsp_scan scan;
};

static void destroy_tallies(void *tallies)
{
    fc_dsp_tallies_destroy(tallies);
}

static enum fc_err locate(struct fc_scanner_task *task, struct fc_replica *replica,
                          struct fc_scanner_cache *cache, uint64_t until_us)
{
    struct fc_dsp_scan *scan = &((struct locating *)task)->scan;
    if (!cache->data)
        *cache = (struct fc_scanner_cache){fc_dsp_tallies_create(), destroy_tallies};
    scan->tallies = cache->data;
    enum fc_err err = scan->tallies ? fc_dsp_scan_run(scan, replica, until_us) : FC_E_NOMEM;
    return err == FC_OK && !scan->done && !scan->spent ? FC_E_AGAIN : err;
}

static void destroy_locating(struct fc_scanner_task *task)
{
    fc_dsp_scan_finish(&((struct locating *)task)->scan);
    free(task);
}

enum fc_err fc_dsp_locate_start(struct fc_scanner *scanner, const struct fc_dsp_scan *scan,
                                struct fc_scanner_task **task)
{
    struct locating *locating = calloc(1, sizeof *locating);
    *task = NULL;
    if (!locating)
        return FC_E_NOMEM;
    locating->task = (struct fc_scanner_task){.step = locate, .destroy = destroy_locating};
    enum fc_err err = fc_dsp_scan_fork(scan, &locating->scan);
    if (err != FC_OK) {
        destroy_locating(&locating->task);
        return err;
    }
    err = fc_scanner_add(scanner, &locating->task);
    *task = err == FC_OK ? &locating->task : NULL;
    return err;
}

const struct fc_dsp_scan *fc_dsp_located(const struct fc_scanner_task *task)
{
    return &((const struct locating *)task)->scan;
}

/* -- indexing policy ids ----------------------------------------------------------------------- */

struct indexing {
    struct fc_scanner_task task;
    struct fc_name_index *index;
};

static enum fc_err index_policies(struct fc_scanner_task *task, struct fc_replica *replica,
                                  struct fc_scanner_cache *cache, uint64_t until_us)
{
    struct fc_dsp_sharing sharing = {
        .index = ((struct indexing *)task)->index, .replica = replica, .until_us = until_us};
    (void)cache;
    return fc_dsp_sharing_update(&sharing);
}

static void destroy_indexing(struct fc_scanner_task *task)
{
    free(task);
}

enum fc_err fc_dsp_indexing_start(struct fc_scanner *scanner, struct fc_name_index *index,
                                  struct fc_scanner_task **task)
{
    struct indexing *indexing = malloc(sizeof *indexing);
    *task = NULL;
    if (!indexing)
        return FC_E_NOMEM;
    *indexing = (struct indexing){{.step = index_policies, .destroy = destroy_indexing}, index};
    enum fc_err err = fc_scanner_add(scanner, &indexing->task);
    *task = err == FC_OK ? &indexing->task : NULL;
    return err;
}
