#include "node/control/rows/machine_summary.h"

#include "store/util/append.h"

struct remark {
    const char *text;
    uint32_t line_count;
};

static size_t remark_count(const struct fc_machine_summary *summary)
{
    return summary->remarks.len / sizeof(struct remark);
}

static struct remark *remark_at(const struct fc_machine_summary *summary, size_t index)
{
    return (struct remark *)(void *)summary->remarks.data + index;
}

static bool is_shared(const struct fc_machine_summary *summary, const struct remark *remark)
{
    return remark->line_count >= summary->line_count;
}

bool fc_rows_are_machine(const struct fc_fact_rows *rows)
{
    const struct fc_row_item *cells = rows->cells;
    return cells[FC_MACHINE_VCPU].text || cells[FC_MACHINE_RAM].text || cells[FC_MACHINE_GPU].text;
}

const char *fc_machine_cell_text(const struct fc_row_item *cell)
{
    if (cell->brief)
        return cell->brief;
    return cell->text ? cell->text : "";
}

static void count_remark(struct fc_machine_summary *summary, const char *text)
{
    for (size_t i = 0; i < remark_count(summary); i++) {
        if (strcmp(remark_at(summary, i)->text, text) == 0) {
            remark_at(summary, i)->line_count++;
            return;
        }
    }
    const struct remark remark = {text, 1};
    fc_buf_append(&summary->remarks, &remark, sizeof remark);
}

void fc_machine_summary_add(struct fc_machine_summary *summary, const struct fc_fact_rows *rows)
{
    summary->line_count++;
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++)
        summary->has_cells[i] |= fc_machine_cell_text(&rows->cells[i])[0] != '\0';
    for (uint32_t i = 0; i < rows->remarks.count; i++)
        count_remark(summary, rows->remarks.items[i]);
}

static bool has_remark(const struct fc_fact_rows *rows, const char *text)
{
    for (uint32_t i = 0; i < rows->remarks.count; i++)
        if (strcmp(rows->remarks.items[i], text) == 0)
            return true;
    return false;
}

void fc_machine_summary_numbers(const struct fc_machine_summary *summary,
                                const struct fc_fact_rows *rows, struct fc_buf *out)
{
    const char *separator = "";
    unsigned number = 0;
    for (size_t i = 0; i < remark_count(summary); i++) {
        const struct remark *remark = remark_at(summary, i);
        if (is_shared(summary, remark))
            continue;
        number++;
        if (has_remark(rows, remark->text)) {
            fc_buf_format(out, "%s%u", separator, number);
            separator = ",";
        }
    }
}

void fc_machine_summary_shared(const struct fc_machine_summary *summary,
                               const struct fc_words *words, struct fc_buf *out)
{
    bool is_first = true;
    for (size_t i = 0; i < remark_count(summary); i++) {
        const struct remark *remark = remark_at(summary, i);
        if (!is_shared(summary, remark))
            continue;
        if (is_first)
            fc_buf_format(out, "%s %s", fc_word(words, "machines.all_rows"), remark->text);
        else
            fc_buf_format(out, " · %s", remark->text);
        is_first = false;
    }
}

const char *fc_machine_summary_footnote(const struct fc_machine_summary *summary, unsigned number)
{
    unsigned count = 0;
    for (size_t i = 0; i < remark_count(summary); i++)
        if (!is_shared(summary, remark_at(summary, i)) && ++count == number)
            return remark_at(summary, i)->text;
    return nullptr;
}

void fc_machine_summary_finish(struct fc_machine_summary *summary)
{
    fc_buf_finish(&summary->remarks);
}
