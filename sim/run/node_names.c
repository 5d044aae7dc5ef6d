/* Node names in traces and messages. Inside a run, node 7 is "n7" ("new7" if it joined later);
 * that name is part of signed records and of the trace hash. On output it is replaced by the name
 * in nodes.csv, so that labels from a topology appear everywhere and change no hash. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/run/priv.h"
#include "sim/scenario/text.h"

static bool is_word_char(char c)
{
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

/* The length of the internal name that `text` begins with; 0 if there is none. */
static size_t parse_internal_name(const char *text, uint32_t *node)
{
    if (text[0] != 'n')
        return 0;
    size_t prefix = strncmp(text, "new", 3) == 0 ? 3 : 1;
    size_t digits = strspn(text + prefix, "0123456789");
    bool has_leading_zero = digits > 1 && text[prefix] == '0';
    if (digits == 0 || digits > 7 || has_leading_zero || is_word_char(text[prefix + digits]))
        return 0;
    *node = (uint32_t)strtoul(text + prefix, nullptr, 10);
    return prefix + digits;
}

/* Appends the text with its names replaced, and a NUL. Names within keys and addresses are data and
 * stay. Returns whether the text mentions the node that the trace is limited to. */
static bool replace_names(const struct fc_run *run, const char *text, struct fc_buf *out)
{
    bool mentions = false;
    for (const char *at = text; *at;) {
        uint32_t node = 0;
        /* A name after ":", "/" or "-" is part of a key or an address. */
        bool at_word_start = at == text || !(is_word_char(at[-1]) || strchr(":/-", at[-1]));
        size_t len = at_word_start ? parse_internal_name(at, &node) : 0;
        if (len == 0) {
            fc_buf_append(out, at++, 1);
            continue;
        }
        const char *name = fc_results_name(run->results, node);
        if (node == run->traced_node)
            mentions = true;
        if (name)
            fc_buf_append(out, name, strlen(name));
        else
            fc_buf_append(out, at, len);
        at += len;
    }
    fc_buf_append(out, "", 1);
    return mentions;
}

/* Prints a line of the trace, unless the trace is limited to a node that the line does not
 * mention. */
void fc_names_print(const struct fc_run *run, const char *line)
{
    struct fc_buf text = {};
    bool mentions = replace_names(run, line, &text);
    if (!text.failed && (mentions || !run->config.node))
        run->config.line(run->config.ctx, (const char *)text.data);
    fc_buf_finish(&text);
}

void fc_names_copy(const struct fc_run *run, const char *message, char *out, size_t out_bytes)
{
    struct fc_buf text = {};
    (void)replace_names(run, message, &text);
    fc_text_fit(text.failed ? message : (const char *)text.data, out, out_bytes);
    fc_buf_finish(&text);
}

/* Renames the generated sites n1, n2, ... to n0, n1, ..., to match the numbering of nodes. */
void fc_names_number_sites(struct fc_topology *topology)
{
    for (uint32_t i = 0; i < topology->node_count; i++) {
        uint32_t number = 0;
        char *name = topology->sites[i].name;
        if (parse_internal_name(name, &number) == strlen(name) && number == i + 1)
            snprintf(name, sizeof topology->sites[i].name, "n%u", i);
    }
}

/* Finds a node by its name in nodes.csv, or else by its number, as "7", "n7" or "new7". Returns
 * FC_RESULTS_NONE if there is none. */
static uint32_t find_node(const struct fc_run *run, const char *name)
{
    /* Nodes that join later are numbered after both the initial nodes and the feeds. */
    uint32_t first_joiner =
        run->fleet.nodes > run->fleet.feeds ? run->fleet.nodes : run->fleet.feeds;
    uint32_t node = FC_RESULTS_NONE;
    char internal[16];
    for (uint32_t i = 0; i < run->total; i++)
        if (fc_results_name(run->results, i) && strcmp(fc_results_name(run->results, i), name) == 0)
            return i;

    snprintf(internal, sizeof internal, "%s%.12s", name[0] == 'n' ? "" : "n", name);
    if (parse_internal_name(internal, &node) != strlen(internal) || node >= run->total)
        return FC_RESULTS_NONE;

    /* A prefix, if given, must be the right one for this node. */
    bool has_prefix = name[0] == 'n', says_newcomer = strncmp(name, "new", 3) == 0;
    if (has_prefix && says_newcomer != (node >= first_joiner))
        return FC_RESULTS_NONE;
    return node;
}

/* Resolves the option --node, which limits the trace to one node. */
enum fc_err fc_names_select(struct fc_run *run)
{
    if (!run->config.node)
        return FC_OK;
    run->traced_node = find_node(run, run->config.node);
    if (run->traced_node != FC_RESULTS_NONE)
        return FC_OK;
    return fc_error_set(
        run->error, FC_E_ARG,
        "--node: there is no '%.100s' in %s; give a name from nodes.csv, such as '%s', or a "
        "number from 0 to %u",
        run->config.node, run->scenario->name, fc_results_name(run->results, 0),
        run->fleet.nodes - 1);
}
