<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tern</groupId>
    <artifactId>tern-chaos-tests</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>tern-query-sdk</artifactId>
  <name>Tern tests: an SDK that speaks AWS Query</name>
  <dependencies>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sqs</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>url-connection-client</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
  <!-- The runner repeats the conformance cases of SQS with these jars: the last SDK before 2.21 brought AWS JSON. -->
  <properties>
    <awssdk.version>2.20.162</awssdk.version>
    <enforcer.skip>true</enforcer.skip>
  </properties>
</project>
