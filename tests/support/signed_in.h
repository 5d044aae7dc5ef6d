/* Browser sessions on a running node (running.h). Functions assert (abort) on what must not fail.
 */
#ifndef FC_TESTS_SUPPORT_SIGNED_IN_H
#define FC_TESTS_SUPPORT_SIGNED_IN_H

#include "tests/support/running.h"

struct signed_in { /* header lines for running_ask */
    char cookie[140], csrf[100], origin[60];
    char headers[300]; /* all three */
};
/* Restarts the node with this text as its fedcat.yaml. */
void signed_in_restart(struct running *node, const char *config);
void signed_in_start(struct running *node, const char *token, struct signed_in *session);

#endif
