<?xml version="1.0" encoding="UTF-8"?>
<!-- The server `make bench` compares with. Not a module of the build: processes.py copies its jars into target/. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tern</groupId>
    <artifactId>tern</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>tern-bench-elasticmq</artifactId>
  <packaging>pom</packaging>
  <name>Tern bench: ElasticMQ</name>
  <dependencies>
    <dependency>
      <groupId>org.elasticmq</groupId>
      <artifactId>elasticmq-server_2.13</artifactId>
      <version>${elasticmq.version}</version>
    </dependency>
  </dependencies>
</project>
