/* Inside the daemon: what its files share. */
#ifndef FC_NODE_DAEMON_LOOP_INSIDE_H
#define FC_NODE_DAEMON_LOOP_INSIDE_H

#include <stdint.h>

#include "net/transport/transport.h"
#include "net/transport/verify_pool.h"
#include "node/control/rpc/status_snapshot.h"
#include "node/daemon/forward/condition_watch.h"
#include "node/daemon/forward/forwarder.h"
#include "node/daemon/loop/background_job.h"
#include "node/daemon/loop/clients.h"
#include "node/daemon/loop/daemon.h"
#include "node/daemon/notify/notifier.h"
#include "node/daemon/sparql/mirror.h"
#include "node/daemon/tasks/alerts.h"
#include "node/daemon/tasks/bootstrapper.h"
#include "node/daemon/tasks/derived/changelog_writer.h"
#include "node/daemon/tasks/store/erasure_schedule.h"
#include "node/daemon/tasks/derived/first_sync.h"
#include "node/daemon/tasks/governance_watch.h"
#include "node/daemon/tasks/harvest_schedule.h"
#include "node/daemon/tasks/derived/indexing.h"
#include "node/daemon/tasks/signing/list_republish.h"
#include "node/daemon/tasks/derived/offer_worker.h"
#include "node/daemon/tasks/peer_reports.h"
#include "node/daemon/tasks/privacy_watch.h"
#include "node/daemon/tasks/restore_watch.h"
#include "node/daemon/tasks/store/scrubbing.h"
#include "node/daemon/tasks/store/space_watch.h"
#include "node/daemon/tasks/store/store_watch.h"
#include "node/daemon/tasks/derived/thesaurus_loader.h"
#include "node/daemon/tasks/signing/timekeeping.h"
#include "node/daemon/tasks/tls_watch.h"
#include "node/daemon/tasks/signing/upkeep.h"
#include "node/daemon/tasks/derived/validation.h"
#include "node/daemon/tasks/store/view_scrubbing.h"
#include "node/http/interop/interop.h"
#include "node/http/server/server.h"
#include "node/os/call_queue.h"
#include "store/util/cache.h"

/* A message that a link did not take; it goes back to the core. */
struct returned {
    fc_link link;
    struct fc_buf bytes;
};

/* What answers over HTTP, made from one configuration. */
struct fc_front {
    struct fc_http *http; /* NULL: none is wanted */
    struct fc_interop *interop;
    struct fc_scanner *scanner;
    struct fc_roots *roots;
    struct fc_config *config; /* to be freed with it; NULL: somebody else's */
};

enum {
    FC_DAEMON_WRITE_BYTES = 64 * 1024 * 1024, /* that one transaction of the loop may dirty */
    FC_DAEMON_TASK_SLOTS = 32,
};

struct fc_daemon {
    struct fc_cli *cli;
    const struct fc_config *config;
    const struct fc_config *first_config; /* the one that the node started with */
    struct fc_config *next_config;        /* a reload that waits for its thesauri; or NULL */
    struct fc_thesaurus_loader thesauri;
    struct fc_log_options log_options;
    struct fc_log log;
    struct fc_cache_budget budget;
    struct fc_replica *replica;
    struct fc_verify_pool *pool;
    struct fc_transport *transport;
    uint32_t links_max; /* as many as the limit on open files allows */
    struct fc_core *core;
    struct fc_clients *clients;
    struct fc_background_job *aside;
    struct fc_harvests *harvests;
    struct fc_forwarder *forwarder;
    struct fc_condition_watch *conditions;
    struct fc_notifier *notifier;
    struct fc_sparql_mirror *sparql;
    struct fc_readers *readers;
    struct fc_front front;
    struct fc_front leaving; /* its place was taken, and it ends what it has begun */
    uint64_t leaves_us;      /* until when it answers as before; 0: it is closing */
    struct fc_background_call closing;
    struct fc_tls_watch tls_watch;
    struct fc_service service;
    struct fc_author_places key_places; /* the service's */
    struct fc_snapshots *snapshots;     /* of it, for who answers over HTTP */
    uint64_t snapshot_us;               /* when the next is due */
    bool untold;                        /* something may have changed since the last */
    struct fc_upkeep upkeep;
    struct fc_timekeeping timekeeping;
    struct fc_peer_reports peer_reports;
    struct fc_store_watch *store_watch;
    struct fc_alerts troubles;
    struct fc_restore_watch restore_watch;
    struct fc_governance_watch governance;
    struct fc_privacy_watch privacy;
    struct fc_first_sync first_sync;
    struct fc_space_watch space;
    uint64_t upload_sweep_us; /* when expired uploads are next removed */
    struct fc_indexing indexing;
    struct fc_judging *judging;
    struct fc_offer_worker *offers;
    struct fc_list_republisher lists;
    struct fc_erasure_schedule erasure;
    struct fc_scrubbing scrubbing;
    struct fc_private_views *private_views;
    struct fc_view_scrubbing view_scrubbing;
    struct fc_changelog_writer telling;
    struct fc_effects effects;
    struct fc_bootstrapper boot;
    const char *announced[FC_ENDPOINTS_MAX];
    int signal_fd;
    bool stop, reread;
    bool idle;   /* no peer had anything in this turn */
    bool asked;  /* a command's request waits for the next turn */
    bool untidy; /* rows are left behind, to be seen to at `tidy_us` or when there is time then */
    uint64_t tidy_us, tidy_arrivals;
    uint64_t news_us; /* when something last arrived */
    uint64_t bulk_us; /* until when more is expected of somebody who brings much */
    struct returned *returned;
    size_t returned_count, returned_cap;
    struct fc_key *failed_dials; /* to be told to the core */
    size_t failed_count, failed_cap;
    bool lost; /* the core is to be told that a transaction was lost */
    bool
        led; /* peers heard of an arrival that is not in the store: node/daemon/loop/early_send.c */
    uint64_t backoff_ms;                           /* 0: the store takes writes */
    uint64_t resume_us;                            /* when to try writing again */
    uint64_t task_resume_us[FC_DAEMON_TASK_SLOTS]; /* the same for a task; 0: it has not failed */
    uint64_t recheck_us, notify_us, watchdog_us; /* next times; watchdog_us 0: none */
    uint64_t watchdog_interval_us;
    uint64_t seen_arrivals;
};

/* All routes; ends with NULL. */
extern const struct fc_http_group *const fc_http_groups[];

/* What a configuration says of HTTP, in the place of `before` (NULL: there is none). */
enum fc_err fc_front_open(struct fc_daemon *d, const struct fc_config *config,
                          struct fc_http *before, struct fc_front *front,
                          struct fc_error *fault);
void fc_front_close(struct fc_front *front);
/* As others dial this node: what the configuration says, else what is bound and is no wildcard. */
void fc_daemon_announce(struct fc_daemon *d);
/* The configuration's log settings, with the command line's options applied. */
struct fc_config_log fc_daemon_log_config(const struct fc_daemon *d);
/* Takes a changed configuration in, as far as that can be done; the log says what came of it.
 * Call it again while `next_config` is set. */
void fc_daemon_reread(struct fc_daemon *d);
/* Logs and posts the settings that do not work as they are written. */
void fc_daemon_warn_of_settings(struct fc_daemon *d);
/* Replaces the front end with one that has the same configuration, but has read its files again.
 * Only while none is leaving. The errors of fc_front_open. */
enum fc_err fc_daemon_reopen_front(struct fc_daemon *d, struct fc_error *fault);
/* Sees to a front whose place was taken. True: there is none any more. */
bool fc_daemon_see_off(struct fc_daemon *d);
void fc_daemon_leave(struct fc_daemon *d); /* waits for that */

/* Runs the periodic tasks (tasks.c); those that write only if `may_write`. */
void fc_daemon_tasks_run(struct fc_daemon *d, bool may_write);
/* Updates the signing gate if that is due, and acts on a jump of the clock. */
void fc_daemon_watch_clock(struct fc_daemon *d);
uint64_t fc_daemon_tasks_due_us(const struct fc_daemon *d); /* when the first wants to run */

/* Works until a signal ends it. */
enum fc_err fc_daemon_serve(struct fc_daemon *d);
/* The store did not take a write: the next is tried later. */
void fc_daemon_note_failure(struct fc_daemon *d, enum fc_err err);
void fc_daemon_note_success(struct fc_daemon *d); /* it took one */
/* Call before and after something that blocks the loop for long. */
void fc_daemon_extend_timeouts(const struct fc_daemon *d, bool begins);
/* Answers one request of a command (fc_clients_config). */
void fc_daemon_answer(void *ctx, struct fc_span request, struct fc_buf *response);

/* -- early_send.c ------------------------------------------------------------------------------ */

/* Whether this request qualifies for an early send now. */
bool fc_early_send_is_for(const struct fc_daemon *d, enum fc_verb verb, struct fc_span request);
/* Handles the request like fc_service_run, with the same errors. */
enum fc_err fc_early_send_run(struct fc_daemon *d, struct fc_span request,
                              struct fc_buf *response);
/* Starts a new epoch, in its own transaction, if an early send was not committed. Call it before
 * any write that peers could see; if it returns a store error, do not write. */
enum fc_err fc_early_send_settle(struct fc_daemon *d);
/* At startup: detects whether the node crashed between an early send and its commit. */
void fc_early_send_look_back(struct fc_daemon *d);

/* -- systemd.c --------------------------------------------------------------------------------- */

void fc_notify(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Call before a step of the start whose time grows with the store. Shows `step` as the service's
 * status, and extends the start timeout. */
void fc_notify_start_step(const char *step);
/* The watchdog timeout; 0: none. */
uint64_t fc_notify_watchdog_us(void);

/* -- core_driver.c ----------------------------------------------------------------------------- */

/* Steps the core at the current time. A replica transaction must be open. Errors: the store's. */
enum fc_err fc_daemon_step(struct fc_daemon *d, struct fc_event *event);
enum fc_err fc_daemon_step_kind(struct fc_daemon *d, enum fc_event_kind kind);
/* Executes the pending effects: sends, dials, closes and log lines. */
void fc_daemon_carry_out(struct fc_daemon *d);

#endif
