"""Clients of a node for tests/bench/meanwhile: one publishes, one asks for its status, one
searches, each on a connection of its own and one request after another, while a command runs. Then
prints a line of JSON: how long that took, and for each of them how many answers came, in which
milliseconds, and what was refused.

    python3 ask_meanwhile.py HOST:PORT TOKEN PARTICIPANT COMMAND...
"""

import http.client
import json
import multiprocessing
import random
import subprocess
import sys
import time

PAUSE_S = 0.01
WARM = 10  # answers before the command begins, which do not count
WORDS = "storage room plaage stein corort storage revision venarium sto pla 12 77".split()


def publish(connection, number, token, participant):
    document = {"id": f"urn:late:{number % 500}", "name": f"Late {time.time_ns()}"}
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
    path = f"/v1/participants/{participant}/entries"
    connection.request("POST", path, json.dumps(document), headers)


def status(connection, number, token, participant):
    connection.request("GET", "/v1/status")


def search(connection, number, token, participant):
    words = "+".join(random.sample(WORDS, 1 + number % 2))
    connection.request("GET", f"/v1/search?q={words}", headers={"Cache-Control": "no-cache"})


def ask(request, arguments, begun_by_all, ended, results):
    address, token, participant = arguments
    connection = http.client.HTTPConnection(address, timeout=300)
    took_ms, refused, number = [], {}, 0
    while not ended.is_set():
        if number == WARM:
            begun_by_all.wait()
            took_ms, refused = [], {}
        begun = time.monotonic()
        request(connection, number, token, participant)
        answer = connection.getresponse()
        answer.read()
        if answer.status < 300:
            took_ms.append((time.monotonic() - begun) * 1000)
        else:
            refused[answer.status] = refused.get(answer.status, 0) + 1
        number += 1
        time.sleep(PAUSE_S)
    results.put((request.__name__, took_ms, refused))


def at(sorted_ms, share):
    return round(sorted_ms[min(len(sorted_ms) - 1, int(len(sorted_ms) * share))], 2)


def summary(took_ms, refused):
    took_ms.sort()
    shares = {"p50": 0.5, "p95": 0.95, "p99": 0.99, "max": 1} if took_ms else {}
    return {"answers": len(took_ms), "refused": refused} | {
        name: at(took_ms, share) for name, share in shares.items()
    }


def main():
    arguments, command = sys.argv[1:4], sys.argv[4:]
    requests = (publish, status, search)
    # The workers inherit this process's state. Since Python 3.14 that is no longer the default.
    forking = multiprocessing.get_context("fork")
    begun_by_all = forking.Barrier(len(requests) + 1)
    ended, results = forking.Event(), forking.Queue()
    for request in requests:
        forking.Process(
            target=ask, args=(request, arguments, begun_by_all, ended, results), daemon=True
        ).start()
    begun_by_all.wait()
    begun = time.monotonic()
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    took_s = time.monotonic() - begun
    ended.set()
    if done.returncode != 0:
        sys.exit(f"{' '.join(command)}: {done.stdout}")
    asked = {name: summary(took, refused) for name, took, refused in
             (results.get() for _ in requests)}
    print(json.dumps({"seconds": round(took_s, 3)} | asked))


main()
