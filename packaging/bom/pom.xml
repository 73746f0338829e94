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

  <artifactId>wcn-bom</artifactId>
  <packaging>pom</packaging>
  <name>packaging/bom</name>
  <description>The versions of the artifacts that applications and adapters depend on.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>network.wcn</groupId>
        <artifactId>wcn-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>network.wcn</groupId>
        <artifactId>wcn-embedded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>network.wcn</groupId>
        <artifactId>wcn-ports</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>network.wcn</groupId>
        <artifactId>wcn-engine-kit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>network.wcn</groupId>
        <artifactId>wcn-adapter-tck</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>network.wcn</groupId>
        <artifactId>wcn-core-store</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>network.wcn</groupId>
        <artifactId>wcn-core-staking</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>network.wcn</groupId>
        <artifactId>wcn-wire-format</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>network.wcn</groupId>
        <artifactId>wcn-adapters-quic</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>network.wcn</groupId>
        <artifactId>wcn-client-core</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <!-- Publishes this POM without its parent, which would pin an application's other libraries too. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <!-- Later versions need a newer Maven than 3.8.7. -->
        <version>1.8.0</version>
        <executions>
          <execution>
            <phase>process-resources</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>bom</flattenMode>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <pomElements>
                <dependencies>remove</dependencies>
                <properties>remove</properties>
                <profiles>remove</profiles>
              </pomElements>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
