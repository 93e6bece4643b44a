# The medium size: three nodes with room for more queues, connections and load.
# "Sizing" in docs/operation/production.md says what it carries. Combine it with gitops.yaml to use your own Secrets.
replicas: 3
heap: 1g
resources:
  requests: {cpu: "1", memory: 3Gi}
  limits: {memory: 3Gi}
storage: {size: 50Gi}
