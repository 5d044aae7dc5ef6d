# UpCloud: https://api.upcloud.com/1.3/price (needs a token); the sizes are at /1.3/plan
def sites: {
  "au-syd": "Sydney (AU)", "de-fra": "Frankfurt (DE)", "dk-cph": "Copenhagen (DK)", "es-mad": "Madrid (ES)",
  "fi-hel": "Helsinki (FI)", "nl-ams": "Amsterdam (NL)", "no-svg": "Stavanger (NO)", "pl-waw": "Warsaw (PL)",
  "se-sto": "Stockholm (SE)", "sg-sin": "Singapore (SG)", "uk-lon": "London (GB)", "us-chi": "Chicago (US)",
  "us-nyc": "New York City (US)", "us-sjo": "San Jose (US)"
};

def recognises: (.prices.zone // .plans.plan) | type == "array";
def service: {Title: "UpCloud", Provider: "UpCloud", "Web page": "https://upcloud.com/"};
def warnings:
  select(any(.[].prices | values; .currency == null))
  | "the list names no currency, so EUR is assumed. If the account has another, use a copy of this mapping";
def requests:
  ($url | split("?")[0] // "") as $path
  | if .prices then select($path | endswith("/1.3/price")) | companion("plan")
    else select($path | endswith("/1.3/plan")) | companion("price") end;

# Without prices, the plans themselves are the records.
def records:
  ([.[].plans.plan[]? | {key: .name, value: .}] | from_entries) as $plans
  | if any(.[]; .prices) then
      .[].prices | values | (.currency // "EUR") as $currency | .zone[] | .name as $zone
      | to_entries[] | select(.key != "name") | (.key | ltrimstr("server_plan_")) as $name
      | {$zone, $currency, $name, item: .key, cost: .value, plan: $plans[$name]}
    else $plans[] | {name, plan: .} end;

# The size is also in the name, as in HIMEM-4xCPU-64GB or GPU-8xCPU-64GB-1xL40S.
def size:
  ((.name | capture("(?<cores>[0-9]+)xCPU-(?<ram>[0-9]+)GB(-(?<disk>[0-9]+)GB)?(-(?<gpus>[0-9]+)x(?<gpu>.+))?")) // {}) as $named
  | {
    "Service category": "virtual-machine",
    vCPU: (.plan.core_number // $named.cores | amount("number of CPUs")),
    "RAM (GB)": (if .plan.memory_amount then .plan.memory_amount / 1024 else $named.ram | amount("memory") end),
    "Disk (GB)": (.plan.storage_size // $named.disk),
    "Number of GPUs": (.plan.gpu_amount // $named.gpus // 0),
    "GPU model": (.plan.gpu_model // $named.gpu),
    "GPU memory (GB)": {L4: 24, L40S: 48, H100: 80}[$named.gpu // ""]
  };

# Prices are cents an hour, and a month has at most 672 of those.
def prices($unit):
  .currency as $currency
  | ((.cost.price | amount("price")) / (.cost.amount | amount("amount")) / 100) as $hourly
  | if $hourly == 0 then skip("a price of 0") else . end
  | {
    ID: "\(.name).\(.zone)",
    Title: "\(.name) (\(.zone))",
    "Data stored in": (.zone[:6] | site(sites)),
    Price: "\($hourly | charge($currency; "\($unit)hour")) excl. VAT",
    "Other plans": "\($hourly * 672 | charge($currency; "\($unit)month")) excl. VAT"
  };

def row:
  if .item == null then {ID: (.name | need("name")), Title: .name} + size
  elif .zone | need("zone") | .[3:6] == "tst" then skip("a test zone")
  elif .item | startswith("server_plan_") then prices("") + size
  elif .item | IN("storage_hdd", "storage_maxiops", "storage_standard") then prices("GB-") + {"Service category": "block-storage"}
  elif .item == "storage_backup" then prices("GB-") + {"Service category": "backup"}
  else skip("an option, or priced by use") end;
