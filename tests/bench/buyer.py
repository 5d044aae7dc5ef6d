"""The offers and the searches of tests/bench/buyer.

buyer.py offers COUNT: prints cloud offers that state every fact, one a line.
buyer.py sizes COUNT [CURRENCY...]: prints that many sizes of machines, after their 1,000 services.
    The first service has a twentieth of them.
buyer.py compare ADDRESS ADDRESS: times searches on two nodes in turn, the second with conversion.
buyer.py sentences HOST:PORT: times sentences, beside the queries that they are read as.
buyer.py search HOST:PORT [sizes]: times a buyer's searches, beside a request that searches nothing.
"""
import http.client
import json
import random
import statistics
import sys
import time
import urllib.parse

import cloud_offers as cloud  # in tests/e2e

COUNTRIES = ["DE", "FR", "NL", "IT", "PL", "ES", "IE", "FI", "NO", "CH", "US"]
SCHEMES = ["ISO/IEC 27001:2022", "ISO 27017", "ISO 9001", "SecNumCloud 3.2", "HDS", "BSI C5",
           "SOC 2", "PCI DSS"]
CLASSES = ["ObjectStorage", "BlockStorage", "VirtualMachine", "Container", "Connectivity"]
SEARCHES = [
    "kind:service",
    "certified:iso-27001 hosting-only:EU jurisdiction-only:EU",
    "category:storage hosting-only:DE,FR price:<100EUR/month",
    "certified:secnumcloud exit:stated price:<100EUR/month",
    "category:storage sort:price",
    "monthly:<100EUR sort:monthly",
    "hosting-only:EU monthly:<100EUR min-term:<=1 sort:monthly",
]
SIZE_SEARCHES = [
    "vcpu:>=8 ram:>=32GB hosting-only:EU jurisdiction-only:EU attested:c5 sort:monthly",
    "gpu-memory:>=80GB near:Leipzig+300km monthly:<2000EUR",
    "monthly:<100EUR sort:monthly",
]
COMPARED_SEARCHES = [
    "vcpu:>=8 ram:>=32GB hosting-only:EU jurisdiction-only:EU sort:monthly",
    "vcpu:>=8 ram:>=32GB hosting-only:EU jurisdiction-only:EU monthly:<300EUR sort:monthly",
    "gpu-memory:>=80GB near:Leipzig+300km monthly:<2000EUR",
]
SENTENCES = [
    "cheapest server with 8 cores and 32 GB in Germany under 100 euros, European provider",
    "Wir suchen 16 GB RAM in Leipzig für unseren Minecraft-Server, ohne Hetzner",
    "hospital beds per district",
]
SERVICES = 1000
TOWNS = {"DE": "Leipzig", "FR": "Paris", "NL": "Amsterdam", "PL": "Poznań", "US": "Ashburn"}


def print_sizes(count, rng, currencies):
    sites = [rng.sample(list(TOWNS), 2) for _ in range(SERVICES)]
    services = [cloud.service(f"service-{number}", cloud.stored(*sites[number]),
                              cloud.by("Operator of shop", "DE", "DE"),
                              cloud.certified({"name": "ISO 27001"}),
                              kind="gx:VirtualMachineServiceOffering")
                for number in range(SERVICES)]
    for service in services:
        print(json.dumps(service))
    for number in range(count):
        owner = rng.randrange(1, SERVICES) if number % 20 else 0
        cores, country = 2 ** rng.randrange(7), rng.choice(sites[owner])
        values = {"vcpu": cores, "ram": cores * rng.choice([2, 4, 8]), "disk": 20 * cores}
        if rng.randrange(10) == 0:
            values.update({"gpus": 1, "gpu-memory": rng.choice([24, 48, 80])})
        print(json.dumps({
            "@context": {"@vocab": "https://schema.org/",
                         "gx": "https://w3id.org/gaia-x/development#"},
            "@id": f"https://cloud.example/size-{number}", "@type": "Service", "name": f"S{number}",
            "isVariantOf": {"@id": f"https://cloud.example/service-{owner}"},
            "gx:hostedOn": {"@type": "gx:Datacenter", "gx:location": {
                "gx:countryCode": country, "addressLocality": TOWNS[country]}},
            "additionalProperty": [{"propertyID": name, "value": value}
                                   for name, value in values.items()],
            "offers": {"priceCurrency": currencies[owner % len(currencies)], "priceSpecification": {
                "price": round(cores * rng.uniform(0.005, 0.05), 4), "unitText": "hour"}}}))


def prices(rng):
    """A third are hourly, and one in twenty has a price that ends on some day."""
    amount = rng.randint(1, 500)
    running = (str(amount), "EUR", "month")
    if rng.randrange(3) == 0:
        running = (f"{amount / 730:.4f}", "EUR", "hour")
    plans = cloud.costs([("20", "EUR", "once"), running], [(str(amount + 50), "EUR", "month")])
    if rng.randrange(20) == 0:
        plans["schema:offers"][0]["schema:priceValidUntil"] = (
            f"{rng.randint(2024, 2032)}-{rng.randint(1, 12):02}-{rng.randint(1, 28):02}")
    else:
        del plans["schema:offers"][1]
    return plans


def offer(number, rng):
    words = ["".join(rng.choices("aeioulmnrstk", k=rng.randint(3, 8))) for _ in range(8)]
    seat = rng.choice(COUNTRIES)
    return cloud.service(
        str(number), {"schema:description": " ".join(rng.choices(words + SCHEMES, k=80))},
        cloud.stored(*rng.sample(COUNTRIES, rng.randint(1, 3))),
        cloud.by(f"Provider {number % 500}", seat, rng.choice([seat, seat, seat, "US"])),
        cloud.certified(*({"name": name, "expires": f"{rng.randint(2024, 2032)}-"
                           f"{rng.randint(1, 12):02}-{rng.randint(1, 28):02}"}
                          for name in rng.sample(SCHEMES, 3))),
        prices(rng),
        {"gx:dataPortability": {"gx:means": "S3 API", "gx:deletionTimeframe": "30 days"}},
        kind=f"gx:{rng.choice(CLASSES)}ServiceOffering")


def median_ms(connection, path, requests=300):
    times = []
    for _ in range(requests):
        start = time.perf_counter()
        connection.request("GET", path, headers={"Cache-Control": "no-cache"})
        response = connection.getresponse()
        body = response.read()
        times.append((time.perf_counter() - start) * 1000)
        if response.status != 200:
            sys.exit(f"{path}: {body!r}")
    return statistics.median(times), body


def search(address, queries):
    connection = http.client.HTTPConnection(address)
    print(f"{median_ms(connection, '/healthz')[0]:.2f} ms: a request that searches nothing")
    for query in queries:
        path = "/v1/search?limit=20&q=" + urllib.parse.quote(query)
        plain, body = median_ms(connection, path)
        page, _ = median_ms(connection, path + "&rows=true&facets=all&collapse=auto")
        print(f"{plain:.2f} ms, and {page:.2f} ms with grouping, rows and all facets: {query} "
              f"({json.loads(body)['total']} hits)")


def compare(addresses):
    plain, converting = (http.client.HTTPConnection(address) for address in addresses)
    for query in COMPARED_SEARCHES:
        for view in ("", "&rows=true&facets=all&collapse=auto"):
            path = f"/v1/search?limit=20&q={urllib.parse.quote(query)}{view}"
            rounds = [(median_ms(plain, path, 40),
                       median_ms(converting, path + "&currency=EUR", 40)) for _ in range(5)]
            before, after = (statistics.median(each[i][0] for each in rounds) for i in (0, 1))
            totals = " and ".join(str(json.loads(body)["total"]) for _, body in rounds[0])
            print(f"{after / before:.2f}: {after:.2f} against {before:.2f} ms, {totals} hits, "
                  f"{'as on the page' if view else 'plain'}: {query}")


def sentences(address):
    connection = http.client.HTTPConnection(address)
    for sentence in SENTENCES:
        path = "/v1/search?limit=20&q="
        asked = f"{path}{urllib.parse.quote(sentence)}&interpret=true"
        whole, body = median_ms(connection, asked, 60)
        query = json.loads(body)["interpreted"]["query"]
        plain, _ = median_ms(connection, path + urllib.parse.quote(query), 60)
        print(f"{whole:.2f} ms, and {plain:.2f} ms for its reading alone: {sentence} ({query})")


def main():
    if sys.argv[1] == "sentences":
        sentences(sys.argv[2])
        return
    if sys.argv[1] == "compare":
        compare(sys.argv[2:])
        return
    if sys.argv[1] == "search":
        search(sys.argv[2], SIZE_SEARCHES if sys.argv[3:] else SEARCHES)
        return
    rng = random.Random(1)
    if sys.argv[1] == "sizes":
        print_sizes(int(sys.argv[2]), rng, sys.argv[3:] or ["EUR"])
        return
    for number in range(int(sys.argv[2])):
        print(json.dumps(offer(number, rng)))


if __name__ == "__main__":
    main()
