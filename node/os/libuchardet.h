/* uchardet, loaded at its first use (store/util/os/library.h). */
#ifndef FC_NODE_OS_LIBUCHARDET_H
#define FC_NODE_OS_LIBUCHARDET_H

#include <uchardet.h>

#include "store/util/os/library.h"

#define uchardet_data_end    FC_LIBRARY_FUNCTION(FC_LIBUCHARDET, uchardet_data_end)
#define uchardet_delete      FC_LIBRARY_FUNCTION(FC_LIBUCHARDET, uchardet_delete)
#define uchardet_get_charset FC_LIBRARY_FUNCTION(FC_LIBUCHARDET, uchardet_get_charset)
#define uchardet_handle_data FC_LIBRARY_FUNCTION(FC_LIBUCHARDET, uchardet_handle_data)
#define uchardet_new         FC_LIBRARY_FUNCTION(FC_LIBUCHARDET, uchardet_new)

#endif
