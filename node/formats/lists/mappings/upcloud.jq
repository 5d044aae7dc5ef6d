# UpCloud: https://api.upcloud.com/1.3/price (needs a token); the sizes are at /1.3/plan
def sites: {
  "au-syd": "Sydney (AU)", "de-fra": "Frankfurt (DE)", "dk-cph": "Copenhagen (DK)", "es-mad": "Madrid (ES)",
  "fi-hel": "Helsinki (FI)", "nl-ams": "Amsterdam (NL)", "no-svg": "Stavanger (NO)", "pl-waw": "Warsaw (PL)",
  "se-sto": "Stockholm (SE)", "sg-sin": "Singapore (SG)", "uk-lon": "London (GB)", "us-chi": "Chicago (US)",
  "us-nyc": "New York City (US)", "us-sjo": "San Jose (US)"
};
def gpu_memory: {L4: 24, L40S: 48, H100: 80, B200: 192, RTXPRO6000: 96};

def recognises: ((.prices.zone // .plans.plan) | type == "array") or (.account.username | type == "string");
def service: {
  Title: "UpCloud",
  Provider: "UpCloud",
  "Web page": "https://upcloud.com/",
  "Registered office": "FI",
  Headquarters: "FI",
  Documentation: ["https://upcloud.com/global/privacy-notice/"],
  Modified: "2025-08-11"
};

# Prices are in the account's currency. If the list does not name it, a source of the API itself asks
# for the account's name and then for its details, and never guesses.
def url_path: $url | split("?")[0] // "";
def can_ask: ($saved | not) and (url_path | test("/1[.]3/(price|plan)$"));
def stated_currency: first((.[].prices.currency, .[].account.currency) | values) // null;
def warnings:
  select(any(.[]; .prices) and stated_currency == null and (can_ask | not))
  | "the list names no currency, so EUR is assumed. If the account has another, import the response of /1.3/account/details/NAME with it";
def requests:
  if .account then select(url_path | endswith("/1.3/account")) | companion("account/details/\(.account.username | @uri)")
  elif can_ask | not then empty
  elif .prices then "plan", (select(.prices.currency == null) | "account")
  else "price" end;

# Without prices, the plans themselves are the records.
def records:
  ([.[].plans.plan[]? | {key: .name, value: .}] | from_entries) as $plans
  | (stated_currency // (if can_ask then null else "EUR" end)) as $currency
  | if any(.[]; .prices) then
      .[].prices | values | .zone[] | .name as $zone
      | to_entries[] | select(.key != "name") | (.key | ltrimstr("server_plan_")) as $name
      | {$zone, $currency, $name, item: .key, cost: .value, plan: $plans[$name]}
    else $plans[] | {name, plan: .} end;

def is_test_zone: .[3:6] == "tst";

# Backups and other options also have a plan's name in theirs, but another prefix.
def is_machine:
  .item == null or ((.item | test("^server_plan_|^(server|plan).*xCPU")) and (.zone | is_test_zone | not));

# The size is also in the name, as in HIMEM-4xCPU-64GB, DEV-1xCPU-1GB-10GB or GPU-8xCPU-64GB-1xL40S.
def named_size:
  (capture("(?<cores>[0-9]+)xCPU-(?<ram>[0-9]+)GB") // {})
  + (capture("GB-(.+-)?(?<disk>[0-9]+)GB") // {})
  + (capture("GB-(?<gpus>[0-9]+)x(?<gpu>[^-]+)") // {});

# These families come without storage, which a saved price list alone does not say.
def disk_of_family: if test("^(CLOUDNATIVE|GPU)-") then 0 else null end;

def machine:
  (.name | named_size) as $named
  | {
    "Service category": "virtual-machine",
    "Service status": (if .plan.current_offering | IN("no", false) then "retired" else "active" end),
    vCPU: (.plan.core_number // $named.cores | amount("number of CPUs")),
    "RAM (GB)": (if .plan.memory_amount then .plan.memory_amount / 1024 else $named.ram | amount("memory") end),
    "Disk (GB)": (.plan.storage_size // $named.disk // (.name | disk_of_family)),
    "Included traffic (GB)": .plan.public_traffic_out,
    "Number of GPUs": (.plan.gpu_amount // $named.gpus // 0),
    "GPU model": ((.plan.gpu_model | select(. != "")) // $named.gpu),
    "GPU memory (GB)": gpu_memory[$named.gpu // ""]
  };

# Only its name tells a spot plan, as in GPU-SPOT-8xCPU-64GB-1xL4.
def is_spot: .name | test("(^|-)SPOT(-|$)");

# Prices are cents an hour, and a month has at most 672 of those. No such cap is known for spot plans.
def prices($unit):
  .currency as $currency
  | ((.cost.price | amount("price")) / (.cost.amount | amount("amount")) / 100) as $hourly
  | if $hourly == 0 then skip("a price of 0") else . end
  | "\($hourly | charge($currency; "\($unit)hour")) excl. VAT" as $by_hour
  | "\($hourly * 672 | charge($currency; "\($unit)month")) excl. VAT" as $by_month
  | if is_spot then {Price: "\($by_hour) (interruptible)"} else {Price: $by_hour, "Other plans": $by_month} end;

def in_zone: {ID: "\(.name).\(.zone)", Title: "\(.name) (\(.zone))", "Data stored in": (.zone[:6] | site(sites))};
def storage($category): in_zone + prices("GB-") + {"Service category": $category};

def row:
  if .item == null then {ID: (.name | need("name")), Title: .name} + machine
  elif .currency == null then error("it has no currency, because the account's details could not be read")
  elif .zone | need("zone") | is_test_zone then skip("a test zone")
  elif .item | startswith("server_plan_") then in_zone + prices("") + machine
  elif .item | IN("storage_hdd", "storage_maxiops", "storage_standard") then storage("block-storage")
  elif .item == "storage_backup" then storage("backup")
  else skip("an option, or priced by use") end;
