/* Generates the table of settings in the manual, and the same rows in fedcat.yaml(5). People write
 * the meanings, in the table's last column; all else comes from the program. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#undef fail                                /* cmocka's */
#include "node/state/config/config_read.c" // NOLINT(bugprone-suspicious-include): for fields[]
#include "store/util/append.h"
#include "tests/support/golden.h"

#define PAGE "docs/reference/commands-and-settings.md"
#define PAGE_BEGIN                                                                                 \
    "| setting | type and range | default | restart | meaning |\n|---|---|---|---|---|\n"
#define PAGE_END  "<!-- end of settings -->"
#define MAN       "node/packaging/fedcat.yaml.5"
#define MAN_BEGIN ".\\\" settings\n"
#define MAN_END   ".\\\" end of settings"

/* The texts are in Markdown. */
struct setting {
    char name[64], type[160], preset[64], meaning[1024];
    bool restart;
};
static struct setting settings[128];
static size_t setting_count;

#define APPEND(array, ...)                                                                         \
    snprintf((array) + strlen(array), sizeof(array) - strlen(array), __VA_ARGS__)

static struct setting *add_setting(const char *name, enum effect effect)
{
    assert_true(setting_count < sizeof settings / sizeof settings[0]);
    struct setting *setting = &settings[setting_count++];
    APPEND(setting->name, "%s", name);
    setting->restart = effect == RESTART;
    return setting;
}

struct number {
    char text[FC_QUANTITY_TEXT_MAX];
};
static struct number number(const struct field *field, uint64_t value)
{
    struct number out;
    if (field->kind == SECONDS && value > 0)
        fc_quantity_write(FC_QUANTITY_DURATION, value * 1000000, out.text);
    else
        fc_quantity_write(FC_QUANTITY_COUNT, value, out.text);
    return out;
}

static void append_range(struct setting *setting, const struct field *field, const char *unit)
{
    const struct number min = number(field, field->min), max = number(field, field->max);
    if (field->min > 0 && field->max < UINT32_MAX)
        APPEND(setting->type, ", %s to %s%s", min.text, max.text, unit);
    else if (field->min > 0)
        APPEND(setting->type, ", at least %s%s", min.text, unit);
    else if (field->max < UINT32_MAX)
        APPEND(setting->type, ", at most %s%s", max.text, unit);
}

static void describe_type(struct setting *setting, const struct field *field)
{
    const char *noun = field->form ? field->form->description : "text";
    if (field->kind == WORD) {
        APPEND(setting->type, "%s", field->words_text);
    } else if (field->kind == TEXT) {
        APPEND(setting->type, "%s", noun);
        append_range(setting, field, " bytes");
    } else if (field->kind == LIST) {
        APPEND(setting->type, "list");
        append_range(setting, field, " items");
        APPEND(setting->type, ", each %s", noun);
    } else {
        APPEND(setting->type, "%s", field->kind == SECONDS ? "duration" : "integer");
        append_range(setting, field, "");
        APPEND(setting->type, "%s", field->zero_means_default ? "; 0 means the default" : "");
        APPEND(setting->type, "%s", field->allows_never ? ", or never" : "");
    }
}

static void describe_default(struct setting *setting, const struct field *field,
                             const struct fc_config *defaults)
{
    const void *at = (const uint8_t *)defaults + field->offset;
    const void *count = (const uint8_t *)defaults + field->count_offset;
    if (field->kind == WORD) {
        APPEND(setting->preset, "`%s`", field->words[*(const unsigned *)at]);
    } else if (field->kind == TEXT) {
        const char *text = *(char *const *)at;
        if (text && text[0])
            APPEND(setting->preset, "`%s`", text);
    } else if (field->kind == LIST) {
        for (uint32_t i = 0; i < *(const uint32_t *)count; i++)
            APPEND(setting->preset, "%s`%s`", i ? ", " : "", (*(char **const *)at)[i]);
    } else {
        APPEND(setting->preset, "`%s`", number(field, *(const uint32_t *)at).text);
    }
}

/* Gives a setting this value, and returns what follows `words` in the parser's refusal, or NULL. */
static const char *refusal(const char *name, const char *value, const char *words,
                           struct fc_error *fault)
{
    char yaml[2048] = "";
    struct fc_config *config;
    int indent = 0;
    for (const char *key = name; *key; key += *key == '.') {
        const int len = (int)strcspn(key, ".");
        APPEND(yaml, "\n%*s%.*s:", indent++, "", len, key);
        key += len;
    }
    APPEND(yaml, " %s", value);
    const enum fc_err err = fc_config_parse(fc_span_str(yaml), &config, fault);
    fc_config_free(config);
    const char *found = err == FC_OK ? nullptr : strstr(fault->text, words);
    return found ? found + strlen(words) : nullptr;
}

/* config_sign_in.c has no table, but its refusals name its keys and their types. Their defaults
 * are all zero. */
static void add_sign_in(const char *name, enum effect effect)
{
    struct fc_error fault;
    const char *keys = refusal(name, "x", "valid keys: ", &fault);
    if (keys) {
        for (const char *key = keys; *key; key += strspn(key, ", ")) {
            char inner[64] = "";
            const int len = (int)strcspn(key, ",");
            APPEND(inner, "%s.%.*s", name, len, key);
            add_sign_in(inner, effect);
            key += len;
        }
        return;
    }
    struct setting *setting = add_setting(name, effect);
    const char *type = refusal(name, "x", " must be ", &fault);
    if (!type) {
        char long_text[1024] = "";
        memset(long_text, 'x', sizeof long_text - 1);
        const char *max = refusal(name, long_text, " must be at most ", &fault);
        assert_non_null(max);
        APPEND(setting->type, "text, 1 to %lu bytes", strtoul(max, nullptr, 10));
        return;
    }
    type += strncmp(type, "a ", 2) == 0 ? 2 : 0;
    APPEND(setting->type, "%.*s", (int)strcspn(type, ",;"), type);
    if (strcmp(setting->type, "true or false") == 0)
        APPEND(setting->preset, "`false`");
    keys = refusal(name, "[x]", "valid keys: ", &fault);
    if (keys)
        APPEND(setting->type, " of maps with the keys %s", keys);
}

/* Adds the section's own settings first, then the sections in it. */
static void add_section(const char *section, const struct fc_config *defaults)
{
    for (const struct field *field = fields; field < fields + FIELD_COUNT; field++) {
        if (name_in_section(field, section) && field->kind != SECTION && field->kind != SIGN_IN) {
            struct setting *setting = add_setting(field->name, field->effect);
            describe_type(setting, field);
            describe_default(setting, field, defaults);
        }
    }
    for (const struct field *field = fields; field < fields + FIELD_COUNT; field++)
        if (name_in_section(field, section) && field->kind == SECTION)
            add_section(field->name, defaults);
        else if (name_in_section(field, section) && field->kind == SIGN_IN)
            add_sign_in(field->name, field->effect);
}

static bool read_meaning(const char *row)
{
    char name[64] = "", meaning[1024] = "";
    const int cells = sscanf(row, "| `%63[^`]` |%*[^|]|%*[^|]|%*[^|]| %1023[^|]", name, meaning);
    size_t len = strlen(meaning);
    while (len > 0 && meaning[len - 1] == ' ')
        meaning[--len] = 0;
    const bool is_whole = cells < 2 || strrchr(row, '|') == strstr(row, meaning) + len + 1;
    for (size_t i = 0; is_whole && i < setting_count; i++) {
        if (strcmp(settings[i].name, name) == 0 && !settings[i].meaning[0]) {
            APPEND(settings[i].meaning, "%s", meaning);
            return true;
        }
    }
    print_error(PAGE ": this row is %s:\n%s\n",
                is_whole ? "for no setting, or is its second" : "malformed or too long", row);
    return false;
}

/* If this fails nothing is rewritten, so that no meaning is lost. */
static int collect_settings(void **state)
{
    struct fc_config *defaults;
    struct fc_buf page = {};
    (void)state;
    unsetenv("FEDCAT_HTTP_LISTEN");
    assert_int_equal(fc_config_default(&defaults), FC_OK);
    add_section("", defaults);
    fc_config_free(defaults);

    assert_true(fc_golden_read(FEDCAT_SOURCE_DIR "/" PAGE, &page));
    fc_buf_append(&page, "", 1);
    char *begin = strstr((char *)page.data, PAGE_BEGIN), *end = strstr((char *)page.data, PAGE_END);
    assert_true(begin && end);
    *end = 0;
    bool fine = true;
    for (char *row = strtok(begin + strlen(PAGE_BEGIN), "\n"); row; row = strtok(nullptr, "\n"))
        fine = read_meaning(row) && fine;
    fc_buf_finish(&page);
    return fine ? 0 : -1;
}

static void every_setting_has_a_meaning(void **state)
{
    size_t missing = 0;
    (void)state;
    for (size_t i = 0; i < setting_count; i++) {
        if (!settings[i].meaning[0]) {
            print_error(PAGE ": write the meaning of %s; FEDCAT_GOLDEN_WRITE=1 adds its row\n",
                        settings[i].name);
            missing++;
        }
    }
    assert_int_equal(missing, 0);
}

static void check_between(const char *path, const char *begin, struct fc_buf *text, const char *end)
{
    fc_buf_append(text, "", 1);
    const bool same = fc_golden_between(path, begin, (const char *)text->data, end);
    fc_buf_finish(text);
    assert_true(same);
}

static void page_lists_the_settings(void **state)
{
    struct fc_buf text = {};
    (void)state;
    for (const struct setting *it = settings; it < settings + setting_count; it++) {
        fc_buf_format(&text, "| `%s` | %s | %s | %s | %s |\n", it->name, it->type,
                      it->preset[0] ? it->preset : "not set", it->restart ? "yes" : "no",
                      it->meaning);
    }
    check_between(PAGE, PAGE_BEGIN, &text, PAGE_END);
}

/* Code becomes bold, a link is followed by its page, and each sentence begins a line. */
static void append_roff(struct fc_buf *out, const char *markdown)
{
    bool in_code = false;
    for (const char *at = markdown; *at; at++) {
        if (*at == '`') {
            in_code = !in_code;
            fc_buf_text(out, in_code ? "\\fB" : "\\fR");
        } else if (*at == '\\') {
            fc_buf_text(out, "\\e");
        } else if (in_code && strchr("-'", *at)) {
            fc_buf_text(out, *at == '-' ? "\\-" : "\\(aq");
        } else if (!in_code && strncmp(at, "](", 2) == 0) {
            const bool is_beside = strncmp(at, "](../", 5) != 0;
            at += is_beside ? 2 : 5;
            fc_buf_format(out, " (\\fI%s%.*s\\fR)", is_beside ? "reference/" : "",
                          (int)strcspn(at, "#)"), at);
            at = strchr(at, ')');
            assert_non_null(at);
        } else if (!in_code && strncmp(at, ". ", 2) == 0 && !strchr(".'", at[2])) {
            fc_buf_text(out, ".\n");
            at++;
        } else if (in_code || *at != '[') {
            fc_buf_append(out, at, 1);
        }
    }
}

static void man_page_lists_the_settings(void **state)
{
    struct fc_buf text = {};
    (void)state;
    for (const struct setting *it = settings; it < settings + setting_count; it++) {
        fc_buf_format(&text, ".TP\n.B %s\nType: %s.\nDefault: ", it->name, it->type);
        append_roff(&text, it->preset[0] ? it->preset : "not set");
        fc_buf_text(&text, it->restart ? ".\nA change needs a restart.\n.br\n" : ".\n.br\n");
        append_roff(&text, it->meaning);
        fc_buf_text(&text, "\n");
    }
    check_between(MAN, MAN_BEGIN, &text, MAN_END);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_setting_has_a_meaning),
        cmocka_unit_test(page_lists_the_settings),
        cmocka_unit_test(man_page_lists_the_settings),
    };
    return cmocka_run_group_tests(tests, collect_settings, nullptr);
}
