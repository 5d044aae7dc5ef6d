/* An exhaustive check of the ledger: every subset of a "universe" of records and pins must have one
 * outcome, whichever of its items arrives last. Charter 1 is always there. */
#ifndef FC_TESTS_SUPPORT_LEDGER_SUBSETS_H
#define FC_TESTS_SUPPORT_LEDGER_SUBSETS_H

#include "tests/support/ledger.h"

enum { FC_TEST_ITEMS_MAX = 14, FC_TEST_HEADS_MAX = 6 };

struct fc_test_item {
    const char *name;
    struct fc_buf record; /* empty for a pin */
    struct fc_hash pin;
};

struct fc_test_universe {
    struct fc_test_federation founded;
    struct fc_test_item items[FC_TEST_ITEMS_MAX];
    size_t count;
    struct fc_buf heads[FC_TEST_HEADS_MAX]; /* whether they are accepted is part of the outcome */
    size_t head_count;
    /* The governors who sign lapsed decisions again when their charter is in force, or NULL. */
    const struct fc_test_federation *governors;
};

/* The dependences on the order that docs/reference/protocol.md, 11.14, allows. */
enum fc_test_exception {
    FC_TEST_FIRST_CERTIFICATE,
    FC_TEST_REPLACED_KEY,
    FC_TEST_EVIDENCE,
    FC_TEST_HEAD,
    FC_TEST_EXCEPTIONS
};

struct fc_test_subsets {
    size_t checked;
    size_t failed; /* the smallest of these has been printed */
    /* Those that would have failed without this exception. */
    size_t excepted[FC_TEST_EXCEPTIONS];
    size_t repaired; /* those whose difference ended when the governors signed again */
};

/* Checks every `stride`th subset. */
struct fc_test_subsets fc_test_check_subsets(const struct fc_test_universe *universe,
                                             unsigned stride);

#endif
