# such as tern-0
replicas: 0
rescue: {node: other-0, to: "https://s3.example.org/a/b"}
