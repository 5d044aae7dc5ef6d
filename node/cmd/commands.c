#include "node/cmd/commands.h"

#define RUN      "Run a node"
#define PUBLISH  "Publish"
#define FIND     "Find"
#define GOVERN   "Govern"
#define RECOVER  "Recover"
#define PLUMBING "Low-level commands for scripts; review covers these jobs"

/* The command, its task, and whether fedcat --help shows it. */
#define FC_COMMANDS(ROW)                                                                           \
    ROW(setup, RUN, true)                                                                          \
    ROW(join, RUN, true)                                                                           \
    ROW(run, RUN, true)                                                                            \
    ROW(status, RUN, true)                                                                         \
    ROW(init, RUN, false)                                                                          \
    ROW(move, RUN, false) \
    ROW(leave, RUN, false)                                                                         \
    ROW(peers, RUN, false)                                                                         \
    ROW(clock, RUN, false)                                                                         \
    ROW(node, RUN, false)                                                                          \
    ROW(nodes, RUN, false)                                                                         \
    ROW(bootstrap, RUN, false)                                                                     \
    ROW(key, RUN, false)                                                                           \
    ROW(token, RUN, false)                                                                         \
    ROW(grant, RUN, false)                                                                         \
    ROW(audit, RUN, false)                                                                         \
    ROW(notify, RUN, false)                                                                        \
    ROW(erase, RUN, false)                                                                         \
    ROW(manual, RUN, false)                                                                        \
    ROW(completion, RUN, false)                                                                    \
    ROW(publish, PUBLISH, true)                                                                    \
    ROW(import, PUBLISH, true)                                                                     \
    ROW(source, PUBLISH, true)                                                                     \
    ROW(delete, PUBLISH, true)                                                                     \
    ROW(group, PUBLISH, true)                                                                      \
    ROW(submit, PUBLISH, true)                                                                     \
    ROW(set_status, PUBLISH, false)                                                                \
    ROW(register, PUBLISH, false)                                                                  \
    ROW(reading_key, PUBLISH, false)                                                               \
    ROW(host, PUBLISH, false)                                                                      \
    ROW(follow, PUBLISH, false)                                                                    \
    ROW(validate, PUBLISH, false)                                                                  \
    ROW(violations, PUBLISH, false)                                                                \
    ROW(labels, PUBLISH, false)                                                                    \
    ROW(convert, PUBLISH, false)                                                                   \
    ROW(prepare, PUBLISH, false)                                                                   \
    ROW(sign, PUBLISH, false)                                                                      \
    ROW(search, FIND, true)                                                                        \
    ROW(filters, FIND, false)                                                                      \
    ROW(get, FIND, true)                                                                           \
    ROW(participants, FIND, true)                                                                  \
    ROW(export, FIND, true)                                                                        \
    ROW(list, FIND, false)                                                                         \
    ROW(history, FIND, false)                                                                      \
    ROW(digest, FIND, false)                                                                       \
    ROW(prove, FIND, false)                                                                        \
    ROW(check_proof, FIND, false)                                                                  \
    ROW(review, GOVERN, true)                                                                      \
    ROW(revoke, GOVERN, true)                                                                      \
    ROW(takedown, GOVERN, true)                                                                    \
    ROW(charter, GOVERN, true)                                                                     \
    ROW(federation, GOVERN, false)                                                                 \
    ROW(apply, GOVERN, false)                                                                      \
    ROW(rules, GOVERN, false)                                                                      \
    ROW(blocks, GOVERN, false)                                                                     \
    ROW(log, GOVERN, false)                                                                        \
    ROW(show, GOVERN, false)                                                                       \
    ROW(records, GOVERN, false)                                                                    \
    ROW(backup, RECOVER, true)                                                                     \
    ROW(repair, RECOVER, true)                                                                     \
    ROW(restore, RECOVER, false)                                                                   \
    ROW(takeover, RECOVER, false)                                                                  \
    ROW(recover, RECOVER, false)                                                                   \
    ROW(verify, RECOVER, false)                                                                    \
    ROW(reindex, RECOVER, false)                                                                   \
    ROW(applications, PLUMBING, false)                                                             \
    ROW(admit, PLUMBING, false)                                                                    \
    ROW(cosign, PLUMBING, false)

#define DECLARE(name, ...) extern const struct fc_command fc_command_##name;
FC_COMMANDS(DECLARE)

#define ENTRY(name, task, common) {&fc_command_##name, task, common},
const struct fc_command_entry fc_commands[] = {FC_COMMANDS(ENTRY){0}};
