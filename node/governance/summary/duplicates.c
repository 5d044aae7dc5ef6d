/* Each certificate is reduced to traits: hashes of its normalised name, its URL and DID, and its
 * keys. A search tree maps each hash to participants that have it. */
#include "node/governance/summary/duplicates.h"

#include <search.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/cli/prompt.h"
#include "node/formats/vc_jwt/did_web.h"
#include "node/state/home/applications.h"
#include "store/util/append.h"
#include "store/util/text/words.h"

enum trait { NAME, URL, DID, FEED_KEY, RECOVERY_KEY, NODE_KEY, TRAITS };
static const char *const trait_names[TRAITS] = {"name",     "URL",          "DID",
                                                "feed key", "recovery key", "node key"};
enum { SHOWN_NAME_BYTES = 80, ID_DIGITS = 12 };

/* A member or applicant that has a certain trait. */
struct holder {
    struct fc_hash participant;
    const char *role; /* such as "member"; NULL marks an empty slot */
    char name[SHOWN_NAME_BYTES + 1];
};

/* A trait's hash, and the first two participants that have it. Two are enough, because a look-up
 * needs only one participant other than the one being checked. */
struct trait_entry {
    struct fc_hash hash;
    struct holder holders[2];
};

struct fc_duplicates {
    const struct fc_ledger *ledger;
    void *values; /* search tree of struct trait_entry */
};

/* Appends a name in the form in which names are compared. Case, accents, spaces and punctuation are
 * dropped, as is "and", which is often written "&". "ue" becomes "u", and so on, because umlauts
 * are often written out. */
static void fold_name(struct fc_span name, struct fc_buf *out)
{
    struct fc_word_reader reader = fc_word_reader(name);
    struct fc_word word;
    struct fc_buf joined = {};
    while (fc_word_next(&reader, &word)) {
        struct fc_span text = fc_span(word.text, word.len);
        if (!fc_span_eq(text, fc_span_str("and")) && !fc_span_eq(text, fc_span_str("und")) &&
            !fc_span_eq(text, fc_span_str("et")))
            fc_buf_append(&joined, word.text, word.len);
    }

    /* A name without any words is compared as it is. */
    if (joined.len == 0)
        fc_buf_append(out, name.data, name.len);
    for (size_t i = 0; i < joined.len; i++) {
        const bool ends_umlaut =
            i > 0 && joined.data[i] == 'e' && strchr("aou", joined.data[i - 1]);
        if (!ends_umlaut)
            fc_buf_append(out, joined.data + i, 1);
    }
    fc_buf_finish(&joined);
}

static bool skip_prefix(char **text, const char *prefix)
{
    bool found = strncmp(*text, prefix, strlen(prefix)) == 0;
    if (found)
        *text += strlen(prefix);
    return found;
}

static size_t len_without_suffix(const char *text, size_t len, const char *suffix)
{
    size_t cut = strlen(suffix);
    return len > cut && memcmp(text + len - cut, suffix, cut) == 0 ? len - cut : len;
}

/* "https://WWW.Example.org:443/" and "did:web:example.org" both become "example.org". */
static void fold_url(struct fc_span url, struct fc_buf *out)
{
    char folded[4 * FC_TEXT_BYTES_MAX], *text = folded;
    folded[fc_fold(url, folded, sizeof folded - 1)] = 0;
    text[strcspn(text, "#")] = 0;
    if (skip_prefix(&text, "did:web:"))
        for (char *colon = strchr(text, ':'); colon; colon = strchr(colon, ':'))
            *colon = '/';
    else if (!skip_prefix(&text, "https://"))
        skip_prefix(&text, "http://");
    skip_prefix(&text, "www.");

    /* Append the host without a default port or final dot, and then the path without "index.html"
     * or final slashes. */
    size_t host_len = strcspn(text, "/?"), path_len = strlen(text + host_len);
    size_t hostname_len =
        len_without_suffix(text, len_without_suffix(text, host_len, ":443"), ":80");
    fc_buf_append(out, text, len_without_suffix(text, hostname_len, "."));
    path_len = len_without_suffix(text + host_len, path_len, "index.html");
    while (path_len > 0 && text[host_len + path_len - 1] == '/')
        path_len--;
    fc_buf_append(out, text + host_len, path_len);
}

/* A key's own bytes serve as its trait hash. The key's purpose is not included, so that a feed key
 * that is reused as a node key, for example, is detected. */
static struct fc_hash hash_of_key(const struct fc_key *key)
{
    struct fc_hash hash;
    memcpy(hash.b, key->b, sizeof hash.b);
    return hash;
}

/* The hashes by which overlapping URLs are found.
 *
 * The URL in a certificate "speaks for" the did:web identifiers whose documents it controls. A
 * site, https://example.org, speaks for all DIDs on that host. A path, https://example.org/a,
 * speaks for one. So a site overlaps with each of its paths, but two paths do not overlap.
 * Governors must be told of an overlap, because an offer's labels count in the feed of any member
 * who speaks for its issuer.
 *
 * The index can only find equal hashes, so all paths on a host are also stored under one common
 * hash. A site looks up that common hash, and a path looks up the hash of its site. */
struct did_traits {
    struct fc_hash exact;   /* stored in the index: identifies the site or the path */
    struct fc_hash on_host; /* stored in the index: a path's common hash; zero for a site */
    struct fc_hash overlap; /* looked up: the common hash for a site, the site's for a path */
};

static struct did_traits did_traits_of(struct fc_span url)
{
    struct fc_did_web_scope scope;
    if (!fc_did_web_scope(url, &scope))
        return (struct did_traits){};
    /* Hash the host's hash again, so that "one DID on this host" differs from "the whole host". */
    const struct fc_hash on_host = fc_key_hash(fc_span(scope.host.b, sizeof scope.host.b));
    /* `scope.document` is zero if the URL speaks for the whole host. */
    if (fc_hash_is_zero(&scope.document))
        return (struct did_traits){.exact = scope.host, .overlap = on_host};
    return (struct did_traits){.exact = scope.document, .on_host = on_host, .overlap = scope.host};
}

/* Whether the URL is a page within a site, rather than a whole site or a DID. A page on another
 * member's site is usual for a subsidiary or a hosted participant. */
static bool is_page(struct fc_span url)
{
    const struct did_traits traits = did_traits_of(url);
    return !fc_hash_is_zero(&traits.on_host) && !fc_span_begins(url, fc_span_str("did:"));
}

/* Computes the hash of each trait. A trait that the certificate lacks is zero. The prefixes keep a
 * name from matching a URL. */
static void traits_of(const struct fc_certificate *certificate, struct fc_hash out[TRAITS])
{
    struct fc_buf text = {};
    fc_buf_text(&text, "name ");
    fold_name(certificate->name, &text);
    out[NAME] = fc_key_hash(fc_buf_span(&text));
    fc_buf_clear(&text);
    fc_buf_text(&text, "url ");
    fold_url(certificate->url, &text);
    out[URL] = fc_key_hash(fc_buf_span(&text));
    fc_buf_finish(&text);
    out[DID] = did_traits_of(certificate->url).exact;
    out[FEED_KEY] = hash_of_key(&certificate->feed_key);
    out[RECOVERY_KEY] = hash_of_key(&certificate->recovery_key);
    out[NODE_KEY] = hash_of_key(&certificate->node_key);
}

static int compare_hashes(const void *a, const void *b)
{
    return fc_hash_cmp(&((const struct trait_entry *)a)->hash,
                       &((const struct trait_entry *)b)->hash);
}

/* Records that `holder` has the trait with this hash, unless it is zero. Returns false if memory
 * runs out. */
static bool insert_trait(struct fc_duplicates *index, struct fc_hash hash,
                         const struct holder *holder)
{
    if (fc_hash_is_zero(&hash))
        return true;
    struct trait_entry *value = calloc(1, sizeof *value);
    if (!value)
        return false;
    *value = (struct trait_entry){.hash = hash, .holders = {*holder}};
    struct trait_entry **found = tsearch(value, &index->values, compare_hashes);
    if (found && *found == value)
        return true;
    free(value);
    if (!found)
        return false;

    /* The trait was in the tree already. Fill its second slot if that is free and this is another
     * participant. */
    struct holder *holders = (*found)->holders;
    if (!holders[1].role && !fc_hash_eq(&holders[0].participant, &holder->participant))
        holders[1] = *holder;
    return true;
}

/* Indexes a certificate's traits, and the keys of all its participant's nodes. Returns false if
 * memory runs out. */
static bool insert_traits(struct fc_duplicates *index, const struct fc_certificate *certificate,
                          const char *role)
{
    struct holder holder = {.participant = certificate->participant, .role = role};
    struct fc_hash traits[TRAITS];
    bool ok = true;
    memcpy(holder.name, certificate->name.data, fc_utf8_fit(certificate->name, SHOWN_NAME_BYTES));
    traits_of(certificate, traits);
    for (int i = 0; i < TRAITS && ok; i++)
        ok = insert_trait(index, traits[i], &holder);
    ok = ok && insert_trait(index, did_traits_of(certificate->url).on_host, &holder);
    size_t nodes = fc_ledger_participant_node_count(index->ledger, &holder.participant);
    for (size_t i = 0; i < nodes && ok; i++) {
        struct fc_node node;
        fc_ledger_participant_node_at(index->ledger, &holder.participant, i, &node);
        ok = insert_trait(index, hash_of_key(&node.key), &holder);
    }
    return ok;
}

void fc_duplicates_destroy(struct fc_duplicates *index)
{
    if (index)
        tdestroy(index->values, free);
    free(index);
}

struct fc_duplicates *fc_duplicates_create(const struct fc_ledger *ledger)
{
    struct fc_duplicates *index = calloc(1, sizeof *index);
    if (!index)
        return nullptr;
    index->ledger = ledger;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        if (!insert_traits(index, &member.certificate->certificate,
                           member.revocation ? "revoked member" : "member")) {
            fc_duplicates_destroy(index);
            return nullptr;
        }
    }
    return index;
}

/* Parses an application or a certificate into `out->wanted`. Returns false for other records. */
static bool certificate_of(const struct fc_record *record, struct fc_application *out)
{
    if (record->type == FC_RECORD_APPLICATION)
        return fc_application_parse(record, out) == FC_OK;
    return record->type == FC_RECORD_CERTIFICATE &&
           fc_certificate_parse(record, &out->wanted) == FC_OK;
}

enum fc_err fc_duplicates_add(struct fc_duplicates *index, const struct fc_record *record)
{
    struct fc_application pending;
    if (!certificate_of(record, &pending))
        return FC_OK;
    return insert_traits(index, &pending.wanted, "applicant") ? FC_OK : FC_E_NOMEM;
}

/* Returns a holder of the trait `hash` other than `participant`, or NULL if there is none. */
static const struct holder *other_holder(const struct fc_duplicates *index, struct fc_hash hash,
                                         const struct fc_hash *participant)
{
    const struct trait_entry wanted = {.hash = hash};
    struct trait_entry *const *found = tfind(&wanted, &index->values, compare_hashes);
    for (int i = 0; found && i < 2; i++) {
        const struct holder *holder = &(*found)->holders[i];
        if (holder->role && !fc_hash_eq(&holder->participant, participant))
            return holder;
    }
    return nullptr;
}

/* `others` has, for each trait, the other participant that shares it, or NULL. Describes the
 * participant `others[first]` in one line, with all the traits that it shares. Those elements are
 * then set to NULL, so that it is described only once. */
static void describe_holder(const struct holder *others[TRAITS], int first, struct fc_buf *out,
                            struct fc_json *json)
{
    const struct holder *holder = others[first];
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", &holder->participant);
    fc_json_text(json, "name", holder->name);
    fc_json_text(json, "role", holder->role);
    fc_json_array(json, "same");
    for (int i = first; i < TRAITS; i++) {
        if (others[i] && fc_hash_eq(&others[i]->participant, &holder->participant)) {
            fc_buf_text(out, i == first ? "same " : ", ");
            fc_buf_text(out, trait_names[i]);
            fc_json_text(json, nullptr, trait_names[i]);
            others[i] = nullptr;
        }
    }
    fc_json_end(json);
    fc_json_end(json);
    fc_buf_format(out, " as the %s \"%s\" (%.*s)\n", holder->role, holder->name, ID_DIGITS,
                  fc_hex_of(&holder->participant));
}

/* Returns another participant who speaks for all DIDs on the host where this certificate speaks for
 * one, or the reverse. Returns NULL if there is none, or if a renewal keeps its URL. */
static const struct holder *overlapping_holder(const struct fc_duplicates *index,
                                               const struct fc_certificate *wanted)
{
    struct fc_participant known;
    if (fc_ledger_participant(index->ledger, &wanted->participant, &known) == FC_OK &&
        !known.revocation && fc_span_eq(known.certificate->certificate.url, wanted->url))
        return nullptr;
    return other_holder(index, did_traits_of(wanted->url).overlap, &wanted->participant);
}

void fc_duplicates_describe_site(const struct fc_duplicates *index, const struct fc_record *record,
                                 struct fc_buf *out, struct fc_json *json)
{
    struct fc_application pending;
    const struct holder *others[TRAITS] = {nullptr};
    if (certificate_of(record, &pending) && is_page(pending.wanted.url))
        others[DID] = overlapping_holder(index, &pending.wanted);
    if (!others[DID])
        return;
    fc_buf_text(out, "its URL is on another's site, and so speaks for the ");
    describe_holder(others, DID, out, json);
}

/* Returns `holder`, or NULL if it is the same participant as `other`. */
static const struct holder *unless_same_participant(const struct holder *holder,
                                                    const struct holder *other)
{
    return holder && other && fc_hash_eq(&holder->participant, &other->participant) ? nullptr
                                                                                    : holder;
}

void fc_duplicates_describe(const struct fc_duplicates *index, const struct fc_record *record,
                            struct fc_buf *out, struct fc_json *json)
{
    struct fc_application pending;
    struct fc_participant known;
    struct fc_hash traits[TRAITS], before[TRAITS] = {{{0}}};
    const struct holder *others[TRAITS] = {nullptr};
    if (!certificate_of(record, &pending))
        return;

    const struct fc_hash *participant = &pending.wanted.participant;
    traits_of(&pending.wanted, traits);
    if (fc_ledger_participant(index->ledger, participant, &known) == FC_OK && !known.revocation)
        traits_of(&known.certificate->certificate, before);

    /* For each trait that is new to this participant, find another participant who has it. */
    for (int i = 0; i < TRAITS; i++)
        if (!fc_hash_eq(&traits[i], &before[i]))
            others[i] = other_holder(index, traits[i], participant);
    /* The same URL implies the same DID, so report only the URL. */
    others[DID] = unless_same_participant(others[DID], others[URL]);
    /* Overlapping DIDs count as the same DID, except for a page, which
     * fc_duplicates_describe_site() reports. */
    if (!others[DID] && !is_page(pending.wanted.url))
        others[DID] =
            unless_same_participant(overlapping_holder(index, &pending.wanted), others[URL]);

    for (int i = 0; i < TRAITS; i++)
        if (others[i])
            describe_holder(others, i, out, json);
}

static enum fc_err add_waiting(void *index, const struct fc_record *record, uint64_t received_ms)
{
    (void)received_ms;
    return fc_duplicates_add(index, record);
}

/* Prints the warnings about an application or certificate, unless the ledger has the record
 * already. Returns whether it may be a duplicate. */
static bool warn_if_duplicate(struct fc_cli *cli, const struct fc_duplicates *index,
                              const struct fc_record *record)
{
    struct fc_application pending;
    struct fc_buf lines = {};
    if (!certificate_of(record, &pending) || fc_ledger_find(index->ledger, &record->hash))
        return false;
    fc_duplicates_describe(index, record, &lines, nullptr);
    for (size_t start = 0, end = 0; end < lines.len; end++) {
        if (lines.data[end] != '\n')
            continue;
        fc_cli_warn(cli, "warning: \"%.*s\" may be a duplicate: %.*s", (int)pending.wanted.name.len,
                    (const char *)pending.wanted.name.data, (int)(end - start),
                    (const char *)lines.data + start);
        start = end + 1;
    }
    bool has_duplicates = lines.len > 0;

    fc_buf_clear(&lines);
    fc_duplicates_describe_site(index, record, &lines, nullptr);
    if (lines.len > 0)
        fc_cli_warn(cli, "warning: \"%.*s\": %.*s", (int)pending.wanted.name.len,
                    (const char *)pending.wanted.name.data, (int)lines.len - 1,
                    (const char *)lines.data);
    fc_buf_finish(&lines);
    return has_duplicates;
}

enum fc_exit fc_duplicates_confirm(struct fc_cli *cli, const struct fc_ledger *ledger,
                                   const struct fc_record_file *file)
{
    if (!ledger)
        return FC_EXIT_OK;
    struct fc_duplicates *index = fc_duplicates_create(ledger);
    enum fc_err err = index ? FC_OK : FC_E_NOMEM;
    for (size_t i = 0; i < file->count && err == FC_OK; i++)
        err = fc_duplicates_add(index, &file->records[i]);
    if (err == FC_OK && fc_applications_each(&cli->home, index, add_waiting) != FC_OK)
        fc_cli_note(cli, "cannot compare with the applications that wait on this node");

    bool has_duplicates = false;
    for (size_t i = 0; i < file->count && err == FC_OK; i++)
        if (warn_if_duplicate(cli, index, &file->records[i]))
            has_duplicates = true;
    fc_duplicates_destroy(index);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot check for duplicates");

    struct fc_ask ask;
    fc_ask_begin(&ask, cli);
    bool proceed = !has_duplicates || (ask.terminal && fc_ask_yes(&ask, "Sign anyway", false));
    fc_ask_finish(&ask);
    if (!proceed)
        fc_cli_warn(cli,
                    "nothing was signed. If it is no duplicate, give the file to fedcat review, "
                    "and choose it with --only ID");
    return proceed ? FC_EXIT_OK : FC_EXIT_REFUSED;
}
