<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.gramme</groupId>
    <artifactId>gramme</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>gramme-cli</artifactId>
  <name>Gramme command line</name>

  <dependencies>
    <dependency>
      <!-- Restores and checks backups without a node. -->
      <groupId>io.gramme</groupId>
      <artifactId>gramme-node</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- Reads a running Riak through its port for Protocol Buffers. -->
      <groupId>io.gramme</groupId>
      <artifactId>gramme-api-pb</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-csv</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.httpcomponents.core5</groupId>
      <artifactId>httpcore5</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
  </dependencies>
</project>
