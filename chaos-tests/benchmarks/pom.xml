<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tern</groupId>
    <artifactId>tern-chaos-tests</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>tern-benchmarks</artifactId>
  <name>Tern tests: measurements</name>
  <properties>
    <skipTests>${tern.skipSystemTests}</skipTests>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-harness</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-chaos</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
