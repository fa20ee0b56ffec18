<?xml version="1.0" encoding="UTF-8"?>
<!-- Only names the libraries of Client.java, which `java` runs from its source. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.kubeloop</groupId>
  <artifactId>fabric8-client-test</artifactId>
  <version>1</version>
  <prerequisites>
    <maven>3.10</maven>
  </prerequisites>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <fabric8.version>8.0.0</fabric8.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
      <version>${fabric8.version}</version>
    </dependency>
  </dependencies>
</project>
