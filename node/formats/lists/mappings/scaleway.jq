# Scaleway: https://api.scaleway.com/product-catalog/v2alpha1/public-catalog/products
# Also the server types of a zone: https://api.scaleway.com/instance/v1/zones/fr-par-1/products/servers
def sites: {"fr-par": "Paris (FR)", "nl-ams": "Amsterdam (NL)", "pl-waw": "Warsaw (PL)", "it-mil": "Milan (IT)"};
def gpu_memory: {P100: 16, L4: 24, L40S: 48};

def recognises:
  (has("total_count") and (.products | type == "array" and all(.[:1][]; has("sku"))))
  or (.servers | type == "object" and all(.[]; has("ncpus")));
def service: {Title: "Scaleway", Provider: "Scaleway", "Web page": "https://www.scaleway.com/"};
def warnings: select(any(.[]; .servers)) | "the list of server types names no currency, so EUR is assumed";

# The server types announce their number only in a header, so a full page is taken to have a next.
def requests:
  (first(query("page") | tonumber) // 1) as $page
  | if .servers then select((.servers | length) >= (first(query("per_page") | tonumber) // 50))
    elif $saved or .products == [] then empty
    else (first(query("page_size") | tonumber) // (.products | length)) as $size
      | select($page * $size < .total_count and (.products | length) >= ([$size, 20] | min)) end
  | with_query("page"; $page + 1);
def records: .[] | .products[]?, (.servers // {} | to_entries[] | .value + {server_type: .key});
def total: select(all(.[]; .products)) | .[0].total_count;

def gigabytes: if . then . / 1073741824 else null end;
def place: if . then split("-")[:2] | join("-") | site(sites) else null end;
def windows: if endswith("-WIN") then "Includes a licence for Windows." else null end;

def price:
  (.unit_of_measure | need("unit of measure")) as $per
  | (.price.retail_price | need("price")) as $price
  | {hour: "hour", minute: "minute", second: "second", month: "month", year: "year",
     gigabyte_hour: "GB-hour", gigabyte_month: "GB-month"}[$per.unit | need("unit")] as $unit
  | if $unit == null then skip("priced per \($per.unit)") else . end
  | if $price.units == null and $price.nanos == null then error("its price has no amount") else . end
  | (($price.units // 0 | amount("price")) + ($price.nanos // 0) / 1e9) / ($per.size // 1 | amount("unit size"))
  | "\(charge($price.currency_code | need("currency"); $unit)) excl. VAT";

def hardware:
  (.product | need("product")) as $name
  | .properties.hardware | need("hardware")
  | {
    vCPU: (.cpu.virtual.count // .cpu.threads | need("number of CPUs")),
    "RAM (GB)": (.ram.size | need("memory") | gigabytes),
    "Disk (GB)": (if .storage.total > 0 then .storage.total / 1e9 else null end),
    Architecture: (.cpu.arch | if . == "unknown_arch" then null else . end),
    "Dedicated CPU": (.cpu.shared | if . == null then null else not end),
    "Number of GPUs": (.gpu.count // 0)
  } + if .gpu.count > 0 then {
    "GPU model": .gpu.type,
    "GPU memory (GB)": (($name | capture("^[A-Z0-9]+(-SXM)?-[0-9]+-(?<each>[0-9]+)G$").each | tonumber) // gpu_memory[.gpu.type])
  } else {} end;

def product:
  (.locality.zone // .locality.region // .locality.datacenter) as $zone
  | {Instance: "virtual-machine", "Elastic Metal": "bare-metal", "Block Storage": "block-storage",
     "Object Storage": "object-storage", Kubernetes: "kubernetes", "Load Balancer": "load-balancer",
     "Managed Relational Database": "database", "Managed Redis Database": "database",
     "Managed MongoDB": "database"}[.product_category | need("category")] as $category
  | ($category == "virtual-machine" or $category == "bare-metal") as $is_machine
  | if .status == "retired" or .status == "end_of_life" then skip("retired")
    elif $category == null then skip("other products: \(.product_category)")
    elif $is_machine and .properties != null and .properties.hardware == null then skip("an option of a machine")
    elif ($is_machine | not) and (.unit_of_measure.unit | startswith("gigabyte_") | not) and ($category | endswith("storage"))
    then skip("an option of storage")
    else . end
  | {
    ID: ([if $category == "virtual-machine" then .product else .sku | need("SKU") | ltrimstr("/") | gsub("/"; ".") end, $zone | values] | join(".")),
    Title: "\(if $category == "virtual-machine" then .product else .variant // .product end | need("product"))\(if $category == "virtual-machine" and $zone then " (\($zone))" else "" end)",
    Description: (.product | windows),
    "Service category": $category,
    "Service status": (if .status // "" | startswith("end_of_") then "deprecated" else "active" end),
    "Data stored in": ($zone | place),
    Price: price
  } + if $is_machine then hardware else {} end;

def server_type:
  (($url | capture("/zones/(?<zone>[a-z0-9-]+)/").zone) // null) as $zone
  | {
    ID: ([.server_type, $zone | values] | join(".")),
    Title: "\(.server_type)\(if $zone then " (\($zone))" else "" end)",
    Description: (.server_type | windows),
    "Service category": (if .baremetal then "bare-metal" else "virtual-machine" end),
    "Service status": (if .end_of_service then "deprecated" else "active" end),
    "Data stored in": ($zone | place),
    vCPU: (.ncpus | need("number of CPUs")),
    "RAM (GB)": (.ram | need("memory") | gigabytes),
    Architecture: .arch,
    "Number of GPUs": (.gpu // 0),
    "GPU model": .gpu_info.gpu_name,
    "GPU memory (GB)": (.gpu_info.gpu_memory | gigabytes),
    Price: "\(.hourly_price | charge("EUR"; "hour")) excl. VAT"
  };

def row: if .server_type then server_type else product end;
