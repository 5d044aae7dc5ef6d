/* An "item" is one value of a row. A "certificate" here is a certification such as ISO 27001, and
 * its "standing" says how far it can be relied on: attested, merely claimed, ended and so on. */
#include "node/http/html/page_facts.h"

#include "node/control/render/dataset_files.h"
#include "store/util/text.h"

enum { FOLD_CHARACTERS = 240, URL_BYTES = 56 };

/* -- items ------------------------------------------------------------------------------------- */

/* A URL without its scheme, and cut if it is long. Other text is unchanged. */
static const char *short_url(struct fc_html_page *page, const char *text)
{
    if (!fc_files_is_link(text))
        return text;
    struct fc_span rest = fc_span_str(strstr(text, "://") + strlen("://"));
    if (fc_span_has_at(rest, 0, "www."))
        rest = fc_span_from(rest, strlen("www."));
    if (rest.len > 0 && rest.data[rest.len - 1] == '/')
        rest.len--;
    if (rest.len <= URL_BYTES + strlen("…"))
        return fc_page_copy(page, rest);
    return fc_page_format(page, "%.*s…", (int)fc_utf8_fit(rest, URL_BYTES), rest.data);
}

static void put_text(struct fc_html_page *page, const struct fc_row_item *item)
{
    if (!item->text)
        return;
    if (item->is_heading) {
        fc_page_put(page, "<em>%s</em>", item->text);
    } else if (!item->href) {
        fc_page_put(page, "%s", item->text);
    } else if (fc_files_is_link(item->href)) {
        const char *text = short_url(page, item->text);
        fc_page_put(page, "<a href=\"%s\"" FC_ELSEWHERE "%s>%s</a>", item->href,
                    strcmp(text, item->href) != 0 ? " data-elsewhere" : "", text);
    } else {
        fc_page_put(page, "<a rel=\"nofollow\" href=\"%s%s\">%s</a>",
                    item->href[0] == '/' ? page->root : "", item->href, item->text);
    }
}

static void put_warning(struct fc_html_page *page, const struct fc_row_item *item)
{
    if (item->warning)
        fc_page_put(page, "%s<span class=\"badge warn\">%s</span>", item->text ? " " : "",
                    item->warning);
}

static void put_item(struct fc_html_page *page, const struct fc_row_item *item)
{
    put_text(page, item);
    put_warning(page, item);
    if (item->note)
        fc_page_put(page, "%s<span class=\"small muted\">%s</span>",
                    item->text || item->warning ? " " : "", item->note);
}

/* Appends who attested a certificate and until when, and the link to the evidence. */
static void put_source(struct fc_html_page *page, const struct fc_row_item *item)
{
    if (!item->note && !item->evidence.href)
        return;
    fc_page_put(page, "<div class=\"source small muted\">%s", item->note ? item->note : "");
    if (item->evidence.href)
        fc_page_put(page, " <a rel=\"nofollow\" href=\"%s%s\">%s</a>", page->root,
                    item->evidence.href, item->evidence.text);
    fc_page_put(page, "</div>");
}

void fc_page_certificate(struct fc_html_page *page, const struct fc_row_item *item)
{
    fc_page_put(page, "<li data-standing=\"%s\">", fc_row_standing_name(item->standing));
    if (item->evidence.href)
        fc_page_put(page, "<details><summary>");
    if (item->brief)
        fc_page_put(
            page,
            "<span class=\"standing\" title=\"%s\"><span class=\"unseen\">%s: </span>%s</span>",
            item->text, item->standing_text, item->brief);
    else
        fc_page_put(page, "<span class=\"standing\">%s</span>", item->text);
    put_warning(page, item);
    if (item->evidence.href) {
        fc_page_put(page, "</summary>");
        put_source(page, item);
        fc_page_put(page, "</details>");
    }
    fc_page_put(page, "</li>");
}

static void put_mark(struct fc_html_page *page, const struct fc_row_item *mark)
{
    if (mark->standing != FC_ROW_NO_STANDING)
        fc_page_certificate(page, mark);
    else if (mark->warning)
        fc_page_put(page, "<li class=\"badge warn\">%s</li>", mark->warning);
    else if (mark->note)
        fc_page_put(page,
                    "<li class=\"badge\" title=\"%s\">%s<span class=\"unseen\">: %s</span></li>",
                    mark->note, mark->text, mark->note);
    else
        fc_page_put(page, "<li class=\"badge\">%s</li>", mark->text);
}

void fc_page_marks(struct fc_html_page *page, const struct fc_row_item *marks, uint32_t count)
{
    const struct fc_page_block list = fc_page_block_begin(page, "<ul class=\"certificates\">");
    for (uint32_t i = 0; i < count; i++)
        put_mark(page, &marks[i]);
    (void)fc_page_block_end(page, list, "</ul>");
}

/* -- layouts ----------------------------------------------------------------------------------- */

static void put_line(struct fc_html_page *page, const struct fc_row_item *item)
{
    if (item->standing == FC_ROW_NO_STANDING) {
        fc_page_put(page, "<div>");
        put_item(page, item);
    } else {
        fc_page_put(page,
                    "<div class=\"certificate\" data-standing=\"%s\">"
                    "<span class=\"standing\">%s</span> <bdi>",
                    fc_row_standing_name(item->standing), item->standing_text);
        put_text(page, item);
        fc_page_put(page, "</bdi>");
        put_warning(page, item);
        put_source(page, item);
    }
    fc_page_put(page, "</div>");
}

/* Returns the first words of a row that is long enough to be folded behind them, or NULL. */
static const char *folded_start(struct fc_html_page *page, const struct fc_fact_row *row)
{
    /* These decide a purchase. */
    static const char *const never_folded[] = {
        "price",        "monthly", "labels",     "provider_attested", "not_counted", "locations",
        "jurisdiction", "exit",    "conditions", "contact",           nullptr};
    struct fc_buf all = {};
    bool is_cut;
    if (fc_span_is_one_of(fc_span_str(row->name), never_folded))
        return nullptr;
    for (uint32_t i = 0; i < row->count; i++) {
        const struct fc_row_item *item = &row->items[i];
        if (item->text)
            fc_buf_format(&all, "%s%s", all.len > 0 ? " · " : "", short_url(page, item->text));
        if (item->note)
            fc_buf_format(&all, " %s", item->note);
    }
    const struct fc_span text = fc_span_str(fc_page_take(page, &all));
    if (fc_utf8_length(text) <= FOLD_CHARACTERS)
        return nullptr;
    struct fc_span start = fc_markup_excerpt(text, FOLD_CHARACTERS / 2, &is_cut);
    while (start.len > 0 && strchr(".,; ", start.data[start.len - 1]))
        start.len--;
    return fc_page_copy(page, start);
}

static void put_lines(struct fc_html_page *page, const struct fc_fact_row *row)
{
    const char *start = folded_start(page, row);
    if (start)
        fc_page_put(
            page, "<details class=\"long\"><summary><span>%s…</span> {participant.more}</summary>",
            start);
    fc_page_put(page, "<div>");
    for (uint32_t i = 0; i < row->count; i++)
        if (fc_row_item_is_visible(&row->items[i]))
            put_line(page, &row->items[i]);
    fc_page_put(page, start ? "</div></details>" : "</div>");
}

static void put_list(struct fc_html_page *page, const struct fc_fact_row *row)
{
    const char *separator = "";
    for (uint32_t i = 0; i < row->count; i++) {
        if (!fc_row_item_is_visible(&row->items[i]))
            continue;
        fc_page_put(page, "%s", separator);
        put_item(page, &row->items[i]);
        separator = ", ";
    }
}

static void put_tags(struct fc_html_page *page, const struct fc_fact_row *row)
{
    fc_page_put(page, "<span class=\"row tags\">");
    for (const struct fc_row_item *item = row->items; item < row->items + row->count; item++)
        if (item->text && item->href)
            fc_page_put(page, "<a class=\"badge\" rel=\"nofollow\" href=\"%s%s\">%s</a> ",
                        item->href[0] == '/' ? page->root : "", item->href, item->text);
        else if (item->text)
            fc_page_put(page, "<span class=\"badge\">%s</span> ", item->text);
    fc_page_put(page, "</span>");
}

static void put_codes(struct fc_html_page *page, const struct fc_fact_row *row)
{
    for (const struct fc_row_item *item = row->items; item < row->items + row->count; item++) {
        if (!item->text)
            continue;
        fc_page_put(page, "<div>");
        fc_page_copied(page, item->text, item->href && fc_files_is_link(item->text));
        fc_page_put(page, "</div>");
    }
}

/* -- rows -------------------------------------------------------------------------------------- */

void fc_page_row_value(struct fc_html_page *page, const struct fc_fact_row *row)
{
    static void (*const layouts[])(struct fc_html_page *,
                                   const struct fc_fact_row *) = {[FC_ROW_LINES] = put_lines,
                                                                  [FC_ROW_LIST] = put_list,
                                                                  [FC_ROW_TAGS] = put_tags,
                                                                  [FC_ROW_CODES] = put_codes};
    layouts[row->layout](page, row);
    if (!row->basis)
        return;
    fc_page_put(page, "<div class=\"small muted basis\">%s", row->basis);
    for (uint32_t i = 0; i < row->source_count; i++) {
        fc_page_put(page, i == 0 ? " {field.origin}: " : " · ");
        put_text(page, &row->sources[i]);
    }
    fc_page_put(page, "</div>");
}

void fc_page_fact_begin(struct fc_html_page *page, const char *name)
{
    fc_page_put(page, "<dt>%s</dt><dd data-row=\"%s\">", fc_page_word(page, "field", name), name);
}

void fc_page_fact(struct fc_html_page *page, const struct fc_fact_row *row)
{
    if (!row || !fc_row_is_visible(row))
        return;
    fc_page_fact_begin(page, row->name);
    fc_page_row_value(page, row);
    fc_page_put(page, "</dd>\n");
}

void fc_page_section_facts(struct fc_html_page *page, const struct fc_fact_rows *rows,
                           enum fc_row_section section)
{
    for (uint32_t i = 0; i < rows->count; i++)
        if (rows->list[i].section == section)
            fc_page_fact(page, &rows->list[i]);
}

void fc_page_inline_row(struct fc_html_page *page, const struct fc_fact_row *row)
{
    if (row->layout != FC_ROW_TAGS) {
        const struct fc_page_block span = fc_page_block_begin(page, "<span>");
        put_list(page, row);
        (void)fc_page_block_end(page, span, "</span> ");
        return;
    }
    for (uint32_t i = 0; i < row->count; i++)
        if (row->items[i].text)
            fc_page_put(page, "<span class=\"format\">%s</span> ", row->items[i].text);
}

struct fc_row_reader fc_page_row_reader(const struct fc_html_page *page)
{
    return (struct fc_row_reader){
        .words = page->words, .languages = page->languages, .now_ms = fc_http_now_ms(page->call)};
}
