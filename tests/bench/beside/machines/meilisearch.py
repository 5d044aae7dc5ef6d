"""Meilisearch: one document for each size, which repeats what the size inherits."""

import json
from collections.abc import Callable, Iterable
from functools import partial

from beside.machines.catalogue import EU, PROVIDERS, Answer, Catalogue, Row, Search, Service, Size
from beside.machines.work import FEDCAT_ONLY, Contender, Machines
from beside.meilisearch import JSON, Meilisearch, run_task
from beside.searches import exchange

SETTINGS = {
    "searchableAttributes": ["title", "service_title", "provider", "town"],
    "filterableAttributes": ["vcpu", "ram_gb", "eu_only", "certificate", "provider", "countries"],
    "sortableAttributes": ["monthly_eur"],
    "distinctAttribute": "provider",
    "rankingRules": ["sort", "words", "typo", "proximity", "attribute", "exactness"]}


def flattened(size: Size, catalogue: Catalogue) -> dict[str, object]:
    service = catalogue.services[size.service]
    countries = [size.country] if size.country else service.countries
    return size._asdict() | {
        "monthly_eur": size.monthly_eur, "service_title": service.title,
        "provider": service.provider, "certificate": service.certificate, "countries": countries,
        "eu_only": set(countries) <= set(EU)}


def ndjson(documents: Iterable[dict[str, object]]) -> str:
    return "\n".join(map(json.dumps, documents))


class MeilisearchMachines(Meilisearch, Contender):
    """One server."""

    missing = FEDCAT_ONLY
    settings = (
        "flattened documents, whose monthly cost and 'only in the EU' are computed beforehand, "
        "untimed. Settings come before the documents, and each step is one batch of NDJSON; "
        "changes send only the changed fields. Only what the search needs is filterable or "
        "sortable, and the provider is the distinct attribute. A search is one multi-search on one "
        "HTTP connection: a query for the rows, and one for the counts")

    def ask(self, search: Search) -> bytes:
        """A query that returns hits would count only the distinct ones."""
        matching = {"indexUid": "sizes", "filter": [
            f"vcpu >= {search.vcpu}", f"ram_gb >= {search.ram_gb}", "eu_only = true",
            f"certificate = '{search.certificate}'"]}
        return exchange(self.stream, "POST /multi-search", JSON, json.dumps({"queries": [
            matching | {"sort": ["monthly_eur:asc"], "limit": len(PROVIDERS)},
            matching | {"facets": ["provider", "countries"], "limit": 0}]}).encode())

    def read(self, response: bytes) -> Answer:
        page, counts = json.loads(response)["results"]
        providers, countries = (counts["facetDistribution"][name]
                                for name in ("provider", "countries"))
        rows = [Row(hit["id"], hit["monthly_eur"], providers[hit["provider"]])
                for hit in page["hits"]]
        return Answer(sum(providers.values()), rows, countries)

    def sending(self, method: str, documents: bytes) -> Callable[[], None]:
        """POST replaces documents, and PUT updates some of their fields."""
        return partial(run_task, self.stream, f"{method} /indexes/sizes/documents?primaryKey=id",
                       "application/x-ndjson", documents)

    def prepare_edit(self, catalogue: Catalogue, service: Service) -> Callable[[], None]:
        return self.sending("PUT", ndjson(
            {"id": size.id, "certificate": service.certificate}
            for size in catalogue.sizes if size.service == service.id).encode())

    def measure(self, machines: Machines) -> dict[str, float]:
        first, repriced = machines.first, machines.repriced
        sizes = machines.file("sizes.ndjson", lambda: ndjson(
            flattened(size, first) for size in first.sizes)).read_bytes()
        prices = machines.file("prices.ndjson", lambda: ndjson(
            {"id": size.id, "price_eur": size.price_eur, "monthly_eur": size.monthly_eur}
            for size in repriced.sizes)).read_bytes()
        for search in machines.searches:  # or the server would close the idle connection meanwhile
            repriced.expected(search)
        with self.serving(self.place.folder("index")) as self.stream:
            run_task(self.stream, "PATCH /indexes/sizes/settings", JSON,
                     json.dumps(SETTINGS).encode())
            return {"load_s": self.step_s(self.sending("POST", sizes), first),
                    "prices_s": self.step_s(self.sending("PUT", prices), repriced),
                    "search_ms": self.search_ms(machines),
                    "edit_ms": self.edit_ms(machines, partial(self.prepare_edit, repriced))}
