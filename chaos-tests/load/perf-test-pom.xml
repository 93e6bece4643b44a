<?xml version="1.0" encoding="UTF-8"?>
<!-- The load generator of RabbitMQ, for `make bench`. Not a module of the build: processes.py copies its jars into target/. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- No parent: it would force our versions on the libraries of PerfTest. Its perf-test.version is passed on. -->
  <groupId>io.tern</groupId>
  <artifactId>tern-bench-perf-test</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <name>Tern bench: PerfTest</name>
  <dependencies>
    <dependency>
      <groupId>com.rabbitmq</groupId>
      <artifactId>perf-test</artifactId>
      <version>${perf-test.version}</version>
    </dependency>
  </dependencies>
</project>
