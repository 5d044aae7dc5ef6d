#include "node/erasure/pass.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#include "node/control/cli/client_signing.h"
#include "node/erasure/internal.h"
#include "node/os/clock.h"
#include "node/state/erasure/erasure.h"
#include "store/util/os/file.h"

static enum fc_err lock_passes(const struct fc_home *home, int *fd)
{
    char *path = fc_home_path(home, "erasure.lock");
    if (!path)
        return FC_E_NOMEM;
    *fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    enum fc_err err = FC_OK;
    if (*fd < 0 || flock(*fd, LOCK_EX) != 0)
        err = fc_file_error(errno);
    free(path);
    return err;
}

static void unlock_passes(struct fc_erasure_pass *pass)
{
    if (pass->lock_fd >= 0)
        close(pass->lock_fd);
    pass->lock_fd = -1;
}

enum fc_err fc_erasure_pass_init(struct fc_erasure_pass *pass, struct fc_cli *cli,
                                 struct fc_client *client)
{
    *pass = (struct fc_erasure_pass){.cli = cli, .client = client, .lock_fd = -1};
    enum fc_err err = lock_passes(&cli->home, &pass->lock_fd);
    if (err == FC_OK)
        pass->now_ms = fc_clock_wall_ms();
    return err;
}

/* Returns `keep_after_ms` for a scheduled pass. A store that was set aside is kept for a grace
 * period of half the time allowed for erasure.
 *
 * An earlier release may have set a store aside without warning that it would be deleted. So until
 * the schedule itself, which began at `since_ms`, is one grace period old, this returns 0, which
 * keeps all such stores. */
static uint64_t grace_from_ms(const struct fc_erasure_pass *pass, const struct fc_erasure *erasure)
{
    uint64_t grace_ms = fc_erasure_within_ms(&pass->cli->home) / 2;
    return erasure->since_ms + grace_ms <= pass->now_ms ? pass->now_ms - grace_ms : 0;
}

/* Records the pass in erasure.json, with the first thing that it could not erase as the problem. */
static void update_schedule(struct fc_erasure_pass *pass, struct fc_erasure *erasure)
{
    snprintf(erasure->problem, sizeof erasure->problem, "%s",
             pass->out_of_memory ? fc_err_text(FC_E_NOMEM) : "");
    for (size_t i = 0; i < pass->count && !erasure->problem[0]; i++)
        if (!pass->items[i].erased)
            snprintf(erasure->problem, sizeof erasure->problem, "%s: %s", pass->items[i].path,
                     pass->items[i].text);
    erasure->attempt_ms = pass->now_ms;
    if (erasure->problem[0])
        erasure->failures++;
    else
        erasure->last_pass_ms = pass->now_ms;
    enum fc_err err = fc_erasure_write(&pass->cli->home, erasure);
    if (err != FC_OK)
        fc_erasure_report_error(pass, "erasure.json", err);
}

/* A clock that is ahead makes everything look old. */
static void heed_gate(struct fc_erasure_pass *pass)
{
    struct fc_signing_report report;
    const bool is_known = fc_client_signing(pass->client, false, &report) == FC_OK;
    pass->keeps_expired = !is_known || report.state != FC_GATE_OPEN;
    if (!is_known || !report.allows_local)
        pass->keep_after_ms = 0;
}

void fc_erasure_pass_run(struct fc_erasure_pass *pass, bool scheduled)
{
    struct fc_erasure erasure;
    (void)fc_erasure_read(&pass->cli->home, &erasure);
    if (erasure.since_ms == 0 || erasure.since_ms > pass->now_ms)
        erasure.since_ms = pass->now_ms;
    pass->keep_after_ms = scheduled ? grace_from_ms(pass, &erasure) : pass->now_ms;
    if (scheduled)
        heed_gate(pass);

    fc_erasure_store(pass);
    fc_erasure_counters(pass);
    fc_erasure_old_stores(pass);
    fc_erasure_sources(pass);
    fc_erasure_leftovers(pass);

    update_schedule(pass, &erasure);
    unlock_passes(pass);
}

void fc_erasure_pass_finish(struct fc_erasure_pass *pass)
{
    unlock_passes(pass);
    for (size_t i = 0; i < pass->count; i++) {
        free(pass->items[i].path);
        free(pass->items[i].text);
    }
    free(pass->items);
}
