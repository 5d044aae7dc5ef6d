#ifndef FC_TESTS_SUPPORT_LOSE_ROW_H
#define FC_TESTS_SUPPORT_LOSE_ROW_H

#include "store/kv/core/kv.h"
#include "tests/support/command.h"

/* As a failing disk might, while no node runs: the first row of a table is no longer there. */
void lose_first_row(const struct command_shell *shell, enum fc_table table);

#endif
