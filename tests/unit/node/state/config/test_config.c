/* The node's directory, its configuration, and the bootstrap file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/state/config/bootfile.h"
#include "node/state/config/config.h"
#include "store/util/os/file.h"
#include "tests/support/keys.h"
#include "tests/support/tempdir.h"

static enum fc_err parse(const char *text, struct fc_config **config, struct fc_error *fault)
{
    return fc_config_parse(fc_span_str(text), config, fault);
}

static void defaults_and_a_round_trip(void **state)
{
    (void)state;
    struct fc_config *config = NULL, *again = NULL;
    struct fc_buf text = {0}, second = {0};
    struct fc_error fault;
    assert_int_equal(parse("# nothing\n\n", &config, &fault), FC_OK);
    assert_int_equal(config->listen_count, 0);
    assert_string_equal(config->operator_name, "operator");
    assert_int_equal(config->checkpoint_seconds, 600);
    assert_int_equal(config->log.level, FC_LOG_INFO);
    fc_config_free(config);
    assert_int_equal(parse("\xef\xbb\xbf# nothing\n", &config, &fault), FC_OK);
    assert_int_equal(config->listen_count, 0);
    fc_config_free(config);
    assert_int_equal(parse("log:\n  format: json\n", &config, &fault), FC_OK);
    assert_int_equal(config->log.level, FC_LOG_INFO); /* one field leaves the others as they are */
    fc_config_free(config);
    assert_int_equal(parse("listen: &here [tcp://a:1]\nannounce: *here\n", &config, &fault), FC_OK);
    assert_string_equal(config->announce[0], "tcp://a:1");
    fc_config_free(config);
    assert_int_equal(parse("listen: ['tcp://0.0.0.0:7400', 'tcp://[::1]:7400']\n"
                           "announce:\n  - tcp://node.example:7400\n"
                           "region: \"l'été\"\noperator: alice\n"
                           "http: {dsp_default_policy: \"a\\n\\\"c\\u2028é\\e\"}\n"
                           "log:\n  format: json\n  level: debug\n"
                           "checkpoint_seconds: 0\npeers_max: 12\n"
                           "credential_roots: /etc/fedcat/roots\n",
                           &config, &fault),
                     FC_OK);
    assert_int_equal(config->listen_count, 2);
    assert_string_equal(config->announce[0], "tcp://node.example:7400");
    assert_int_equal(config->log.format, FC_LOG_JSON);
    assert_int_equal(config->checkpoint_seconds, 0);
    assert_int_equal(config->peers_max, 12);
    assert_int_equal(fc_config_write(config, &text), FC_OK);
    assert_int_equal(fc_config_parse(fc_buf_span(&text), &again, &fault), FC_OK);
    assert_string_equal(again->credential_roots, "/etc/fedcat/roots");
    assert_string_equal(again->region, "l'été");
    assert_string_equal(again->operator_name, "alice");
    assert_string_equal(again->http.dsp_default_policy, "a\n\"c\u2028é\x1b");
    assert_int_equal(fc_config_write(again, &second), FC_OK);
    assert_true(fc_span_eq(fc_buf_span(&text), fc_buf_span(&second)));
    fc_buf_finish(&text);
    fc_buf_finish(&second);
    fc_config_free(config);
    fc_config_free(again);
}

static void faults_name_their_line(void **state)
{
    (void)state;
    static const struct {
        const char *text, *says;
    } cases[] = {
        {"listen: []\nlistne: []\n", "line 2: "},
        {"region: DE\nlog:\n  level: loud\n", "line 3: "},
        {"region: DE\npeers_max: many\n", "line 2: "},
        {"listen: [http://x:1]\n", "not an endpoint"},
        {"listen: ['tcp://a b:1']\n", "listen: \"tcp://a b:1\" is not an endpoint"},
        {"listen: ['tcp://::1:7400']\n", "not an endpoint"},
        {"announce: [tcp://host]\n", "not an endpoint"},
        {"announce: [tcp://host:70000]\n", "not an endpoint"},
        {"announce: ['tcp://0.0.0.0:7400']\n", "not an endpoint that peers can connect to"},
        {"region: DE\nannounce:\n  - tcp://a:1\n  - udp://b:2\n",
         "line 4: announce: \"udp://b:2\" is not an endpoint that peers can connect to, such as "
         "tcp://"},
        {"listen: tcp://a:1\n",
         "line 1: listen must be a list, not 'tcp://a:1'; for example ['tcp://"},
        {"region: DE\nlisten:\n", "line 2: listen has no value; expected a list such as ['tcp://"},
        {"http:\n  cors: [a, ~]\n", "line 2: http.cors: \"a\" is not an origin, such as https"},
        {"http:\n  cors: ['*', ~]\n", "line 2: http.cors has no value"},
        {"http:\n  listen: 127.0.0.1:74800\n",
         "line 2: http.listen: \"127.0.0.1:74800\" is not an address with a port"},
        {"http:\n  listen: 127.0.0.1:74x80\n", "is not an address with a port"},
        {"http:\n  tls_key: /k\n", "line 2: http: tls_certificate and tls_key go together"},
        {"region: DE\nlog: {level: off}\n",
         "line 2: log.level must be error, warning, info or debug, not 'off'"},
        {"log: json\n",
         "line 1: log must contain keys with values, such as level: info, not 'json'"},
        {"region: DE\npeers_max: 2\nregion: FR\n",
         "line 3: duplicate key 'region', first used on line 1"},
        {"regoin: DE\n", "line 1: unknown key regoin; valid keys: listen, announce, region, "},
        {"log:\n  lvl: x\n", "line 2: unknown key log.lvl; valid keys: format, level"},
        {"region: DE\ntls_key: /k\n", "line 2: tls_key belongs under http"},
        {"http:\n  region: DE\n", "line 2: region belongs at the top level"},
        {"region: \"\\e[31m\"\n",
         "line 1: region: \"?[31m\" is not a string without control characters"},
        {"operator: a/b\n", "line 1: operator: \"a/b\" is not a valid key name"},
        {"region: null\n", "line 1: region has no value"},
        {"- a\n- b\n", "line 1: the file must contain keys with values, such as region: 'DE'"},
        {"region: DE\n---\nregion: FR\n", "line 3: only one YAML document"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_config *config = NULL;
        struct fc_error fault;
        assert_int_equal(parse(cases[i].text, &config, &fault), FC_E_FORMAT);
        assert_null(config);
        if (!strstr(fault.text, cases[i].says)) {
            fail_msg("%s: \"%s\" does not say \"%s\"", cases[i].text, fault.text, cases[i].says);
        }
    }
}

/* A file that is no YAML: the line to mend, what stands there, and what is wrong with it, in words
 * for people. Lines end as any system ends them. */
static void faults_of_writing(void **state)
{
    (void)state;
    static const struct {
        const char *text, *says;
    } cases[] = {
        {"region: DE\nregion FR\nlisten: []\n",
         "line 2: not YAML: missing colon after the key, in \"region FR\""},
        {"region: DE: FR\n", "line 1: not YAML: extra colon"},
        {"log:\n level: info\n  format: text\n",
         "line 3: not YAML: extra colon or too much indentation"},
        {"http:\n   threads: 2\n  cors: ['*']\n",
         "line 3: not YAML: wrong indentation, or extra text after the value, in \"cors: ['*']\""},
        {"region: 'DE\nlisten: []\n",
         "line 1: not YAML: missing closing quote, in \"region: 'DE\""},
        {"listen: ['tcp://a:1'\nregion: DE\n",
         "line 1: not YAML: missing closing bracket, in \"listen: ['tcp://a:1'\""},
        {"region: [\n", "line 1: "},
        {"region: @home\n", "line 1: not YAML: quote values that begin with a special character"},
        {"region: \"Köln\"\nlog:\n  \tlevel: info\n",
         "line 3: not YAML: indent with spaces, not tabs"},
        {"region: DE\rlog:\r\tlevel: info\r", "line 3: not YAML: indent with spaces, not tabs"},
        {"region: DE\r\nlog:\r\n\tlevel: info\r\n",
         "line 3: not YAML: indent with spaces, not tabs"},
        {"log: {level: info}\nregion: \"M\xfcnchen\"\n", "line 2: invalid UTF-8 (byte 0xfc): save"},
        {"log: {level: info}\rregion: \"M\xfcnchen\"\r", "line 2: invalid UTF-8"},
        {"region: \"\x01\"\n", "line 1: control character (byte 0x01)"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_config *config = NULL;
        struct fc_error fault;
        assert_int_equal(fc_config_parse(fc_span_str(cases[i].text), &config, &fault), FC_E_FORMAT);
        if (strncmp(fault.text, cases[i].says, strlen(cases[i].says)) != 0) {
            fail_msg("%s: \"%s\" does not say \"%s\"", cases[i].text, fault.text, cases[i].says);
        }
    }
}

/* What people type for a number: it is read whole, or refused with its line and a way to write it.
 */
static void numbers_are_read_whole(void **state)
{
    (void)state;
    enum { REFUSED = -1 };
    static const struct {
        const char *typed;
        long connections, seconds;
    } cases[] = {
        {"12", 12, 12},
        {"'12'", 12, 12},
        {"\" 12 \"", 12, 12},
        {"+12", 12, 12},
        {"0x10", 16, 16},
        {"1,024", REFUSED, REFUSED},
        {"1 024", REFUSED, REFUSED},
        {"1_024", REFUSED, REFUSED},
        {"1.5", REFUSED, REFUSED},
        {"1e3", REFUSED, REFUSED},
        {"010", REFUSED, REFUSED},
        {"-1", REFUSED, REFUSED},
        {"-18446744073709551615", REFUSED, REFUSED},
        {"64MiB", REFUSED, REFUSED},
        {"0x", REFUSED, REFUSED},
        {"0x0x1", REFUSED, REFUSED},
        {"", REFUSED, REFUSED},
        {"''", REFUSED, REFUSED},
        {"~", REFUSED, REFUSED},
        {"null", REFUSED, REFUSED},
        {"yes", REFUSED, REFUSED},
        {"[12]", REFUSED, REFUSED},
        {"{12: 1}", REFUSED, REFUSED},
        {"99999999999999999999", REFUSED, REFUSED},
        {"4294967297", REFUSED, REFUSED},
        {"2m", REFUSED, 120},
        {"2 min", REFUSED, 120},
        {"90s", REFUSED, 90},
        {"'1 h '", REFUSED, 3600},
        {"2000 ms", REFUSED, 2},
        {"1500 ms", REFUSED, REFUSED},
        {"2 h", REFUSED, REFUSED},
        {"2 min 5", REFUSED, REFUSED},
        {"2 024", REFUSED, REFUSED},
    };
    for (size_t i = 0; i < 2 * sizeof cases / sizeof cases[0]; i++) {
        bool time = i % 2 == 1;
        const char *typed = cases[i / 2].typed, *key = time ? "request_seconds" : "connections_max";
        long wanted = time ? cases[i / 2].seconds : cases[i / 2].connections, got = REFUSED;
        struct fc_config *config = NULL;
        char text[120], place[60];
        struct fc_error fault;
        snprintf(text, sizeof text, "# a node\nhttp:\n  %s: %s\n", key, typed);
        snprintf(place, sizeof place, "line 3: http.%s", key);
        if (parse(text, &config, &fault) == FC_OK) {
            got = time ? config->http.request_seconds : config->http.connections_max;
        } else if (strncmp(fault.text, place, strlen(place)) != 0) {
            fail_msg("%s: %s: \"%s\" names another place", key, typed, fault.text);
        }
        fc_config_free(config);
        if (got != wanted) {
            fail_msg("%s: %s is read as %ld, not %ld (%s)", key, typed, got, wanted, fault.text);
        }
    }
}

/* What stands for a number or a truth elsewhere is text where text belongs. */
static void text_stays_text(void **state)
{
    (void)state;
    static const char *const words[] = {"NO", "on", "True", "010", "1,024", "12:30", "1e3"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        struct fc_config *config = NULL;
        char text[60];
        struct fc_error fault;
        snprintf(text, sizeof text, "region: %s\nlog:\n#  level: debug\n", words[i]);
        assert_int_equal(parse(text, &config, &fault), FC_OK);
        assert_string_equal(config->region, words[i]);
        fc_config_free(config);
    }
}

static void a_home_is_made_and_found(void **state)
{
    (void)state;
    char *dir = tempdir_create(), *path = tempdir_path(dir, "deep/home");
    struct fc_home home;
    struct stat about;
    char *key = NULL, **names = NULL;
    size_t count = 0;
    struct fc_config *config = NULL;
    struct fc_error fault;
    assert_int_equal(fc_home_init(&home, path), FC_OK);
    assert_int_equal(fc_home_create(&home), FC_OK);
    assert_int_equal(fc_home_create(&home), FC_OK); /* again */
    assert_int_equal(stat(path, &about), 0);
    assert_int_equal(about.st_mode & 0777, 0700);
    assert_false(fc_home_exists(&home));
    assert_int_equal(fc_config_load(&home, &config, &fault), FC_OK);
    fc_config_free(config);
    static const char *const bad[] = {"", ".", "../x", "a/b", ".hidden", "-x", "a b", "ü"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_equal(fc_home_key_path(&home, "feed", bad[i], &key), FC_E_ARG);
    }
    static const char *const good[] = {"b", "a", "c-1_2.x"};
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal(fc_home_key_path(&home, "feed", good[i], &key), FC_OK);
        assert_int_equal(fc_file_write(key, fc_span_str("x"), 0600, true), FC_OK);
        assert_int_equal(fc_file_write(key, fc_span_str("y"), 0600, true), FC_E_KNOWN);
        free(key);
    }
    assert_int_equal(fc_home_keys(&home, "feed", &names, &count), FC_OK);
    assert_int_equal(count, 3);
    assert_string_equal(names[0], "a");
    assert_string_equal(names[2], "c-1_2.x");
    fc_home_names_free(names, count);
    assert_int_equal(fc_home_keys(&home, "recovery", &names, &count), FC_OK);
    assert_int_equal(count, 0);
    fc_home_names_free(names, count);
    fc_home_finish(&home);

    setenv("FEDCAT_HOME", "/somewhere/else", 1);
    assert_int_equal(fc_home_init(&home, NULL), FC_OK);
    assert_string_equal(home.path, "/somewhere/else");
    fc_home_finish(&home);
    unsetenv("FEDCAT_HOME");
    setenv("XDG_DATA_HOME", "/data", 1);
    assert_int_equal(fc_home_init(&home, NULL), FC_OK);
    assert_string_equal(home.path, "/data/fedcat");
    fc_home_finish(&home);
    unsetenv("XDG_DATA_HOME");
    free(path);
    tempdir_destroy(dir);
}

static void files_are_read_under_a_bound(void **state)
{
    (void)state;
    char *dir = tempdir_create(), *path = tempdir_path(dir, "file");
    struct fc_buf bytes = {0};
    assert_int_equal(fc_file_write(path, fc_span_str("0123456789"), 0600, false), FC_OK);
    assert_int_equal(fc_file_read(path, 10, &bytes), FC_OK);
    assert_int_equal(bytes.len, 10);
    fc_buf_clear(&bytes);
    assert_int_equal(fc_file_read(path, 9, &bytes), FC_E_BOUND);
    fc_buf_clear(&bytes);
    assert_int_equal(fc_file_read(dir, 10, &bytes), FC_E_IO);
    fc_buf_clear(&bytes);
    assert_int_equal(fc_file_read("/nonexistent/file", 10, &bytes), FC_E_MISSING);
    fc_buf_finish(&bytes);
    free(path);
    tempdir_destroy(dir);
}

static void a_bootstrap_file_is_checked(void **state)
{
    (void)state;
    struct fc_test_federation fed, other;
    struct fc_bootfile boot, back;
    char *text = NULL, *dir = tempdir_create();
    struct fc_error fault;
    size_t len = 0;
    struct fc_home home;
    fc_test_federation_init(&fed, "boot", 3);
    fc_test_federation_init(&other, "another", 3);
    /* a bare charter gives the id */
    assert_int_equal(fc_bootfile_parse(fc_buf_span(&fed.charter_record), &boot, &fault), FC_OK);
    assert_true(fc_hash_eq(&boot.federation, &fed.id));
    struct fc_key key = {{1, 2}};
    assert_int_equal(fc_bootfile_add(&boot, &key, fc_span_str("tcp://a.example:1")), FC_OK);
    assert_int_equal(fc_bootfile_add(&boot, &key, fc_span_str("tcp://a.example:1")), FC_OK);
    assert_int_equal(boot.node_count, 1);
    FILE *memory = open_memstream(&text, &len);
    assert_int_equal(fc_bootfile_print(&boot, memory), FC_OK);
    fclose(memory);
    assert_int_equal(fc_bootfile_parse(fc_span(text, len), &back, &fault), FC_OK);
    assert_true(fc_hash_eq(&back.federation, &fed.id));
    assert_int_equal(back.node_count, 1);
    assert_string_equal(back.nodes[0].endpoint, "tcp://a.example:1");
    assert_true(fc_span_eq(fc_buf_span(&back.charter), fc_buf_span(&fed.charter_record)));
    /* another federation's id over this charter */
    char id[65], *at;
    fc_hex(fed.id.b, 32, id);
    at = strstr(text, id);
    assert_non_null(at);
    at[0] = at[0] == '0' ? '1' : '0';
    fc_bootfile_finish(&back);
    assert_int_equal(fc_bootfile_parse(fc_span(text, len), &back, &fault), FC_E_FEDERATION);
    free(text);

    /* kept in the home; joining again adds nodes */
    assert_int_equal(fc_home_init(&home, dir), FC_OK);
    assert_int_equal(fc_bootfile_load(&home, &back), FC_E_MISSING);
    assert_int_equal(fc_bootfile_save(&home, &boot), FC_OK);
    fc_bootfile_finish(&boot);
    char endpoint[300], digits[65];
    fc_hex(key.b, 32, digits);
    snprintf(endpoint, sizeof endpoint, "tcp://b.example:2#%s@%s", digits, id);
    assert_int_equal(fc_bootfile_from_endpoint(endpoint, &boot), FC_OK);
    assert_true(fc_hash_eq(&boot.federation, &fed.id));
    assert_int_equal(fc_bootfile_save(&home, &boot), FC_OK);
    assert_int_equal(fc_bootfile_load(&home, &back), FC_OK);
    assert_int_equal(back.node_count, 2);
    assert_true(back.charter.len > 0);
    fc_bootfile_finish(&back);
    fc_bootfile_finish(&boot);
    endpoint[strlen(endpoint) - 1] = 0;
    assert_int_equal(fc_bootfile_from_endpoint(endpoint, &boot), FC_E_FORMAT);
    fc_home_finish(&home);
    tempdir_destroy(dir);
    fc_test_federation_finish(&fed);
    fc_test_federation_finish(&other);
}

static void a_bootstrap_file_has_bounds(void **state)
{
    (void)state;
    struct fc_bootfile boot = {0};
    struct fc_key key = {{1}};
    char endpoint[64];
    struct fc_error fault;
    static const char *const bad[] = {"",
                                      "[]",
                                      "{}",
                                      "{\"fedcat\": 2}",
                                      "{\"fedcat\": 1}",
                                      "{\"fedcat\": 1, \"federation\": \"\"}",
                                      "{\"fedcat\": 1, \"fedcat\": 1}"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_not_equal(fc_bootfile_parse(fc_span_str(bad[i]), &boot, &fault), FC_OK);
        assert_true(strlen(fault.text) > 0);
    }
    for (unsigned i = 0; i < FC_BOOTFILE_NODES_MAX; i++) {
        snprintf(endpoint, sizeof endpoint, "tcp://h:%u", i);
        assert_int_equal(fc_bootfile_add(&boot, &key, fc_span_str(endpoint)), FC_OK);
    }
    assert_int_equal(fc_bootfile_add(&boot, &key, fc_span_str("tcp://one:2")), FC_E_BOUND);
    fc_bootfile_finish(&boot);
    char *large = calloc(1, FC_BOOTFILE_BYTES_MAX + 1);
    assert_int_equal(fc_bootfile_parse(fc_span(large, FC_BOOTFILE_BYTES_MAX + 1), &boot, &fault),
                     FC_E_BOUND);
    free(large);
}

/* The section as it is read, with what is wrong said in one line. */
static void the_http_section(void **state)
{
    (void)state;
    struct fc_config *config = NULL, *again = NULL;
    struct fc_buf text = {0};
    struct fc_error fault;
    assert_int_equal(parse("# nothing", &config, &fault), FC_OK);
    assert_string_equal(config->http.listen, "127.0.0.1:7480");
    assert_false(config->http.listen_given);
    assert_int_equal(config->http.cors_count, 1);
    assert_string_equal(config->http.cors[0], "*");
    assert_int_equal(config->http.threads, 2);
    assert_string_equal(config->http.public_url, "");
    assert_string_equal(config->http.proxies[0], "127.0.0.0/8");
    fc_config_free(config);
    assert_int_equal(
        parse("http:\n  listen: ''\n  cors: [none]\n  threads: 64\n"
              "  tls_certificate: /c\n  tls_key: /k\n  request_seconds: 3600\n"
              "  dsp_default_policy: /p\n  public_url: https://data.example/all/\n"
              "  catalogue_url: http://[::1]:80\n  proxies: [192.0.2.7, '10.0.0.0/8']\n",
              &config, &fault),
        FC_OK);
    assert_string_equal(config->http.listen, "");
    assert_int_equal(config->http.cors_count, 1);
    assert_int_equal(fc_config_write(config, &text), FC_OK);
    assert_int_equal(fc_config_parse(fc_buf_span(&text), &again, &fault), FC_OK);
    assert_true(again->http.listen_given);
    assert_string_equal(again->http.tls_key, "/k");
    assert_string_equal(again->http.dsp_default_policy, "/p");
    assert_string_equal(again->http.public_url, "https://data.example/all");
    assert_string_equal(again->http.catalogue_url, "http://[::1]:80");
    assert_int_equal(again->http.proxies_count, 2);
    assert_string_equal(again->http.proxies[1], "10.0.0.0/8");
    assert_int_equal(again->http.threads, 64);
    assert_int_equal(again->http.request_seconds, 3600);
    assert_string_equal(again->http.cors[0], "none");
    fc_config_free(config);
    fc_config_free(again);
    fc_buf_finish(&text);
    static const char *const bad[] = {"http:\n  listen: nowhere\n",
                                      "http:\n  tls_key: /k\n",
                                      "http:\n  threads: 65\n",
                                      "http:\n  request_seconds: 3601\n",
                                      "http:\n  connections_max: 65537\n",
                                      "http:\n  port: 1\n",
                                      "http:\n  cors: []\n",
                                      "http:\n  proxies: [localhost]\n",
                                      "http:\n  public_url: data.example\n",
                                      "http:\n  public_url: 'https://'\n",
                                      "http:\n  public_url: https://a.example/?x\n",
                                      "http:\n  public_url: 'https://a.example/\"b'\n",
                                      "http:\n  public_url: https://a.example/../b\n",
                                      "http:\n  catalogue_url: https://a.example//\n"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_equal(parse(bad[i], &config, &fault), FC_E_FORMAT);
        assert_null(config);
        assert_true(strlen(fault.text) > 10);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(defaults_and_a_round_trip),
        cmocka_unit_test(the_http_section),
        cmocka_unit_test(faults_name_their_line),
        cmocka_unit_test(faults_of_writing),
        cmocka_unit_test(numbers_are_read_whole),
        cmocka_unit_test(text_stays_text),
        cmocka_unit_test(a_home_is_made_and_found),
        cmocka_unit_test(files_are_read_under_a_bound),
        cmocka_unit_test(a_bootstrap_file_is_checked),
        cmocka_unit_test(a_bootstrap_file_has_bounds),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
