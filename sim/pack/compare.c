#include "sim/pack/compare.h"

#include "store/util/append.h"

static const char *const ignored[] = {"name",
                                      "about",
                                      "version",
                                      "commit",
                                      "command",
                                      "set",
                                      "sweep",
                                      "scenario",
                                      "warnings",
                                      "measures.wall_us",
                                      "measures.cpu_us",
                                      "measures.events_per_s",
                                      "measures.rss_bytes",
                                      "measures.rss_bytes_per_node",
                                      "expect.memory",
                                      "expect.speed",
                                      NULL};
enum { PATH_SIZE = 256, SHOWN_LEN = 200 };

/* Text from an archive must not control the terminal. */
static void put_printable(struct fc_buf *out, struct fc_span text)
{
    for (size_t i = 0; i < text.len && i < SHOWN_LEN; i++)
        fc_buf_append(out, text.data[i] < ' ' ? (const uint8_t *)" " : &text.data[i], 1);
    fc_buf_text(out, text.len > SHOWN_LEN ? "..." : "");
}

static void put_difference(struct fc_buf *out, const char *what, struct fc_span archived,
                           struct fc_span rerun)
{
    fc_buf_text(out, "  ");
    put_printable(out, fc_span_str(what));
    fc_buf_text(out, ": archived ");
    put_printable(out, archived.len > 0 ? archived : fc_span_str("nothing"));
    fc_buf_text(out, ", rerun ");
    put_printable(out, rerun.len > 0 ? rerun : fc_span_str("nothing"));
    fc_buf_text(out, "\n");
}

static void compare_whole(const char *path, const struct fc_json_value *archived,
                          const struct fc_json_value *rerun, struct fc_buf *out)
{
    const struct fc_json_value *values[] = {archived, rerun};
    struct fc_buf texts[2] = {{0}};
    for (int i = 0; i < 2; i++)
        if (values[i] && fc_json_dump(values[i], &texts[i]) != FC_OK)
            out->failed = true;
    if (!fc_span_eq(fc_buf_span(&texts[0]), fc_buf_span(&texts[1])))
        put_difference(out, path, fc_buf_span(&texts[0]), fc_buf_span(&texts[1]));
    fc_buf_finish(&texts[0]);
    fc_buf_finish(&texts[1]);
}

/* The recursion is no deeper than the rerun's summary. */
static void compare(const char *path, const struct fc_json_value *archived, /* NOLINT(*recursion) */
                    const struct fc_json_value *rerun, struct fc_buf *out)
{
    enum fc_json_kind kind = fc_json_kind(archived);
    char inner[PATH_SIZE];
    if (fc_is_one_of(path, ignored))
        return;
    if (kind == FC_JSON_OBJECT && fc_json_kind(rerun) == kind) {
        const struct fc_json_value *value;
        const char *key;
        for (void *cursor = NULL; (key = fc_json_next(archived, &cursor, &value));) {
            snprintf(inner, sizeof inner, "%.150s%s%.100s", path, path[0] ? "." : "", key);
            compare(inner, value, fc_json_get(rerun, key), out);
        }
    } else if (fc_json_count(archived) > 0 && fc_json_count(archived) == fc_json_count(rerun)) {
        for (size_t i = 0; i < fc_json_count(archived); i++) {
            const char *name = fc_json_get_text(fc_json_at(archived, i), "name");
            if (name)
                snprintf(inner, sizeof inner, "%.150s.%.100s", path, name);
            else
                snprintf(inner, sizeof inner, "%.150s.%zu", path, i);
            compare(inner, fc_json_at(archived, i), fc_json_at(rerun, i), out);
        }
    } else {
        compare_whole(path, archived, rerun, out);
    }
}

void fc_compare_summaries(const struct fc_json_value *archived, const struct fc_json_value *rerun,
                          struct fc_buf *out)
{
    if (!fc_json_get(archived, "trace"))
        compare_whole("trace", NULL, fc_json_get(rerun, "trace"), out);
    compare("", archived, rerun, out);
}

void fc_compare_tables(const char *name, struct fc_span archived, struct fc_span rerun,
                       struct fc_buf *out)
{
    struct fc_span first[2] = {{0}};
    size_t differing = 0, first_line = 0;
    bool wider = false;
    for (size_t line = 1; archived.len > 0 || rerun.len > 0; line++) {
        struct fc_span old = fc_span_take(&archived, '\n'), new = fc_span_take(&rerun, '\n');
        bool extended = new.len > old.len &&fc_span_begins(new, old) && new.data[old.len] == ',';
        wider = line == 1 ? extended : wider;
        if (fc_span_eq(old, new) || (wider && extended) || differing++ > 0)
            continue;
        first_line = line;
        first[0] = old;
        first[1] = new;
    }
    if (differing == 0)
        return;
    char what[PATH_SIZE];
    snprintf(what, sizeof what, "%.150s:%zu (differing lines: %zu)", name, first_line, differing);
    put_difference(out, what, first[0], first[1]);
}
