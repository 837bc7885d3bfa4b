version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]
    ignore:
      # JavaFX 27 needs Java 25, and packaging/check-windows.sh has only Java 24.
      - dependency-name: "org.openjfx:*"
        update-types: ["version-update:semver-major"]
      # The project stays with JUnit 5.
      - dependency-name: "org.junit.*"
        update-types: ["version-update:semver-major"]

  # Only the tests use these programs.
  - package-ecosystem: gomod
    directories:
      - /src/test/kube-stand-in
      - /src/test/lab-plugin
    schedule:
      interval: monthly
    groups:
      go:
        patterns: ["*"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
