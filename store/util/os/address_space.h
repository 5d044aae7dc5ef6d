/* The limit on a process's address space (RLIMIT_AS). The database is mapped into that space with
 * room to grow, so the limit is reached while little memory is in use. */
#ifndef FC_STORE_UTIL_OS_ADDRESS_SPACE_H
#define FC_STORE_UTIL_OS_ADDRESS_SPACE_H

#include "store/util/err.h"

/* The limit and its remedy as a sentence, or NULL if there is none. The text is valid until this
 * thread's next call of either function. */
const char *fc_address_space_problem(void);

/* Like fc_err_text, but names the limit as the cause of FC_E_NOMEM. */
const char *fc_address_space_err_text(enum fc_err err);

#endif
