# OpenStack: /flavors/detail at any cloud's compute endpoint (needs a token); it has no prices
def recognises: .flavors | type == "array" and all(.[:1][]; has("vcpus"));
def requests: .flavors_links[]? | select(.rel == "next") | .href;
def records: .[].flavors[];

# The cloud is named after its host, so that two clouds are told apart.
def service:
  (first(.[].flavors[].links[]?.href, $url | strings | split("/")[2] | values | split(":")[0]) // "OpenStack") as $host
  | {Title: "Machines at \($host)", Provider: $host};

def row:
  if ."os-flavor-access:is_public" == false then skip("not public")
  elif ."OS-FLV-DISABLED:disabled" then skip("disabled")
  else . end
  | ((.extra_specs."pci_passthrough:alias" | strings | split(":") | select(length == 2)) // []) as $device
  | {
    ID: (.id | need("id") | tostring),
    Title: (.name | need("name")),
    Description: .description,
    "Service category": "virtual-machine",
    vCPU: (.vcpus | need("number of CPUs")),
    "RAM (GB)": ((.ram | amount("memory")) / 1024),
    "Disk (GB)": (if .disk > 0 then .disk else null end),
    "Dedicated CPU": {dedicated: true, shared: false}[.extra_specs."hw:cpu_policy" // ""],
    "Number of GPUs": (if $device[0] // "" | test("gpu|nvidia|tesla|^[ahlptv][0-9]+s?$"; "i") then $device[1] else null end)
  };
