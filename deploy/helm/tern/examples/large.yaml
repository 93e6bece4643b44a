# The large size: three nodes for many queues, and for heavy load in batches.
# "Sizing" in docs/operation/production.md says what it carries. Combine it with gitops.yaml to use your own Secrets.
replicas: 3
heap: 4g
resources:
  requests: {cpu: "2", memory: 8Gi}
  limits: {memory: 8Gi}
storage: {size: 200Gi}
