<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>network.wcn</groupId>
    <artifactId>wcn-parent</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>wcn-app-server</artifactId>
  <name>apps/server</name>
  <description>A machine of a private network in one process, and the commands that make and mend such a network.</description>

  <properties>
    <cyclonedx.skip>false</cyclonedx.skip>
    <wcn.it.forks>${wcn.it.forks.waiting}</wcn.it.forks>
  </properties>

  <dependencies>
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
      <artifactId>wcn-app-voter</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapters-memory</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-gateway</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-relay</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.crypto.tink</groupId>
      <artifactId>tink</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapter-tck</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-harness</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
      <version>${snakeyaml.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
