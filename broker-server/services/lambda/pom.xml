<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tern</groupId>
    <artifactId>tern-broker-server</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>tern-lambda</artifactId>
  <name>Tern event source mappings</name>
  <dependencies>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-sqs</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-kinesis</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
