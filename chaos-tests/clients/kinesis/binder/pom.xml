<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tern.clients</groupId>
    <artifactId>kinesis-applications</artifactId>
    <version>1</version>
  </parent>
  <artifactId>binder</artifactId>
  <properties>
    <main>BinderInstance</main>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.awspring.cloud</groupId>
      <artifactId>spring-cloud-aws-kinesis-stream-binder</artifactId>
      <version>4.0.0</version>
    </dependency>
  </dependencies>
</project>
