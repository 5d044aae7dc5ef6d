# STACKIT: https://pim.api.stackit.cloud/v1/skus
def sites: {eu01: "DE", eu02: "AT"};
def gpus: {n1: ["A100", 80], n2: ["L40S", 48], n3: ["H100", 80]};

def items: .services // .data;
def recognises: items | type == "array" and all(.[:1][]; has("sku") and has("unitBilling")) and length > 0;
def service: {Title: "STACKIT", Provider: "STACKIT", "Web page": "https://www.stackit.de/"};
def requests: with_query("cursor"; .meta.nextCursor | values | select(. != ""));
def records: .[] | items[];

def category:
  if .generalProductGroup == "Virtual Machines" or .product == "Confidential Server" then "virtual-machine"
  elif .category == "Database" then "database"
  elif .product == "Kubernetes Engine" then "kubernetes"
  elif .product // "" | endswith("Load Balancer") then "load-balancer"
  elif .category != "Storage" then skip("other products: \(.category)")
  elif .unitBilling != "per GB/hour" then skip("a disk's performance class")
  else {"Block Storage": "block-storage", "Object Storage": "object-storage", "File Storage": "file-storage",
        "Backup Storage": "backup"}[.product] // "storage" end;

# The number of GPUs is only in the flavour's name: n1.28d.g2 has two.
def machine:
  (.flavor | need("flavour") | split(".")) as $parts
  | (($parts[2] | strings | select(startswith("g"))[1:] | tonumber) // 0) as $count
  | {
    vCPU: (.vCPU | need("number of CPUs")),
    "RAM (GB)": (.ram | need("memory")),
    Architecture: (if .hardware == "ARM" then "arm64" else "x86-64" end),
    "Dedicated CPU": (.cpuOverprovisioning | if . == null then null else not end),
    "Number of GPUs": $count,
    "GPU model": gpus[$parts[0]][0],
    "GPU memory (GB)": gpus[$parts[0]][1]
  };

# monthlyPrice is only 720 hours, not a cap, so it is no plan.
def row:
  category as $category
  | {"per hour": "hour", "per cluster/hour": "hour", "per GB/hour": "GB-hour"}[.unitBilling | need("unit")] as $unit
  | if $unit == null then skip("priced \(.unitBilling)") else . end
  | {
    ID: "\(.sku | need("SKU")).\(.region | need("region"))",
    Title: (.title | need("title")),
    Description: ([
      (select(.attributes.metro) | "It runs across several availability zones."),
      (select(.attributes.diskStoragePerNode == "*") | "Storage is charged separately."),
      (select($category == "kubernetes") | "The price is for managing a cluster; its machines are charged separately.")
    ] | join(" ")),
    "Service category": $category,
    "Service status": (if .deprecated == "Yes" or .maturityModelState == "deprecated" then "deprecated" else "active" end),
    "Data stored in": (.region | site(sites)),
    Price: "\((.currency | need("currency")) as $currency | .price | charge($currency; $unit)) excl. VAT"
  }
  + if $category == "virtual-machine" then .attributes | machine
    elif $category == "database" then {vCPU: (.attributes.vCPU | numbers // null), "RAM (GB)": (.attributes.ram | numbers // null)}
    else {} end;
