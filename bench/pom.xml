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
  <artifactId>gramme-bench</artifactId>
  <name>Gramme Load generators</name>

  <!-- The scripts run the classes of this module with the libraries of the distribution, so it must have each of these. -->
  <dependencies>
    <dependency>
      <!-- For load-orders. The load generator sends HTTP itself, to use little CPU time. -->
      <groupId>io.gramme</groupId>
      <artifactId>gramme-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- For ring-lab, which also measures Gramme's own rings, and for certificates. -->
      <groupId>io.gramme</groupId>
      <artifactId>gramme-node</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- Only for its generated messages and their codes. -->
      <groupId>io.gramme</groupId>
      <artifactId>gramme-api-pb</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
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
      <!-- With the next one, for what scripts/bench runs as micro. -->
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-generator-annprocess</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- The compiler runs the processor of JMH only on request. -->
            <id>default-testCompile</id>
            <configuration>
              <proc>full</proc>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
