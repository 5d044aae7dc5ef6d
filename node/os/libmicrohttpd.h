/* libmicrohttpd and its TLS library, loaded at their first use (store/util/os/library.h). */
#ifndef FC_NODE_OS_LIBMICROHTTPD_H
#define FC_NODE_OS_LIBMICROHTTPD_H

#include <gnutls/gnutls.h>
#include <microhttpd.h>

#include "store/util/os/library.h"

#define MHD_add_connection      FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_add_connection)
#define MHD_add_response_header FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_add_response_header)
#define MHD_create_response_from_buffer                                                            \
    FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_create_response_from_buffer)
#define MHD_create_response_from_callback                                                          \
    FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_create_response_from_callback)
#define MHD_destroy_response      FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_destroy_response)
#define MHD_get_connection_info   FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_get_connection_info)
#define MHD_get_connection_values FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_get_connection_values)
#define MHD_get_connection_values_n                                                                \
    FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_get_connection_values_n)
#define MHD_get_daemon_info      FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_get_daemon_info)
#define MHD_get_timeout          FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_get_timeout)
#define MHD_get_version          FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_get_version)
#define MHD_queue_response       FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_queue_response)
#define MHD_resume_connection    FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_resume_connection)
#define MHD_run                  FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_run)
#define MHD_set_connection_value FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_set_connection_value)
#define MHD_set_response_options FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_set_response_options)
#define MHD_start_daemon         FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_start_daemon)
#define MHD_stop_daemon          FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_stop_daemon)
#define MHD_suspend_connection   FC_LIBRARY_FUNCTION(FC_LIBMICROHTTPD, MHD_suspend_connection)

#define gnutls_record_send FC_LIBRARY_FUNCTION(FC_LIBGNUTLS, gnutls_record_send)

#endif
