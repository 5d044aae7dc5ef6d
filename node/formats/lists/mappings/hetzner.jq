# Hetzner Cloud: https://api.hetzner.cloud/v1/server_types (needs a token); the currency is at /v1/pricing
def sites: {
  fsn1: "Falkenstein (DE)", nbg1: "Nuremberg (DE)", hel1: "Helsinki (FI)",
  ash: "Ashburn (US)", hil: "Hillsboro (US)", sin: "Singapore (SG)"
};

def recognises: (.server_types | type == "array") or (.pricing | has("currency") and has("vat_rate"));
def service: {
  Title: "Hetzner Cloud",
  Provider: "Hetzner Online GmbH",
  "Web page": "https://www.hetzner.com/cloud",
  "Registered office": "DE",
  Headquarters: "DE",
  Documentation: ["https://www.hetzner.com/privacy-policy-notice"],
  Modified: "2027-01-04"
};

# Prices are in the account's currency. A source of the API itself asks for that, and never guesses.
def can_ask: ($saved | not) and ($url | split("?")[0] // "" | endswith("/v1/server_types"));
def stated_currency: first(.[].pricing.currency | values) // null;
def warnings:
  select(stated_currency == null and (can_ask | not))
  | "the list names no currency, so EUR is assumed. If the account has another, import the response of /v1/pricing with it";
def requests: with_query("page"; .meta.pagination.next_page | values), (select(can_ask) | "pricing");
def records:
  (stated_currency // (if can_ask then null else "EUR" end)) as $currency
  | .[].server_types[]? | . + {$currency, price: (.prices | if . == null or . == [] then null else .[] end)};
def total: total_of(records; first(.[].meta.pagination.total_entries | values) // null; .[].server_types[]?);

# Newer answers say for each site whether a type is sold. The type's own fields count only without that.
def at_site: .price.location as $site | first(.locations[]? | select(.name == $site)) // null;
def last_day: (at_site // .).deprecation.unavailable_after | if . then .[:10] else null end;

# A deprecated type can be ordered until its last day.
def status:
  if (.locations | length) > 0 and at_site == null then "retired"
  elif at_site.available == false then "sold out"
  elif last_day then "active"
  elif at_site // . | .deprecation or .deprecated then "deprecated"
  else "active" end;

# Hetzner calls 2^40 bytes a terabyte, so its 20 TB are 20,000 GB here.
def gigabytes: . / 1099511627776 * 1000 | floor;

# Older answers include the same traffic at every site. In newer ones, the type's own figure is always 0.
def included_gigabytes:
  (.price.included_traffic // (.included_traffic | select(. > 0)) | gigabytes) // null;

def traffic($currency):
  if .price_per_tb_traffic and .included_traffic
  then (.included_traffic | gigabytes / 1000) as $included
    | " + Traffic: \(.price_per_tb_traffic.net | charge($currency; "TB"))"
      + if $included > 0 then " (over \($included | decimal) TB)" else "" end
  else "" end;

# The monthly price is a cap, so it is a second plan.
def row:
  if .prices == [] then skip("not sold at any site") else . end
  | (.price | need("prices") | .location | need("location")) as $site
  | (.currency | need("currency, because /v1/pricing could not be read")) as $currency
  | {
    ID: "\(.name | need("name")).\($site)",
    Title: "\(.name | ascii_upcase) (\($site))",
    Description: (if .storage_type == "network" then "Its disk is network storage." else null end),
    "Service category": "virtual-machine",
    "Service status": status,
    "Valid until": last_day,
    "Data stored in": ($site | site(sites)),
    vCPU: (.cores | need("cores")),
    "RAM (GB)": (.memory | need("memory")),
    "Disk (GB)": .disk,
    "Included traffic (GB)": included_gigabytes,
    Architecture: .architecture,
    "Dedicated CPU": {dedicated: true, shared: false}[.cpu_type // ""],
    Price: (.price | "\(.price_hourly.net | charge($currency; "hour")) excl. VAT\(traffic($currency))"),
    "Other plans": (.price | "\(.price_monthly.net | charge($currency; "month")) excl. VAT\(traffic($currency))")
  };
