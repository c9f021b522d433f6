<!-- SPDX-License-Identifier: Apache-2.0 -->
<project><properties><part>good</part></properties><modules><module>${part}</module></modules><profiles><profile><id>all</id><properties><part>parts/more/faulty</part></properties></profile></profiles></project>
