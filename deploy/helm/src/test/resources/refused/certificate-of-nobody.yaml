# would make another certificate each time
tls: {clients: required}
