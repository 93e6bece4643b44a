# Proposals for updates. Minor and patch updates share a pull request; each major update has its own.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    # This module tests the last SDK that speaks the Query protocol.
    exclude-paths: ["chaos-tests/query-sdk/**"]
    schedule: {interval: weekly}
    groups:
      java:
        update-types: [minor, patch]
        # These two decide what is on disk, and need the suites upgrade and faults.
        exclude-patterns: ["org.apache.ratis:*", "org.rocksdb:*"]
  # An update of the console's packages also needs make console.
  - package-ecosystem: npm
    directories: [/broker-server/console, /chaos-tests/clients/console, /chaos-tests/clients/javascript, /chaos-tests/clients/judges]
    schedule: {interval: weekly}
    groups:
      npm:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
