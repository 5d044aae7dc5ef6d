#include "node/cmd/commands.h"

#define FC_COMMANDS(ROW)                                                                           \
    ROW(setup)                                                                                     \
    ROW(init)                                                                                      \
    ROW(join)                                                                                      \
    ROW(leave)                                                                                     \
    ROW(run)                                                                                       \
    ROW(status)                                                                                    \
    ROW(peers)                                                                                     \
    ROW(node)                                                                                      \
    ROW(nodes)                                                                                     \
    ROW(bootstrap)                                                                                 \
    ROW(key)                                                                                       \
    ROW(reading_key)                                                                               \
    ROW(token)                                                                                     \
    ROW(notify)                                                                                    \
    ROW(grant)                                                                                     \
    ROW(audit)                                                                                     \
    ROW(manual)                                                                                    \
    ROW(completion)                                                                                \
                                                                                                   \
    ROW(publish)                                                                                   \
    ROW(group)                                                                                     \
    ROW(source)                                                                                    \
    ROW(follow)                                                                                    \
    ROW(delete)                                                                                    \
    ROW(set_status)                                                                                \
    ROW(get)                                                                                       \
    ROW(list)                                                                                      \
    ROW(search)                                                                                    \
    ROW(violations)                                                                                \
    ROW(history)                                                                                   \
    ROW(participants)                                                                              \
    ROW(digest)                                                                                    \
    ROW(prove)                                                                                     \
    ROW(check_proof)                                                                               \
    ROW(export)                                                                                    \
    ROW(import)                                                                                    \
    ROW(convert)                                                                                   \
    ROW(validate)                                                                                  \
    ROW(verify)                                                                                    \
    ROW(reindex)                                                                                   \
    ROW(erase)                                                                                     \
    ROW(backup)                                                                                    \
    ROW(restore)                                                                                   \
    ROW(takeover)                                                                                  \
    ROW(prepare)                                                                                   \
    ROW(sign)                                                                                      \
                                                                                                   \
    ROW(federation)                                                                                \
    ROW(charter)                                                                                   \
    ROW(apply)                                                                                     \
    ROW(review)                                                                                    \
    ROW(records)                                                                                   \
    ROW(applications)                                                                              \
    ROW(host)                                                                                      \
    ROW(admit)                                                                                     \
    ROW(cosign)                                                                                    \
    ROW(submit)                                                                                    \
    ROW(revoke)                                                                                    \
    ROW(rules)                                                                                     \
    ROW(blocks)                                                                                    \
    ROW(takedown)                                                                                  \
    ROW(recover)                                                                                   \
    ROW(log)                                                                                       \
    ROW(show)

#define DECLARE(name) extern const struct fc_command fc_command_##name;
FC_COMMANDS(DECLARE)

#define POINT(name) &fc_command_##name,
const struct fc_command *const fc_commands[] = {FC_COMMANDS(POINT) NULL};
