<?xml version="1.0" encoding="UTF-8"?>
<!-- The Java client of NATS, for `make bench`. Not a module of the build: processes.py copies its jars into target/. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- No parent: it would force our versions on the libraries of the client. -->
  <groupId>io.tern</groupId>
  <artifactId>tern-bench-jnats</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <name>Tern bench: NATS client</name>
  <properties>
    <jnats.version>2.27.0</jnats.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.nats</groupId>
      <artifactId>jnats</artifactId>
      <version>${jnats.version}</version>
      <exclusions>
        <!-- The client needs it only to authenticate with keys, which the benchmark does not do. -->
        <exclusion>
          <groupId>org.bouncycastle</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
