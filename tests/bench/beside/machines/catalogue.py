"""A seeded catalogue of machines, a buyer's searches, and the answers that they must have."""

import csv
import io
import random
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from itertools import pairwise
from typing import NamedTuple

PROVIDERS = [f"cloud{letter}" for letter in "abcdefghijklmnopqrst"]
SIZES_PER_SERVICE = 500
TOWNS = {"DE": ["Frankfurt", "Leipzig", "Berlin"], "FR": ["Paris", "Roubaix", "Strasbourg"],
         "NL": ["Amsterdam"], "FI": ["Helsinki"], "PL": ["Warsaw"], "ES": ["Madrid"],
         "IT": ["Milan"], "SE": ["Stockholm"], "CH": ["Zurich"], "GB": ["London"],
         "US": ["Ashburn", "Dallas"], "SG": ["Singapore"]}
EU = ["DE", "FR", "NL", "FI", "PL", "ES", "IT", "SE"]  # of those countries
CERTIFICATES = {"iso-27001": "ISO 27001", "c5": "BSI C5", "hds": "HDS"}
FAMILIES = {"Compute": 2, "General": 4, "Memory": 8}  # GB of RAM for each vCPU
VCPUS = [1, 2, 2, 4, 4, 8, 8, 12, 16, 16, 24, 32, 48, 64, 96, 128]
MONTHS = {"hour": 1 / 730, "month": 1, "year": 12}
TOLERANCE_EUR = 0.011  # fedcat rounds costs to cents
HEADINGS = ["ID", "Type", "Title", "Variant of", "Service category", "Certifications",
            "Data stored in", "vCPU", "RAM (GB)", "Disk", "Price"]


class Service(NamedTuple):
    id: str
    provider: str
    title: str
    countries: list[str]
    certificate: str


class Size(NamedTuple):
    id: str
    service: str
    title: str
    town: str | None
    country: str | None  # without one, it runs in all its service's countries
    vcpu: int
    ram_gb: int
    disk_gb: int
    price_eur: float
    unit: str
    setup_eur: int

    @property
    def monthly_eur(self) -> float:
        return self.price_eur / MONTHS[self.unit] + self.setup_eur / 12

    def at_price(self, price_eur: float) -> Size:
        return self._replace(price_eur=round(price_eur, 4 if self.unit == "hour" else 2))


class Search(NamedTuple):
    """Sizes at least this large, with this certificate, that run only in the EU."""

    vcpu: int
    ram_gb: int
    certificate: str


class Row(NamedTuple):
    """A provider's cheapest match."""

    size: str
    monthly_eur: float
    matches: int


class Answer(NamedTuple):
    total: int
    rows: list[Row]  # the cheapest first
    countries: dict[str, int]


class Expected:
    """The answer to a search, worked out from the catalogue itself."""

    def __init__(self, catalogue: Catalogue, search: Search) -> None:
        costs: dict[str, dict[str, float]] = defaultdict(dict)
        self.countries: Counter[str] = Counter()
        for size, service, countries in catalogue.matches(search):
            costs[service.provider][size.id] = size.monthly_eur
            self.countries.update(countries)
        self.total = sum(map(len, costs.values()))
        self.provider_count = len(costs)
        self.rows: dict[str, tuple[str, Row]] = {}  # any of a provider's cheapest may be shown
        for provider, sizes in costs.items():
            limit = min(sizes.values()) + TOLERANCE_EUR
            self.rows |= {size: (provider, Row(size, cost, len(sizes)))
                          for size, cost in sizes.items() if cost < limit}

    def __str__(self) -> str:
        rows = sorted((row for _, row in self.rows.values()), key=lambda row: row.monthly_eur)
        return str(Answer(self.total, rows, dict(self.countries)))

    def allows_row(self, row: Row) -> bool:
        if row.size not in self.rows:
            return False
        _, right = self.rows[row.size]
        return (row.matches == right.matches
                and abs(row.monthly_eur - right.monthly_eur) < TOLERANCE_EUR)

    def allows(self, answer: Answer) -> bool:
        return (answer.total == self.total and answer.countries == self.countries
                and all(map(self.allows_row, answer.rows))
                and len(answer.rows) == self.provider_count
                and len({self.rows[row.size][0] for row in answer.rows}) == self.provider_count
                and all(first.monthly_eur < second.monthly_eur + TOLERANCE_EUR
                        for first, second in pairwise(answer.rows)))


class Catalogue:
    """Never changes: an edit makes a new one."""

    def __init__(self, services: Iterable[Service], sizes: list[Size]) -> None:
        self.services = {service.id: service for service in services}
        self.sizes = sizes
        self.answers: dict[Search, Expected] = {}

    def repriced(self) -> Catalogue:
        seeded = random.Random(2)
        return Catalogue(self.services.values(), [
            size.at_price(size.price_eur * seeded.uniform(1.05, 1.25)) for size in self.sizes])

    def edited(self, service: Service) -> Catalogue:
        return Catalogue((self.services | {service.id: service}).values(), self.sizes)

    def matches(self, search: Search) -> Iterator[tuple[Size, Service, list[str]]]:
        eu = set(EU)
        for size in self.sizes:
            if size.vcpu >= search.vcpu and size.ram_gb >= search.ram_gb:
                service = self.services[size.service]
                countries = [size.country] if size.country else service.countries
                if service.certificate == search.certificate and eu.issuperset(countries):
                    yield size, service, countries

    def expected(self, search: Search) -> Expected:
        if search not in self.answers:
            self.answers[search] = Expected(self, search)
        return self.answers[search]

    def of_provider(self, provider: str) -> tuple[list[Service], list[Size]]:
        return ([service for service in self.services.values() if service.provider == provider],
                [size for size in self.sizes if self.services[size.service].provider == provider])


def draw_service(number: int, seeded: random.Random) -> Service:
    """Every provider has one, and the first providers have most of the others."""
    if number < len(PROVIDERS):
        provider = PROVIDERS[number]
    else:
        [provider] = seeded.choices(PROVIDERS, [1 / (1 + rank) for rank in range(len(PROVIDERS))])
    countries = seeded.sample(EU, seeded.randint(2, 6))
    countries += seeded.sample([code for code in TOWNS if code not in EU], seeded.randint(0, 2))
    [certificate] = seeded.choices(list(CERTIFICATES), [2, 1, 1])
    return Service(f"s{number}", provider, f"Virtual servers {number}", countries, certificate)


def draw_size(number: int, service: Service, seeded: random.Random) -> Size:
    town = country = None
    if seeded.random() < 0.9:
        country = seeded.choice(service.countries)
        town = seeded.choice(TOWNS[country])
    family, vcpu = seeded.choice(list(FAMILIES)), seeded.choice(VCPUS)
    ram_gb, disk_gb = vcpu * FAMILIES[family], seeded.choice([20, 40, 80, 160, 480, 1000, 2000])
    [unit] = seeded.choices(list(MONTHS), [12, 7, 1])
    setup_eur = seeded.choice([0, 0, 0, 39, 99]) if unit == "month" else 0
    monthly_eur = (3 * vcpu + 0.8 * ram_gb + 0.03 * disk_gb) * seeded.uniform(0.6, 2.5)
    size = Size(f"m{number}", service.id, f"{family} {vcpu}-{ram_gb} m{number}", town, country,
                vcpu, ram_gb, disk_gb, 0, unit, setup_eur)
    return size.at_price(monthly_eur * MONTHS[unit])


def draw(size_count: int) -> Catalogue:
    seeded = random.Random(1)
    service_count = max(len(PROVIDERS), size_count // SIZES_PER_SERVICE)
    services = [draw_service(number, seeded) for number in range(service_count)]
    return Catalogue(services, [
        draw_size(number, services[number * service_count // size_count], seeded)
        for number in range(size_count)])


def as_csv(rows: Iterable[Iterable[object]]) -> str:
    text = io.StringIO()
    csv.writer(text, lineterminator="\n").writerows(rows)
    return text.getvalue()


def size_cells(size: Size) -> list[object]:
    site = f"{size.town} ({size.country})" if size.town else ""
    disk = f"{size.disk_gb} GB" if size.disk_gb % 1000 else f"{size.disk_gb // 1000} TB"
    price = f"{size.price_eur} EUR/{size.unit}"
    if size.setup_eur:
        price += f" + {size.setup_eur} EUR once"
    return [size.id, "Service", size.title, size.service, "", "", site, size.vcpu, size.ram_gb,
            disk, price]


def sheet(services: Iterable[Service], sizes: Iterable[Size]) -> str:
    """As a provider gives it to `fedcat import`."""
    rows = [[service.id, "Service", service.title, "", "Virtual machine",
             CERTIFICATES[service.certificate], "; ".join(service.countries), "", "", "", ""]
            for service in services]
    return as_csv([HEADINGS, *rows, *map(size_cells, sizes)])
