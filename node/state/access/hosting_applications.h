/* Hosting applications: a user asks this node to keep her organisation's keys and to apply with
 * them. Each user has at most one, in HOME/hosting/USER.json. Admission gives her every role
 * for the participant; if the application is declined or expires, its keys are deleted. All
 * functions may be called from any thread. */
#ifndef FC_NODE_STATE_ACCESS_HOSTING_APPLICATIONS_H
#define FC_NODE_STATE_ACCESS_HOSTING_APPLICATIONS_H

#include "node/state/access/caller.h"
#include "node/state/pending/contacts.h"
#include "node/state/pending/progress.h"

enum { FC_HOSTING_WAITING_MAX = 64 };

enum fc_hosting_state {
    FC_HOSTING_WAITING,
    FC_HOSTING_ADMITTED,
    FC_HOSTING_DECLINED,
    FC_HOSTING_EXPIRED,
};
const char *fc_hosting_state_name(enum fc_hosting_state state);

struct fc_hosting {
    /* What the applicant has entered. */
    char name[FC_TEXT_BYTES_MAX + 1], country[3], url[FC_TEXT_BYTES_MAX + 1];
    const struct fc_contact *contact; /* stored with the pending application, not here */
    struct fc_caller user;            /* only its id, issuer, subject and name are stored */
    bool owns_token; /* the user is a token made for applying, which ends with the application */

    enum fc_hosting_state state;
    struct fc_hash participant, subject; /* fc_decline_subject */
    struct fc_key feed_key, recovery_key;
    char key_name[FC_HOME_NAME_BYTES_MAX + 1]; /* in keys/ */
    uint64_t applied_ms, changed_ms, signatures;
    uint64_t overdue_ms; /* when it was found to have waited too long; it expires a day later */
};

/* Makes the keys and queues the application. The caller sets the first group of members, and this
 * function the rest. FC_E_KNOWN: the user's previous application still waits; FC_E_AGAIN: too many
 * wait; FC_E_FEDERATION: the node has no charter; FC_E_ARG, FC_E_FULL, FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_hosting_apply(const struct fc_home *home, const struct fc_ledger *ledger,
                                         struct fc_hosting *hosting, uint64_t now_ms);
/* Brings the user's application up to date and returns it. FC_E_MISSING, FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_hosting_find(const struct fc_home *home, const struct fc_ledger *ledger,
                                        const struct fc_hash *user, uint64_t now_ms,
                                        struct fc_hosting *out);

struct fc_hosting_waiting {
    struct fc_hash subjects[FC_HOSTING_WAITING_MAX];
    size_t count;
};
/* Brings all applications up to date, forgets those that ended FC_APPLICATION_DAYS ago, and lists
 * the ones that wait. Returns the first error, after trying all. */
FC_MUST_USE enum fc_err fc_hosting_settle(const struct fc_home *home,
                                          const struct fc_ledger *ledger, uint64_t now_ms,
                                          struct fc_hosting_waiting *out);

#endif
