"""PostgreSQL: services and sizes in two tables, which each search joins."""

import json
from collections.abc import Callable
from functools import partial

from beside.machines.catalogue import EU, Answer, Row, Search, Service, as_csv
from beside.machines.work import FEDCAT_ONLY, Contender, Machines
from beside.postgresql import CONFIGURATION, PostgreSql

SIDE = "replica"  # has the settings of a server that nobody replicates
TABLES = """
CREATE TABLE services (
    id text NOT NULL, provider text NOT NULL, title text NOT NULL, countries text[] NOT NULL,
    certificate text NOT NULL);
CREATE TABLE sizes (
    id text NOT NULL, service text NOT NULL, title text NOT NULL, town text, country text,
    vcpu int NOT NULL, ram_gb int NOT NULL, disk_gb int NOT NULL,
    price_eur numeric NOT NULL, unit text NOT NULL, setup_eur numeric NOT NULL,
    monthly_eur float8 GENERATED ALWAYS AS (setup_eur / 12 + CASE unit
        WHEN 'hour' THEN price_eur * 730 WHEN 'year' THEN price_eur / 12 ELSE price_eur END) STORED)
"""
# As in the manual's "Populating a Database": one transaction, and indexes and keys after COPY.
LOAD = TABLES + """;
COPY services FROM '{services}' (FORMAT csv, FREEZE);
COPY sizes FROM '{sizes}' (FORMAT csv, FREEZE);
ALTER TABLE services ADD PRIMARY KEY (id);
ALTER TABLE sizes ADD PRIMARY KEY (id), ADD FOREIGN KEY (service) REFERENCES services;
CREATE INDEX ON services (certificate);
CREATE INDEX ON sizes (service, vcpu, ram_gb);
ANALYZE services, sizes"""
CHANGE_PRICES = """
CREATE TEMPORARY TABLE prices (id text, price_eur numeric) ON COMMIT DROP;
COPY prices FROM '{prices}' (FORMAT csv);
ANALYZE prices;
UPDATE sizes SET price_eur = prices.price_eur FROM prices WHERE sizes.id = prices.id"""
# Finding each provider's minimum by hashing spares a sort of all matches.
SEARCH = f"""
PREPARE search (int, int, text) AS
WITH hits AS MATERIALIZED (
    SELECT sizes.id, sizes.title, service, provider, country, monthly_eur
    FROM sizes JOIN services ON services.id = service
    WHERE vcpu >= $1 AND ram_gb >= $2 AND certificate = $3
        AND (country = ANY ('{{{",".join(EU)}}}')
             OR country IS NULL AND countries <@ '{{{",".join(EU)}}}')),
groups AS (
    SELECT service, country, count(*), min(monthly_eur) FROM hits GROUP BY service, country),
providers AS (
    SELECT provider, sum(count) AS matches, min(min) AS monthly_eur
    FROM groups JOIN services ON id = service GROUP BY provider),
cheapest AS (
    SELECT DISTINCT ON (provider) * FROM providers JOIN hits USING (provider, monthly_eur)),
countries AS (
    SELECT code, sum(count) FROM groups JOIN services ON id = service,
        unnest(CASE WHEN country IS NULL THEN countries ELSE ARRAY[country] END) code
    GROUP BY code)
SELECT json_build_array(
    (SELECT coalesce(sum(count), 0) FROM groups),
    (SELECT json_agg(cheapest ORDER BY monthly_eur) FROM cheapest),
    (SELECT json_object_agg(code, sum) FROM countries))"""


def service_cells(service: Service) -> Service:
    return service._replace(countries="{" + ",".join(service.countries) + "}")


class PostgreSqlMachines(PostgreSql, Contender):
    """One server."""

    missing = FEDCAT_ONLY
    settings = (
        "services and sizes in two tables, with the monthly cost as a stored generated column. "
        "Loading is COPY FREEZE, then keys, B-tree indexes and ANALYZE; new prices are copied to a "
        "temporary table for one UPDATE; an edit updates one row. "
        + ", ".join(f"{name} {value}" for name, value in CONFIGURATION.items())
        + ", locale C, wal_level minimal, synchronous_commit on. Searches follow an untimed VACUUM "
        "ANALYZE, and are one prepared statement through libpq")

    def ask(self, search: Search) -> bytes:
        return self.clients[SIDE].execute("search", *(str(value).encode() for value in search))

    def read(self, response: bytes) -> Answer:
        total, rows, countries = json.loads(response)
        return Answer(total, [Row(row["id"], row["monthly_eur"], row["matches"])
                              for row in rows or []], countries or {})

    def prepare_edit(self, service: Service) -> Callable[[], bytes]:
        return partial(self.clients[SIDE], f"UPDATE services SET certificate = "
                                           f"'{service.certificate}' WHERE id = '{service.id}'")

    def measure(self, machines: Machines) -> dict[str, float]:
        first, repriced, client = machines.first, machines.repriced, self.clients[SIDE]
        load = LOAD.format(
            services=machines.file("services.csv",
                                   lambda: as_csv(map(service_cells, first.services.values()))),
            sizes=machines.file("sizes.csv", lambda: as_csv(first.sizes)))
        change_prices = CHANGE_PRICES.format(prices=machines.file(
            "prices.csv", lambda: as_csv((size.id, size.price_eur) for size in repriced.sizes)))
        try:
            self.initialise(SIDE)
            self.serve(SIDE)
            found = {"load_s": self.step_s(partial(client, f"{load}; {SEARCH}"), first),
                     "prices_s": self.step_s(partial(client, change_prices), repriced)}
            client("VACUUM ANALYZE")
            return found | {"search_ms": self.search_ms(machines),
                            "edit_ms": self.edit_ms(machines, self.prepare_edit)}
        finally:
            self.shut_down()
