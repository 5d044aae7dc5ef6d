<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>fedcat.counterparts</groupId>
  <artifactId>edc</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>org.eclipse.edc</groupId>
      <artifactId>controlplane-base-bom</artifactId>
      <version>0.15.1</version>
      <!-- EDC depends on this as a jar, but Jetty publishes only a POM. -->
      <exclusions>
        <exclusion>
          <groupId>org.eclipse.jetty.websocket</groupId>
          <artifactId>jetty-websocket</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.eclipse.edc</groupId>
      <artifactId>iam-mock</artifactId>
      <version>0.15.1</version>
    </dependency>
  </dependencies>
</project>
