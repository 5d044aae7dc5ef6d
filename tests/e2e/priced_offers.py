"""Prints offers whose prices are easy to misread, one a line. Each key is cloud.BASE + NAME."""
import json

import cloud_offers as cloud


def charge(amount, unit="month", **more):
    return {"price": amount, "priceCurrency": "EUR", "unitText": unit, **more}


def plan(*charges, **more):
    return {"@type": "Offer", "priceSpecification": list(charges), **more}


def quantity(value, unit):
    return {"value": value, "unitCode": unit}


def service(name, *plans):
    return {"@context": {"@vocab": "https://schema.org/"}, "@id": cloud.BASE + name,
            "@type": "Service", "name": name, "offers": list(plans)}


def recurring(amount, **more):
    return {"priceType": "recurring", "recurringChargePeriodType": "month",
            "price": {"unit": "EUR", "value": amount}, **more}


def offering(name, *prices):
    return {"id": cloud.BASE + name, "@type": "ProductOffering", "name": name,
            "lifecycleStatus": "Launched", "productOfferingPrice": list(prices)}


def size(name, amount):
    return recurring(amount, name=name, prodSpecCharValueUse=[
        {"name": "Size", "productSpecCharacteristicValue": [{"value": name}]}])


def bundle(*prices):
    return {"name": "Monthly plan", "isBundle": True, "bundledPopRelationship": list(prices)}


OFFERS = [
    service("sum", plan(charge(40, name="Server"), charge(2, name="IPv4 address"))),
    service("choice", plan(charge(40)), plan(charge(3))),
    service("named", plan(charge(71), name="Business")),
    service("regional", plan(charge(12), eligibleRegion="DE"),
            plan(charge(29), availableAtOrFrom={"address": {"addressCountry": "FI"}})),
    service("bound", plan(charge(44)),
            plan(charge(18), eligibleDuration={"minValue": 36, "unitCode": "MON"})),
    service("gross", plan(charge(23.8, valueAddedTaxIncluded=True),
                          charge(20, valueAddedTaxIncluded=False))),
    offering("sizes", bundle(size("S", 8), size("M", 30), size("L", 90))),
    offering("parts", bundle(recurring(8, name="Server"), recurring(120, name="Support"))),
    service("allowance", plan(charge(0, "GB-month", eligibleQuantity={"maxValue": 50}),
                              charge(0.021, "GB-month", eligibleQuantity={"minValue": 50}))),
    service("volume", plan(charge(0.033, "GB-month", eligibleQuantity={"maxValue": 500000}),
                           charge(0.005, "GB-month", eligibleQuantity={"minValue": 500000}))),
    service("range", {"@type": "AggregateOffer", "lowPrice": 0, "highPrice": 499,
                      "priceCurrency": "EUR", "unitText": "month"}),
    service("starting", plan({"minPrice": 6, "priceCurrency": "EUR", "unitCode": "MON"})),
    service("opening", plan(charge(1, billingDuration=3), charge(46, billingStart=3))),
    service("trial", plan(charge(0), eligibleDuration={"maxValue": 30, "unitCode": "DAY"})),
    service("ended", plan(charge(3, validThrough="2021-03-31")), plan(charge(31))),
    service("future", plan(charge(3), validFrom="2098-01-01"), plan(charge(32))),
    offering("rebate", recurring(3, name="Loyalty", priceType="discount"), recurring(34)),
    service("negative", plan(charge(35), charge(-30))),
    service("yearly", plan(charge(300, referenceQuantity=quantity(12, "MON")))),
    service("blocks", plan(charge(7, "E34", referenceQuantity=quantity(300, "E34"),
                                  billingDuration=quantity(1, "MON")))),
    service("seat", plan(charge(19, "user", billingDuration="P1M"))),
    service("hourly", plan(charge(0.005, "hour"), charge(12, "once"),
                           charge(1, "TB", name="Traffic"), charge(0.05, "GB-month", name="Disk"))),
    service("minute", plan(charge(0.015, "minute"))),
    service("gibibyte", plan(charge(0.009, "GiB-month"))),
    service("francs", plan(charge(2, priceCurrency="CHF"))),
    service("cores", plan(charge(1), charge(0.03, "core-hour"))),
    service("students", plan(charge(4), eligibleCustomerType="students")),
]

if __name__ == "__main__":
    for offer in OFFERS:
        print(json.dumps(offer))
