<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tern</groupId>
    <artifactId>tern</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>tern-broker-client</artifactId>
  <packaging>pom</packaging>
  <name>Tern client and command</name>
  <modules>
    <module>bom</module>
    <module>client</module>
    <module>support</module>
    <module>definitions</module>
    <module>command</module>
    <module>junit</module>
    <module>testcontainers</module>
  </modules>
</project>
