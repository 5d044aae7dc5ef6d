"""The measurements of tests/bench/labels: labelled_offers.py COUNT PUBLISHER PEER, as HOST:PORT."""
import http.client
import json
import os
import pathlib
import statistics
import subprocess
import sys
import time
import urllib.parse

import labels  # in tests/e2e

COUNT, COMPANIES, SAMPLES = int(sys.argv[1]), 10, 40
PUBLISHER, PEER = (http.client.HTTPConnection(address) for address in sys.argv[2:4])
HOUSE = labels.Signer("did:web:house.example")
LIST = "https://house.example/list"
SHOPS = [labels.Provider("shop", folder=f"{number}/") for number in range(COMPANIES)]


def offer(number, title=None):
    return SHOPS[number % COMPANIES].offer(f"offer{number}", title)


def label(number):
    listed = [offer(number), *SHOPS[number % COMPANIES].linked()]
    return HOUSE.label(f"https://house.example/{number}", listed, f"L{1 + number % 3}",
                       status=(f"{LIST}/{number // labels.LIST_BITS}", number % labels.LIST_BITS))


def request(connection, method, path, body=None, headers=None):
    for attempt in range(2):  # an idle connection may have been closed
        try:
            connection.request(method, path, body, {"Cache-Control": "no-cache", **(headers or {})})
            response = connection.getresponse()
            break
        except ConnectionError:
            connection.close()
            if attempt:
                raise
    text = response.read()
    return response.status, text


def post(document):
    is_token = isinstance(document, str)
    status, text = request(
        PUBLISHER, "POST", f"/v1/participants/{os.environ['SHOP']}/entries",
        document if is_token else json.dumps(document),
        {"Authorization": f"Bearer {os.environ['TOKEN']}",
         "Content-Type": "application/vc+jwt" if is_token else "application/json"})
    if status >= 300:
        sys.exit(f"{status}: {text!r}")


def publish_all(documents):
    pathlib.Path("bulk.ndjson").write_text(labels.lines(documents))
    return subprocess.Popen([os.environ["FEDCAT"], "publish", "--quiet", "--home", "shop",
                             "bulk.ndjson"], stdout=subprocess.DEVNULL)


def search(query, connection=PEER):
    status, text = request(connection, "GET", "/v1/search?limit=0&q=" + urllib.parse.quote(query))
    return json.loads(text) if status == 200 else {"total": None, "pending_offers": 1}


def wait_for(query, total, pause=0.002):
    while search(query)["total"] != total:
        time.sleep(pause)


def settle():
    while any(search("", node)["pending_offers"] for node in (PUBLISHER, PEER)):
        time.sleep(0.05)


def milliseconds(action, *arguments):
    start = time.perf_counter()
    action(*arguments)
    return (time.perf_counter() - start) * 1000


def report(what, times):
    print(f"{what}: median {statistics.median(times):.1f} ms, longest {max(times):.1f} ms")


def load():
    lists = [HOUSE.status_list(f"{LIST}/{number}", validFrom="2026-01-01T00:00:00Z")
             for number in range(COUNT // labels.LIST_BITS + 1)]
    for what, query, total, documents in (
            ("offers", "kind:service hosting-only:FI", COUNT,
             [*(it for shop in SHOPS for it in shop.linked()), *map(offer, range(COUNT))]),
            ("labels", "attested:gaia-x", COUNT - SAMPLES,
             [*lists, *map(label, range(SAMPLES, COUNT))])):
        publishing = publish_all(documents)
        start = time.perf_counter()
        publishing.wait()
        wait_for(query, total, 0.2)
        settle()
        print(f"{total} {what} count on the peer after {time.perf_counter() - start:.1f} s")


def until_shown(document, query, total):
    settle()
    time.sleep(0.05)
    return milliseconds(lambda: (post(document), wait_for(query, total)))


def plain(number):
    return SHOPS[0].make(f"plain{number}", "gx:ServiceOffering",
                         {"schema:name": f"Plain {time.time()}"})


def measure_changes():
    report("an entry without links shows on the peer (the floor)",
           [until_shown(plain(n), f"key:{plain(n)['id']}", 1) for n in range(SAMPLES)])
    report("a label", [until_shown(label(n), f"key:{offer(n)['id']} attested:gaia-x", 1)
                       for n in range(SAMPLES)])
    report("a revocation", [
        until_shown(HOUSE.status_list(f"{LIST}/0", range(n + 1), validFrom=labels.moment(n - 9)),
                    f"key:{offer(n)['id']} attested:gaia-x", 0) for n in range(5)])
    settle()


def measure_searches():
    for query in ("kind:service", "attested:gaia-x-l2", "attested:gaia-x",
                  "attested:gaia-x-l2 hosting-only:EU jurisdiction-only:EU"):
        path = "/v1/search?limit=20&q=" + urllib.parse.quote(query)
        times = [milliseconds(request, PEER, "GET", path) for _ in range(300)]
        print(f"{statistics.median(times):.2f} ms: {query} ({search(query)['total']} hits)")


def publishes_until(is_done):
    times = []
    while not times or not is_done():
        times.append(milliseconds(post, plain(0)))
        time.sleep(0.02)
    return times


def measure_shared_address():
    share = COUNT // COMPANIES
    start = time.perf_counter()
    post(SHOPS[0].place("site", "SE"))
    times = publishes_until(lambda: search("hosting-only:SE kind:service")["total"] == share)
    seconds = time.perf_counter() - start
    print(f"{share} offers have their new address on the peer after {seconds:.1f} s")
    report("a publish meanwhile", times)
    settle()
    publishing = publish_all(plain(number) for number in range(1, share))
    report(f"a publish during a bulk change of {share} entries",
           publishes_until(lambda: publishing.poll() is not None))


if __name__ == "__main__":
    load()
    measure_changes()
    measure_searches()
    measure_shared_address()
