<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tern</groupId>
    <artifactId>tern-broker-server</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>tern-runtime</artifactId>
  <name>Tern runtime: Raft, peers, partitions</name>
  <properties>
    <!-- Most modules wait for this one, and its tests mostly wait for elections. -->
    <forkCount>6</forkCount>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-common</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-disk</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-metrics-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-common</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
