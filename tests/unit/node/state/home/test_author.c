/* What was signed comes into the store before anything else is signed, whatever the disk refused
 * meanwhile. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>

#include "node/state/home/author.h"
#include "tests/support/child.h"
#include "tests/support/home.h"

enum { TEXT_BYTES = 30000, UNTIL_FULL = 100 };

static fc_version signed_last(struct fc_test_home *home)
{
    struct fc_author_key key;
    if (fc_author_key_find(&home->home, nullptr, &home->party.feed.pub, nullptr, &key) != FC_OK)
        return 0;
    fc_version version = fc_counter_state(key.counter)->version;
    fc_author_key_finish(&key);
    return version;
}

static fc_version stored_last(struct fc_test_home *home)
{
    struct fc_feed feed;
    return fc_replica_feed(home->replica, &home->party.id, &feed) == FC_OK ? feed.version : 0;
}

/* Each has a content of its own that hardly compresses. */
static enum fc_err publish(struct fc_test_home *home, unsigned number)
{
    static char text[TEXT_BYTES + 16];
    char key[32];
    uint64_t state = number + 1;
    snprintf(key, sizeof key, "urn:%u", number);
    memcpy(text, "{\"x\":\"", 6);
    for (size_t i = 6; i < TEXT_BYTES; i++) {
        state = state * 6364136223846793005u + 1442695040888963407u;
        char letter = (char)('0' + (state >> 33) % 64);
        text[i] = letter;
        if (letter == '\\')
            text[i] = '~';
    }
    memcpy(text + TEXT_BYTES, "\"}", 3);
    return fc_test_home_author(home, FC_VERB_AUTHOR, key, text, nullptr);
}

static bool has(struct fc_test_home *home, unsigned number)
{
    char key[32];
    struct fc_buf content = {};
    snprintf(key, sizeof key, "urn:%u", number);
    struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    enum fc_err err = fc_replica_content(home->replica, &home->party.id, &key_hash, &content);
    fc_buf_finish(&content);
    return err == FC_OK;
}

/* In a child: the store may not grow, as on a full disk. The counter's files are far smaller. */
static bool fill(struct fc_test_home *home, struct rlimit *before)
{
    char *path = fc_home_path(&home->home, "store/data.mdb");
    struct stat data;
    bool known = path && stat(path, &data) == 0 && getrlimit(RLIMIT_FSIZE, before) == 0;
    free(path);
    signal(SIGXFSZ, SIG_IGN);
    struct rlimit full = {known ? (rlim_t)data.st_size : 0, before->rlim_max};
    return known && setrlimit(RLIMIT_FSIZE, &full) == 0;
}

static int full_disk(void *context)
{
    struct fc_test_home *home = context;
    struct rlimit room;
    unsigned number = 0;
    CHILD_CHECK(publish(home, number) == FC_OK);
    CHILD_CHECK(fill(home, &room));
    while (publish(home, ++number) == FC_OK)
        CHILD_CHECK(number < UNTIL_FULL);
    unsigned refused = number;
    fc_version stored = stored_last(home);
    CHILD_CHECK(signed_last(home) == stored + 1);
    for (int i = 0; i < 3; i++) {
        CHILD_CHECK(publish(home, ++number) != FC_OK); /* something else */
        CHILD_CHECK(signed_last(home) == stored + 1);
    }
    CHILD_CHECK(setrlimit(RLIMIT_FSIZE, &room) == 0);
    CHILD_CHECK(publish(home, ++number) == FC_OK);
    CHILD_CHECK(has(home, number) && has(home, refused) && !has(home, refused + 1));
    CHILD_CHECK(stored_last(home) == stored + 2);
    return CHILD_OK;
}

static void a_full_disk_ends_no_feed(void **state)
{
    (void)state;
    struct fc_test_home home;
    fc_test_home_init(&home, true);
    assert_int_equal(child_run(full_disk, &home), CHILD_OK);
    fc_test_home_finish(&home);
}

static enum fc_err find(struct fc_test_home *home, struct fc_author_places *places)
{
    struct fc_author_key key;
    enum fc_err err = fc_author_key_find(&home->home, places, &home->party.feed.pub, nullptr, &key);
    fc_author_key_finish(&key);
    return err;
}

static void move_key(const struct fc_test_home *home, const char *from, const char *to)
{
    static const char *const endings[] = {"", ".count0"};
    for (size_t i = 0; i < 2; i++) {
        char old[512], new[512];
        snprintf(old, sizeof old, "%s/keys/%s%s", home->home.path, from, endings[i]);
        snprintf(new, sizeof new, "%s/keys/%s%s", home->home.path, to, endings[i]);
        assert_int_equal(rename(old, new), 0);
    }
}

static void a_key_is_looked_for_where_it_is_now(void **state)
{
    (void)state;
    struct fc_test_home home;
    struct fc_author_places places = {};
    fc_test_home_init(&home, false);
    assert_int_equal(find(&home, &places), FC_OK);
    move_key(&home, "feed-operator.key", "feed-other.key");
    assert_int_equal(find(&home, &places), FC_OK);
    move_key(&home, "feed-other.key", "aside");
    assert_int_equal(find(&home, &places), FC_E_MISSING);
    move_key(&home, "aside", "feed-operator.key");
    assert_int_equal(find(&home, &places), FC_OK);
    fc_author_places_finish(&places);
    fc_test_home_finish(&home);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_full_disk_ends_no_feed),
                                       cmocka_unit_test(a_key_is_looked_for_where_it_is_now)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
