# The mapping for the lists that price-list prints.
def sites: {
  oul: "Oulu (FI)", tmp: "Tampere (FI)", trn: "Turin (IT)", grz: "Graz (AT)", grq: "Groningen (NL)", utc: "Utrecht (NL)"
};
def records: .[].sizes[] | . + {site: .sites[]};
def row: {
  ID: "\(.sku | need("SKU")).\(.site)",
  Title: "\(.sku) (\(.site))",
  "Data stored in": (.site | site(sites)),
  vCPU: (.cores | need("number of CPUs")),
  "RAM (GB)": ((.mib | amount("memory")) / 1024),
  "Disk (GB)": .disk,
  Price: "\(.hourly | charge("EUR"; "hour")) excl. VAT"
};
