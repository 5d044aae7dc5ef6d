#include "sim/cli/compare.h"

#include "store/util/append.h"
#include "store/util/json/json.h"

static const char *const ignored_paths[] = {"name",
                                            "about",
                                            "version",
                                            "commit",
                                            "command",
                                            "set",
                                            "sweep",
                                            "scenario",
                                            "warnings",
                                            "undefined",
                                            "measures.wall_us",
                                            "measures.cpu_us",
                                            "measures.events_per_s",
                                            "measures.rss_bytes",
                                            "measures.rss_bytes_per_node",
                                            "expect.memory",
                                            "expect.speed",
                                            nullptr};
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

static void compare_as_text(const char *path, const struct fc_json_value *archived,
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

/* Compares objects member by member, arrays of equal length item by item, and anything else as
 * text. `path` names the value, as in "measures.cpu_us". An array item appears in the path under
 * its member "name" if it has one, and otherwise under its index. The recursion is no deeper than
 * the rerun's summary. */
static void compare_values(const char *path, /* NOLINT(*recursion) */
                           const struct fc_json_value *archived, const struct fc_json_value *rerun,
                           struct fc_buf *out)
{
    enum fc_json_kind kind = fc_json_kind(archived);
    char inner[PATH_SIZE];
    if (fc_is_one_of(path, ignored_paths))
        return;
    if (kind == FC_JSON_OBJECT && fc_json_kind(rerun) == kind) {
        const struct fc_json_value *value;
        const char *key;
        for (void *cursor = nullptr; (key = fc_json_next(archived, &cursor, &value));) {
            snprintf(inner, sizeof inner, "%.150s%s%.100s", path, path[0] ? "." : "", key);
            compare_values(inner, value, fc_json_get(rerun, key), out);
        }
    } else if (fc_json_count(archived) > 0 && fc_json_count(archived) == fc_json_count(rerun)) {
        for (size_t i = 0; i < fc_json_count(archived); i++) {
            const char *name = fc_json_get_text(fc_json_at(archived, i), "name");
            if (name)
                snprintf(inner, sizeof inner, "%.150s.%.100s", path, name);
            else
                snprintf(inner, sizeof inner, "%.150s.%zu", path, i);
            compare_values(inner, fc_json_at(archived, i), fc_json_at(rerun, i), out);
        }
    } else {
        compare_as_text(path, archived, rerun, out);
    }
}

void fc_compare_summaries(const struct fc_json_value *archived, const struct fc_json_value *rerun,
                          struct fc_buf *out)
{
    /* Members that only the rerun has are ignored below, but a missing trace hash is a
     * difference. */
    if (!fc_json_get(archived, "trace"))
        compare_as_text("trace", nullptr, fc_json_get(rerun, "trace"), out);
    compare_values("", archived, rerun, out);
}

void fc_compare_tables(const char *name, struct fc_span archived, struct fc_span rerun,
                       struct fc_buf *out)
{
    /* `first` holds the first line that differs: the archived one, and the rerun's. */
    struct fc_span first[2] = {{0}};
    size_t differing = 0, first_line = 0;
    bool has_new_columns = false;
    for (size_t line = 1; archived.len > 0 || rerun.len > 0; line++) {
        struct fc_span archived_line = fc_span_take(&archived, '\n'),
                       rerun_line = fc_span_take(&rerun, '\n');
        /* A later release may append columns. If the header shows that it has, a line counts as
         * equal when it only adds fields to the archived one. */
        bool extended = rerun_line.len > archived_line.len &&
                        fc_span_begins(rerun_line, archived_line) &&
                        rerun_line.data[archived_line.len] == ',';
        if (line == 1)
            has_new_columns = extended;
        if (fc_span_eq(archived_line, rerun_line) || (has_new_columns && extended))
            continue;
        differing++;
        if (differing > 1)
            continue;
        first_line = line;
        first[0] = archived_line;
        first[1] = rerun_line;
    }
    if (differing == 0)
        return;
    char what[PATH_SIZE];
    snprintf(what, sizeof what, "%.150s:%zu (differing lines: %zu)", name, first_line, differing);
    put_difference(out, what, first[0], first[1]);
}
