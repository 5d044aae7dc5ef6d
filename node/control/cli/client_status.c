#include "node/control/cli/client_status.h"

#include "node/control/reports/peers.h"

struct fc_client_status fc_client_status_read(const struct fc_json_value *answer)
{
    const struct fc_json_value *details = fc_json_get(answer, FC_ANSWER_DETAILS);
    struct fc_client_status status = {
        .federation = fc_json_hash_of(answer, "federation"),
        .operator_id = fc_json_hash_of(answer, "operator"),
        .node_key = fc_json_key_of(answer, "node_key"),
        .membership = (enum fc_membership)fc_json_uint_of(details, "membership"),
        .running = fc_json_bool_of(answer, "running"),
        .disputed = fc_json_bool_of(answer, "disputed"),
        .restored = fc_json_bool_of(answer, "restored"),
        .expects_peers = fc_json_bool_of(details, "expects_peers"),
        .index_ready = fc_json_text_is(answer, "search_index", "ready"),
        .is_refused = fc_json_bool_of(details, "refused"),
        .doubts_clock = !fc_json_text_is(answer, "clock", "good"),
        .started_ms = fc_json_uint_of(details, "started_ms"),
        .now_ms = fc_json_uint_of(details, "now_ms"),
        .newest_ms = fc_json_time_of(answer, "newest_signed"),
        .feeds = fc_json_uint_of(answer, "feeds"),
        .entries = fc_json_uint_of(answer, "entries"),
        .indexed = fc_json_uint_of(answer, "entries_indexed"),
        .missing = fc_json_uint_of(answer, "contents_missing"),
        .arrivals = fc_json_uint_of(answer, "arrivals"),
        .used_bytes = fc_json_uint_of(answer, "store_bytes"),
        .bytes_in = fc_json_uint_of(answer, "bytes_in"),
        .peers_open = fc_json_uint_of(answer, "peers_open"),
        .in_sync_with = fc_json_uint_of(answer, "peers_in_sync"),
        .loading = fc_json_uint_of(answer, "feeds_loading"),
        .audit = {.count = fc_json_uint_of(answer, "audits"),
                  .peer = fc_json_key_of(answer, "audited_with"),
                  .ahead = (uint32_t)fc_json_uint_of(answer, "audit_ahead")}};
    (void)snprintf(status.charter_name, sizeof status.charter_name, "%s",
                   fc_json_text_of(answer, "charter"));
    return status;
}

enum fc_err fc_client_status(struct fc_client *client, struct fc_client_status *out)
{
    struct fc_json_value *answer;
    const enum fc_err err = fc_client_answer(client, FC_VERB_STATUS, nullptr, &answer);
    if (err == FC_OK)
        *out = fc_client_status_read(answer);
    fc_json_free(answer);
    return err;
}

bool fc_client_peer_is_open(const struct fc_json_value *peer)
{
    return fc_json_text_is(peer, "state", fc_peer_state_name(FC_PEER_OPEN));
}
