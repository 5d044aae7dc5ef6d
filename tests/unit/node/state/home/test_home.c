/* Which directory is a node's, and who owns what is in it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/state/home/home.h"
#include "tests/support/data.h"
#include "tests/support/tempdir.h"

enum { OTHER = 65534 };

static uid_t owner_of(const char *directory, const char *name)
{
    struct stat about = {};
    char *path = tempdir_path(directory, name);
    assert_int_equal(lstat(path, &about), 0);
    free(path);
    return about.st_uid;
}

static void make_file(const char *directory, const char *name)
{
    char *path = tempdir_path(directory, name);
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    assert_true(fd >= 0);
    close(fd);
    free(path);
}

static void what_root_makes_is_the_owners(void **state)
{
    if (geteuid() != 0)
        skip_because("only root can change the owner of a file");
    char *outside = tempdir_path(*state, "outside"), *path = tempdir_path(*state, "home");
    char *linked = tempdir_path(path, "linked"), *named = tempdir_path(path, "named");
    struct fc_home home = {.path = path};
    assert_int_equal(fc_home_create(&home), FC_OK);
    assert_int_equal(chown(path, OTHER, OTHER), 0);
    make_file(path, "store/data.mdb");
    make_file(*state, "outside");
    assert_int_equal(symlink(outside, linked), 0);
    assert_int_equal(link(outside, named), 0);
    fc_home_give_back(&home);
    assert_int_equal(owner_of(path, "store"), OTHER);
    assert_int_equal(owner_of(path, "store/data.mdb"), OTHER);
    assert_int_equal(owner_of(*state, "outside"), 0);

    assert_int_equal(chown(path, 0, 0), 0);
    make_file(path, "keys/node.key");
    fc_home_give_back(&home);
    assert_int_equal(owner_of(path, "keys/node.key"), 0);
    free(outside);
    free(path);
    free(linked);
    free(named);
}

static void a_chosen_directory_stays(void **state)
{
    struct fc_home home;
    assert_int_equal(fc_home_init(&home, *state), FC_OK);
    assert_false(fc_home_turn_to_system(&home));
    assert_string_equal(home.path, *state);
    fc_home_finish(&home);
    assert_int_equal(setenv("FEDCAT_HOME", *state, 1), 0);
    assert_int_equal(fc_home_init(&home, nullptr), FC_OK);
    assert_false(fc_home_turn_to_system(&home));
    fc_home_finish(&home);
    unsetenv("FEDCAT_HOME");
}

/* Neither what was chosen, nor what root has already, is left for the system's. */
static void what_root_has_stays(void **state)
{
    struct fc_home home;
    char *below = nullptr;
    assert_true(asprintf(&below, "%s/fedcat", (char *)*state) > 0);
    assert_int_equal(setenv("XDG_DATA_HOME", *state, 1), 0);
    assert_int_equal(mkdir(below, 0700), 0);
    for (int use = FC_HOME_NODE; use <= FC_HOME_OWN; use++) {
        assert_int_equal(fc_home_init(&home, nullptr), FC_OK);
        fc_home_choose(&home, (enum fc_home_use)use);
        assert_string_equal(home.path, below);
        fc_home_finish(&home);
        assert_int_equal(fc_home_init(&home, "/nowhere/fedcat"), FC_OK);
        fc_home_choose(&home, (enum fc_home_use)use);
        assert_string_equal(home.path, "/nowhere/fedcat");
        fc_home_finish(&home);
    }
    unsetenv("XDG_DATA_HOME");
    free(below);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(what_root_makes_is_the_owners, tempdir_setup,
                                        tempdir_teardown),
        cmocka_unit_test_setup_teardown(a_chosen_directory_stays, tempdir_setup, tempdir_teardown),
        cmocka_unit_test_setup_teardown(what_root_has_stays, tempdir_setup, tempdir_teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
