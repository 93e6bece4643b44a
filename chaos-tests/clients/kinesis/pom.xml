<?xml version="1.0" encoding="UTF-8"?>
<!-- Programs with KCL, KPL and Spring's Kinesis binder, for KinesisApplicationsTest. They are not modules of the build and do not
     inherit from it, so that each runs with the libraries that its users get. Each module compiles one main class of this folder. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.tern.clients</groupId>
  <artifactId>kinesis-applications</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <modules>
    <module>kcl2</module>
    <module>kcl3</module>
    <module>kpl</module>
    <module>binder</module>
  </modules>
  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <mdep.outputFile>target/class-path</mdep.outputFile>
  </properties>
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>2.0.20</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
  <build>
    <sourceDirectory>..</sourceDirectory>
    <defaultGoal>compiler:compile dependency:build-classpath</defaultGoal>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <proc>none</proc>
          <includes>
            <include>${main}.java</include>
            <include>${shared}.java</include>
            <include>Journal.java</include>
          </includes>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
    </plugins>
  </build>
</project>
