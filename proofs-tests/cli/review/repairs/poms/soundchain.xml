<!-- SPDX-License-Identifier: Apache-2.0 -->
<project><properties><part>good</part><name>${part}</name></properties><modules><module>${name}</module></modules></project>
