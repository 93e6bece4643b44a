<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tern</groupId>
    <artifactId>tern-broker-server</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>tern-node</artifactId>
  <name>Tern node: main, options, wiring</name>
  <dependencies>
    <!-- First, so that the class of Ratis that it replaces comes before Ratis on the class path. -->
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-runtime</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-sqs</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-sns</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-sts</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-iam</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-dynamodb</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-cloudwatch</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-kinesis</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-applications</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-firehose</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-lambda</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-scheduler</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-events</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-webhooks</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-links</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-admin</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-edge</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-backup</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.tern</groupId>
      <artifactId>tern-command</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Compiled again by quick-start. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
      <classifier>sources</classifier>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>jul-to-slf4j</artifactId>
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
      <artifactId>tern-access</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
  <build>
    <finalName>tern</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.tern.node.Main</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
            </manifest>
            <manifestEntries>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <includeScope>runtime</includeScope>
              <!-- Made anew, see below. -->
              <excludeGroupIds>org.bouncycastle,info.picocli</excludeGroupIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- What a start should not do each time. Signatures of jars would be verified, keep their classes
               out of the AOT cache, and fill a megabyte of manifest; picocli's classes are too old for the cache;
               RocksDB would be unpacked. -->
          <execution>
            <id>quick-start</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:unless="ant:unless">
                <!-- A fixed time makes the jars reproducible. Ant then takes them for outdated, so existing ones are skipped. -->
                <property name="entry.time" value="2000-01-01T00:00:00" />
                <macrodef name="unsigned">
                  <attribute name="from" />
                  <attribute name="to" />
                  <sequential>
                    <available file="${project.build.directory}/lib/@{to}-${bouncycastle.version}.jar" property="@{to}.exists" />
                    <jar destfile="${project.build.directory}/lib/@{to}-${bouncycastle.version}.jar" modificationtime="${entry.time}" unless:set="@{to}.exists">
                      <zipfileset src="@{from}" excludes="META-INF/MANIFEST.MF,META-INF/*.SF,META-INF/*.RSA,META-INF/*.DSA" />
                      <manifest>
                        <attribute name="Multi-Release" value="true" />
                      </manifest>
                    </jar>
                  </sequential>
                </macrodef>
                <unsigned from="${org.bouncycastle:bcprov-jdk18on:jar}" to="bcprov-jdk18on" />
                <unsigned from="${org.bouncycastle:bcpkix-jdk18on:jar}" to="bcpkix-jdk18on" />
                <unsigned from="${org.bouncycastle:bcutil-jdk18on:jar}" to="bcutil-jdk18on" />
                <unzip src="${info.picocli:picocli:jar:sources}" dest="${project.build.directory}/picocli/sources" />
                <mkdir dir="${project.build.directory}/picocli/classes" />
                <javac srcdir="${project.build.directory}/picocli/sources" destdir="${project.build.directory}/picocli/classes" release="${maven.compiler.release}" includeantruntime="false" nowarn="true">
                  <compilerarg value="-proc:none" />
                </javac>
                <available file="${project.build.directory}/lib/picocli-${picocli.version}.jar" property="picocli.exists" />
                <jar destfile="${project.build.directory}/lib/picocli-${picocli.version}.jar" basedir="${project.build.directory}/picocli/classes" modificationtime="${entry.time}" unless:set="picocli.exists" />
                <!-- A node of make run may have it loaded. -->
                <unzip src="${org.rocksdb:rocksdbjni:jar}" dest="${project.build.directory}/native" overwrite="false">
                  <patternset includes="librocksdbjni-linux64.so,librocksdbjni-linux-aarch64.so" />
                </unzip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- Writes target/bom.json for make release. With project.build.outputTimestamp set, it is reproducible. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>${cyclonedx-maven-plugin.version}</version>
            <configuration>
              <projectType>application</projectType>
              <schemaVersion>1.6</schemaVersion>
              <outputFormat>json</outputFormat>
              <includeProvidedScope>false</includeProvidedScope>
              <skipAttach>true</skipAttach>
            </configuration>
            <executions>
              <execution>
                <id>bill-of-materials</id>
                <phase>package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
