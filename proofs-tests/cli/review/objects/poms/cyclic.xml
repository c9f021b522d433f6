<!-- SPDX-License-Identifier: Apache-2.0 -->
<project>
  <artifactId>bad</artifactId>
  <properties><a>${b}</a><b>${a}</b></properties>
  <modules><module>good</module><module>${a}</module></modules>
</project>
