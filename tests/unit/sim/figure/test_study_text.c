#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "sim/figure/plot.h"
#include "sim/figure/units.h"
#include "sim/sweep/means_table.h"
#include "sim/sweep/progress.h"

static void assert_cell(uint32_t runs, double mean, double half, const char *expected)
{
    char cell[FC_MEANS_CELL_SIZE];
    fc_means_cell(&(struct fc_figure){.count = runs, .mean = mean, .half = half}, cell);
    assert_string_equal(cell, expected);
}

static void cells_have_no_exponents(void **state)
{
    (void)state;
    assert_cell(3, 183.2, 277.4, "183 +-277");
    assert_cell(3, 2612345, 12000, "2612345 +-12000");
    assert_cell(3, 99.96, 0.0123, "99.960 +-0.012");
    assert_cell(3, 100, 0, "100 +-0");
    assert_cell(1, 0.000025, NAN, "0.000025");
    assert_cell(1, 1200, NAN, "1200");
    assert_cell(0, NAN, NAN, "-");
}

static void a_log_gets_a_line_per_tenth_or_minute(void **state)
{
    char *text;
    size_t len;
    struct fc_eta progress = {.out = open_memstream(&text, &len), .total = 100, .resumed = 50};
    (void)state;
    fc_eta_show(&progress, 0, 1);
    fc_eta_show(&progress, 1, 10);
    fc_eta_show(&progress, 2, 20);
    fc_eta_show(&progress, 2, 200);
    fc_eta_show(&progress, 10, 210);
    assert_int_equal(fclose(progress.out), 0);
    assert_string_equal(text, "51 of 100 runs (51 %) after 10 s, about 8 min 10 s left\n"
                              "52 of 100 runs (52 %) after 3 min 20 s, about 1 h 20 min left\n"
                              "60 of 100 runs (60 %) after 3 min 30 s, about 14 min 0 s left\n");
    free(text);
}

static void assert_ticks(struct fc_axis axis, const char *expected)
{
    char all[256] = "", text[FC_AXIS_TEXT_SIZE];
    for (uint32_t i = 0; i < axis.tick_count; i++) {
        fc_axis_format_number(axis.ticks[i], text);
        snprintf(all + strlen(all), sizeof all - strlen(all), "%s ", text);
    }
    assert_string_equal(all, expected);
}

static void ticks_are_round(void **state)
{
    (void)state;
    assert_ticks(fc_axis_over(FC_PLOT_LINEAR, 97, 100), "0 20 40 60 80 100 ");
    assert_ticks(fc_axis_over(FC_PLOT_LINEAR, 0, 0), "0 0.2 0.4 0.6 0.8 1 ");
    assert_ticks(fc_axis_over(FC_PLOT_FIT, -0.11, 0.3), "-0.2 -0.1 0 0.1 0.2 0.3 ");
    assert_ticks(fc_axis_over(FC_PLOT_LOG, 0.3, 11), "0.2 0.5 1 2 5 10 20 ");
    assert_ticks(fc_axis_over(FC_PLOT_LOG, 12, 90000), "10 100 1,000 10,000 100,000 ");
    assert_ticks(fc_axis_over(FC_PLOT_LOG, 10, 10), "10 20 ");
}

static void values_share_one_unit(void **state)
{
    double numbers[2];
    struct fc_axis_unit unit;
    (void)state;
    assert_true(
        fc_unit_read_values("links.loss", (const char *[]){"0.01", "0.2"}, 2, numbers, &unit));
    assert_string_equal(unit.name, "%");
    assert_true(numbers[0] == 1 && numbers[1] == 20);
    assert_true(
        fc_unit_read_values("modules.a.b", (const char *[]){"512KiB", "2 MiB"}, 2, numbers, &unit));
    assert_string_equal(unit.name, "KiB");
    assert_true(numbers[0] == 512 && numbers[1] == 2048);
    assert_false(
        fc_unit_read_values("links.queue", (const char *[]){"5", "any"}, 2, numbers, &unit));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(cells_have_no_exponents),
        cmocka_unit_test(a_log_gets_a_line_per_tenth_or_minute),
        cmocka_unit_test(ticks_are_round),
        cmocka_unit_test(values_share_one_unit),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
