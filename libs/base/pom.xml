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

  <artifactId>wcn-app-base</artifactId>
  <name>libs/base</name>
  <description>What the servers share: configuration, metrics, HTTP, logs, start and stop.</description>

  <dependencies>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-ports</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-wire-format</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapters-quic</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <dependency>
      <!-- The JDK's HTTP server cannot limit connections by address. -->
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.dagger</groupId>
      <artifactId>dagger</artifactId>
    </dependency>
    <dependency>
      <!-- The JDK does not read byte order marks. -->
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <!-- Reads PEM files, and makes trust and key managers without hand-built key stores. -->
      <groupId>io.github.hakky54</groupId>
      <artifactId>ayza</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <!-- Logs of the transport and of Java itself become lines of JSON, too. -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk-platform-logging</artifactId>
      <scope>runtime</scope>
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
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Added to the parent's Error Prone and NullAway. -->
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>com.google.dagger</groupId>
              <artifactId>dagger-compiler</artifactId>
              <version>${dagger.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
