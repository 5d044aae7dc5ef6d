#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <cmocka.h>

#include "net/transport/meter.h"

static bool was_woken(int fd)
{
    uint64_t count;
    return read(fd, &count, sizeof count) == sizeof count;
}

static struct fc_packet *packet(struct fc_meter *meter, size_t len)
{
    static const uint8_t bytes[1000];
    struct fc_packet *made = fc_packet_create(meter, fc_span(bytes, len));
    assert_non_null(made);
    return made;
}

/* Whoever was told that nothing fits waits for a sign that bytes have left, and must get one. */
static void who_waits_is_woken(void **state)
{
    (void)state;
    int fd = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    struct fc_meter *meter = fc_meter_create(fd);
    struct fc_packet *first = packet(meter, 600), *second = packet(meter, 300);
    assert_true(fc_meter_fits(meter, 100, 1000));
    assert_false(fc_meter_fits(meter, 101, 1000));
    assert_false(was_woken(fd));
    fc_packet_free(first->bytes, first);
    assert_true(was_woken(fd));
    assert_true(fc_meter_fits(meter, 700, 1000));
    fc_packet_free(second->bytes, second);
    assert_false(was_woken(fd)); /* nobody had asked since */
    fc_meter_release(meter);
    close(fd);
}

/* Else a message above the bound would never leave. */
static void one_message_always_fits(void **state)
{
    (void)state;
    int fd = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    struct fc_meter *meter = fc_meter_create(fd);
    assert_true(fc_meter_fits(meter, 5000, 1000));
    struct fc_packet *only = packet(meter, 1);
    assert_false(fc_meter_fits(meter, 5000, 1000));
    fc_meter_release(meter); /* the link is gone, its packet is still on the way */
    fc_packet_free(only->bytes, only);
    assert_true(was_woken(fd));
    close(fd);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_waits_is_woken),
        cmocka_unit_test(one_message_always_fits),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
