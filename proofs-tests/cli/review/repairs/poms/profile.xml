<!-- SPDX-License-Identifier: Apache-2.0 -->
<project><modules><module>good</module></modules><profiles><profile><properties><part>parts/more/faulty</part></properties><modules><module>${part}</module></modules></profile></profiles></project>
