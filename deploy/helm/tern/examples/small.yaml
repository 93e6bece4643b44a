# The small size: three nodes for a light load, with 1 GiB of memory each.
# "Sizing" in docs/operation/production.md says what it carries. Combine it with gitops.yaml to use your own Secrets.
replicas: 3
heap: 358m
resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 1Gi}
storage: {size: 20Gi}
