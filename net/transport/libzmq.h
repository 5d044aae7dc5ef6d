/* libzmq, loaded at its first use (store/util/os/library.h). */
#ifndef FC_NET_TRANSPORT_LIBZMQ_H
#define FC_NET_TRANSPORT_LIBZMQ_H

#include <zmq.h>

#include "store/util/os/library.h"

#define zmq_bind           FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_bind)
#define zmq_close          FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_close)
#define zmq_connect        FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_connect)
#define zmq_ctx_new        FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_ctx_new)
#define zmq_ctx_set        FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_ctx_set)
#define zmq_ctx_shutdown   FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_ctx_shutdown)
#define zmq_ctx_term       FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_ctx_term)
#define zmq_getsockopt     FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_getsockopt)
#define zmq_msg_close      FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_msg_close)
#define zmq_msg_data       FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_msg_data)
#define zmq_msg_get        FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_msg_get)
#define zmq_msg_gets       FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_msg_gets)
#define zmq_msg_init       FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_msg_init)
#define zmq_msg_init_data  FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_msg_init_data)
#define zmq_msg_more       FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_msg_more)
#define zmq_msg_recv       FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_msg_recv)
#define zmq_msg_send       FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_msg_send)
#define zmq_msg_size       FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_msg_size)
#define zmq_send           FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_send)
#define zmq_setsockopt     FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_setsockopt)
#define zmq_socket         FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_socket)
#define zmq_socket_monitor FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_socket_monitor)

#endif
