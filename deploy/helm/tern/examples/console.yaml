# The console for a team, by HTTPS that an Ingress ends. People sign in with their access keys, and change nothing there.
console:
  service: true
options:
  console: look
  cluster-name: production
extraObjects:
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: tern-console}
    spec:
      tls:
        - {hosts: [tern.example.org], secretName: console-tls}
      rules:
        - host: tern.example.org
          http:
            paths:
              - path: /console
                pathType: Prefix
                backend: {service: {name: tern-console, port: {number: 9325}}}
