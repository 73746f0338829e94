<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>network.wcn</groupId>
    <artifactId>wcn-parent</artifactId>
    <version>0.4.0</version>
  </parent>

  <artifactId>wcn-bench</artifactId>
  <name>bench</name>
  <description>The developer's tools: load, benchmarks, and tests of whole networks.</description>

  <properties>
    <wcn.it.forks>${wcn.it.forks.waiting}</wcn.it.forks>
    <!-- So DevnetIT, which takes longest, begins early. -->
    <failsafe.runOrder>alphabetical</failsafe.runOrder>
  </properties>

  <dependencies>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-client-core</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-db</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-node</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapters-quic</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapters-rocksdb</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapters-lmdb</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapter-tck</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapters-evm</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapters-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-voter</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapters-memory</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-oracle</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-server</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-client-apps</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-devnet</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Added to the parent's Error Prone and NullAway. -->
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
