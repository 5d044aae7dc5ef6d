#include "sim/module/crash.h"

#include <signal.h>
#include <stdatomic.h>
#include <unistd.h>

static const struct {
    int number;
    const char *text;
} signals[] = {
    {SIGSEGV, "SIGSEGV: invalid memory access"}, {SIGBUS, "SIGBUS: invalid memory access"},
    {SIGFPE, "SIGFPE: arithmetic error"},        {SIGILL, "SIGILL: illegal instruction"},
    {SIGTRAP, "SIGTRAP: trap instruction"},      {SIGABRT, "SIGABRT: aborted"}};

enum { SIGNALS = sizeof signals / sizeof signals[0] };

static struct sigaction previous_actions[SIGNALS];
static const struct fc_module_call *_Atomic current_call;

/* The message is built by hand, because stdio is not async-signal-safe. */
struct line {
    char text[400];
    size_t len;
};

static void add_text(struct line *line, const char *text)
{
    while (*text && line->len < sizeof line->text)
        line->text[line->len++] = *text++;
}

static void add_number(struct line *line, uint32_t number)
{
    char digits[11] = "", *at = digits + 10;
    do {
        *--at = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    add_text(line, at);
}

static void report_crash(const struct fc_module_call *call, size_t index)
{
    struct line line = {.len = 0};
    add_text(&line, "fedcat-sim: module ");
    add_text(&line, call->module->name);
    add_text(&line, " crashed in ");
    add_text(&line, call->callback);
    if (call->node != FEDCAT_NONE) {
        add_text(&line, " on node ");
        add_number(&line, call->node);
    }
    add_text(&line, " (");
    add_text(&line, signals[index].text);
    add_text(&line, "); ");
    if (signals[index].number == SIGSEGV && call->module->protocol->state_size == 0)
        add_text(&line, "it has no .state_size, so node->state is NULL; set it, or ");
    add_text(&line, "build it with -g and run the command under gdb --args\n");
    ssize_t written = write(STDERR_FILENO, line.text, line.len);
    (void)written;
}

/* Reports the crash if a module was running, and restores the previous handler. When this returns,
 * the faulting instruction runs again, and its signal reaches that handler. */
static void on_signal(int number, siginfo_t *info, void *context)
{
    const struct fc_module_call *call = current_call;
    size_t index = 0;
    (void)context;
    while (index + 1 < SIGNALS && signals[index].number != number)
        index++;
    if (call)
        report_crash(call, index);
    sigaction(number, &previous_actions[index], nullptr);
    /* A signal from kill() or abort(), or a trap, would not recur by itself. */
    if (info->si_code <= 0 || number == SIGTRAP)
        (void)raise(number);
}

/* A separate stack lets the handler report a stack overflow. */
static void install_handlers(void)
{
    static char memory[1 << 16];
    stack_t stack;
    if (sigaltstack(nullptr, &stack) == 0 && (stack.ss_flags & SS_DISABLE))
        sigaltstack(&(stack_t){.ss_sp = memory, .ss_size = sizeof memory}, nullptr);
    struct sigaction action = {.sa_sigaction = on_signal, .sa_flags = SA_SIGINFO | SA_ONSTACK};
    sigemptyset(&action.sa_mask);
    for (size_t i = 0; i < SIGNALS; i++)
        sigaction(signals[i].number, &action, &previous_actions[i]);
}

const struct fc_module_call *fc_module_call_begin(const struct fc_module_call *call)
{
    static bool installed;
    const struct fc_module_call *outer = current_call;
    if (!installed)
        install_handlers();
    installed = true;
    atomic_store_explicit(&current_call, call, memory_order_release);
    return outer;
}

void fc_module_call_end(const struct fc_module_call *outer)
{
    atomic_store_explicit(&current_call, outer, memory_order_release);
}
