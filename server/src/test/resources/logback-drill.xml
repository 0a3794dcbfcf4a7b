<!-- The nodes of a drill share one process. Their logs would hide its results, so they go to a file. -->
<configuration>
  <appender name="FILE" class="ch.qos.logback.core.FileAppender">
    <file>${drill.log}</file>
    <append>false</append>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %X{pekkoAddress} %logger{0} %msg%n</pattern></encoder>
  </appender>
  <logger name="io.gramme" level="INFO"/>
  <root level="ERROR"><appender-ref ref="FILE"/></root>
</configuration>
