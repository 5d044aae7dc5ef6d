/* Listening by name, with a resolver that the test makes: each address that is this machine's is
 * reached, and what cannot be is told. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/support/link_node.h"

static const struct {
    const char *host, *addresses[3];
} names[] = {
    {"here", {"127.0.0.1", "127.0.0.2"}},
    {"partly", {"203.0.113.1", "127.0.0.1"}},
    {"elsewhere", {"203.0.113.1", "203.0.113.2"}},
};

static size_t find(void *ctx, const char *host, struct fc_address *list, size_t max)
{
    size_t count = 0;
    (void)ctx;
    if (strcmp(host, "slow") == 0)
        usleep(900 * 1000);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        for (; strcmp(names[i].host, host) == 0 && names[i].addresses[count] && count < max;
             count++)
            snprintf(list[count].text, sizeof list[count].text, "%s", names[i].addresses[count]);
    return count;
}

static enum fc_err listen_at(struct link_node *node, const char *endpoint, struct fc_error *fault)
{
    const uint32_t handshake_ms = strstr(endpoint, "slow") ? 300 : LINK_NODE_WAIT_MS;
    struct fc_transport_config config = {.secret = node->secret,
                                         .bind = &endpoint,
                                         .bind_count = 1,
                                         .ctx = node,
                                         .admits = link_node_admits,
                                         .handshake_ms = handshake_ms,
                                         .lookup = {nullptr, find}};
    return fc_transport_create(&config, &node->transport, fault);
}

/* All of them at one port, whichever that is. */
static void every_address_is_reached(void **state)
{
    struct link_node a, b;
    struct fc_error fault;
    (void)state;
    link_node_name(&a, 1);
    link_node_name(&b, 2);
    link_node_admit(&a, &b);
    link_node_admit(&b, &a);
    assert_int_equal(listen_at(&a, "tcp://here:*", &fault), FC_OK);
    assert_non_null(fc_transport_endpoint(a.transport, 1));
    assert_null(fc_transport_endpoint(a.transport, 2));
    assert_string_equal(strrchr(fc_transport_endpoint(a.transport, 0), ':'),
                        strrchr(fc_transport_endpoint(a.transport, 1), ':'));
    link_node_start(&b, nullptr);
    for (uint32_t i = 0; i < 2; i++) {
        link_node_dial(&b, &a.key, fc_transport_endpoint(a.transport, i));
        struct fc_event *up = link_node_await(&b, &a, FC_EVENT_LINK_UP);
        assert_non_null(up);
        link_node_say(&b, up->link, "hello");
        assert_non_null(link_node_await(&a, &b, FC_EVENT_MESSAGE));
        link_node_forget(&a);
        link_node_forget(&b);
    }
    link_node_stop(&b);
    link_node_stop(&a);
}

static void what_is_this_machines_will_do(void **state)
{
    static const char *const endpoints[] = {"tcp://partly:*", "tcp://lo:*"};
    (void)state;
    for (size_t i = 0; i < 2; i++) {
        struct link_node node;
        struct fc_error fault;
        bool found = false;
        link_node_name(&node, 1);
        assert_int_equal(listen_at(&node, endpoints[i], &fault), FC_OK);
        for (uint32_t j = 0; fc_transport_endpoint(node.transport, j); j++)
            found = found ||
                    strncmp(fc_transport_endpoint(node.transport, j), "tcp://127.0.0.1:", 16) == 0;
        assert_true(found);
        link_node_stop(&node);
    }
}

static void what_cannot_be_is_told(void **state)
{
    static const struct {
        const char *endpoint, *says;
    } cases[] = {
        {"tcp://nobody:7400", "tcp://nobody:7400: cannot resolve this name to an address"},
        {"tcp://slow:7400", "tcp://slow:7400: cannot resolve this name to an address"},
        {"tcp://elsewhere:7400",
         "203.0.113.1 is not an address of this machine: listen on tcp://*:"},
        {"tcp://203.0.113.3:7400",
         "203.0.113.3 is not an address of this machine: listen on tcp://*:"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct link_node node;
        struct fc_error fault;
        link_node_name(&node, 1);
        if (listen_at(&node, cases[i].endpoint, &fault) != FC_E_IO ||
            !strstr(fault.text, cases[i].says))
            fail_msg("\"%s\" does not say \"%s\"", fault.text, cases[i].says);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_address_is_reached),
        cmocka_unit_test(what_is_this_machines_will_do),
        cmocka_unit_test(what_cannot_be_is_told),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
