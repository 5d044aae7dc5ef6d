federation: {nodes: 10, dials_only: 80 %}
workload: [{rate: 1/s, from: 3 s}]
run: {for: 10 s, probe: yes}
