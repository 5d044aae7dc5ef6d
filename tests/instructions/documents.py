"""The input of the counted commands. It is the same in every run."""

import json
import random

WORDS = """analytics archive audit backup bandwidth biomass catalogue certified charging cluster
compliance compute consent customs database document encrypted energy failover federated forecast
freight gateway heating hospital identity imagery inference latency metadata metering mobility
municipal network notebook offshore parcel patient payment permit pipeline registry replica robotics
satellite sensor server simulation snapshot sovereign storage timetable training translation turbine
warehouse weather""".split()
COUNTRIES = ["AT", "BE", "DE", "ES", "FI", "FR", "IT", "NL", "PL", "PT"]
SITES = ["Leipzig (DE)", "Lyon (FR)", "Helsinki (FI)", "Madrid (ES)", "Warsaw (PL)"]


def prose(generator, sentence_count):
    """Common words, and in each sentence a rare one, such as a product's name."""
    sentences = []
    for _ in range(sentence_count):
        words = generator.choices(WORDS, k=9) + [f"model{generator.randrange(3000)}"]
        sentences.append(" ".join(words).capitalize() + ".")
    return " ".join(sentences)


def offer(number):
    generator = random.Random(number)
    provider = f"provider-{number % 50}.example"
    key = f"https://{provider}/offers/{number}"
    country = {"gx:countryCode": generator.choice(COUNTRIES)}
    return {
        "@context": ["https://www.w3.org/ns/credentials/v2",
                     "https://w3id.org/gaia-x/development#"],
        "id": key,
        "type": ["VerifiableCredential"],
        "issuer": f"did:web:{provider}",
        "validFrom": "2026-01-01T00:00:00Z",
        "credentialSubject": {
            "id": f"{key}#offer",
            "type": "gx:ServiceOffering",
            "schema:name": " ".join(generator.choices(WORDS, k=3)).title(),
            "schema:description": prose(generator, 14),
            "gx:keyword": generator.sample(WORDS, 4),
            "gx:providedBy": {"id": f"https://{provider}/participant", "type": "gx:LegalPerson",
                              "schema:name": f"Provider {number % 50}", "gx:legalAddress": country},
        },
    }


def offers(count):
    """Service offerings of about 2 KB, one on each line."""
    return "".join(json.dumps(offer(number)) + "\n" for number in range(count))


def machines(count, surcharge):
    """A provider's sheet: one service and its sizes."""
    lines = ["ID,Name,Type,Variant of,Description,Data stored in,vCPU,RAM (GB),Disk,Architecture,"
             "Price",
             "compute,Compute,service,,Virtual machines for general use.,DE,,,,,"]
    for number in range(count):
        cores = 1 + number % 48
        lines.append(f"m{number},Machine {number},service,compute,A machine with {cores} cores.,"
                     f"{SITES[number % len(SITES)]},{cores},{4 * cores},{20 * cores} GB,x86,"
                     f"{5 * cores + surcharge}.50 EUR/month")
    return "\n".join(lines) + "\n"


def services(certificates):
    """A sheet with a service for each certificate, which runs in the countries of all sites."""
    countries = "; ".join(site[-3:-1] for site in SITES)
    lines = ["ID,Name,Type,Variant of,Service category,Certifications,Data stored in,vCPU,RAM (GB),"
             "Disk,Price"]
    lines += [f"s{number},Compute {number},service,,Virtual machine,{certificate},{countries},,,,"
              for number, certificate in enumerate(certificates)]
    return "\n".join(lines) + "\n"


def sizes(count, service_count):
    """More rows for that sheet. Every size has at least 2 vCPUs and 4 GB."""
    generator = random.Random(1)
    lines = []
    for number in range(count):
        cores = 2 ** generator.randint(1, 6)
        monthly = cores * generator.uniform(4, 12)
        price = generator.choice([f"{monthly / 730:.4f} EUR/hour", f"{monthly:.2f} EUR/month"])
        lines.append(f"m{number},Machine {number},service,s{number % service_count},,,"
                     f"{generator.choice(SITES)},{cores},{cores * generator.choice([2, 4, 8])},"
                     f"{20 * cores} GB,{price}")
    return "\n".join(lines) + "\n"
