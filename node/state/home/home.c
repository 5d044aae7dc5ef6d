#include "node/state/home/home.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/state/home/keyfile.h"
#include "store/util/list.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"
#include "store/util/sorted.h"

static const char system_home[] = "/var/lib/fedcat";

static enum fc_err set(struct fc_home *home, char *path)
{
    home->path = path;
    return path ? FC_OK : FC_E_NOMEM;
}

enum fc_err fc_home_init(struct fc_home *home, const char *path)
{
    const char *env = getenv("FEDCAT_HOME");
    if (!path && env && *env) {
        path = env;
    }
    home->chosen = path != NULL;
    if (path) {
        return set(home, strdup(path));
    }
    struct passwd *user = getpwuid(geteuid());
    if (user && strcmp(user->pw_name, "fedcat") == 0) {
        return set(home, strdup(system_home));
    }
    env = getenv("XDG_DATA_HOME");
    if (env && *env) {
        return set(home, fc_path_join(env, "fedcat"));
    }
    env = getenv("HOME");
    if (!env || !*env) {
        env = user ? user->pw_dir : NULL;
    }
    if (!env) {
        home->path = NULL;
        return FC_E_MISSING;
    }
    return set(home, fc_path_join(env, ".local/share/fedcat"));
}

void fc_home_finish(struct fc_home *home)
{
    free(home->path);
    home->path = NULL;
}

bool fc_home_turn_to_system(struct fc_home *home)
{
    struct fc_home system = {.path = strdup(system_home)};
    if (home->chosen || geteuid() != 0 || !system.path || !fc_home_exists(&system) ||
        strcmp(home->path, system_home) == 0) {
        fc_home_finish(&system);
        return false;
    }
    fc_home_finish(home);
    *home = system;
    return true;
}

static bool is_prepared(const char *path)
{
    struct stat about;
    return stat(path, &about) == 0 && S_ISDIR(about.st_mode) && about.st_uid != 0;
}

void fc_home_choose(struct fc_home *home, enum fc_home_use use)
{
    if (use == FC_HOME_OWN || access(home->path, F_OK) == 0 || fc_home_turn_to_system(home) ||
        use != FC_HOME_NEW_NODE || home->chosen || geteuid() != 0 || !is_prepared(system_home)) {
        return;
    }
    char *path = strdup(system_home);
    if (path) {
        free(home->path);
        home->path = path;
    }
}

static void give_back_inside(int directory, const struct stat *owner, unsigned depth);

/* Only what has one name: the owner may put a second name of any file here. */
static void give_back(int directory, const char *name, const struct stat *owner, unsigned depth)
{
    struct stat about;
    int fd = openat(directory, name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    bool known = fd >= 0 && fstat(fd, &about) == 0;
    bool given = known && about.st_uid == 0 && (S_ISDIR(about.st_mode) || about.st_nlink == 1) &&
                 fchownat(fd, "", owner->st_uid, owner->st_gid, AT_EMPTY_PATH) == 0;
    if (known && S_ISDIR(about.st_mode) && depth > 1 && (given || about.st_uid != 0)) {
        give_back_inside(openat(fd, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC), owner, depth - 1);
    }
    if (fd >= 0) {
        close(fd);
    }
}

static void give_back_inside(int directory, const struct stat *owner, unsigned depth)
{
    DIR *list = directory >= 0 ? fdopendir(directory) : NULL;
    if (!list) {
        return;
    }
    for (struct dirent *at = readdir(list); at; at = readdir(list)) {
        if (strcmp(at->d_name, ".") != 0 && strcmp(at->d_name, "..") != 0) {
            give_back(directory, at->d_name, owner, depth);
        }
    }
    closedir(list);
}

void fc_home_give_back(const struct fc_home *home)
{
    enum { DEPTH = 3 }; /* views/NAME/data.mdb */
    struct stat owner;
    if (geteuid() == 0 && home->path && stat(home->path, &owner) == 0 && owner.st_uid != 0) {
        give_back_inside(open(home->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC), &owner, DEPTH);
    }
}

char *fc_home_path(const struct fc_home *home, const char *name)
{
    return fc_path_join(home->path, name);
}

char *fc_home_resolve(const struct fc_home *home, const char *path)
{
    return path[0] == '/' ? strdup(path) : fc_home_path(home, path);
}

bool fc_home_has(const struct fc_home *home, const char *name)
{
    char *path = fc_home_path(home, name);
    bool there = path && access(path, F_OK) == 0;
    free(path);
    return there;
}

enum fc_err fc_home_read(const struct fc_home *home, const char *name, size_t bytes_max,
                         struct fc_buf *out)
{
    char *path = fc_home_path(home, name);
    enum fc_err err = path ? fc_file_read(path, bytes_max, out) : FC_E_NOMEM;
    free(path);
    return err;
}

enum fc_err fc_home_write(const struct fc_home *home, const char *name, struct fc_span bytes,
                          unsigned mode)
{
    char *path = fc_home_path(home, name);
    enum fc_err err = path ? fc_file_write(path, bytes, mode, false) : FC_E_NOMEM;
    free(path);
    return err;
}

enum fc_err fc_home_remove(const struct fc_home *home, const char *name)
{
    char *path = fc_home_path(home, name);
    enum fc_err err = path ? fc_file_remove(path) : FC_E_NOMEM;
    free(path);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_home_list(const struct fc_home *home, const char *folder, const char *pattern,
                         struct fc_directory *out)
{
    char *path = fc_home_path(home, folder);
    *out = (struct fc_directory){0};
    enum fc_err err = path ? fc_directory_list(path, pattern, out) : FC_E_NOMEM;
    free(path);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Like mkdir -p for the last component's parents, which keep the usual mode. */
static enum fc_err make_directory(const char *path)
{
    char *copy = strdup(path);
    if (!copy) {
        return FC_E_NOMEM;
    }
    enum fc_err err = FC_OK;
    for (char *slash = strchr(copy + 1, '/'); slash && err == FC_OK;
         slash = strchr(slash + 1, '/')) {
        *slash = 0;
        if (mkdir(copy, 0777) != 0 && errno != EEXIST) {
            err = FC_E_IO;
        }
        *slash = '/';
    }
    if (err == FC_OK && mkdir(copy, 0700) != 0 && errno != EEXIST) {
        err = FC_E_IO;
    }
    int saved = errno;
    free(copy);
    errno = saved;
    return err;
}

enum fc_err fc_home_create(const struct fc_home *home)
{
    static const char *const names[] = {"store", "keys"};
    enum fc_err err = make_directory(home->path);
    for (size_t i = 0; i < 2 && err == FC_OK; i++) {
        char *path = fc_home_path(home, names[i]);
        err = path ? make_directory(path) : FC_E_NOMEM;
        free(path);
    }
    return err;
}

bool fc_home_exists(const struct fc_home *home)
{
    return fc_home_has(home, "keys/node.key");
}

bool fc_home_name_fits(const char *name)
{
    static const char allowed[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    size_t len = strlen(name);
    return len > 0 && len <= FC_HOME_NAME_BYTES_MAX && name[0] != '.' && name[0] != '-' &&
           strspn(name, allowed) == len;
}

enum fc_err fc_home_key_path(const struct fc_home *home, const char *kind, const char *name,
                             char **path)
{
    *path = NULL;
    if (strcmp(kind, "node") == 0) {
        *path = fc_home_path(home, "keys/node.key");
        return *path ? FC_OK : FC_E_NOMEM;
    }
    if (!fc_home_name_fits(name)) {
        return FC_E_ARG;
    }
    return asprintf(path, "%s/keys/%s-%s.key", home->path, kind, name) < 0 ? FC_E_NOMEM : FC_OK;
}

enum fc_err fc_home_key_read(const struct fc_home *home, const char *kind, const char *name,
                             struct fc_keyfile *out)
{
    char *path = NULL;
    enum fc_err err = fc_home_key_path(home, kind, name, &path);
    if (err == FC_OK) {
        err = fc_keyfile_read(path, out);
        free(path);
    }
    return err;
}

enum fc_err fc_home_keys(const struct fc_home *home, const char *kind, char ***names, size_t *count)
{
    char pattern[FC_HOME_NAME_BYTES_MAX];
    struct fc_directory keys;
    *names = NULL;
    *count = 0;
    (void)snprintf(pattern, sizeof pattern, "%s-?*.key", kind);
    enum fc_err err = fc_home_list(home, "keys", pattern, &keys);
    for (size_t i = 0; i < keys.count && err == FC_OK; i++) {
        const char *rest = keys.entries[i].name + strlen(kind) + 1;
        char *name = strndup(rest, strlen(rest) - strlen(".key"));
        if (name && !fc_home_name_fits(name)) {
            free(name);
        } else if (name && fc_list_room_of(*names, *count)) {
            (*names)[(*count)++] = name;
        } else {
            free(name);
            err = FC_E_NOMEM;
        }
    }
    fc_directory_finish(&keys);
    if (*count > 1) { /* "a-b.key" precedes "a.key", but "a" precedes "a-b" */
        qsort(*names, *count, sizeof **names, fc_compare_strings);
    }
    return err;
}

void fc_home_names_free(char **names, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        free(names[i]);
    }
    free(names);
}
