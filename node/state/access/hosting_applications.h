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
    /* The user's token was created just for applying. Unless she is admitted, it is revoked when
     * the application is removed. */
    bool owns_token;

    enum fc_hosting_state state;
    /* `subject` identifies the application in governors' decisions: see fc_decline_subject. */
    struct fc_hash participant, subject;
    struct fc_key feed_key, recovery_key;
    char key_name[FC_HOME_NAME_BYTES_MAX + 1]; /* the name of the two key files in HOME/keys/ */
    /* `signatures` is the most governors' signatures seen so far on the pending certificate. */
    uint64_t applied_ms, changed_ms, signatures;
    /* When the application was found to have made no progress for FC_APPLICATION_DAYS, or 0. It
     * expires a day later. */
    uint64_t overdue_ms;
};

/* Creates the keys and queues the application. The caller sets the members of `hosting` up to
 * `owns_token`, and this function the rest. Returns FC_E_KNOWN if the user's previous application
 * is still waiting, FC_E_AGAIN if too many are waiting, and FC_E_FEDERATION if the node has no
 * charter. Also fails with FC_E_ARG, FC_E_FULL, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_hosting_apply(const struct fc_home *home, const struct fc_ledger *ledger,
                             struct fc_hosting *hosting, uint64_t now_ms);

/* Brings the user's application up to date and copies it to `out`. Returns FC_E_MISSING if she has
 * none; also fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_hosting_find(const struct fc_home *home, const struct fc_ledger *ledger,
                            const struct fc_hash *user, uint64_t now_ms, struct fc_hosting *out);

struct fc_hosting_waiting {
    struct fc_hash subjects[FC_HOSTING_WAITING_MAX];
    size_t count;
};

/* Brings all applications up to date, forgets those that ended FC_APPLICATION_DAYS ago, and lists
 * the ones that wait. Returns the first error, after trying all. */
enum fc_err fc_hosting_update_all(const struct fc_home *home, const struct fc_ledger *ledger,
                                  uint64_t now_ms, struct fc_hosting_waiting *out);

#endif
