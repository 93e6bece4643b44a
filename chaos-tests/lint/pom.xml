<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tern</groupId>
    <artifactId>tern-chaos-tests</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>tern-lint</artifactId>
  <name>Tern tests: warnings, Error Prone and NullAway</name>
  <dependencies>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-test-runner</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_core</artifactId>
      <version>${errorprone.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.uber.nullaway</groupId>
      <artifactId>nullaway</artifactId>
      <version>${nullaway.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Only for the order of the build: LintTest needs every module compiled, and these come last. -->
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-benchmarks</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-conformance</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-end-to-end</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-gates</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-helm</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
  <properties>
    <tern.test.jvm>"@${project.basedir}/test-jvm.options" -XX:+UseParallelGC</tern.test.jvm>
    <!-- The two tools bring different versions of Guava, and neither is shipped. -->
    <enforcer.skip>true</enforcer.skip>
  </properties>
</project>
