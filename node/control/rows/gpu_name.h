/* Display names of GPU models. */
#ifndef FC_NODE_CONTROL_ROWS_GPU_NAME_H
#define FC_NODE_CONTROL_ROWS_GPU_NAME_H

#include "store/util/bytes.h"

/* Appends "NVIDIA A100 80GB" for the code "a100-80gb". A code has lost its maker, which is named
 * again only for the models of gpu_makers.txt. */
void fc_gpu_name_append(struct fc_span code, struct fc_buf *out);

#endif
