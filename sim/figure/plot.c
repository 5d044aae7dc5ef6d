#include "sim/figure/plot.h"

#include <math.h>
#include <stdio.h>

#include "sim/figure/axis.h"
#include "store/util/append.h"

/* Sizes in pixels. Scaled to one column of a paper (85 mm), the text is about 7.5 points. ROW is
 * the height of a line of text, INSET the space between the ends of the x axis and the data, and
 * SWATCH the length of a line in the legend. */
enum { WIDTH = 420, PLOT_HEIGHT = 240, FONT = 13, ROW = 18, INSET = 12, SWATCH = 28, MARGIN = 8 };

/* Okabe and Ito's colours, which colour-blind readers can tell apart. Dashes and markers keep the
 * lines apart in greyscale. */
static const char *const colours[] = {"#0072b2", "#d55e00", "#009e73", "#cc79a7",
                                      "#e69f00", "#56b4e9", "#000000"};
static const char *const dashes[] = {"none", "6 3", "2 2.5", "8 3 2 3"};

/* Relative SVG paths: a circle, a square, a triangle, a diamond and an inverted triangle. */
static const char *const markers[] = {"m-3.4 0a3.4 3.4 0 1 0 6.8 0a3.4 3.4 0 1 0-6.8 0z",
                                      "m-3-3h6v6h-6z", "m0-4.4 4 7.2h-8z",
                                      "m0-4.4 4 4.4-4 4.4-4-4.4z", "m0 4.4 4-7.2h-8z"};
#define STYLE(table, line) (table)[(line) % (sizeof(table) / sizeof((table)[0]))]

struct canvas {
    const struct fc_plot *plot;
    struct fc_buf *out;
    struct fc_axis x, y;
    double left, right, top, bottom; /* of the plot area */
    double width, height;
};

static void put_escaped(struct fc_buf *out, const char *text)
{
    for (; *text; text++)
        if (*text == '&' || *text == '<' || *text == '>')
            fc_buf_format(out, "&#%d;", *text);
        else
            fc_buf_append(out, (unsigned char)*text < ' ' ? " " : text, 1);
}

static double char_width_em(char c)
{
    if (strchr("ijlft.,:;()/ ", c))
        return 0.32;
    return strchr("mwMW%", c) ? 0.9 : 0.6;
}

/* An estimate, since the font is the viewer's. */
static double text_width(const char *text)
{
    double ems = 0;
    for (; *text; text++)
        if ((*text & 0xc0) != 0x80) /* not a UTF-8 continuation byte */
            ems += char_width_em(*text);
    return ems * FONT;
}

static void put_text(struct fc_buf *out, double x, double y, const char *anchor, int angle,
                     const char *text)
{
    fc_buf_format(out, "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\"", x, y, anchor);
    if (angle != 0)
        fc_buf_format(out, " transform=\"rotate(%d %.1f %.1f)\"", angle, x, y);
    fc_buf_text(out, ">");
    put_escaped(out, text);
    fc_buf_text(out, "</text>\n");
}

/* Draws a straight line from (x, y) to (x + dx, y + dy). A grid line is `faint`; axes and ticks are
 * black. */
static void put_segment(struct fc_buf *out, double x, double y, double dx, double dy, bool faint)
{
    fc_buf_format(out, "<path d=\"M%.1f %.1fl%.1f %.1f\" stroke=\"%s\" stroke-width=\"0.8\"/>\n", x,
                  y, dx, dy, faint ? "#dddddd" : "#000000");
}

static double x_of(const struct canvas *canvas, double value)
{
    double width = canvas->right - canvas->left;
    if (canvas->plot->categories)
        return canvas->left + width * (value + 0.5) / canvas->plot->category_count;
    return canvas->left + INSET + (width - 2 * INSET) * fc_axis_position(&canvas->x, value);
}

static double y_of(const struct canvas *canvas, double value)
{
    return canvas->bottom - (canvas->bottom - canvas->top) * fc_axis_position(&canvas->y, value);
}

static void choose_axes(struct canvas *canvas)
{
    const struct fc_plot *plot = canvas->plot;
    double x_min = INFINITY, x_max = -INFINITY, y_min = INFINITY, y_max = -INFINITY;
    for (uint32_t i = 0; i < plot->point_count; i++) {
        const struct fc_plot_point *point = &plot->points[i];
        /* A log axis cannot show an interval that reaches 0, so it then extends to half the
         * value. */
        bool has_low = plot->y_scale != FC_PLOT_LOG || point->low > 0;
        x_min = fmin(x_min, point->x);
        x_max = fmax(x_max, point->x);
        y_min = fmin(y_min, has_low ? fmin(point->y, point->low) : point->y / 2);
        y_max = fmax(y_max, fmax(point->y, point->high));
    }
    canvas->x = fc_axis_over(plot->x_scale, x_min, x_max);
    canvas->y = fc_axis_over(plot->y_scale, y_min, y_max);
}

/* Puts the ticks at the values themselves, where these are few and far enough apart. */
static void tick_at_values(struct canvas *canvas)
{
    const struct fc_plot *plot = canvas->plot;
    struct fc_axis axis = {.log = canvas->x.log};
    /* Collect the distinct x values in ascending order. */
    for (double last = -INFINITY;;) {
        double next = INFINITY;
        for (uint32_t i = 0; i < plot->point_count; i++)
            next = plot->points[i].x > last ? fmin(next, plot->points[i].x) : next;
        if (isinf(next))
            break;
        if (axis.tick_count == FC_AXIS_TICKS)
            return;
        axis.ticks[axis.tick_count++] = next;
        last = next;
    }
    if (axis.tick_count < 2)
        return;

    axis.min = plot->x_scale == FC_PLOT_LINEAR ? fmin(0, axis.ticks[0]) : axis.ticks[0];
    axis.max = axis.ticks[axis.tick_count - 1];
    /* Keep the round ticks if any two labels would be less than 6 pixels apart. */
    for (uint32_t i = 1; i < axis.tick_count; i++) {
        char text[FC_AXIS_TEXT_SIZE];
        fc_axis_format_number(axis.ticks[i], text);
        double gap =
            fc_axis_position(&axis, axis.ticks[i]) - fc_axis_position(&axis, axis.ticks[i - 1]);
        if (gap * (canvas->right - canvas->left - 2 * INSET) < text_width(text) + 6)
            return;
    }
    canvas->x = axis;
}

static void put_marker(struct fc_buf *out, uint32_t style, double x, double y)
{
    fc_buf_format(out, "<path d=\"M%.1f %.1f%s\" fill=\"%s\"/>\n", x, y, STYLE(markers, style),
                  STYLE(colours, style));
}

/* Ends a path's `d` attribute. */
static void end_line(struct fc_buf *out, uint32_t style)
{
    fc_buf_format(out,
                  "\" fill=\"none\" stroke=\"%s\" stroke-width=\"1.6\" stroke-dasharray=\"%s\"/>\n",
                  STYLE(colours, style), STYLE(dashes, style));
}

/* Draws the title and the legend in rows, and returns their height. Widens the sheet if needed. */
static double draw_heading(const struct fc_plot_sheet *sheet, double *width, struct fc_buf *out)
{
    double x = MARGIN, y = 0;
    if (sheet->title) {
        *width = fmax(*width, text_width(sheet->title) + 2 * MARGIN);
        y += ROW;
        put_text(out, *width / 2, y, "middle", 0, sheet->title);
    }
    if (sheet->legend_count < 2)
        return y;

    y += ROW;
    if (sheet->legend_title) {
        put_text(out, x, y, "start", 0, sheet->legend_title);
        x += text_width(sheet->legend_title) + MARGIN;
        *width = fmax(*width, x);
    }

    double one_row_width = x;
    for (uint32_t i = 0; i < sheet->legend_count; i++)
        one_row_width += SWATCH + 4 + text_width(sheet->legend[i]) + MARGIN;
    for (uint32_t i = 0; i < sheet->legend_count; i++) {
        double item_width = SWATCH + 4 + text_width(sheet->legend[i]) + MARGIN;
        if (sheet->legend[i][0] == 0)
            continue;
        /* The items start beside the legend's title only if all of them fit there. */
        double right = i == 0 ? one_row_width : x + item_width;
        if (x > MARGIN && right > *width) {
            x = MARGIN;
            y += ROW;
        }
        if (sheet->joined) {
            fc_buf_format(out, "<path d=\"M%.1f %.1fh%d", x, y - 4, SWATCH);
            end_line(out, i);
        }
        put_marker(out, i, x + SWATCH / 2.0, y - 4);
        put_text(out, x + SWATCH + 4, y, "start", 0, sheet->legend[i]);
        x += item_width;
        *width = fmax(*width, x);
    }
    return y;
}

/* Wraps the note at spaces into rows below `y`, and returns the new height. */
static double draw_note(const char *note, double width, double y, struct fc_buf *out)
{
    while (note && *note) {
        char row[256];
        snprintf(row, sizeof row, "%s", note);
        while (text_width(row) > width - 2 * MARGIN && strchr(row, ' '))
            *strrchr(row, ' ') = 0;
        y += ROW;
        put_text(out, MARGIN, y - MARGIN, "start", 0, row);
        note += strlen(row);
        if (*note == ' ')
            note++;
    }
    return y;
}

/* Also sets the left edge of the plot area, to make space for the widest number. */
static void draw_y_axis(struct canvas *canvas)
{
    char text[FC_AXIS_TEXT_SIZE];
    for (uint32_t i = 0; i < canvas->y.tick_count; i++) {
        fc_axis_format_number(canvas->y.ticks[i], text);
        canvas->left = fmax(canvas->left, 2 * ROW + text_width(text));
    }
    for (uint32_t i = 0; i < canvas->y.tick_count; i++) {
        double y = y_of(canvas, canvas->y.ticks[i]);
        fc_axis_format_number(canvas->y.ticks[i], text);
        put_segment(canvas->out, canvas->left, y, canvas->right - canvas->left, 0, true);
        put_segment(canvas->out, canvas->left, y, -4, 0, false);
        put_text(canvas->out, canvas->left - 7, y + 4.5, "end", 0, text);
    }
    put_segment(canvas->out, canvas->left, canvas->top, 0, canvas->bottom - canvas->top, false);
    put_text(canvas->out, ROW, (canvas->top + canvas->bottom) / 2, "middle", -90,
             canvas->plot->y_label);
}

/* Turns the labels by 90 degrees if they do not fit. Also sets the canvas's height. */
static void draw_x_axis(struct canvas *canvas)
{
    const struct fc_plot *plot = canvas->plot;
    double widest = 0, width = canvas->right - canvas->left;
    if (!plot->categories)
        tick_at_values(canvas);
    for (uint32_t i = 0; plot->categories && i < plot->category_count; i++)
        widest = fmax(widest, text_width(plot->categories[i]));
    bool horizontal = widest * plot->category_count <= width;

    uint32_t count = plot->categories ? plot->category_count : canvas->x.tick_count;
    for (uint32_t i = 0; i < count; i++) {
        char number[FC_AXIS_TEXT_SIZE];
        double value = plot->categories ? i : canvas->x.ticks[i], x = x_of(canvas, value);
        fc_axis_format_number(value, number);
        const char *text = plot->categories ? plot->categories[i] : number;
        put_segment(canvas->out, x, canvas->bottom, 0, 4, false);
        if (horizontal)
            put_text(canvas->out, x, canvas->bottom + ROW, "middle", 0, text);
        else
            put_text(canvas->out, x + 4, canvas->bottom + MARGIN, "end", -90, text);
    }

    put_segment(canvas->out, canvas->left, canvas->bottom, width, 0, false);
    canvas->height = canvas->bottom + (horizontal ? ROW : widest + MARGIN) + ROW + 2 + MARGIN;
    put_text(canvas->out, canvas->left + width / 2, canvas->height - MARGIN, "middle", 0,
             plot->x_label);
}

/* Categories have no order, so their points are side by side and not joined. */
static void draw_line(const struct canvas *canvas, const struct fc_plot_point *points,
                      uint32_t count)
{
    const struct fc_plot *plot = canvas->plot;
    uint32_t style = plot->styles[points[0].line];
    double shift = 0;
    if (plot->categories) {
        /* spread over 60 % of a category's width */
        shift = 0.6 * ((points[0].line + 0.5) / plot->line_count - 0.5);
    } else {
        fc_buf_text(canvas->out, "<path d=\"");
        for (uint32_t i = 0; i < count; i++)
            fc_buf_format(canvas->out, "%c%.1f %.1f", i > 0 ? 'L' : 'M', x_of(canvas, points[i].x),
                          y_of(canvas, points[i].y));
        end_line(canvas->out, style);
    }

    for (uint32_t i = 0; i < count; i++) {
        double x = x_of(canvas, points[i].x + shift);
        if (!isnan(points[i].low)) {
            double high = y_of(canvas, points[i].high), low = y_of(canvas, points[i].low);
            /* The error bar is a vertical line, with a cap 7 pixels wide at each end. */
            fc_buf_format(
                canvas->out,
                "<path class=\"ci95\" d=\"M%.1f %.1fh7m-3.5 0V%.1fm-3.5 0h7\" fill=\"none\" "
                "stroke=\"%s\"/>\n",
                x - 3.5, high, low, STYLE(colours, style));
        }
        put_marker(canvas->out, style, x, y_of(canvas, points[i].y));
    }
}

void fc_plot_add(struct fc_plot_sheet *sheet, const struct fc_plot *plot)
{
    struct canvas canvas = {.plot = plot, .out = &sheet->body, .top = 14};
    /* Enlarge the plot if an axis label would not fit. */
    canvas.width = fmax(WIDTH, text_width(plot->x_label) + 5 * ROW);
    canvas.bottom = canvas.top + fmax(PLOT_HEIGHT, text_width(plot->y_label) - 20);
    fc_buf_format(&sheet->body, "<g transform=\"translate(%.0f)\">\n", sheet->width);
    choose_axes(&canvas);
    canvas.right = canvas.width - 2 * MARGIN;
    draw_y_axis(&canvas);
    draw_x_axis(&canvas);

    for (uint32_t first = 0, end = 0; first < plot->point_count; first = end) {
        while (end < plot->point_count && plot->points[end].line == plot->points[first].line)
            end++;
        draw_line(&canvas, plot->points + first, end - first);
    }
    fc_buf_text(&sheet->body, "</g>\n");

    fc_buf_text(&sheet->description, sheet->width > 0 ? ". " : "");
    put_escaped(&sheet->description, plot->description);
    sheet->joined = !plot->categories;
    sheet->width += canvas.width;
    sheet->height = fmax(sheet->height, canvas.height);
}

void fc_plot_write_svg(const struct fc_plot_sheet *sheet, struct fc_buf *out)
{
    struct fc_buf texts = {};
    double width = sheet->width, top = draw_heading(sheet, &width, &texts);
    double height = draw_note(sheet->note, width, top + sheet->height, &texts);
    fc_buf_format(
        out,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%.0f\" height=\"%.0f\" viewBox=\"0 0 "
        "%.0f %.0f\" role=\"img\" font-family=\"Helvetica, Arial, sans-serif\" "
        "font-size=\"%d\">\n<title>",
        width, height, width, height, FONT);
    fc_buf_put(out, fc_buf_span(&sheet->description));
    fc_buf_text(out, "</title>\n<rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>\n");
    fc_buf_put(out, fc_buf_span(&texts));
    fc_buf_format(out, "<g transform=\"translate(0 %.0f)\">\n", top);
    fc_buf_put(out, fc_buf_span(&sheet->body));
    fc_buf_text(out, "</g>\n</svg>\n");
    out->failed = out->failed || texts.failed || sheet->body.failed || sheet->description.failed;
    fc_buf_finish(&texts);
}

void fc_plot_sheet_finish(struct fc_plot_sheet *sheet)
{
    fc_buf_finish(&sheet->body);
    fc_buf_finish(&sheet->description);
}
