/* The tools `get_entry` and `get_proof`, over the /v1 routes for entries, files and proofs. */
#include <stdio.h>
#include <string.h>

#include "node/control/render/record_text.h"
#include "node/http/mcp/remarks.h"
#include "node/http/mcp/tool.h"
#include "node/http/v1/v1.h"
#include "store/util/append.h"
#include "store/util/json/base64.h"
#include "store/util/url.h"

enum { MCP_FILES_MAX = 100, MCP_PROOF_BYTES_MAX = 24 * 1024 };

#define KEY_ARGUMENT                                                                               \
    {.name = "key", .description = "The entry's IRI: a search hit's `key`.", .required = true}

/* -- finding the entry ------------------------------------------------------------------------- */

struct entry_ref {
    const char *key;
    struct fc_hash participant, key_hash;
    char participant_hex[65];
};

static const struct fc_mcp_field identity_fields[] = {
    {.name = "key", .type = FC_MCP_ID},
    {.name = "participant", .type = FC_MCP_ID},
    {"other_participants", FC_MCP_NAMES,
     .description = "Others that publish this key. Pass one as `participant` for its entry."},
    {0}};

/* Several participants may publish one key. Takes the first that /v1 lists, which has precedence,
 * and writes the others to the result. Returns false after setting `run->error`. */
static bool choose_participant(struct fc_mcp_run *run, struct entry_ref *entry)
{
    struct fc_http_subrequest request = {.path = "/v1/entries"};
    fc_http_subrequest_add(&request, "key", entry->key);
    fc_http_subrequest_add(&request, "list", "1");
    struct fc_json_value *list = fc_mcp_run_fetch_json(run, &request);
    const struct fc_json_value *entries = fc_json_get(list, "entries");
    bool found =
        fc_json_get_hex32(fc_json_at(entries, 0), "participant", entry->participant.b) == FC_OK;
    if (list && !found)
        fc_buf_text(&run->error, "No entry has this key. Find the entry with the search tool, and "
                                 "pass the hit's \"key\" unchanged.");

    if (fc_json_count(entries) > 1) {
        fc_json_array(run->result.json, "other_participants");
        for (size_t i = 1; i < fc_json_count(entries); i++)
            fc_json_text(run->result.json, nullptr,
                         fc_json_get_text(fc_json_at(entries, i), "participant"));
        fc_json_end(run->result.json);
    }
    if (fc_json_get(list, "truncated"))
        fc_mcp_result_note_truncation(&run->result,
                                      "other_participants: there are more; search for the key");
    fc_json_free(list);
    return found;
}

/* Finds the entry that the arguments name, and writes its identity fields. Returns false after
 * setting `run->error`. */
static bool resolve_entry(struct fc_mcp_run *run, struct entry_ref *entry)
{
    *entry = (struct entry_ref){.key = fc_mcp_run_text(run, "key")};
    entry->key_hash = fc_key_hash(fc_span_str(entry->key));
    if (fc_json_get_hex32(run->arguments, "participant", entry->participant.b) != FC_OK &&
        !choose_participant(run, entry))
        return false;
    fc_hex(entry->participant.b, sizeof entry->participant.b, entry->participant_hex);
    fc_json_text(run->result.json, "key", entry->key);
    fc_json_text(run->result.json, "participant", entry->participant_hex);
    return true;
}

/* The path of the entry's document, followed by `suffix`. Returns `out`. */
static char *entry_path(const struct entry_ref *entry, const char *suffix,
                        char out[FC_API_ENTRY_PATH_BYTES])
{
    size_t len = strlen(fc_api_entry_path("", &entry->participant, &entry->key_hash, out));
    (void)snprintf(out + len, FC_API_ENTRY_PATH_BYTES - len, "%s", suffix);
    return out;
}

static struct fc_json_value *fetch_meta(struct fc_mcp_run *run, const struct entry_ref *entry)
{
    char path[FC_API_ENTRY_PATH_BYTES];
    struct fc_http_subrequest request = {.path = entry_path(entry, "/meta", path)};
    return fc_mcp_run_fetch_json(run, &request);
}

/* Writes the URL of `path`, with the query "key=KEY" unless `key` is NULL. */
static void write_url(struct fc_mcp_run *run, const char *name, const char *path, const char *key)
{
    char base[FC_HTTP_BASE_BYTES];
    struct fc_buf url = {};
    fc_buf_text(&url, fc_http_base(run->call, base));
    fc_buf_text(&url, path);
    if (key) {
        fc_buf_text(&url, "?key=");
        fc_percent_encode(fc_span_str(key), &url);
    }
    fc_json_span(run->result.json, name, fc_buf_span(&url));
    run->error.failed |= url.failed; /* reports a lack of memory */
    fc_buf_finish(&url);
}

/* -- get_entry --------------------------------------------------------------------------------- */

static const struct fc_mcp_argument entry_arguments[] = {
    KEY_ARGUMENT,
    {.name = "participant",
     .type = FC_MCP_ARG_ID,
     .description = "The hit's `participant`. Needed only if several publish the same key."},
    {.name = "lang", .description = "The language to prefer for texts, such as `de`."},
    {.name = "files_limit",
     .type = FC_MCP_ARG_COUNT,
     .description = "Files per page. For more, use `files_cursor`.",
     .parameter = "limit",
     .default_count = 20,
     .maximum = MCP_FILES_MAX},
    {.name = "files_cursor",
     .description = "`files_next` of the previous result. Only the files are then returned.",
     .parameter = "after"},
    {0}};

static const struct fc_mcp_field entry_fields[] = {
    {"status", FC_MCP_ID, .description = "active, deprecated, ended or revoked."},
    {"signed", FC_MCP_ID, .description = "When the participant signed this version."},
    {"content", FC_MCP_ID,
     .description =
         "present; missing: not on this node yet; refused: taken down, unless `lifted`."},
    {"lifted", FC_MCP_FLAG,
     .description = "The governors have lifted their block, so nothing stands against the entry. "
                    "It has no document until its member publishes it again."},
    {"withheld", FC_MCP_OBJECT, .description = "Who took the content down, and why."},
    {"hidden", FC_MCP_FLAG, .description = "Not shown, because the governors froze the feed."},
    {"restricted", FC_MCP_FLAG, .description = "Not public: visible because of the user's token."},
    {"conforms", FC_MCP_ID, .description = "Whether it follows the federation's rules."},
    {"description", FC_MCP_OBJECT,
     .description = "What the document states: title, descriptions, keywords, publisher, contacts, "
                    "licenses, prices, places, periods, endpoints, citation and more. "
                    "`attestations` names what a trusted issuer attests now. `certifications` "
                    "includes the signer's unchecked claims. `attestations_details` and "
                    "`certifications_details` add the ended ones, and each one's state, basis, "
                    "issuer, caveats and mirror: read them before you cite one."},
    {"stated_by", FC_MCP_TEXT,
     .description = "Whose word all of a copy's facts are. Tell the user.", .source = "description",
     .word = fc_mcp_remark_copier},
    {"disk_note", FC_MCP_TEXT, .source = "description", .word = fc_mcp_remark_disk},
    {"warnings", FC_MCP_NAMES,
     .description = "Reasons for caution, such as expired. service_missing: its service is not in "
                    "the catalogue."},
    {"signature", FC_MCP_OBJECT,
     .description = "The check of a credential's own signature. Every entry is also signed by its "
                    "participant: see get_proof."},
    {"negotiation", FC_MCP_OBJECT, .description = "What a data space connector needs to get it."},
    {"document_url", FC_MCP_LINK, .description = "The complete original document.",
     .source = "href"},
    {"url", FC_MCP_ID, .description = "Its web page, to cite."},
    {0}};

static const struct fc_mcp_field file_fields[] = {
    {.name = "title", .type = FC_MCP_TEXT},
    {.name = "url", .type = FC_MCP_ID},
    {"download", FC_MCP_BOOL, .description = "`url` is the file itself, not a page about it."},
    {"service", FC_MCP_FLAG, .description = "It is an API, not a file."},
    {.name = "formats", .type = FC_MCP_NAMES},
    {.name = "bytes", .type = FC_MCP_NUMBER},
    {.name = "licenses", .type = FC_MCP_NAMES},
    {.name = "conditions", .type = FC_MCP_NAMES},
    {.name = "modified", .type = FC_MCP_ID},
    {.name = "descriptions", .type = FC_MCP_NAMES},
    {"download_urls", FC_MCP_URLS, .description = "All of them, if there are several."},
    {"access_urls", FC_MCP_URLS, .description = "All of them, if there are several."},
    {0}};

static const struct fc_mcp_field file_list_fields[] = {
    {"files", FC_MCP_OBJECT_LIST, .items = file_fields},
    {"files_next", FC_MCP_ID, .description = "There are more files: pass it as `files_cursor`."},
    {"missing_parts", FC_MCP_NUMBER, .description = "Parts of the file list that this node lacks."},
    {0}};

static void write_files(struct fc_mcp_run *run, const struct entry_ref *entry)
{
    struct fc_http_subrequest request = {.path = "/v1/files"};
    fc_http_subrequest_add(&request, "key", entry->key);
    fc_http_subrequest_add(&request, "participant", entry->participant_hex);
    fc_mcp_arguments_forward(entry_arguments, run->arguments, &request);
    struct fc_json_value *page = fc_mcp_run_fetch_json(run, &request);
    fc_mcp_result_copy(&run->result, file_list_fields, page);
    fc_json_free(page);
}

static void get_entry(struct fc_mcp_run *run)
{
    char page[FC_API_PAGE_PATH_BYTES];
    struct entry_ref entry;
    if (!resolve_entry(run, &entry))
        return;
    struct fc_json_value *meta = fetch_meta(run, &entry);
    if (!meta) {
        if (run->status == 404)
            fc_buf_text(&run->error, " Pass \"key\" and \"participant\" of the same search hit.");
        return;
    }

    const struct fc_json_value *description = fc_json_get(meta, "description");
    /* Prefer texts in the requested language, and then those in the document's own. */
    run->result.languages[0] = fc_mcp_run_text(run, "lang");
    run->result.languages[1] = fc_json_get_text(description, "language");
    if (!fc_mcp_run_text(run, "files_cursor")) {
        fc_mcp_result_copy(&run->result, entry_fields, meta);
        write_url(run, "url", fc_api_page_path(&entry.participant, &entry.key_hash, page), nullptr);
    }
    /* Only an entry with a description can have files. */
    if (fc_json_kind(description) == FC_JSON_OBJECT)
        write_files(run, &entry);
    run->result.languages[1] = nullptr; /* it points into `meta` */
    fc_json_free(meta);
}

const struct fc_mcp_tool fc_mcp_get_entry = {
    "get_entry",
    "Get an entry and its files",
    "Returns one catalogue entry: its description, publisher, licences, terms, coverage and "
    "contacts, and a dataset's files with their URLs, formats and sizes. The catalogue holds no "
    "data itself: fetch a file's `url`, or give it to the user. A service's addresses are in "
    "`description.endpoints`.",
    entry_arguments,
    (const struct fc_mcp_field *const[]){identity_fields, entry_fields, file_list_fields, nullptr},
    get_entry};

/* -- get_proof --------------------------------------------------------------------------------- */

static const struct fc_mcp_argument proof_arguments[] = {
    KEY_ARGUMENT,
    {.name = "participant",
     .type = FC_MCP_ARG_ID,
     .description = "The hit's `participant`. Required to prove that a key is absent."},
    {0}};

/* The fields of get_proof's result that are copied from the entry's metadata. */
static const struct fc_mcp_field proved_entry_fields[] = {
    {"status", FC_MCP_ID, .description = "active, deprecated, ended or revoked."},
    {"encrypted_key", FC_MCP_ID,
     .description =
         "Of a restricted offer: the key of its encrypted entry, which is what is proved.",
     .source = "encrypted.key"},
    {0}};

/* The fields that get_proof writes itself. This table serves only for the output schema. */
static const struct fc_mcp_field proof_fields[] = {
    {"present", FC_MCP_BOOL, .description = "False: it proves that the feed has no such key."},
    {"feed_version", FC_MCP_ID, .description = "The version of the feed that the proof is for."},
    {"as_of", FC_MCP_ID, .description = "When the participant signed that version."},
    {"federation", FC_MCP_ID, .description = "The federation's id, according to this node."},
    {"proof_url", FC_MCP_ID, .description = "Where to download the proof."},
    {"proof_base64", FC_MCP_ID, .description = "The proof itself, unless it is large."},
    {"verify", FC_MCP_ID, .description = "The command that checks it, once saved as entry.proof."},
    {0}};

static void write_proof(struct fc_mcp_run *run, const struct entry_ref *entry, struct fc_span proof)
{
    char version[FC_VERSION_TEXT_BYTES], id[65], command[128];
    struct fc_json *json = run->result.json;
    struct fc_replica *replica = fc_http_replica_if_readable(run->call); /* the proof's snapshot */
    struct fc_hash federation = fc_replica_federation(replica);
    struct fc_buf text = {};
    struct fc_feed feed;
    if (fc_replica_feed(replica, &entry->participant, &feed) == FC_OK) {
        fc_json_text(json, "feed_version", fc_version_text(feed.version, version));
        if (feed.time_ms > 0)
            fc_json_time(json, "as_of", feed.time_ms);
    }

    fc_hex(federation.b, sizeof federation.b, id);
    fc_json_text(json, "federation", id);
    (void)snprintf(command, sizeof command, "fedcat check-proof entry.proof --federation %s", id);
    fc_json_text(json, "verify", command);

    if (proof.len > MCP_PROOF_BYTES_MAX) {
        fc_mcp_result_note_truncation(
            &run->result, "proof_base64: left out; download the %zu bytes from proof_url",
            proof.len);
        return;
    }
    fc_base64_encode(proof, &text);
    fc_json_span(json, "proof_base64", fc_buf_span(&text));
    run->error.failed |= text.failed;
    fc_buf_finish(&text);
}

/* Fetches the entry's metadata first, to learn whether the entry exists. Then fetches either the
 * proof of that entry, or the proof that the feed has no such key. */
static void get_proof(struct fc_mcp_run *run)
{
    char path[FC_API_ENTRY_PATH_BYTES];
    struct fc_http_subrequest request = {.path = path};
    struct fc_buf proof = {};
    struct entry_ref entry;
    if (!resolve_entry(run, &entry)) {
        if (run->status == 200) /* the look-up worked, but found no entry */
            fc_buf_text(&run->error, " To prove that a key is absent, add \"participant\".");
        return;
    }

    struct fc_json_value *meta = fetch_meta(run, &entry);
    if (meta) {
        (void)entry_path(&entry, "/proof", path);
    } else if (run->status == 404) { /* prove that the key is absent */
        fc_buf_clear(&run->error);
        (void)snprintf(path, sizeof path, "/v1/participants/%s/proof", entry.participant_hex);
        fc_http_subrequest_add(&request, "key", entry.key);
    } else {
        return;
    }

    if (fc_mcp_run_fetch(run, &request, &proof)) {
        fc_json_bool(run->result.json, "present", meta != nullptr);
        fc_mcp_result_copy(&run->result, proved_entry_fields, meta);
        write_url(run, "proof_url", path, meta ? nullptr : entry.key);
        write_proof(run, &entry, fc_buf_span(&proof));
    } else if (run->status == 404) {
        fc_buf_text(&run->error, " Pass the \"participant\" of a search hit.");
    }
    fc_buf_finish(&proof);
    fc_json_free(meta);
}

const struct fc_mcp_tool fc_mcp_get_proof = {
    "get_proof",
    "Get a proof for an entry",
    "Returns a cryptographic proof that an admitted participant signed this entry, or that its "
    "feed has no such key. Anyone can check it offline, without trusting this node. Use it when "
    "the user wants evidence of who published something; it does not show that the entry's claims "
    "are true. Give the user `proof_url` and the `verify` command rather than the Base64 text.",
    proof_arguments,
    (const struct fc_mcp_field *const[]){identity_fields, proved_entry_fields, proof_fields,
                                         nullptr},
    get_proof};
