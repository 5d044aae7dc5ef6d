/* The versions that members have begun to upload to this node, in HOME/uploads/PARTICIPANT/.
 *
 * Each is a file of the compressed parts that have arrived. They are not synced to the disk: what a
 * power cut destroys is found when the upload is applied, and the sender sends it again. Only the
 * event loop writes here. */
#ifndef FC_NODE_STATE_PENDING_UPLOADS_H
#define FC_NODE_STATE_PENDING_UPLOADS_H

#include "node/state/home/home.h"
#include "store/core/replica/replica.h"

enum {
    FC_UPLOAD_IDLE_HOURS_MAX = 24,           /* after a member's last part */
    FC_UPLOAD_FILES_MAX = 4 * FC_HEADS_KEPT, /* of one member */
};

/* The sender chooses the id, and nobody who does not know it can write to the upload. Zero stands
 * for the versions that came whole, but without all their documents. */
struct fc_upload {
    const struct fc_home *home;
    struct fc_hash participant, id;
};

struct fc_upload_version {
    fc_version version;
    struct fc_hash head, previous;
};

struct fc_upload_versions {
    struct fc_upload_version list[FC_UPLOAD_FILES_MAX]; /* ascending */
    size_t count;
};

enum fc_err fc_upload_list(const struct fc_upload *upload, struct fc_upload_versions *out);

/* How many bytes of the version's stream have arrived. */
uint64_t fc_upload_received(const struct fc_upload *upload,
                            const struct fc_upload_version *version);

/* Appends a block that unpacks to `plain_bytes`. A member's files may take `quota_bytes`, and
 * FC_OPS_BYTES_MAX more for each. To stay within that, this removes the member's other uploads, or
 * else removes this one too and fails with FC_E_QUOTA. */
enum fc_err fc_upload_append(const struct fc_upload *upload,
                             const struct fc_upload_version *version, struct fc_span block,
                             uint32_t plain_bytes, uint64_t quota_bytes);

/* Appends what has arrived of the version's stream. FC_E_FORMAT: the file is damaged. */
enum fc_err fc_upload_read(const struct fc_upload *upload, const struct fc_upload_version *version,
                           struct fc_codec *codec, size_t bytes_max, struct fc_buf *out);

/* Removes one version, or all of the upload's if `version` is NULL. */
void fc_upload_remove(const struct fc_upload *upload, const struct fc_upload_version *version);

/* Removes the versions that their feeds have reached, and the uploads that have been idle for too
 * long. */
void fc_uploads_sweep(const struct fc_home *home, struct fc_replica *replica, uint64_t now_ms);

#endif
