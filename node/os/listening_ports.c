#include "node/os/listening_ports.h"

#include <netinet/in.h>
#include <stdlib.h>
#include <sys/socket.h>

#include "store/util/append.h"
#include "store/util/os/directory.h"

static void add_port(int fd, struct fc_buf *out)
{
    union {
        struct sockaddr any;
        struct sockaddr_in v4;
        struct sockaddr_in6 v6;
    } address = {.v6 = {}};
    int listens = 0;
    socklen_t flag_len = sizeof listens, address_len = sizeof address;
    if (getsockopt(fd, SOL_SOCKET, SO_ACCEPTCONN, &listens, &flag_len) != 0 || !listens ||
        getsockname(fd, &address.any, &address_len) != 0)
        return;
    if (address.any.sa_family == AF_INET)
        fc_buf_put(out, fc_span(&address.v4.sin_port, sizeof address.v4.sin_port));
    else if (address.any.sa_family == AF_INET6)
        fc_buf_put(out, fc_span(&address.v6.sin6_port, sizeof address.v6.sin6_port));
}

enum fc_err fc_listening_ports(struct fc_buf *out)
{
    struct fc_directory descriptors;
    const enum fc_err err = fc_directory_list("/proc/self/fd", "*", &descriptors);
    for (size_t i = 0; i < descriptors.count; i++)
        add_port((int)strtol(descriptors.entries[i].name, nullptr, 10), out);
    fc_directory_finish(&descriptors);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}
