#include "node/state/home/overwrite_guard.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

bool fc_overwrite_guard_is_regular_file(const char *path)
{
    struct stat info;
    return strcmp(path, "-") != 0 && stat(path, &info) == 0 && S_ISREG(info.st_mode);
}

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Recognises a key or a token by the file's first bytes. Returns its description, or NULL. */
static const char *protected_by_content(const char *path)
{
    char start[128] = "";
    int fd = fc_overwrite_guard_is_regular_file(path) ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0)
        return fc_overwrite_guard_is_regular_file(path) ? "unreadable, so it may be a key"
                                                        : nullptr;
    ssize_t len = read(fd, start, sizeof start - 1);
    close(fd);

    const char *text = start;
    if (starts_with(text, "\xef\xbb\xbf")) /* a UTF-8 byte order mark */
        text += 3;
    const bool is_pem_key = starts_with(text, "-----BEGIN ") && strstr(text, "PRIVATE KEY-----");
    if (len > 0 && (starts_with(text, "fedcat-key ") || is_pem_key))
        return "a key";
    if (starts_with(text, "fedcat-token ") || starts_with(text, "fedcat_"))
        return "a token";
    return nullptr;
}

/* Whether the file is in a node's store, DIR/store, or in a replaced one, DIR/store.SUFFIX. DIR
 * counts as a node's home if it has a fedcat.yaml. */
static bool is_in_store(const char *path)
{
    bool inside = false;
    for (const char *at = strstr(path, "/store"); at && !inside; at = strstr(at + 1, "/store")) {
        char *config = nullptr;
        const char after = at[strlen("/store")];
        const bool is_store_folder = (after == '/' || after == '.') && strchr(at + 1, '/');
        if (!is_store_folder || asprintf(&config, "%.*s/fedcat.yaml", (int)(at - path), path) < 0)
            continue;
        inside = access(config, F_OK) == 0;
        free(config);
    }
    return inside;
}

static bool is_either(const char *text, const char *one, const char *other)
{
    return text && (strcmp(text, one) == 0 || strcmp(text, other) == 0);
}

/* Recognises a protected file by its path. Returns its description, or NULL. */
static const char *protected_by_name(const char *path)
{
    const char *dot = strrchr(path, '.'), *slash = strrchr(path, '/');
    if (is_either(dot, ".count0", ".count1"))
        return "a key's signing counter";
    if (is_either(dot, ".charters", ".decisions")) {
        char *key = strndup(path, (size_t)(dot - path));
        bool beside_key = key && protected_by_content(key);
        free(key);
        if (beside_key)
            return "the list of what a key has signed";
    }
    if (is_either(dot, ".mdb", ".mdb-lock") || is_in_store(path))
        return "a file of a node's store";
    const char *file_name = slash ? slash + 1 : path;
    return strcmp(file_name, "fedcat.yaml") == 0 ? "a node's configuration" : nullptr;
}

const char *fc_protected_file(const char *path, const char *passphrase_file)
{
    char *real = realpath(path, nullptr);
    char *passphrase = passphrase_file ? realpath(passphrase_file, nullptr) : nullptr;
    const char *description = protected_by_content(path);
    if (!description)
        description = protected_by_name(real ? real : path);
    if (!description && real && passphrase && fc_overwrite_guard_is_regular_file(real) &&
        strcmp(real, passphrase) == 0)
        description = "the passphrase file";
    free(real);
    free(passphrase);
    return description;
}
