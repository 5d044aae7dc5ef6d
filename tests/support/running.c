#include "tests/support/running.h"

#include <arpa/inet.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "store/core/record/record.h"
#include "store/util/os/file.h"
#include "tests/support/require.h"
#include "tests/support/tempdir.h"

enum { START_MS = 30 * 1000, STEP_MS = 5, ANSWER_BYTES_MAX = 16 << 20 };

/* The text behind `label`, up to a character of `ends`; false: it is not there. */
static int cut_out(const char *text, const char *label, const char *ends, char *out, size_t size)
{
    const char *at = strstr(text, label);
    if (!at)
        return 0;
    at += strlen(label);
    size_t len = strcspn(at, ends);
    if (!at[len] || len >= size)
        return 0;
    memcpy(out, at, len);
    out[len] = 0;
    return 1;
}

/* Its log names the port. */
static void wait_for_port(struct running *node, const char *log)
{
    char port[8] = "";
    for (int waited = 0; !port[0]; waited += STEP_MS) {
        struct fc_buf text = {};
        require(waited < START_MS && waitpid(node->pid, nullptr, WNOHANG) == 0);
        usleep(STEP_MS * 1000);
        if (fc_file_read(log, ANSWER_BYTES_MAX, &text) == FC_OK) {
            fc_buf_append(&text, "", 1);
            cut_out((const char *)text.data, "answers at http://127.0.0.1:", "\n\"", port,
                    sizeof port);
        }
        fc_buf_finish(&text);
    }
    node->port = (unsigned)strtoul(port, nullptr, 10);
}

void running_init(struct running *node)
{
    /* A command that the node spawns is this test program again, which must not start a node. */
    require(strcmp(program_invocation_short_name, "fedcat") != 0);
    *node = (struct running){.pid = -1};
    command_shell_init(&node->shell);
    command_shell_found(&node->shell);
    command_file(&node->shell, "offer.json", "{\"id\":\"https://x.example/1\",\"type\":\"x\"}");
    require(command_run(&node->shell, nullptr, "publish offer.json") == 0);
    require(command_run(&node->shell, nullptr, "participants --json") == 0);
    require(cut_out(node->shell.out, "\"participant\":\"", "\"", node->participant, 65));
    fc_hex(fc_key_hash(fc_span_str("https://x.example/1")).b, 32, node->key_hash);
    require(command_run(&node->shell, nullptr, "token new test --any") == 0);
    require(cut_out(node->shell.out, "", "\n", node->token, sizeof node->token));
    running_start(node, "run");
}

void running_start(struct running *node, const char *line)
{
    char *log = tempdir_path(node->shell.dir, "log");
    unlink(log);
    node->pid = command_start(&node->shell, line, log);
    wait_for_port(node, log);
    free(log);
}

int running_finish(struct running *node)
{
    int status = 0;
    require(kill(node->pid, SIGTERM) == 0 && waitpid(node->pid, &status, 0) == node->pid);
    command_shell_finish(&node->shell);
    free(node->answer);
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

/* -- asking ------------------------------------------------------------------------------------ */

static void put_filled(const struct running *node, const char *text, FILE *out)
{
    for (; *text; text++)
        if (*text == '@')
            fputs(node->participant, out);
        else if (*text == '#')
            fputs(node->key_hash, out);
        else if (*text == '$')
            fputs(node->token, out);
        else
            fputc(*text, out);
}

static char *receive_all(int fd)
{
    struct fc_buf bytes = {};
    ssize_t got;
    do {
        uint8_t *room = fc_buf_extend(&bytes, 65536);
        require(room && bytes.len < ANSWER_BYTES_MAX);
        got = recv(fd, room, 65536, 0);
        require(got >= 0);
        bytes.len -= 65536 - (size_t)got;
    } while (got > 0);
    fc_buf_append(&bytes, "", 1);
    require(fc_buf_check(&bytes) == FC_OK);
    return (char *)bytes.data;
}

static int ask(struct running *node, const char *request, const char *headers,
               const struct fc_span *body)
{
    char *text = nullptr;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);
    struct sockaddr_in at = {.sin_family = AF_INET,
                             .sin_port = htons((uint16_t)node->port),
                             .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    require(out && fd >= 0 && connect(fd, (struct sockaddr *)&at, sizeof at) == 0);
    put_filled(node, request, out);
    fprintf(out, " HTTP/1.1\r\nHost: 127.0.0.1:%u\r\nConnection: close\r\n", node->port);
    put_filled(node, headers ? headers : "", out);
    if (body)
        fprintf(out, "Content-Length: %zu\r\n", body->len);
    fputs("\r\n", out);
    if (body)
        require(fwrite(body->data, 1, body->len, out) == body->len);
    require(fclose(out) == 0);
    require(send(fd, text, size, MSG_NOSIGNAL) == (ssize_t)size);
    free(text);
    free(node->answer);
    node->answer = receive_all(fd);
    close(fd);
    return strncmp(node->answer, "HTTP/1.1 ", 9) == 0 ? atoi(node->answer + 9) : 0;
}

int running_ask(struct running *node, const char *request, const char *headers, const char *body)
{
    const struct fc_span bytes = fc_span_str(body ? body : "");
    return ask(node, request, headers, body ? &bytes : nullptr);
}

int running_post(struct running *node, const char *path, const char *file)
{
    char *place = tempdir_path(node->shell.dir, file), request[200];
    struct fc_buf bytes = {};
    require(fc_file_read(place, ANSWER_BYTES_MAX, &bytes) == FC_OK);
    const struct fc_span body = fc_buf_span(&bytes);
    require((size_t)snprintf(request, sizeof request, "POST %s", path) < sizeof request);
    int status = ask(node, request, nullptr, &body);
    fc_buf_finish(&bytes);
    free(place);
    return status;
}

int running_cases(struct running *node, const struct running_case *cases, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        int status = running_ask(node, cases[i].request, cases[i].headers, cases[i].body);
        if (status != cases[i].status || !strstr(node->answer, cases[i].says)) {
            fprintf(stderr, "%s\n%s\n---\n%.4000s\n---\n", cases[i].request,
                    cases[i].body ? cases[i].body : "", node->answer);
            return 0;
        }
    }
    return 1;
}

int running_setup(void **state)
{
    static struct running node;
    running_init(&node);
    *state = &node;
    return 0;
}

int running_teardown(void **state)
{
    return running_finish(*state);
}
