# The key that all clients of the tests have. TernRelease makes its Secret.
access:
  secrets: [tests]
  declared:
    users:
      tests:
        policies: [TernFullAccess]
        keys: [{id: test, secretFile: /etc/tern/keys/tests/secret-key}]
