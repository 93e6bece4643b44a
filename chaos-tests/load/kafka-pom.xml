<?xml version="1.0" encoding="UTF-8"?>
<!-- Kafka's broker and clients, for `make bench`. Not a module of the build: processes.py copies its jars into target/. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- No parent: it would force our versions on the libraries of Kafka. Its kafka.version is passed on. -->
  <groupId>io.tern</groupId>
  <artifactId>tern-bench-kafka</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <name>Tern bench: Kafka</name>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>${kafka.version}</version>
    </dependency>
  </dependencies>
</project>
