# Amazon EC2 on demand: a region's index.json under https://b0.p.awsstatic.com/pricing/2.0/meteredUnitMaps/ec2/
def sites: {
  "US East (N. Virginia)": "US", "US East (Ohio)": "US", "US West (N. California)": "US", "US West (Oregon)": "US",
  "AWS GovCloud (US)": "US", "AWS GovCloud (US-East)": "US", "AWS GovCloud (US-West)": "US",
  "Canada (Central)": "Montreal (CA)", "Canada West (Calgary)": "Calgary (CA)", "Mexico (Central)": "MX",
  "South America (Sao Paulo)": "Sao Paulo (BR)", "EU (Frankfurt)": "Frankfurt (DE)", "EU (Ireland)": "IE",
  "EU (London)": "London (GB)", "EU (Milan)": "Milan (IT)", "EU (Paris)": "Paris (FR)", "EU (Spain)": "ES",
  "EU (Stockholm)": "Stockholm (SE)", "EU (Zurich)": "Zurich (CH)", "Israel (Tel Aviv)": "Tel Aviv (IL)",
  "Middle East (Bahrain)": "BH", "Middle East (UAE)": "AE", "Africa (Cape Town)": "Cape Town (ZA)",
  "Asia Pacific (Hong Kong)": "HK", "Asia Pacific (Hyderabad)": "Hyderabad (IN)", "Asia Pacific (Jakarta)": "Jakarta (ID)",
  "Asia Pacific (Malaysia)": "MY", "Asia Pacific (Melbourne)": "Melbourne (AU)", "Asia Pacific (Mumbai)": "Mumbai (IN)",
  "Asia Pacific (New Zealand)": "NZ", "Asia Pacific (Osaka)": "Osaka (JP)", "Asia Pacific (Seoul)": "Seoul (KR)",
  "Asia Pacific (Singapore)": "Singapore (SG)", "Asia Pacific (Sydney)": "Sydney (AU)", "Asia Pacific (Taipei)": "Taipei (TW)",
  "Asia Pacific (Thailand)": "TH", "Asia Pacific (Tokyo)": "Tokyo (JP)"
};

# The list has no number of GPUs. By family: the model, its memory, and the number for each size.
def gpus: {
  g4dn: ["T4", 16, {"12xlarge": 4, metal: 8, other: 1}],
  g4ad: ["Radeon Pro V520", 8, {"8xlarge": 2, "16xlarge": 4, other: 1}],
  g5: ["A10G", 24, {"12xlarge": 4, "24xlarge": 4, "48xlarge": 8, other: 1}],
  g5g: ["T4G", 16, {"16xlarge": 2, metal: 2, other: 1}],
  g6: ["L4", 24, {"12xlarge": 4, "24xlarge": 4, "48xlarge": 8, other: 1}],
  gr6: ["L4", 24, {other: 1}],
  g6e: ["L40S", 48, {"12xlarge": 4, "24xlarge": 4, "48xlarge": 8, other: 1}],
  p3: ["V100", 16, {"2xlarge": 1, "8xlarge": 4, "16xlarge": 8}],
  p3dn: ["V100", 32, {"24xlarge": 8}],
  p4d: ["A100", 40, {"24xlarge": 8}],
  p4de: ["A100", 80, {"24xlarge": 8}],
  p5: ["H100", 80, {"4xlarge": 1, "48xlarge": 8}],
  p5e: ["H200", 141, {"48xlarge": 8}],
  p5en: ["H200", 141, {"48xlarge": 8}],
  "p6-b200": ["B200", 179, {"48xlarge": 8}],
  "p6-b300": ["B300", 268, {"48xlarge": 8}]
};

def recognises: .manifest.serviceId == "ec2" and (.regions | type == "object");
def service: {Title: "Amazon EC2", Provider: "Amazon Web Services", "Web page": "https://aws.amazon.com/ec2/"};
def records: .[] | .manifest as $manifest | .regions | to_entries[] | .key as $region | .value[] | . + {$region, $manifest};

def slug: ascii_downcase | [scan("[a-z0-9]+")] | join("-");

# "2 x 1900 NVMe SSD" is 3800 GB, and "EBS only" nothing.
def disk: (capture("^((?<n>[0-9]+) ?x ?)?(?<each>[0-9]+) ?(GB|NVMe|SSD|HDD|$)") | (.n // "1" | tonumber) * (.each | tonumber)) // null;

def row:
  if .manifest.source // "" | test("reserved|spot|saving"; "i") then skip("not on demand") else . end
  | (."Instance Type" | need("instance type")) as $name
  | ($name | split(".")) as [$family, $size]
  | ([."Operating System", (."Pre Installed S/W" | select(. != "NA")), (."License Model" | select(. == "Bring your own license"))]
     | map(values) | join(", ")) as $system
  | (.Location // .region) as $site
  | gpus[$family] as $gpu
  | if .price | amount("price") == 0 then skip("a price of 0") else . end
  | {
    ID: "\($name).\($site | slug)\(if $system == "Linux" or $system == "" then "" else ".\($system | slug)" end)",
    Title: "\($name), \($site)\(if $system == "Linux" or $system == "" then "" else ", \($system)" end)",
    Keywords: ."Instance Family",
    "Service category": (if $size | startswith("metal") then "bare-metal" else "virtual-machine" end),
    "Data stored in": ($site | sub("^Europe "; "EU ") | site(sites)),
    vCPU: (.vCPU | amount("number of CPUs")),
    "RAM (GB)": (.Memory | need("memory") | rtrimstr(" GiB") | gsub(","; "") | amount("memory")),
    "Disk (GB)": (.Storage // "" | gsub(","; "") | disk),
    Architecture: (if $family | test("^(a1|[a-z]+[0-9]+g[a-z]*|mac[2-9].*|mac-m.*|p6e-gb.*)$") then "arm64" else "x86-64" end),
    "Number of GPUs": (if $gpu then $gpu[2][$size] // $gpu[2].other elif ."Instance Family" == "GPU instance" then null else 0 end),
    "GPU model": $gpu[0],
    "GPU memory (GB)": $gpu[1],
    Price: "\((.manifest.currencyCode | need("currency")) as $currency | .price | charge($currency; "hour")) excl. VAT"
  };
