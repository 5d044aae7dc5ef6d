# OVHcloud: https://eu.api.ovh.com/1.0/order/catalog/public/cloud?ovhSubsidiary=FR
# The list does not say where a plan is sold, unless it has a region among its configurations.
def sites: {
  GRA: "Gravelines (FR)", SBG: "Strasbourg (FR)", RBX: "Roubaix (FR)", "EU-WEST-PAR": "Paris (FR)",
  "EU-SOUTH-MIL": "Milan (IT)", DE: "Limburg (DE)", WAW: "Warsaw (PL)", UK: "London (GB)", BHS: "CA",
  SGP: "Singapore (SG)", SYD: "Sydney (AU)", "AP-SOUTH-MUM": "Mumbai (IN)"
};

def recognises: .addons | type == "array" and length > 0 and all(.[:1][]; has("planCode"));
def service: {Title: "OVHcloud Public Cloud", Provider: "OVHcloud", "Web page": "https://www.ovhcloud.com/"};
def warnings: select(any(.[]; .locale.currencyCode == null)) | "the list names no currency, so EUR is assumed";

# A size has one plan code by the hour, and often one by the month: b2-7.consumption and
# b2-7.monthly.postpaid. A suffix such as .3AZ or .LZ.EU is another kind of site.
def size_name: sub("\\.((hour|minute)\\.consumption|consumption|monthly\\.postpaid)"; "");
def records:
  .[] | (.locale.currencyCode // "EUR") as $currency
  | [.addons[] | {name: (.planCode // "" | size_name), addon: .}] | group_by(.name)[]
  | {name: .[0].name, $currency, addons: (map(.addon) | sort_by(.planCode // "" | contains(".monthly")))};

# Prices are in 10^-8 of the currency, without tax.
def plan($currency):
  (.planCode | if contains(".monthly") then "month" elif contains(".minute") then "minute" else "hour" end) as $unit
  | [.pricings | need("prices") | .[] | select((.commitment // 0) == 0 and (.mode // "default") == "default"
      and any(.capacities // ["consumption"] | .[]; IN("consumption", "renew")))]
  | if length > 1 then skip("priced in tiers") else .[0] | need("price") end
  | ((.price | amount("price")) / 1e8) as $price
  | if $price == 0 then skip("a price of 0") else "\($price | charge($currency; $unit)) excl. VAT" end;

def category:
  (.product // "") as $product
  | if .blobs.technical.cpu == null or .blobs.technical.memory == null then skip("an option, or priced by use")
    elif .planCode | startswith("databases.") then skip("a database, priced for each node")
    elif $product | test("instance") | not then skip("other products: \($product)")
    elif .planCode | startswith("bm-") then "bare-metal"
    else "virtual-machine" end;

def row:
  .currency as $currency
  | (.name | need("plan code")) as $name
  | (first(.addons[] | select(.blobs.technical.cpu)) // .addons[0]) as $addon
  | ($addon | category) as $category
  | if $addon.blobs.tags // [] | any(.[]; . == "coming_soon") then skip("not sold yet") else . end
  | [.addons[] | plan($currency)] as $plans
  | $addon.blobs.technical
  | {
    ID: $name,
    Title: $name,
    Description: (if .os.family == "windows" then "Includes a licence for Windows." else null end),
    "Service category": $category,
    "Service status": (if $addon.blobs.tags // [] | any(.[]; . == "legacy") then "deprecated" else "active" end),
    "Data stored in": ([$addon.configurations[]? | select(.name == "region") | .values[]? | sub("[0-9]+$"; "") | site(sites)] | unique),
    vCPU: (.cpu.cores | need("number of CPUs")),
    "RAM (GB)": (.memory.size | need("memory")),
    "Disk (GB)": ([.storage.disks[]? | .capacity * (.number // 1)] | add),
    "Number of GPUs": (.gpu.number // if .gpu then null else 0 end),
    "GPU model": .gpu.model,
    "GPU memory (GB)": .gpu.memory.size,
    Price: $plans[0],
    "Other plans": $plans[1:]
  };
