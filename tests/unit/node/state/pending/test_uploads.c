/* What a hub keeps of unfinished uploads stays within the member's quota. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/state/pending/uploads.h"
#include "tests/support/tempdir.h"

enum { BLOCK_BYTES = 400 * 1024, QUOTA_BYTES = 2 * BLOCK_BYTES };

static enum fc_err append(const struct fc_upload *upload, fc_version version, size_t bytes)
{
    static const uint8_t block[BLOCK_BYTES];
    return fc_upload_append(upload, &(struct fc_upload_version){.version = version},
                            fc_span(block, bytes), 10, QUOTA_BYTES);
}

static size_t count_versions(const struct fc_upload *upload)
{
    struct fc_upload_versions versions;
    assert_int_equal(fc_upload_list(upload, &versions), FC_OK);
    return versions.count;
}

static void an_upload_beyond_the_quota_is_discarded(void **state)
{
    const struct fc_home home = {.path = *state};
    const struct fc_upload upload = {&home, {{1}}, {{1}}}, other_member = {&home, {{2}}, {{1}}};
    assert_int_equal(append(&other_member, 1, BLOCK_BYTES), FC_OK);
    for (int i = 0; i < 4; i++)
        assert_int_equal(append(&upload, 1, BLOCK_BYTES), FC_OK);
    assert_int_equal(fc_upload_received(&upload, &(struct fc_upload_version){.version = 1}), 40);
    assert_int_equal(append(&upload, 1, BLOCK_BYTES), FC_E_QUOTA);
    assert_int_equal(count_versions(&upload), 0);
    assert_int_equal(count_versions(&other_member), 1);
}

static void a_members_uploads_share_the_quota(void **state)
{
    const struct fc_home home = {.path = *state};
    const struct fc_upload abandoned = {&home, {{1}}, {{1}}}, current = {&home, {{1}}, {{2}}};
    for (int i = 0; i < 4; i++)
        assert_int_equal(append(&abandoned, 1, BLOCK_BYTES), FC_OK);
    for (int i = 0; i < 4; i++)
        assert_int_equal(append(&current, 1, BLOCK_BYTES), FC_OK);
    assert_int_equal(count_versions(&abandoned), 0);
    assert_int_equal(count_versions(&current), 1);
}

static void the_number_of_files_is_bounded(void **state)
{
    const struct fc_home home = {.path = *state};
    const struct fc_upload upload = {&home, {{1}}, {{1}}};
    for (fc_version version = 1; version <= FC_UPLOAD_FILES_MAX; version++)
        assert_int_equal(append(&upload, version, 1), FC_OK);
    assert_int_equal(count_versions(&upload), FC_UPLOAD_FILES_MAX);
    assert_int_equal(append(&upload, FC_UPLOAD_FILES_MAX + 1, 1), FC_E_QUOTA);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(an_upload_beyond_the_quota_is_discarded, tempdir_setup,
                                        tempdir_teardown),
        cmocka_unit_test_setup_teardown(a_members_uploads_share_the_quota, tempdir_setup,
                                        tempdir_teardown),
        cmocka_unit_test_setup_teardown(the_number_of_files_is_bounded, tempdir_setup,
                                        tempdir_teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
