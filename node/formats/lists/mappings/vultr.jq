# Vultr: https://api.vultr.com/v2/plans
def sites: {
  ams: "Amsterdam (NL)", atl: "Atlanta (US)", blr: "Bengaluru (IN)", bom: "Mumbai (IN)", cdg: "Paris (FR)",
  del: "Delhi (IN)", dfw: "Dallas (US)", ewr: "US", fra: "Frankfurt (DE)", hnl: "Honolulu (US)", icn: "Seoul (KR)",
  itm: "Osaka (JP)", jnb: "Johannesburg (ZA)", lax: "Los Angeles (US)", lhr: "London (GB)", mad: "Madrid (ES)",
  man: "Manchester (GB)", mel: "Melbourne (AU)", mex: "Mexico City (MX)", mia: "Miami (US)", mxp: "Milan (IT)",
  nrt: "Tokyo (JP)", ord: "Chicago (US)", sao: "Sao Paulo (BR)", scl: "Santiago (CL)", sea: "Seattle (US)",
  sgp: "Singapore (SG)", sjc: "San Jose (US)", sto: "Stockholm (SE)", syd: "Sydney (AU)", tlv: "Tel Aviv (IL)",
  waw: "Warsaw (PL)", yto: "Toronto (CA)"
};
def whole_gpu: {A16: 16, A40: 48, A100: 80, L40S: 48};

def recognises: .plans | type == "array" and length > 0 and all(.[:1][]; has("vcpu_count"));
def service: {Title: "Vultr", Provider: "Vultr", "Web page": "https://www.vultr.com/"};
def warnings: "the list names no currency, so USD is assumed";
def requests: with_query("cursor"; .meta.links.next | values | select(. != ""));
def records: .[].plans[] | . + {site: (.locations | if . == null or . == [] then null else .[] end)};
def total: total_of(records; .[0].meta.total; .[].plans[]);

# gpu_vram_gb is of all the plan's GPUs together, and may be a part of one.
def gpu:
  (.gpu_type | strings | ltrimstr("NVIDIA_") | ltrimstr("AMD_")) as $model
  | (.gpu_vram_gb | amount("GPU memory")) as $all
  | (whole_gpu[$model | split("_")[0]]) as $each
  | {"GPU model": $model}
  + if $each == null then {} elif $all < $each then {"Number of GPUs": 1, "GPU memory (GB)": $all}
    else {"Number of GPUs": ($all / $each | floor), "GPU memory (GB)": $each} end;

# A plan that is invoiced by the hour has no monthly cap. Some sites cost more.
def row:
  if .locations == [] then skip("not sold at any site") else . end
  | (.site | need("locations")) as $site
  | (. + (.location_cost[$site] // {})) as $cost
  | [($cost.hourly_cost | values | charge("USD"; "hour")),
     (select(.invoice_type != "hourly" or $cost.hourly_cost == null) | $cost.monthly_cost | charge("USD"; "month"))
     | "\(.) excl. VAT"] as $plans
  | {
    ID: "\(.id | need("id")).\($site)",
    Title: "\(.id) (\($site))",
    "Service category": "virtual-machine",
    "Data stored in": ($site | site(sites)),
    vCPU: (.vcpu_count | need("number of CPUs")),
    "RAM (GB)": ((.ram | amount("memory")) / 1024),
    "Disk (GB)": ((.disk | amount("disk")) * (.disk_count // 1)),
    "Dedicated CPU": {vdc: true, voc: true, vc2: false, vhf: false, vhp: false}[.type // ""],
    Price: $plans[0],
    "Other plans": $plans[1:]
  } + (gpu // {"Number of GPUs": 0});
