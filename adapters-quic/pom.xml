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

  <artifactId>wcn-adapters-quic</artifactId>
  <name>adapters-quic</name>
  <description>The transport over QUIC: libp2p mutual TLS, calls, links and limits.</description>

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
      <groupId>io.netty</groupId>
      <artifactId>netty-buffer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-classes-quic</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-common</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-native-quic</artifactId>
      <classifier>linux-x86_64</classifier>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-native-quic</artifactId>
      <classifier>linux-aarch_64</classifier>
    </dependency>
    <dependency>
      <groupId>tech.kwik</groupId>
      <artifactId>agent15</artifactId>
    </dependency>
    <dependency>
      <groupId>tech.kwik</groupId>
      <artifactId>kwik</artifactId>
    </dependency>
    <dependency>
      <groupId>network.wcn</groupId>
      <artifactId>wcn-adapter-tck</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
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
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <release>${wcn.client.release}</release>
              <excludes>
                <exclude>**/ForeignCalls.java</exclude>
                <exclude>**/LinuxSockets.java</exclude>
                <exclude>**/MtuDiscovery.java</exclude>
                <exclude>**/PacketInfoDatagrams.java</exclude>
                <exclude>**/PacketSteering.java</exclude>
                <exclude>**/SocketAddresses.java</exclude>
                <exclude>**/SocketDescriptors.java</exclude>
              </excludes>
            </configuration>
          </execution>
          <execution>
            <!-- Code that uses java.lang.foreign is loaded only on newer JVMs. It still gets the client's class file
                 version, because applications have tools that read every class of a jar. -->
            <id>foreign</id>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <release combine.self="override"/>
              <source>${wcn.client.release}</source>
              <target>${wcn.client.release}</target>
              <compilerArgs combine.children="append">
                <arg>-Xlint:-options</arg>
              </compilerArgs>
              <includes>
                <include>**/ForeignCalls.java</include>
                <include>**/LinuxSockets.java</include>
                <include>**/MtuDiscovery.java</include>
                <include>**/PacketInfoDatagrams.java</include>
                <include>**/PacketSteering.java</include>
                <include>**/SocketAddresses.java</include>
                <include>**/SocketDescriptors.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
