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

  <artifactId>wcn-core-domain</artifactId>
  <name>core-domain/all</name>
  <description>The rules of the store and of staking: this empty artifact forwards to wcn-core-store and wcn-core-staking.</description>

  <dependencies>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-core-store</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-core-staking</artifactId>
    </dependency>
  </dependencies>
</project>
