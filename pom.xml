<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.gramme</groupId>
  <artifactId>gramme</artifactId>
  <version>0.7.0</version>
  <packaging>pom</packaging>
  <name>Gramme</name>
  <description>A highly available, always-writeable key/value store after the Dynamo paper</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>client</module>
    <module>node</module>
    <module>api</module>
    <module>api-pb</module>
    <module>api-redis</module>
    <module>cli</module>
    <module>api-http</module>
    <module>bench</module>
    <module>server</module>
    <module>ycsb</module>
    <module>multi-jvm-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <scala.binary>2.13</scala.binary>
    <pekko.version>1.7.0</pekko.version>
    <pekko-http.version>1.4.2</pekko-http.version>
    <jackson.version>2.23.1</jackson.version>
    <logback.version>1.6.10</logback.version>
    <leveldbjni.version>1.8</leveldbjni.version>
    <leveldb-java.version>0.12</leveldb-java.version>
    <rocksdbjni.version>11.14.0</rocksdbjni.version>
    <httpcore.version>5.5.1</httpcore.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <guava.version>33.8.0-jre</guava.version>
    <icu4j.version>79.1</icu4j.version>
    <re2j.version>1.9</re2j.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jmh.version>1.37</jmh.version>
    <micrometer.version>1.18.1</micrometer.version>
    <picocli.version>4.7.7</picocli.version>
    <protobuf.version>4.37.1</protobuf.version>

    <junit.version>6.1.3</junit.version>
    <!-- Later versions print notices into every run. -->
    <jqwik.version>1.9.3</jqwik.version>
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <selenium.version>4.55.0</selenium.version>
    <riak-client.version>2.1.1</riak-client.version>

    <google-java-format.version>2.0.0</google-java-format.version>

    <!-- On two cores, the callbacks of futures would otherwise share too few threads. Pekko and the storage engines need
         the other options. -->
    <jvm.args>-Djava.util.concurrent.ForkJoinPool.common.parallelism=4 --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED</jvm.args>
    <!-- Most test code runs too briefly for the optimizing compiler, which would use half of the CPU time. The Netty
         of Riak's client needs the two open packages. -->
    <test.jvm.args>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC --add-exports java.base/sun.security.tools.keytool=ALL-UNNAMED --add-opens java.base/java.nio=ALL-UNNAMED --add-opens java.base/sun.nio.ch=ALL-UNNAMED</test.jvm.args>

    <!-- Without the optimizing compiler, hashing the password of a key store is slow. -->
    <test.keystores>-Dkeystore.pkcs12.keyPbeIterationCount=1 -Dkeystore.pkcs12.certPbeIterationCount=1 -Dkeystore.pkcs12.macIterationCount=1</test.keystores>

    <!-- Time limits of one test and of all tests of a module. A test at its limit fails with a thread dump. -->
    <test.minutes>5</test.minutes>
    <tests.seconds>3900</tests.seconds>
    <!-- Pekko's test kit waits three to ten seconds for a message, a log line, an actor or its end: too short for a busy machine. -->
    <test.waits>-Dpekko.actor.testkit.typed.single-expect-default=30s -Dpekko.actor.testkit.typed.filter-leeway=30s -Dpekko.actor.testkit.typed.default-timeout=30s -Dpekko.actor.testkit.typed.system-shutdown-default=60s</test.waits>
    <!-- Number of processes for test classes. One more than two cores, because some tests wait for timers or disks. -->
    <test.processes>3</test.processes>

    <!-- The part of the tests that runs, and its expressions of JUnit tags; see docs/develop/testing.md. -->
    <test.part>first</test.part>
    <test.tags.later>cluster | upgrade | ring | outages | console | formats | disks | histories | ports | start | security | copies | tools</test.tags.later>
    <test.tags>!(${test.tags.later}) | core-rule</test.tags>
    <test.length>!long</test.length>

    <!-- Checks of the profile "cluster" that are no JUnit tests. Each belongs to one part. -->
    <skipTests>false</skipTests>
    <linters.skip>${skipTests}</linters.skip>
    <examples.skip>${skipTests}</examples.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-bom_${scala.binary}</artifactId>
        <version>${pekko.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-http_${scala.binary}</artifactId>
        <version>${pekko-http.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <!-- The release of FuseSource, with a library for Linux on arm64 added. -->
        <groupId>org.openlabtesting.leveldbjni</groupId>
        <artifactId>leveldbjni-all</artifactId>
        <version>${leveldbjni.version}</version>
      </dependency>
      <dependency>
        <groupId>org.iq80.leveldb</groupId>
        <artifactId>leveldb</artifactId>
        <version>${leveldb-java.version}</version>
        <exclusions>
          <!-- leveldbjni-all carries the same API; two copies on one class path hang. -->
          <exclusion>
            <groupId>org.iq80.leveldb</groupId>
            <artifactId>leveldb-api</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdbjni.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.core5</groupId>
        <artifactId>httpcore5</artifactId>
        <version>${httpcore.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>com.ibm.icu</groupId>
        <artifactId>icu4j</artifactId>
        <version>${icu4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-generator-annprocess</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit6</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-chrome-driver</artifactId>
        <version>${selenium.version}</version>
      </dependency>
      <dependency>
        <groupId>com.basho.riak</groupId>
        <artifactId>riak-client</artifactId>
        <version>${riak-client.version}</version>
        <exclusions>
          <!-- Only the build of the client uses it. -->
          <exclusion>
            <groupId>org.twdata.maven</groupId>
            <artifactId>mojo-executor</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The tests that "mvn verify" omits, because they need much time or other programs. -->
      <id>cluster</id>
      <activation>
        <property>
          <name>share</name>
        </property>
      </activation>
      <properties>
        <test.part>cluster</test.part>
        <test.tags>${test.tags.later}</test.tags>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>validate</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <skip>${linters.skip}</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- "-Dshare=ring" runs one part of these tests. The next three profiles complete it. -->
      <id>one-share</id>
      <activation>
        <property>
          <name>share</name>
        </property>
      </activation>
      <properties>
        <test.part>${share}</test.part>
        <test.tags>${share}</test.tags>
        <linters.skip>true</linters.skip>
        <examples.skip>true</examples.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <!-- An unknown name would select no test, and pass. -->
            <artifactId>maven-enforcer-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireProperty>
                      <property>share</property>
                      <regex>fixed|upgrade|ring|outages|console|formats|disks|histories|ports|start|security|copies|tools|long</regex>
                    </requireProperty>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>fixed-part</id>
      <activation>
        <property>
          <name>share</name>
          <value>fixed</value>
        </property>
      </activation>
      <properties>
        <test.tags>cluster</test.tags>
        <linters.skip>${skipTests}</linters.skip>
      </properties>
    </profile>
    <profile>
      <id>tools-share</id>
      <activation>
        <property>
          <name>share</name>
          <value>tools</value>
        </property>
      </activation>
      <properties>
        <examples.skip>${skipTests}</examples.skip>
      </properties>
    </profile>
    <profile>
      <id>long-part</id>
      <activation>
        <property>
          <name>share</name>
          <value>long</value>
        </property>
      </activation>
      <properties>
        <test.tags>long | long-form</test.tags>
        <test.length>any() | none()</test.length>
        <tests.seconds>14400</tests.seconds>
        <!-- Its classes run whole rings. Several at once starve each other, and miss their time limits. -->
        <test.processes>1</test.processes>
      </properties>
    </profile>
    <profile>
      <!-- "-Dtest=NodeLossTest" runs a class, whichever part it belongs to. -->
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.part>named</test.part>
        <test.tags>any() | none()</test.tags>
      </properties>
    </profile>
    <profile>
      <!-- "-Donly=http": of the modules in the build, only the one with the tests in io.gramme.http runs and checks them. -->
      <id>other-module</id>
      <activation>
        <property>
          <name>only</name>
        </property>
        <file>
          <missing>${basedir}/src/test/java/io/gramme/${only}</missing>
        </file>
      </activation>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
  </profiles>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <executions>
            <!-- Shares the fixtures of a module's tests with the tests of server; where a module names a phase. -->
            <execution>
              <id>fixtures</id>
              <phase>none</phase>
              <goals>
                <goal>test-jar</goal>
              </goals>
              <configuration>
                <!-- With -Dmaven.test.skip=true, Maven still resolves this jar, so it must exist. -->
                <skip>false</skip>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <executions>
            <!-- Of a module's tests, for scripts that run what stands among them; where a module names the plugin. -->
            <execution>
              <id>test-classpath</id>
              <phase>process-test-classes</phase>
              <goals>
                <goal>build-classpath</goal>
              </goals>
              <configuration>
                <includeScope>test</includeScope>
                <outputFile>${project.build.directory}/test-classpath</outputFile>
                <regenerateFile>true</regenerateFile>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>io.github.git-commit-id</groupId>
          <artifactId>git-commit-id-maven-plugin</artifactId>
          <version>10.1.1</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>tools</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>${maven.compiler.release}</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>3.10</version>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <!-- classfile: Scala's annotations; processing: test annotations without a processor. -->
            <arg>-Xlint:all,-classfile,-processing</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>-Xmx768m ${jvm.args} ${test.jvm.args} ${test.keystores} ${test.waits}</argLine>
          <trimStackTrace>false</trimStackTrace>
          <forkCount>${test.processes}</forkCount>
          <!-- The same on every machine: tests that share a cluster find the data of earlier ones. -->
          <runOrder>alphabetical</runOrder>
          <groups>(${test.tags}) &amp; (${test.length})</groups>
          <!-- A class can have tests in several parts. -->
          <reportsDirectory>${project.build.directory}/surefire-reports/${test.part}</reportsDirectory>
          <systemPropertyVariables>
            <test.part>${test.part}</test.part>
          </systemPropertyVariables>
          <forkedProcessTimeoutInSeconds>${tests.seconds}</forkedProcessTimeoutInSeconds>
          <includes>
            <include>**/*Test.java</include>
            <include>**/*Properties.java</include>
          </includes>
          <properties>
            <configurationParameters>
              jqwik.reporting.onlyfailures = true
              junit.jupiter.execution.timeout.default = ${test.minutes} m
              junit.jupiter.execution.timeout.thread.mode.default = separate_thread
              junit.jupiter.execution.timeout.threaddump.enabled = true
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <includes>
              <include>src/main/java/**/*.java</include>
              <include>src/test/java/**/*.java</include>
              <include>src/test/generated/*.java</include>
              <!-- The root project formats these, because a module sees only its own folder. -->
              <include>examples/sessions/**/*.java</include>
            </includes>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
