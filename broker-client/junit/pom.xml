<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tern</groupId>
    <artifactId>tern-broker-client</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>tern-junit</artifactId>
  <name>Tern JUnit extension</name>
  <description>Runs Tern for JUnit tests, without Docker</description>
  <properties>
    <maven.compiler.release>17</maven.compiler.release>
  </properties>
  <dependencies>
    <!-- With these two, a new project needs no other dependency for its first test. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sqs</artifactId>
    </dependency>
  </dependencies>
  <profiles>
    <!-- For make test-libraries. It has a folder of its own, so that it shares no file with the ordinary build. -->
    <profile>
      <id>library</id>
      <build>
        <directory>${project.basedir}/target/published</directory>
        <resources>
          <resource>
            <directory>${project.basedir}/target/single-jar</directory>
            <targetPath>io/tern/junit</targetPath>
          </resource>
        </resources>
      </build>
    </profile>
  </profiles>
</project>
