<!-- The tests cause warnings on purpose. -->
<configuration>
  <root level="OFF"/>
</configuration>
