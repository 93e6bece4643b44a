<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tern</groupId>
    <artifactId>tern</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>tern-chaos-tests</artifactId>
  <packaging>pom</packaging>
  <name>Tern system tests</name>
  <modules>
    <module>recording-server</module>
    <module>runner</module>
    <module>harness</module>
    <module>chaos</module>
    <module>conformance</module>
    <module>query-sdk</module>
    <module>end-to-end</module>
    <module>benchmarks</module>
    <module>gates</module>
    <module>lint</module>
  </modules>
  <build>
    <plugins>
      <!-- prepare.sh gives the runner the same variables, and says why. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
            <TESTCONTAINERS_HOST_OVERRIDE>127.0.0.1</TESTCONTAINERS_HOST_OVERRIDE>
            <TESTCONTAINERS_CHECKS_DISABLE>true</TESTCONTAINERS_CHECKS_DISABLE>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
