#include "tests/bench/bench.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "store/util/err.h"

double bench_now_s(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

double bench_cpu_s(void)
{
    struct timespec now;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

void bench_die(const char *format, ...)
{
    va_list list;
    va_start(list, format);
    fputs("bench: ", stderr);
    vfprintf(stderr, format, list);
    fputc('\n', stderr);
    va_end(list);
    exit(1);
}

void bench_check(int err, const char *what)
{
    if (err != FC_OK)
        bench_die("%s: %s", what, fc_err_text((enum fc_err)err));
}

void bench_note(const struct bench *bench, const char *format, ...)
{
    va_list list;
    if (bench->json)
        return;
    va_start(list, format);
    fputs("  ", stdout);
    vprintf(format, list);
    fputc('\n', stdout);
    va_end(list);
    fflush(stdout);
}

bool bench_wants(const struct bench *bench, const char *const *names)
{
    if (!bench->only)
        return true;
    for (; *names; names++)
        if (strstr(*names, bench->only))
            return true;
    return false;
}

void bench_figure(struct bench *bench, const char *name, double value, const char *unit,
                  enum bench_better better, double limit, const char *limit_text)
{
    if (bench->only && !strstr(name, bench->only))
        return;
    double ratio = 0;
    if (limit > 0 && value > 0)
        ratio = better == BENCH_HIGHER ? limit / value : value / limit;
    if (bench->json) {
        printf("{\"name\":\"%s\",\"value\":%.6g,\"unit\":\"%s\"", name, value, unit);
        if (limit > 0)
            printf(",\"limit\":%.6g,\"ratio\":%.4g,\"limit_is\":\"%s\"", limit, ratio, limit_text);
        puts("}");
    } else {
        if (bench->printed == 0)
            printf("%-28s %12s %-6s %12s %7s  %s\n", "figure", "value", "unit", "limit", "ratio",
                   "the limit is");
        if (limit > 0)
            printf("%-28s %12.6g %-6s %12.6g %6.2fx  %s\n", name, value, unit, limit, ratio,
                   limit_text);
        else
            printf("%-28s %12.6g %-6s\n", name, value, unit);
    }
    bench->printed++;
    fflush(stdout);
}

int bench_compare_doubles(const void *a, const void *b)
{
    double x = *(const double *)a, y = *(const double *)b;
    return (x > y) - (x < y);
}
