<!-- SPDX-License-Identifier: Apache-2.0 -->
<project><modules><module>good</module><module>parts/more/faulty/pom.xml</module></modules></project>
