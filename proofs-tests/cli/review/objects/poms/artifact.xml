<!-- SPDX-License-Identifier: Apache-2.0 -->
<project>
  <artifactId>bad</artifactId>
  <properties></properties>
  <modules><module>good</module><module>parts/more/${project.artifactId}</module></modules>
</project>
