/* The orders by size: by a quantity, or by the monthly cost of one vCPU or one GB. Many machines
 * have the same size, so the cheaper of two equals comes first. */
#ifndef FC_STORE_SEARCH_RUN_STEPS_SIZE_ORDER_H
#define FC_STORE_SEARCH_RUN_STEPS_SIZE_ORDER_H

#include "store/search/views/joint_page.h"

fc_page_finder fc_run_by_size;

#endif
