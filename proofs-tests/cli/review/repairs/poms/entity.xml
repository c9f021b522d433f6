<!-- SPDX-License-Identifier: Apache-2.0 -->
<project><name>R&amp;D &oslash;</name><modules><module>good</module><module>parts/more/faulty</module></modules></project>
