/* The program's commands as people type them, each in a process of its own, without a running
 * node. Functions assert (abort) on what must not fail. */
#ifndef FC_TESTS_SUPPORT_COMMAND_H
#define FC_TESTS_SUPPORT_COMMAND_H

#include <stddef.h>
#include <sys/types.h>

struct command_shell {
    char *dir;       /* where commands run; the node's home is "node" in it */
    char *out, *err; /* what the last one printed */
};
void command_shell_init(struct command_shell *shell);
void command_shell_finish(struct command_shell *shell);
/* A federation of Alice, Bruno and Carla, whose keys are alice.key, ..., and whose charter is
 * charter.fcr. The node is admitted as "Nimbus Cloud" with cert.fcr, after its app.fcr. */
void command_shell_found(struct command_shell *shell);

/* Runs "list --status active", without "fedcat"; words with blanks stand in '...'. `input` is its
 * standard input, or NULL. Returns its exit status; 128 and more when it died. */
int command_run(struct command_shell *shell, const char *input, const char *line);
/* The same, left to run; what it says on standard error goes to the file `log`. */
pid_t command_start(struct command_shell *shell, const char *line, const char *log);
/* The same at a terminal of its own, which types the next of `typed` after each prompt, something
 * that ends in ": "; `out` is what it showed. Returns -1 when it no longer echoes what is typed. */
int command_typed(struct command_shell *shell, const char *line, const char *const *typed);
/* A file in `dir`. */
void command_file(const struct command_shell *shell, const char *name, const char *text);

/* What each of a few commands does, in their order. */
struct command_case {
    const char *line;
    int status;
    const char *out, *err; /* each has these words in it; NULL: it is empty */
};
/* False, with what came instead on standard error, at the first that does otherwise. */
int command_cases(struct command_shell *shell, const struct command_case *cases, size_t count);
#define COMMANDS_HOLD(shell, cases)                                                                \
    assert_true(command_cases(shell, cases, sizeof(cases) / sizeof(cases)[0]))

/* A cmocka setup: the state is a new shell. */
int command_setup(void **state);

/* The same after command_shell_found. */
int command_setup_founded(void **state);

/* The teardown for both. */
int command_teardown(void **state);

#endif
