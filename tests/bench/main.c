#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/crypto.h"
#include "tests/bench/bench.h"

static const char usage[] =
    "usage: bench [--json] [--only NAME] [--many NODES,MEMBERS,FEEDS,DELTAS] [--documents N] "
    "--fedcat PROGRAM\n"
    "Prints figures, each beside a limit measured in the same run. A ratio of 1 is the limit\n"
    "itself, more is worse. --only runs figures whose name has NAME in it. --many sets the size "
    "of\n"
    "the figures many_*: nodes in one process, 200,1000,100,1000 if not said.\n"
    "--documents is for the figures search_* and restricted_*, 100000 if not said.\n";

int main(int argc, char **argv)
{
    struct bench bench = {
        .nodes = 200, .members = 1000, .feeds = 100, .deltas = 1000, .documents = 100000};
    for (int i = 1; i < argc; i++) {
        if (strcmp(argv[i], "--json") == 0) {
            bench.json = true;
        } else if (strcmp(argv[i], "--only") == 0 && i + 1 < argc) {
            bench.only = argv[++i];
        } else if (strcmp(argv[i], "--fedcat") == 0 && i + 1 < argc) {
            bench.fedcat = argv[++i];
        } else if (strcmp(argv[i], "--many") == 0 && i + 1 < argc) {
            if (sscanf(argv[++i], "%u,%u,%u,%u", &bench.nodes, &bench.members, &bench.feeds,
                       &bench.deltas) != 4)
                bench_die("--many takes four numbers");
        } else if (strcmp(argv[i], "--documents") == 0 && i + 1 < argc) {
            bench.documents = (unsigned)strtoul(argv[++i], nullptr, 10);
            if (bench.documents < 1000)
                bench_die("--documents takes a number, 1000 at least");
        } else {
            fputs(usage, strcmp(argv[i], "--help") == 0 ? stdout : stderr);
            return strcmp(argv[i], "--help") == 0 ? 0 : 2;
        }
    }
    bench_check(fc_crypto_init(), "libsodium");
    bench_verify(&bench);
    bench_apply(&bench);
    bench_load(&bench);
    bench_layout(&bench);
    bench_many(&bench);
    bench_reconcile(&bench);
    bench_replicas(&bench);
    bench_flood(&bench);
    bench_search(&bench);
    bench_restricted(&bench);
    bench_read(&bench);
    bench_describe(&bench);
    bench_tables(&bench);
    bench_scrub(&bench);
    if (bench.printed == 0)
        bench_die("no figure has '%s' in its name", bench.only ? bench.only : "");
    return 0;
}
