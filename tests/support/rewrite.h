/* Reading and writing again: what every decoder must survive. */
#ifndef FC_TESTS_SUPPORT_REWRITE_H
#define FC_TESTS_SUPPORT_REWRITE_H

#include "store/core/record/record.h"

/* False when the bytes are refused; true when they are a record that is written back byte for byte,
 * signatures and all; aborts when they are taken and come back otherwise. */
bool fc_test_rewrite_record(struct fc_span bytes);

#endif
