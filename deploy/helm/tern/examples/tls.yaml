# HTTPS for clients outside Kubernetes, terminated by an Ingress. The Secret must have the type kubernetes.io/tls.
# A long poll takes up to 20 seconds, which is within the default timeout of most Ingress controllers.
# Kinesis clients that need HTTP/2, and gRPC clients, cannot use this Ingress; see passthrough.yaml.
options:
  base-url: https://queues.example.org
  # Take the client's address and protocol from the X-Forwarded headers, for policies and the audit log.
  behind-proxy: true
# Anyone who can reach a node directly can forge those headers, so allow only the Ingress and Prometheus.
networkPolicy:
  clients:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress}}
  monitoring:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
extraObjects:
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: tern}
    spec:
      tls:
        - {hosts: [queues.example.org], secretName: queues-tls}
      rules:
        - host: queues.example.org
          http:
            paths:
              - path: /
                pathType: Prefix
                # The Service has the name of the release.
                backend: {service: {name: tern, port: {number: 9324}}}
