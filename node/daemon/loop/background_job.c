#include "node/daemon/loop/background_job.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/os/call_queue.h"
#include "node/os/clock.h"
#include "node/os/socket.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/util/os/address_space.h"
#include "store/util/os/file.h"
#include "store/util/pack.h"

enum { SLOTS = 4, PART_BYTES = 256 * 1024, SEND_TIMEOUT_S = 60 };

/* Limits on the map space reserved for a job. */
static constexpr uint64_t reserve_bytes_min = (uint64_t)512 << 20;
static constexpr uint64_t reserve_bytes_max = (uint64_t)1 << 40;

struct slot {
    struct fc_background_job *jobs;
    enum fc_verb verb;
    struct fc_background_call call;
    int client; /* the client's socket, or -1 if the slot is free */
    struct fc_buf request;
    struct fc_reader *reader; /* for a verification; a backup reads the store directly */
};

struct fc_background_job {
    struct fc_service service;
    struct fc_readers *readers;
    struct slot slots[SLOTS];
    bool has_other_reader; /* a long read that is not one of these jobs */
};

/* -- backups ----------------------------------------------------------------------------------- */

struct copy { /* one thread writes the backup, the other sends it */
    struct fc_kv *kv;
    int to_sender; /* the write end of the pipe between them */
    enum fc_err err;
};

static void write_copy(void *arg)
{
    struct copy *copy = arg;
    copy->err = fc_kv_copy(copy->kv, copy->to_sender);
    close(copy->to_sender);
}

static enum fc_err respond(int client, enum fc_err code, struct fc_span part)
{
    struct fc_buf response = {};
    fc_service_response(code, code == FC_E_NOMEM ? fc_address_space_err_text(code) : "", part,
                        &response);
    enum fc_err err = fc_buf_check(&response);
    if (err == FC_OK)
        err = fc_socket_send(client, fc_buf_span(&response));
    fc_buf_finish(&response);
    return err;
}

static enum fc_err relay_to_client(int from_writer, int client)
{
    uint8_t *part = malloc(PART_BYTES);
    enum fc_err err = part ? FC_OK : FC_E_NOMEM;
    ssize_t got = 1;
    while (err == FC_OK && got != 0) {
        got = read(from_writer, part, PART_BYTES);
        if (got > 0)
            err = respond(client, FC_OK, fc_span(part, (size_t)got));
        else if (got < 0 && errno != EINTR)
            err = FC_E_IO;
    }
    free(part);
    return err;
}

/* Streams a copy of the store to the client in parts. An empty part with the result ends it. */
static enum fc_err send_copy(const struct slot *slot)
{
    struct copy copy = {.kv = fc_replica_kv(slot->jobs->service.replica)};
    static const struct fc_call_kind kind = {"store-copy", FC_THREAD_READER};
    struct fc_background_call writer = {&kind, write_copy, &copy};
    int pipe_fds[2];
    if (pipe2(pipe_fds, O_CLOEXEC) != 0)
        return FC_E_IO;
    copy.to_sender = pipe_fds[1];
    if (fc_call_submit(&writer) != FC_OK) {
        close(pipe_fds[0]);
        close(pipe_fds[1]);
        return FC_E_IO;
    }
    enum fc_err err = relay_to_client(pipe_fds[0], slot->client);
    close(pipe_fds[0]); /* stops a writer that has not finished */
    fc_call_wait(&writer);
    if (err == FC_OK)
        err = copy.err;
    return respond(slot->client, err, fc_span(nullptr, 0));
}

/* -- checks ------------------------------------------------------------------------------------ */

static enum fc_err answer_request(struct slot *slot)
{
    struct fc_service service = slot->jobs->service;
    struct fc_buf response = {};
    enum fc_err err = fc_reader_begin(slot->reader, &service.replica);
    if (err != FC_OK)
        return respond(slot->client, err, fc_span(nullptr, 0));
    /* fc_service_look runs the request without beginning a transaction of its own. */
    err = fc_service_look(&service, fc_buf_span(&slot->request), fc_clock_wall_ms(), &response);
    fc_reader_end(slot->reader);
    if (err == FC_OK)
        err = fc_socket_send(slot->client, fc_buf_span(&response));
    fc_buf_finish(&response);
    return err;
}

/* -- job slots --------------------------------------------------------------------------------- */

/* Enlarges LMDB's memory map before a job starts. The map can grow only while it has no readers, so
 * growing it during a long read would stall the node. Yet that is when the file grows most, because
 * pages that a reader uses are not recycled.
 *
 * The store maps twice what is reserved, so reserving an eighth of the free disk space maps a
 * quarter of it. More is not mapped, because filling the disk would harm more than this node. The
 * reservation costs address space, not memory. If address space is limited, only the minimum is
 * reserved. */
static enum fc_err reserve_map_space(const struct fc_background_job *jobs)
{
    struct fc_kv *kv = fc_replica_kv(jobs->service.replica);
    char *path = fc_home_path(jobs->service.home, "store");
    uint64_t bytes = path ? fc_file_free_bytes(path) / 8 : 0;
    free(path);
    bytes = bytes < reserve_bytes_max ? bytes : reserve_bytes_max;
    if (bytes > reserve_bytes_min && fc_kv_reserve(kv, bytes) == FC_OK)
        return FC_OK;
    return fc_kv_reserve(kv, reserve_bytes_min);
}

static void run_job(void *arg)
{
    struct slot *slot = arg;
    struct timeval timeout = {.tv_sec = SEND_TIMEOUT_S};
    fcntl(slot->client, F_SETFL, 0); /* make the socket blocking */
    /* A client that stops reading must not pin the map forever. */
    setsockopt(slot->client, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
    enum fc_err err;
    if (slot->verb == FC_VERB_COPY)
        err = send_copy(slot);
    else
        err = answer_request(slot);
    if (err == FC_OK)
        shutdown(slot->client, SHUT_WR);
}

static void release_slot(struct slot *slot)
{
    fc_reader_close(slot->reader);
    slot->reader = nullptr;
    fc_buf_finish(&slot->request);
    slot->client = -1;
}

static void reap_job(struct slot *slot)
{
    fc_call_wait(&slot->call);
    close(slot->client);
    release_slot(slot);
}

/* Returns false unless the request is a copy or a verification without repair. */
static bool parse_job_request(struct fc_span request, enum fc_verb *verb)
{
    struct fc_span arguments;
    struct fc_unpack in;
    if (fc_service_parse(request, verb, &arguments) != FC_OK)
        return false;
    fc_unpack_init(&in, arguments);
    fc_unpack_array(&in, 0, 1);
    /* The one argument of a verification is 1 to repair, and otherwise 0. */
    return *verb == FC_VERB_COPY ||
           (*verb == FC_VERB_VERIFY && fc_unpack_uint(&in, 1) == 0 && fc_unpack_end(&in) == FC_OK);
}

static enum fc_err start_job(struct slot *slot, struct fc_span request, enum fc_verb verb)
{
    static const struct fc_call_kind kind = {"backup-verify", FC_THREAD_READER};
    slot->verb = verb;
    slot->call = (struct fc_background_call){&kind, run_job, slot};
    fc_buf_append(&slot->request, request.data, request.len);
    enum fc_err err = fc_buf_check(&slot->request);
    if (err == FC_OK && verb == FC_VERB_VERIFY)
        err = fc_reader_open(slot->jobs->readers, &slot->reader);
    if (err != FC_OK)
        return err;
    return fc_call_submit(&slot->call);
}

/* A repair writes, so it runs on the event loop. */
bool fc_background_job_is_for(struct fc_span request)
{
    enum fc_verb verb;
    return parse_job_request(request, &verb);
}

bool fc_background_job_take(struct fc_background_job *jobs, struct fc_span request, int client)
{
    struct slot *free_slot = nullptr;
    enum fc_verb verb;
    if (!parse_job_request(request, &verb))
        return false;

    for (size_t i = 0; i < SLOTS; i++) {
        struct slot *slot = &jobs->slots[i];
        if (slot->client >= 0 && fc_call_is_done(&slot->call))
            reap_job(slot);
        if (!free_slot && slot->client < 0)
            free_slot = slot;
    }
    if (!free_slot)
        return false;

    /* Flush the store's deferred commits to its data file. If that fails, the job starts anyway,
     * because a copy includes the unflushed rows. While another job runs, the map cannot grow. */
    enum fc_err err = FC_OK;
    if (fc_kv_lmdb_flush(fc_replica_kv(jobs->service.replica)) == FC_OK &&
        !fc_background_job_busy(jobs))
        err = reserve_map_space(jobs);

    free_slot->client = client;
    if (err == FC_OK)
        err = start_job(free_slot, request, verb);
    if (err != FC_OK) {
        (void)respond(client, err, fc_span(nullptr, 0));
        close(client);
        release_slot(free_slot);
    }
    return true;
}

bool fc_background_job_prepare_read(struct fc_background_job *jobs)
{
    return !fc_background_job_busy(jobs) &&
           fc_kv_lmdb_flush(fc_replica_kv(jobs->service.replica)) == FC_OK &&
           reserve_map_space(jobs) == FC_OK;
}

void fc_background_job_note_reader(struct fc_background_job *jobs, bool is_reading)
{
    jobs->has_other_reader = is_reading;
}

bool fc_background_job_busy(const struct fc_background_job *jobs)
{
    bool busy = jobs->has_other_reader;
    for (size_t i = 0; i < SLOTS; i++)
        busy = busy || (jobs->slots[i].client >= 0 && !fc_call_is_done(&jobs->slots[i].call));
    return busy;
}

enum fc_err fc_background_job_create(const struct fc_service *service, struct fc_readers *readers,
                                     struct fc_background_job **out)
{
    struct fc_background_job *jobs = calloc(1, sizeof *jobs);
    *out = jobs;
    if (!jobs)
        return FC_E_NOMEM;
    jobs->service = *service;
    jobs->readers = readers;
    for (size_t i = 0; i < SLOTS; i++)
        jobs->slots[i] = (struct slot){.jobs = jobs, .client = -1};
    return FC_OK;
}

void fc_background_job_destroy(struct fc_background_job *jobs)
{
    for (size_t i = 0; jobs && i < SLOTS; i++) {
        struct slot *slot = &jobs->slots[i];
        if (slot->client >= 0) {
            shutdown(slot->client, SHUT_RDWR);
            if (slot->reader)
                fc_reader_cut(slot->reader); /* makes its reads fail, so that the job ends */
            reap_job(slot);
        }
    }
    free(jobs);
}
