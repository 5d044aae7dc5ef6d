/* Internal interfaces of `fedcat move`, with which members leave for another federation.
 *
 * The "origin" is the old federation's home or a backup of it, and is only read. A "mover" is a
 * participant who leaves. It applies with a pair (node/state/pending/pairs.h), and once it is
 * admitted, what it had is copied into its new feed.
 *
 * Functions that return an exit status print their errors. */
#ifndef FC_NODE_CMD_NODE_MOVE_INTERNAL_H
#define FC_NODE_CMD_NODE_MOVE_INTERNAL_H

#include "node/cmd/node/recovery/key_owners.h"
#include "node/cmd/node/setup/join_addresses.h"
#include "node/cmd/node/setup/operator_details.h"
#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/batch.h"

/* -- origin.c ---------------------------------------------------------------------------------- */

/* A participant whose feed key the old node had, and that key's name in keys/. */
struct fc_old_key {
    struct fc_hash participant;
    char name[FC_HOME_NAME_BYTES_MAX + 1];
};

struct fc_origin {
    struct fc_cli cli;
    struct fc_client *client;
    struct fc_ledger *ledger;
    bool is_backup;
    bool is_private; /* reading its catalogue needed a sign-in */
    char operator_name[FC_HOME_NAME_BYTES_MAX + 1];
    struct fc_old_key *keys;
    size_t key_count;
};

/* Call fc_origin_close even after a failure. `origin` must not be moved while it is open. */
enum fc_exit fc_origin_open(const struct fc_cli *cli, const char *path, struct fc_origin *origin);
void fc_origin_close(struct fc_origin *origin);

/* Returns the participant whose feed key had this name there, or NULL. */
const struct fc_hash *fc_origin_key_holder(const struct fc_origin *origin, const char *name);

/* Returns the certificate whose keys the participant's id derives from, or NULL. */
const struct fc_certificate *fc_origin_first_certificate(const struct fc_origin *origin,
                                                         const struct fc_hash *participant);

/* Sets each owner's id. A key that is nobody's there is dropped with a warning. Unlike a recovery,
 * a move is open to those whom the old governors have revoked. */
enum fc_exit fc_origin_identify(struct fc_cli *cli, const struct fc_origin *origin,
                                struct fc_owners *owners);

/* -- one run ----------------------------------------------------------------------------------- */

enum fc_mover_state {
    FC_MOVER_APPLIED,  /* it waits for the governors */
    FC_MOVER_BLOCKED,  /* it cannot go on; `problem` says why */
    FC_MOVER_ADMITTED, /* it can sign, and may have more to copy */
    FC_MOVER_MOVED,    /* everything has been copied */
};

/* What this run has copied, or would copy if the mover were admitted. */
struct fc_move_counts {
    uint64_t entries, restricted_offers, groups, sources, status_lists;
};

struct fc_mover {
    struct fc_hash old_id, id; /* they differ only for one that has joined anew */
    char name[FC_TEXT_BYTES_MAX + 1];
    char key_name[FC_HOME_NAME_BYTES_MAX + 1]; /* of its new feed key; or empty */
    enum fc_mover_state state;
    const char *problem;
    bool is_admitted_elsewhere; /* it has applied, and its certificate has not reached this home */
    struct fc_move_counts counts;
};

struct fc_move {
    struct fc_cli *cli; /* of the new home */
    struct fc_origin origin;
    const char *const *key_places; /* the values of --recovery */
    uint32_t key_place_count;
    bool accepts_new_audience;
    struct fc_mover *movers;
    size_t mover_count;
    bool is_first_node; /* the address is only a charter, as when the federation is founded */
    char hub_url[FC_TEXT_BYTES_MAX + 1]; /* a node that has a mover's certificate; or empty */
    bool has_previewed_lists;
    bool leaves_entries;  /* something that could be published waits or stays behind */
    struct fc_json *left; /* with --json, the open array of what waits or stays behind */
};

/* -- applications.c ---------------------------------------------------------------------------- */

/* Creates the new home if necessary, applies for each owner that has not applied yet, and submits
 * the applications that are still open. Then lists the movers of this and all earlier runs. Drops
 * from `owners` the hosted participants whose keys were merely in a folder. */
enum fc_exit fc_move_apply(struct fc_move *move, struct fc_join_request *join, struct fc_ask *ask,
                           struct fc_operator *details, struct fc_owners *owners);

/* -- movers.c ---------------------------------------------------------------------------------- */

/* Adds a mover with its name in the old federation, or finds it. Returns NULL without memory. */
struct fc_mover *fc_mover_add(struct fc_move *move, const struct fc_hash *old_id);

/* Finds the name in keys/ of the feed key with this public key. */
bool fc_mover_find_key(const struct fc_home *home, const struct fc_key *key,
                       char name[FC_HOME_NAME_BYTES_MAX + 1]);

/* Sets the state of a mover that `ledger`, the new federation's, lists as a member. */
void fc_mover_check_member(const struct fc_home *home, const struct fc_ledger *ledger,
                           struct fc_mover *mover);

/* -- copy.c ------------------------------------------------------------------------------------ */

/* The state of copying for one mover. */
struct fc_copy {
    struct fc_move *move;
    struct fc_mover *mover;
    struct fc_publisher *publisher; /* NULL if the mover is not admitted: nothing is written then */
    struct fc_batch *batch;         /* while documents are being added */
    /* The hashes of the keys that the new feed has or has had. They are never written again. */
    struct fc_harvest_keys used_keys;
    /* The hashes of the keys that were not copied, and that a source must not publish afresh. */
    struct fc_harvest_keys kept_back;
    bool has_uncopied_offers; /* some restricted offers, listed in `kept_back` or not, are left */
    bool has_unknown_offers;  /* some restricted offers could not even be listed */
    bool has_unknown_sources; /* the origin is another member's, and cannot have the mover's */
    size_t left_count;        /* how many things have been reported as waiting or staying */
};

/* Copies what the mover has not copied yet. For one that is not admitted, only says what would
 * happen. `client` is the new node's. */
enum fc_exit fc_move_copy(struct fc_move *move, struct fc_client *client, struct fc_mover *mover);

/* -- steps.c ----------------------------------------------------------------------------------- */

/* A step, such as the group of a certain name, is marked in the new home when it is complete. It is
 * never repeated, so that nothing comes back that was withdrawn in the new federation. */
bool fc_copy_is_done(const struct fc_copy *copy, const char *step, const char *name);
enum fc_err fc_copy_set_done(const struct fc_copy *copy, const char *step, const char *name);

/* Documents are added between fc_copy_begin and fc_copy_end. `group` is NULL for public ones.
 * fc_copy_end takes the result so far, and adds to `*count` how many were published. */
enum fc_err fc_copy_begin(struct fc_copy *copy, const char *group);
enum fc_err fc_copy_add(struct fc_copy *copy, const struct fc_entry *entry, struct fc_span document,
                        uint64_t *count);
enum fc_err fc_copy_end(struct fc_copy *copy, enum fc_err err, uint64_t *count);

/* Reports an entry whose document the origin does not give. `why` is FC_E_WITHHELD or another
 * error of reading it. */
enum fc_err fc_copy_leave_entry(struct fc_copy *copy, const struct fc_message_entry *entry,
                                enum fc_err why);

/* -- groups.c, sources.c, status_lists.c ------------------------------------------------------- */

/* Puts the mover's reading keys into the new home, from the old home and from --recovery. */
enum fc_exit fc_copy_install_reading_keys(const struct fc_copy *copy);

/* These three return the errors of files and of either node. */
enum fc_err fc_copy_groups(struct fc_copy *copy);
enum fc_err fc_copy_sources(struct fc_copy *copy);
enum fc_err fc_copy_status_lists(struct fc_copy *copy);

/* -- report.c ---------------------------------------------------------------------------------- */

/* What waits can be copied by a later run, once the user has acted. */
enum fc_move_fate { FC_MOVE_WAITS, FC_MOVE_STAYS };

/* Names something of the mover's that is not copied. */
void fc_copy_leave(struct fc_copy *copy, enum fc_move_fate fate, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Says that the origin cannot tell whether the mover had sources. That leaves no entry behind. */
void fc_copy_leave_unknown_sources(struct fc_copy *copy);

/* Names a member of one of the mover's groups who is not in the new federation. Only the old one
 * knows its name, which the operator needs in order to check the group. */
void fc_copy_name_absent_reader(struct fc_copy *copy, const char *group,
                                const struct fc_hash *member);

/* These two print the lines before and after those of fc_copy_leave. */
void fc_move_print_heading(const struct fc_move *move, const struct fc_mover *mover);
void fc_move_print_counts(const struct fc_move *move, const struct fc_mover *mover);

/* Names what stays behind apart from the movers' entries, and prints the result. */
enum fc_exit fc_move_report(struct fc_move *move, struct fc_client *client);

#endif
