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
  <artifactId>gramme-multi-jvm-tests</artifactId>
  <name>Gramme Multi-JVM tests</name>

  <properties>
    <!-- By default, a class has the whole machine for its nodes. -->
    <test.processes>1</test.processes>
    <!-- These classes run two at a time, after the others, because their nodes often wait for timers. Such a class has its own
         nodes and folders, and asserts no response time. One whose clients or nodes keep two cores busy is quicker alone. -->
    <test.paired>
      BackupTest, ClosedRingTest, ConsistentKeysTest, ContractTest, DistributionTest, ForegroundNodeTest, LauncherTest,
      LongSimulationTest, MovedNodesTest, PreparedStartTest, RandomRequestsTest, RedisLauncherTest, SettingsTest,
      ShortTimersSuite, ThreeNodesSuite, WholeManualSuite
    </test.paired>
    <!-- These classes share a ring with others, and run as a part of their suite. -->
    <test.in-suites>
      AnyNodeServesEveryKeyTest, BadInputTest, CleanStopTest, ClusterMergeTest, DamagedJournalTest, FiveNodesTest,
      JoiningNodeTest, LostMemberTest, MergingTypesTest, MonitoringTest, NoRiakSuiteTest, NodeLossTest,
      OutdatedDiskTest, OverviewTest, PartitionTest, RandomPropertiesTest, RecordsOnFiveNodesTest, ReplacementTest,
      RollingRestartTest, SessionsOnFiveNodesTest, UnreachableReplicaTest, WatchTest, WholeClusterRestartTest, WipedDiskTest,
      ZoneLossTest, BucketViewTest, ClusterViewTest, KeyViewTest, EditorTest, UnsavedTextTest,
      ManualChangeFeedTest, ManualClientsTest, ManualConsistentTypesTest, ManualCoverageTest, ManualImportExportTest,
      ManualIndexesTest, ManualInstallTest, ManualJavaClientTest, ManualKeysTest, ManualMeasuringTest, ManualRingLabTest,
      ManualSessionsTest, ManualTestingTest, ManualTourOfDataTest, ManualTourOfRingTest, ManualTrialRestoreTest,
      ReadmeTest
    </test.in-suites>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gramme</groupId>
      <artifactId>gramme-bench</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gramme</groupId>
      <artifactId>gramme-server</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gramme</groupId>
      <artifactId>gramme-cli</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gramme</groupId>
      <artifactId>gramme-client</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.basho.riak</groupId>
      <artifactId>riak-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-suite</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes>
              <!-- Also the application for Spring. -->
              <include>src/test/**/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <!-- Writes the class path with which scripts/soak and scripts/fuzz run. -->
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- This module is the last, so the run ends with its minutes and its slowest classes. -->
            <id>slowest</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${skipTests}</skip>
              <executable>bash</executable>
              <arguments>
                <argument>../.ci/slowest</argument>
                <argument>${test.part}=${session.startTime.time}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>cluster</id>
      <activation>
        <property>
          <name>share</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <!-- Installs Riak's clients for Node.js, as package-lock.json names them. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>riak-clients</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${skipTests}</skip>
                  <executable>npm</executable>
                  <arguments>
                    <argument>ci</argument>
                    <argument>--ignore-scripts</argument>
                    <argument>--loglevel=error</argument>
                    <argument>--no-audit</argument>
                    <argument>--no-fund</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <configuration>
                  <includes combine.children="append">
                    <include>**/*Suite.java</include>
                  </includes>
                  <excludes>
                    <exclude>**/*$*</exclude>
                    <exclude>${test.paired}</exclude>
                    <exclude>${test.in-suites}</exclude>
                  </excludes>
                </configuration>
              </execution>
              <execution>
                <id>paired</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <includes combine.self="override">
                    <include>${test.paired}</include>
                  </includes>
                  <forkCount>2</forkCount>
                  <!-- The longest classes begin first, so that both processes end together. -->
                  <runOrder>reversealphabetical</runOrder>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- "-Dtest" replaces the lists of both executions, so a class would run twice. -->
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>paired</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
