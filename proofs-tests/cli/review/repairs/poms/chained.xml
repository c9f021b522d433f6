<!-- SPDX-License-Identifier: Apache-2.0 -->
<project><properties><part>parts/more/faulty</part><name>${part}</name></properties><modules><module>good</module><module>${name}</module></modules></project>
