<!-- SPDX-License-Identifier: Apache-2.0 -->
<project>
  <artifactId>bad</artifactId>
  <properties><a>${project.basedir}/parts/more</a></properties>
  <modules><module>good</module><module>${a}/bad</module></modules>
</project>
