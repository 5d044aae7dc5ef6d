#include "node/http/html/entry/area_map.h"

#include "store/util/ascii.h"

static void append_box(struct fc_buf *out, double west, double south, double east, double north)
{
    fc_buf_format(out, "%s[%g,%g,%g,%g]", out->len > 0 ? "," : "", west, south, east, north);
}

/* Returns the items of a JSON array of boxes, each [west, south, east, north]. */
static const char *boxes_of(struct fc_html_page *page, const struct fc_description *about)
{
    struct fc_buf boxes = {};
    for (uint32_t i = 0; i < about->area_count; i++) {
        const struct fc_bbox *box = &about->areas[i];
        append_box(&boxes, box->west, box->south, box->east, box->north);
    }
    for (uint32_t i = 0; i < about->site_count; i++) {
        const struct fc_point point = about->sites[i].point;
        if (about->sites[i].has_point)
            append_box(&boxes, point.longitude, point.latitude, point.longitude, point.latitude);
    }
    return fc_page_take(page, &boxes);
}

/* Returns the codes, separated by blanks, if every place is a country. In a list such as
 * "DE, Berlin", the country only says where the region is. */
static const char *countries_of(struct fc_html_page *page, struct fc_desc_values places)
{
    struct fc_buf codes = {};
    for (uint32_t i = 0; i < places.count; i++) {
        const struct fc_desc_texts labels = places.items[i].labels;
        const char *code = labels.count > 0 ? labels.items[0].text : "";
        if (strlen(code) != 2 || !fc_ascii_upper(code[0]) || !fc_ascii_upper(code[1])) {
            fc_buf_clear(&codes);
            break;
        }
        fc_buf_format(&codes, "%s%s", i > 0 ? " " : "", code);
    }
    return fc_page_take(page, &codes);
}

/* The same area as text, for those who cannot see the map. */
static const char *words_of(const struct fc_shown_entry *shown)
{
    const struct fc_fact_row *row = fc_fact_row_named(&shown->rows, "coverage");
    const struct fc_fact_row *box = fc_fact_row_named(&shown->rows, "bbox");
    struct fc_buf text = {};
    if (!row && box)
        return box->items[0].text;
    row = row ? row : fc_fact_row_named(&shown->rows, "locations");
    if (row)
        fc_fact_row_append_items(row, "", &text);
    return fc_page_take(shown->page, &text);
}

void fc_page_area_map(const struct fc_shown_entry *shown, bool may_show_countries)
{
    struct fc_html_page *page = shown->page;
    const char *boxes = boxes_of(page, &shown->document.about), *countries = "";
    if (!boxes[0] && may_show_countries)
        countries = countries_of(page, shown->document.about.places);
    if (boxes[0] || countries[0])
        fc_page_put(
            page,
            "<figure class=\"area-map needs-script\" data-mount=\"area-map\" data-areas=\"[%s]\" "
            "data-countries=\"%s\"><svg class=\"map\" viewBox=\"0 0 320 200\" role=\"img\" "
            "aria-label=\"{map.area}: %s\"></svg></figure>\n",
            boxes, countries, words_of(shown));
}
