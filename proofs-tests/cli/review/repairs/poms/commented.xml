<!-- SPDX-License-Identifier: Apache-2.0 -->
<project><modules><module>good</module><!-- <module>missing</module> --></modules></project>
