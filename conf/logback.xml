<?xml version="1.0" encoding="UTF-8"?>
<!--
  Log of a node. Options (-D), or environment variables such as GRAMME_LOG_FORMAT:
    gramme.log.level     TRACE, DEBUG, INFO (default), WARN, ERROR
    gramme.log.to        console (default) or file
    gramme.log.dir       directory of the file, default "logs"
    gramme.log.format    text (default), or json: one object per line
  scripts/gramme start logs to a file in its run directory by default.
  Files roll daily and at 50 MB; at most 14 days and 1 GB are kept.
  The audit log has a file of its own, audit.log, with one JSON object per line; it is kept for a year, up to 1 GB.
-->
<configuration>
  <!-- Hides a warning about the unused appender. Remove this line to see Logback's messages about your changes. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>

  <!-- Like %msg and %ex, but escape control characters, so that requests cannot forge lines. -->
  <conversionRule conversionWord="text" class="io.gramme.http.app.LogMessage"/>
  <conversionRule conversionWord="trace" class="io.gramme.http.app.LogStackTrace"/>

  <variable name="level" value="${gramme.log.level:-${GRAMME_LOG_LEVEL:-INFO}}"/>
  <variable name="to" value="${gramme.log.to:-${GRAMME_LOG_TO:-console}}"/>
  <variable name="dir" value="${gramme.log.dir:-${GRAMME_LOG_DIR:-logs}}"/>
  <variable name="format" value="${gramme.log.format:-${GRAMME_LOG_FORMAT:-text}}"/>
  <variable name="encoder-json" value="io.gramme.http.app.JsonLog"/>
  <variable name="encoder" value="${encoder-${format}:-ch.qos.logback.classic.encoder.PatternLayoutEncoder}"/>
  <variable name="line" value="%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{36} - %text%n%trace"/>

  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="${encoder}">
      <pattern>${line}</pattern>
    </encoder>
  </appender>

  <appender name="file" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${dir}/gramme.log</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
      <fileNamePattern>${dir}/gramme.%d{yyyy-MM-dd}.%i.log.gz</fileNamePattern>
      <maxFileSize>50MB</maxFileSize>
      <maxHistory>14</maxHistory>
      <totalSizeCap>1GB</totalSizeCap>
    </rollingPolicy>
    <encoder class="${encoder}">
      <pattern>${line}</pattern>
    </encoder>
  </appender>

  <appender name="audit-console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%msg%n</pattern>
    </encoder>
  </appender>

  <appender name="audit-file" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${dir}/audit.log</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
      <fileNamePattern>${dir}/audit.%d{yyyy-MM-dd}.%i.log.gz</fileNamePattern>
      <maxFileSize>50MB</maxFileSize>
      <maxHistory>366</maxHistory>
      <totalSizeCap>1GB</totalSizeCap>
    </rollingPolicy>
    <encoder>
      <pattern>%msg%n</pattern>
    </encoder>
  </appender>

  <logger name="gramme.audit" level="INFO" additivity="false">
    <appender-ref ref="audit-${to}"/>
  </logger>

  <root level="${level}">
    <appender-ref ref="${to}"/>
  </root>
</configuration>
