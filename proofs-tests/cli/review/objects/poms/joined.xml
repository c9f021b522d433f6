<!-- SPDX-License-Identifier: Apache-2.0 -->
<project>
  <artifactId>bad</artifactId>
  <properties><a>parts</a><b>${a}/more</b></properties>
  <modules><module>good</module><module>${b}/bad</module></modules>
</project>
