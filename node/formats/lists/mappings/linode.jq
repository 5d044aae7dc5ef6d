# Linode (Akamai): https://api.linode.com/v4/linode/types
def sites: {"id-cgk": "Jakarta (ID)", "br-gru": "Sao Paulo (BR)"};

def recognises: has("results") and (.data | type == "array" and length > 0 and all(.[:1][]; has("vcpus") and has("class")));
def service: {Title: "Linode", Provider: "Akamai Technologies", "Web page": "https://www.linode.com/"};
def warnings: "the list names no currency, so USD is assumed";
def requests: select(.page < .pages) | with_query("page"; .page + 1);

# The list names only the dearer sites. The usual price is an entry without a site.
def records: .[].data[] | . + ({}, (.region_prices[]? | {price: ., site: .id}));
def total: total_of(records; .[0].results; .[].data[]);

# The monthly price is a cap, so it is a second plan. Some types have none.
def row:
  ((.id | need("id") | capture("-gpu-(?<model>[a-z0-9]+)").model) // null) as $gpu
  | {
    ID: ([.id, .site | values] | join(".")),
    Title: "\(.label | need("label")) (\([.id, .site | values] | join(", ")))",
    "Service category": (if .class == "metal" then "bare-metal" else "virtual-machine" end),
    "Service status": (if .successor then "deprecated" else "active" end),
    "Data stored in": (if .site then .site | site(sites) else null end),
    vCPU: (.vcpus | need("number of CPUs")),
    "RAM (GB)": ((.memory | amount("memory")) / 1024),
    "Disk (GB)": ((.disk | amount("disk")) / 1024),
    "Dedicated CPU": (.class | IN("nanode", "standard") | not),
    "Number of GPUs": (.gpus // 0),
    "GPU model": $gpu,
    "GPU memory (GB)": {rtx6000: 24, rtx4000a: 20}[$gpu // ""],
    Price: "\(.price.hourly | charge("USD"; "hour")) excl. VAT",
    "Other plans": (.price | if has("monthly") and .monthly == null then null else "\(.monthly | charge("USD"; "month")) excl. VAT" end)
  };
