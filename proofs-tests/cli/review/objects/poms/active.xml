<!-- SPDX-License-Identifier: Apache-2.0 -->
<project>
  <artifactId>bad</artifactId>
  <properties><a>good</a></properties>
  <modules><module>good</module><module>${a}</module></modules>
  <profiles><profile>
    <activation><activeByDefault>true</activeByDefault></activation>
    <properties><a>parts/more/bad</a></properties>
  </profile></profiles>
</project>
