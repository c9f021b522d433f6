<!-- SPDX-License-Identifier: Apache-2.0 -->
<project><profiles><profile><properties><part>good</part></properties><modules><module>${part}</module></modules></profile></profiles></project>
