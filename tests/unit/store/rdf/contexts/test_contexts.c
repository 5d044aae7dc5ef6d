/* Where contexts are found, and in which order. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/rdf/contexts/contexts.h"
#include "store/rdf/contexts/operator_folder.h"
#include "tests/support/tempdir.h"

static char folder[256];

static void save(const char *name, const char *text)
{
    char path[512];
    snprintf(path, sizeof path, "%s/%s", folder, name);
    for (char *slash = path + strlen(folder) + 1; (slash = strchr(slash, '/')); slash++) {
        *slash = '\0';
        (void)mkdir(path, 0700);
        *slash = '/';
    }
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

/* One participant has published a context. */
static enum fc_err entry(void *ctx, const struct fc_hash *publisher, struct fc_span key,
                         struct fc_buf *content)
{
    const struct fc_hash *who = ctx;
    fc_buf_append(content, "rest", 4); /* of a content that then cannot be read whole */
    if (memcmp(who, publisher, sizeof *who) != 0 ||
        !fc_span_eq(key, fc_span_str("https://firma.example/own")))
        return FC_E_MISSING;
    content->len -= 4;
    fc_buf_append(content, "entry", 5);
    return fc_buf_check(content);
}

static void expect(const struct fc_contexts *contexts, const char *address, const char *text)
{
    struct fc_buf out = {};
    enum fc_err err = fc_contexts_find(contexts, fc_span_str(address), &out);
    assert_int_equal(err, text ? FC_OK : FC_E_MISSING);
    fc_buf_append(&out, "", 1);
    if (!strstr((char *)out.data, text ? text : ""))
        fail_msg("%s: %s", address, (char *)out.data);
    assert_true(text || out.len == 1);
    fc_buf_finish(&out);
}

static void test_folder(void **state)
{
    (void)state;
    const struct fc_contexts contexts = {.folder = folder};
    save("data.example/terms/v1", "one");
    save("data.example/terms/v2.jsonld", "two");
    save("data.example/query?v=3", "three");
    save("www.w3.org/ns/credentials/v2", "four");
    save("secret", "five");
    expect(&contexts, "https://data.example/terms/v1", "one");
    expect(&contexts, "http://data.example/terms/v1#", "one");
    expect(&contexts, "https://data.example/terms/v2", "two");
    expect(&contexts, "https://data.example/terms/v2.jsonld", "two");
    expect(&contexts, "https://data.example/query?v=3", "three");
    expect(&contexts, "https://data.example/terms", nullptr); /* a folder */
    expect(&contexts, "https://www.w3.org/ns/credentials/v2", "BitstringStatusList");
    expect(&contexts, "https://data.example/../secret", nullptr);
    expect(&contexts, "https://../../etc/passwd", nullptr);
    expect(&contexts, "file:///etc/passwd", nullptr);
    expect(&contexts, "https://", nullptr);
    expect(nullptr, "https://data.example/terms/v1", nullptr);
}

static void test_publisher(void **state)
{
    (void)state;
    struct fc_hash one = {{1}};
    struct fc_contexts contexts = {folder, entry, &one, {{1}}};
    expect(&contexts, "https://firma.example/own", "entry");
    expect(&contexts, "https://www.w3.org/ns/did/v1", "alsoKnownAs");
    contexts.publisher.b[0] = 2; /* another one's document */
    expect(&contexts, "https://firma.example/own", nullptr);
    save("firma.example/own", "file");
    contexts.publisher.b[0] = 1;
    expect(&contexts, "https://firma.example/own", "file");
}

static void test_snapshot(void **state)
{
    (void)state;
    const struct fc_contexts contexts = {.folder = folder};
    char link[512];
    save("kept.example/v1.json", "old");
    assert_int_equal(fc_contexts_snapshot_take(folder), FC_OK);
    uint32_t before = fc_contexts_snapshot_fingerprint();
    save("kept.example/v1.json", "new");
    save("kept.example/v2", "later");
    expect(&contexts, "https://kept.example/v1", "old");
    expect(&contexts, "https://kept.example/v2", nullptr);
    assert_int_equal(fc_contexts_snapshot_take(folder), FC_OK);
    expect(&(struct fc_contexts){}, "https://kept.example/v1", "new");
    expect(nullptr, "https://kept.example/v1", nullptr);
    assert_int_not_equal(fc_contexts_snapshot_fingerprint(), before);

    for (int i = 0; i < 2; i++) { /* two links in a cycle give endless paths */
        snprintf(link, sizeof link, "%s/kept.example/link%d", folder, i);
        assert_int_equal(symlink(".", link), 0);
    }
    assert_int_equal(fc_contexts_snapshot_take(folder), FC_E_BOUND);
    assert_int_equal(fc_contexts_snapshot_fingerprint(), 0);
    expect(&contexts, "https://kept.example/v2", "later");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_folder),
        cmocka_unit_test(test_publisher),
        cmocka_unit_test(test_snapshot),
    };
    char *made = tempdir_create();
    snprintf(folder, sizeof folder, "%s", made);
    int failed = cmocka_run_group_tests(tests, nullptr, nullptr);
    tempdir_destroy(made);
    return failed;
}
