#include "node/state/home/submissions.h"

#include "node/state/home/state_file.h"
#include "store/util/json/members.h"

enum { FILE_BYTES = 4096 };
static const char file_name[] = "submitted.json";

bool fc_submissions_read(const struct fc_home *home, struct fc_submissions *out)
{
    struct fc_json_value *file = nullptr;
    if (fc_state_file_load(fc_home_path(home, file_name), FILE_BYTES, &file) != FC_OK)
        return false;
    const bool is_valid = fc_json_get_hex32(file, "participant", out->participant.b) == FC_OK;
    out->confirmed = fc_version_make((uint16_t)fc_json_uint_of(file, "incarnation"),
                                     fc_json_uint_of(file, "sequence") & FC_SEQ_MAX);
    out->is_rolled_back = fc_json_as_bool(fc_json_get(file, "rolled_back"));
    fc_json_free(file);
    return is_valid;
}

enum fc_err fc_submissions_write(const struct fc_home *home,
                                 const struct fc_submissions *submissions)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", &submissions->participant);
    fc_json_uint(json, "incarnation", fc_version_incarnation(submissions->confirmed));
    fc_json_uint(json, "sequence", fc_version_seq(submissions->confirmed));
    fc_json_bool(json, "rolled_back", submissions->is_rolled_back);
    fc_json_end(json);
    return fc_state_file_save(fc_home_path(home, file_name), json, 0600);
}

enum fc_err fc_submissions_forget(const struct fc_home *home)
{
    return fc_home_remove(home, file_name);
}

struct unsent {
    fc_version confirmed;
    uint32_t count;
};

static enum fc_err count_unsent(void *ctx, struct fc_span head_record, struct fc_span ops)
{
    struct unsent *unsent = ctx;
    struct fc_record record;
    struct fc_head head;
    (void)ops;
    if (fc_record_parse(head_record, &record) != FC_OK || fc_head_parse(&record, &head) != FC_OK ||
        head.version <= unsent->confirmed)
        return FC_E_AGAIN; /* the history runs backwards, so the rest was sent too */
    unsent->count++;
    return FC_OK;
}

static const char rolled_back_text[] =
    "a hub has a newer version of this feed; " FC_ROLLED_BACK_REMEDY;

const char *fc_submissions_rollback_refusal(const struct fc_home *home,
                                            const struct fc_hash *participant)
{
    struct fc_submissions submissions;
    if (fc_submissions_read(home, &submissions) && submissions.is_rolled_back &&
        fc_hash_eq(&submissions.participant, participant))
        return rolled_back_text;
    return nullptr;
}

static_assert(FC_HEADS_KEPT == 64, "the refusal names this number");

const char *fc_submissions_refusal(const struct fc_home *home, struct fc_replica *replica,
                                   const struct fc_hash *participant, const char *group)
{
    struct fc_submissions submissions;
    if (!fc_submissions_read(home, &submissions) ||
        !fc_hash_eq(&submissions.participant, participant))
        return nullptr;
    if (submissions.is_rolled_back)
        return rolled_back_text;
    if (group)
        return "restricted offers need the readers' keys, which only a node receives; start one "
               "with fedcat run";

    /* One more version would drop the oldest unsent one from the history, and a hub accepts
     * versions only in order. */
    struct unsent unsent = {.confirmed = submissions.confirmed};
    (void)!fc_replica_history(replica, participant, 0, count_unsent, &unsent);
    if (unsent.count >= FC_HEADS_KEPT)
        return "64 versions wait to be sent, and this home keeps no more; run fedcat submit --to "
               "URL, then repeat this command";
    return nullptr;
}
