<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tern</groupId>
    <artifactId>tern-broker-server</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>tern-cluster</artifactId>
  <name>Tern cluster: catalogue, membership, controller</name>
  <properties>
    <!-- Most modules wait for this one, so under Maven the cases of GroupChangesTest overlap. -->
    <forkCount>3</forkCount>
    <tern.test.jvm>"@${maven.multiModuleProjectDirectory}/.mvn/test-jvm.options" -Djunit.jupiter.execution.parallel.enabled=true -Djunit.jupiter.execution.parallel.config.strategy=fixed -Djunit.jupiter.execution.parallel.config.fixed.parallelism=4</tern.test.jvm>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-runtime</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-common</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-runtime</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-state-machine</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
