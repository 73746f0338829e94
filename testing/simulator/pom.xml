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

  <artifactId>wcn-simulator</artifactId>
  <name>testing/simulator</name>
  <description>The whole cluster from one seed.</description>

  <properties>
    <!-- SimulatedThreads chooses the scheduler of virtual threads. -->
    <wcn.test.opens>--add-opens java.base/java.lang=ALL-UNNAMED</wcn.test.opens>
    <!-- Runs take long. -->
    <wcn.test.compiler>4</wcn.test.compiler>
    <!-- Each seeded bug loads all classes anew, and is over before the full compiler pays. -->
    <wcn.it.compiler>1</wcn.it.compiler>
  </properties>

  <dependencies>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-core-store</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-gateway</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-harness</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
