<!-- SPDX-License-Identifier: Apache-2.0 -->
<project>
  <artifactId>bad</artifactId>
  <properties><a>parts/more/bad</a><b>${a}</b><c>${b}</c><d>${c}</d><e>${d}</e><f>${e}</f></properties>
  <modules><module>good</module><module>${f}</module></modules>
</project>
