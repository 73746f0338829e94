<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>network.wcn</groupId>
    <artifactId>wcn-parent</artifactId>
    <version>0.9.0</version>
  </parent>

  <artifactId>wcn-app-node</artifactId>
  <name>app-node</name>
  <description>The node server.</description>

  <properties>
    <cyclonedx.skip>false</cyclonedx.skip>
    <wcn.test.jar.phase>package</wcn.test.jar.phase>
    <wcn.it.forks>${wcn.it.forks.waiting}</wcn.it.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-ports</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-base</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-rewards</artifactId>
    </dependency>
    <!-- The package wcn-node also installs the oracle, which the node finds as a TopLevelCommand. -->
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-oracle</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-wire-format</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapters-evm</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapters-raft</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.resilience4j</groupId>
      <artifactId>resilience4j-ratelimiter</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.dagger</groupId>
      <artifactId>dagger</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-client-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapter-tck</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-app-db</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-harness</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- For tests of other modules, which run on LocalNetwork. -->
            <phase>${wcn.test.jar.phase}</phase>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- Maven looks for this jar also when it compiles no tests. -->
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
              <groupId>com.google.dagger</groupId>
              <artifactId>dagger-compiler</artifactId>
              <version>${dagger.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Without tests their jar is empty, and is made early: then goals before "package" find it, too. -->
    <profile>
      <id>without-tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
        </property>
      </activation>
      <properties>
        <wcn.test.jar.phase>compile</wcn.test.jar.phase>
      </properties>
    </profile>
  </profiles>
</project>
