<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0"><modules><module>good</module><module>parts/more/faulty</module></modules></project>
