<!-- SPDX-License-Identifier: Apache-2.0 -->
<project>
  <artifactId>bad</artifactId>
  <properties><a>good</a><a>parts/more/bad</a></properties>
  <modules><module>good</module><module>${a}</module></modules>
</project>
