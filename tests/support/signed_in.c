#include "tests/support/signed_in.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>

#include "tests/support/require.h"

void signed_in_restart(struct running *node, const char *config)
{
    int status = -1;
    require(kill(node->pid, SIGTERM) == 0 && waitpid(node->pid, &status, 0) == node->pid);
    require(status == 0);
    command_file(&node->shell, "node/fedcat.yaml", config);
    running_start(node, "run");
}

void signed_in_start(struct running *node, const char *token, struct signed_in *session)
{
    char body[120], headers[300];
    struct signed_in made;
    (void)snprintf(made.origin, sizeof made.origin, "Origin: http://127.0.0.1:%u\r\n", node->port);
    (void)snprintf(headers, sizeof headers, "%sFedcat-CSRF: none\r\n", made.origin);
    (void)snprintf(body, sizeof body, "{\"token\":\"%.80s\"}", token);
    require(running_ask(node, "POST /v1/session", headers, body) == 200);
    const char *cookie = strstr(node->answer, "Set-Cookie: ");
    const char *csrf = strstr(node->answer, "\"csrf\":\"");
    require(cookie && csrf);
    cookie += strlen("Set-");
    (void)snprintf(made.cookie, sizeof made.cookie, "%.*s\r\n", (int)strcspn(cookie, ";"), cookie);
    (void)snprintf(made.csrf, sizeof made.csrf, "Fedcat-CSRF: %.64s\r\n", strchr(csrf, ':') + 2);
    (void)snprintf(headers, sizeof headers, "%s%s%s", made.cookie, made.csrf, made.origin);
    memcpy(made.headers, headers, sizeof made.headers);
    *session = made;
}
