/* Advice to the kernel for large inputs that are read once, from start to end. */
#ifndef FC_STORE_UTIL_OS_PAGE_OUT_H
#define FC_STORE_UTIL_OS_PAGE_OUT_H

#include "store/util/bytes.h"

/* Lets the bytes from `*from` up to `to` leave the resident set once they are several megabytes,
 * and then moves `*from`. Their content stays readable. */
void fc_page_out(const uint8_t **from, const uint8_t *to);

#endif
