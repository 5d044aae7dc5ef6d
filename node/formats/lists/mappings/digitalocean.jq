# DigitalOcean: https://api.digitalocean.com/v2/sizes (needs a token)
def sites: {
  ams: "Amsterdam (NL)", atl: "Atlanta (US)", blr: "Bengaluru (IN)", fra: "Frankfurt (DE)", lon: "London (GB)",
  nyc: "New York City (US)", ric: "US", sfo: "San Francisco (US)", sgp: "Singapore (SG)", syd: "Sydney (AU)", tor: "Toronto (CA)"
};

def recognises: .sizes | type == "array" and length > 0 and all(.[:1][]; has("slug") and has("regions"));
def service: {Title: "DigitalOcean Droplets", Provider: "DigitalOcean", "Web page": "https://www.digitalocean.com/"};
def warnings: "the list names no currency, so USD is assumed";
def requests: with_query("page"; .links.pages.next | strings | capture("[?&]page=(?<page>[0-9]+)").page);
def records: .[].sizes[] | . + {site: (.regions | if . == null or . == [] then null else .[] end)};
def total: total_of(records; .[0].meta.total; .[].sizes[]);

# The memory is that of all the size's GPUs together.
def gpu:
  .gpu_info | values
  | {
    "Number of GPUs": .count,
    "GPU model": (.model | if . then ltrimstr("nvidia_") | ltrimstr("amd_") else null end),
    "GPU memory (GB)": (if .vram.unit == "gib" and .count > 0 then .vram.amount / .count else null end)
  };

# The monthly price is a cap, so it is a second plan. Old answers have rounding errors.
def row:
  if .available == false then skip("not available")
  elif .regions == [] then skip("not sold at any site")
  else . end
  | {
    ID: "\(.slug | need("slug")).\(.site | need("regions"))",
    Title: "\(.slug) (\(.site))",
    Keywords: .description,
    "Service category": "virtual-machine",
    "Data stored in": (.site[:3] | site(sites)),
    vCPU: (.vcpus | need("number of CPUs")),
    "RAM (GB)": ((.memory | amount("memory")) / 1024),
    "Disk (GB)": .disk,
    "Dedicated CPU": (.slug | if test("^(c|g|m|so)[a-z0-9_]*-") then true elif startswith("s-") then false else null end),
    Price: "\((.price_hourly | amount("hourly price")) * 1e6 | round / 1e6 | charge("USD"; "hour")) excl. VAT",
    "Other plans": "\(.price_monthly | charge("USD"; "month")) excl. VAT"
  } + (gpu // {"Number of GPUs": 0});
