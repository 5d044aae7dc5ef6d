/* czmq, loaded at its first use (store/util/os/library.h). */
#ifndef FC_NODE_OS_LIBCZMQ_H
#define FC_NODE_OS_LIBCZMQ_H

#include <czmq.h>

#include "store/util/os/library.h"

#define zactor_destroy          FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zactor_destroy)
#define zactor_new              FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zactor_new)
#define zauth                   FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zauth)
#define zcert_apply             FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zcert_apply)
#define zcert_destroy           FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zcert_destroy)
#define zcert_new               FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zcert_new)
#define zcert_new_from          FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zcert_new_from)
#define zcert_public_txt        FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zcert_public_txt)
#define zcert_secret_txt        FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zcert_secret_txt)
#define zcertstore_destroy      FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zcertstore_destroy)
#define zcertstore_insert       FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zcertstore_insert)
#define zcertstore_new          FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zcertstore_new)
#define zframe_data             FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zframe_data)
#define zframe_destroy          FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zframe_destroy)
#define zframe_recv             FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zframe_recv)
#define zframe_size             FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zframe_size)
#define zsock_bind              FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_bind)
#define zsock_destroy_checked   FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_destroy_checked)
#define zsock_new_checked       FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_new_checked)
#define zsock_send              FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_send)
#define zsock_set_curve_server  FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_set_curve_server)
#define zsock_set_handshake_ivl FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_set_handshake_ivl)
#define zsock_set_ipv6          FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_set_ipv6)
#define zsock_set_linger        FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_set_linger)
#define zsock_set_maxmsgsize    FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_set_maxmsgsize)
#define zsock_set_rcvtimeo      FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_set_rcvtimeo)
#define zsock_set_sndhwm        FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_set_sndhwm)
#define zsock_set_use_fd        FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_set_use_fd)
#define zsock_set_xpub_verbose  FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_set_xpub_verbose)
#define zsock_set_zap_domain    FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_set_zap_domain)
#define zsock_wait              FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsock_wait)
#define zstr_send               FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zstr_send)
#define zsys_handler_set        FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsys_handler_set)
#define zsys_has_curve          FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsys_has_curve)
#define zsys_set_logstream      FC_LIBRARY_FUNCTION(FC_LIBCZMQ, zsys_set_logstream)

#define zmq_z85_decode FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_z85_decode)

#endif
