# both rescue.node and rescue.to
rescue: {node: tern-0}
