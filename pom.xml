<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>dev.reseat</groupId>
    <artifactId>reseat</artifactId>
    <version>0.9.13</version>
    <name>Reseat</name>
    <description>Reload Vault and OpenBao plugins, and see per mount and per node whether it took effect.</description>
    <licenses>
        <license>
            <name>Apache-2.0</name>
            <url>https://www.apache.org/licenses/LICENSE-2.0</url>
        </license>
    </licenses>

    <properties>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <project.build.outputTimestamp>2027-01-01T00:00:00Z</project.build.outputTimestamp>
        <maven.compiler.release>25</maven.compiler.release>

        <!-- libraries of the program -->
        <javafx.version>27.0.1.1</javafx.version>
        <atlantafx.version>3.0.0</atlantafx.version>
        <controlsfx.version>11.2.7</controlsfx.version>
        <okhttp.version>5.5.1</okhttp.version>
        <jackson.version>3.3.1</jackson.version>
        <sqlite.version>3.55.0.0</sqlite.version>
        <keychain.version>1.0.3</keychain.version>
        <jna.version>5.19.1</jna.version>
        <picocli.version>4.7.7</picocli.version>
        <slf4j.version>2.0.20</slf4j.version>
        <logback.version>1.6.10</logback.version>
        <jspecify.version>1.0.1</jspecify.version>

        <!-- libraries of the tests -->
        <junit.version>5.14.5</junit.version>
        <testfx.version>4.0.18</testfx.version>
        <archunit.version>1.5.1</archunit.version>
        <unboundid.version>7.0.7</unboundid.version>
        <commonmark.version>0.33.0</commonmark.version>
        <errorprone.version>2.54.0</errorprone.version>
        <nullaway.version>0.14.4</nullaway.version>

        <!-- A test run is too short for the optimizing compiler and for a heap that grows. Only Linux has huge pages. -->
        <memory.jvm>-XX:+UseSerialGC -Xms512m -Xmn256m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</memory.jvm>
        <quick.jvm>${memory.jvm} -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m</quick.jvm>
        <real.jvm>${memory.jvm} -XX:+UnlockDiagnosticVMOptions "-XX:CompilerDirectivesFile=${project.basedir}/src/test/jvm/compiler.json"</real.jvm>
        <headless.jvm>-Dglass.platform=Headless -Dprism.order=sw -Djavafx.animation.pulse=250 --enable-native-access=javafx.graphics,org.xerial.sqlitejdbc,dev.reseat --add-opens=javafx.graphics/com.sun.javafx.application=ALL-UNNAMED --add-opens=javafx.graphics/com.sun.glass.ui=dev.reseat --add-opens=dev.reseat/dev.reseat.servers=ALL-UNNAMED --add-opens=dev.reseat/dev.reseat.ui.window.fixtures=ALL-UNNAMED</headless.jvm>
        <test.jvm>${quick.jvm} ${headless.jvm}</test.jvm>
        <screen.jvm>${quick.jvm} -Dprism.order=sw -Dglass.gtk.uiScale=1 --enable-native-access=javafx.graphics,org.xerial.sqlitejdbc,dev.reseat --add-opens=dev.reseat/dev.reseat.screen=ALL-UNNAMED</screen.jvm>

        <!-- properties that can be set on Maven's command line -->
        <maven.test.skip>false</maven.test.skip>
        <reseat.args />
        <reseat.manual>${project.build.directory}/manual</reseat.manual>
        <bench.mounts>14000</bench.mounts>
        <bench.only />
        <truth.args>2.7.2 1 20</truth.args>

        <!-- Maven plugins -->
        <!-- the last one that runs on Debian's Maven 3.8, and so can tell that it is too old -->
        <enforcer.plugin.version>3.7.0</enforcer.plugin.version>
        <compiler.plugin.version>3.16.0</compiler.plugin.version>
        <resources.plugin.version>3.5.0</resources.plugin.version>
        <surefire.plugin.version>3.7.0</surefire.plugin.version>
        <jar.plugin.version>3.5.1</jar.plugin.version>
        <exec.plugin.version>3.8.1</exec.plugin.version>
        <dependency.plugin.version>3.11.0</dependency.plugin.version>
        <cyclonedx.plugin.version>2.9.3</cyclonedx.plugin.version>
        <spotless.plugin.version>3.12.0</spotless.plugin.version>
        <googlejavaformat.version>2.0.0</googlejavaformat.version>
    </properties>

    <dependencies>
        <!-- user interface -->
        <dependency>
            <groupId>org.openjfx</groupId>
            <artifactId>javafx-controls</artifactId>
            <version>${javafx.version}</version>
        </dependency>
        <dependency>
            <groupId>io.github.mkpaz</groupId>
            <artifactId>atlantafx-base</artifactId>
            <version>${atlantafx.version}</version>
        </dependency>
        <dependency>
            <groupId>org.controlsfx</groupId>
            <artifactId>controlsfx</artifactId>
            <version>${controlsfx.version}</version>
        </dependency>

        <!-- network, storage, command line -->
        <dependency>
            <groupId>com.squareup.okhttp3</groupId>
            <artifactId>okhttp-jvm</artifactId>
            <version>${okhttp.version}</version>
        </dependency>
        <dependency>
            <groupId>tools.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
            <version>${jackson.version}</version>
        </dependency>
        <dependency>
            <groupId>org.xerial</groupId>
            <artifactId>sqlite-jdbc</artifactId>
            <version>${sqlite.version}</version>
        </dependency>
        <dependency>
            <groupId>com.microsoft</groupId>
            <artifactId>credential-secure-storage</artifactId>
            <version>${keychain.version}</version>
            <exclusions>
                <exclusion>
                    <groupId>net.java.dev.jna</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <!-- JNA with module descriptors, which jlink needs -->
        <dependency>
            <groupId>net.java.dev.jna</groupId>
            <artifactId>jna-jpms</artifactId>
            <version>${jna.version}</version>
        </dependency>
        <dependency>
            <groupId>net.java.dev.jna</groupId>
            <artifactId>jna-platform-jpms</artifactId>
            <version>${jna.version}</version>
        </dependency>
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
            <version>${picocli.version}</version>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
            <version>${slf4j.version}</version>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-jdk-platform-logging</artifactId>
            <version>${slf4j.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <version>${logback.version}</version>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
            <version>${jspecify.version}</version>
        </dependency>

        <!-- tests -->
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <version>${junit.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.testfx</groupId>
            <artifactId>testfx-core</artifactId>
            <version>${testfx.version}</version>
            <scope>test</scope>
            <exclusions>
                <!-- with OSGi on the module path, Ikonli tries to use it and fails -->
                <exclusion>
                    <groupId>org.osgi</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>org.testfx</groupId>
            <artifactId>testfx-junit5</artifactId>
            <version>${testfx.version}</version>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>org.osgi</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit-junit5</artifactId>
            <version>${archunit.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.squareup.okhttp3</groupId>
            <artifactId>mockwebserver3</artifactId>
            <version>${okhttp.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.unboundid</groupId>
            <artifactId>unboundid-ldapsdk</artifactId>
            <version>${unboundid.version}</version>
            <scope>test</scope>
        </dependency>

        <!-- renders the manual; the scope keeps it out of the program -->
        <dependency>
            <groupId>org.commonmark</groupId>
            <artifactId>commonmark-ext-gfm-tables</artifactId>
            <version>${commonmark.version}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <resource>
                <directory>src/main/resources</directory>
                <excludes>
                    <exclude>dev/reseat/app/version.properties</exclude>
                </excludes>
            </resource>
            <resource>
                <directory>src/main/resources</directory>
                <filtering>true</filtering>
                <includes>
                    <include>dev/reseat/app/version.properties</include>
                </includes>
            </resource>
        </resources>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-enforcer-plugin</artifactId>
                <version>${enforcer.plugin.version}</version>
                <executions>
                    <execution>
                        <id>tools</id>
                        <goals>
                            <goal>enforce</goal>
                        </goals>
                        <configuration>
                            <rules>
                                <requireJavaVersion>
                                    <version>[25,26)</version>
                                    <message>Reseat needs a JDK 25, but Maven runs on Java ${java.version}. Set JAVA_HOME to a JDK 25.</message>
                                </requireJavaVersion>
                                <requireMavenVersion>
                                    <version>[3.10,)</version>
                                    <message>Reseat needs Maven 3.10 or newer, but this is ${maven.version}. Get it from https://maven.apache.org.</message>
                                </requireMavenVersion>
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-resources-plugin</artifactId>
                <version>${resources.plugin.version}</version>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <version>${compiler.plugin.version}</version>
                <configuration>
                    <fork>true</fork>
                    <executable>${java.home}/bin/javac</executable>
                    <showWarnings>true</showWarnings>
                    <compilerArgs>
                        <arg>-Xlint:all,-processing,-requires-automatic,-requires-transitive-automatic,-exports</arg>
                        <arg>-Werror</arg>
                        <!-- javac ends before the optimizing compiler pays off -->
                        <arg>-J-XX:TieredStopAtLevel=1</arg>
                        <arg>-J-XX:+UseSerialGC</arg>
                        <arg>-J-Xms512m</arg>
                    </compilerArgs>
                </configuration>
                <executions>
                    <!-- Error Prone and NullAway, in mvn verify only. It writes no classes, so no file ever counts as checked already.
                         Maven warns that the artifact's file changes, but nothing here uses that. -->
                    <execution>
                        <id>lint</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>compile</goal>
                            <goal>testCompile</goal>
                        </goals>
                        <configuration>
                            <outputDirectory>${project.build.directory}/lint</outputDirectory>
                            <compilerArgs combine.children="append">
                                <!-- the checks run long enough for the optimizing compiler, which gets an idle core -->
                                <arg>-J-XX:TieredStopAtLevel=4</arg>
                                <arg>-J-XX:-UseSerialGC</arg>
                                <arg>-J-XX:+UseParallelGC</arg>
                                <arg>-J-Xms2g</arg>
                                <arg>-XDcompilePolicy=simple</arg>
                                <arg>--should-stop=ifError=FLOW</arg>
                                <arg>--should-stop=ifNoError=FLOW</arg>
                                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true</arg>
                                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                            </compilerArgs>
                            <annotationProcessorPaths>
                                <path>
                                    <groupId>com.google.errorprone</groupId>
                                    <artifactId>error_prone_core</artifactId>
                                    <version>${errorprone.version}</version>
                                </path>
                                <path>
                                    <groupId>com.uber.nullaway</groupId>
                                    <artifactId>nullaway</artifactId>
                                    <version>${nullaway.version}</version>
                                </path>
                            </annotationProcessorPaths>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <version>${surefire.plugin.version}</version>
                <configuration>
                    <argLine>${test.jvm}</argLine>
                    <trimStackTrace>true</trimStackTrace>
                </configuration>
                <executions>
                    <!-- one more process than processors, because some tests wait -->
                    <execution>
                        <id>default-test</id>
                        <configuration>
                            <excludedGroups>pictures | real | slow | screen</excludedGroups>
                            <forkCount>3</forkCount>
                            <!-- starts the slow tests of the package ui first -->
                            <runOrder>reversealphabetical</runOrder>
                            <!-- runs the tests of a class in parallel only if the class is annotated so -->
                            <properties>
                                <configurationParameters>
                                    junit.jupiter.execution.parallel.enabled = true
                                    junit.jupiter.execution.parallel.config.strategy = fixed
                                    junit.jupiter.execution.parallel.config.fixed.parallelism = 8
                                    junit.jupiter.execution.parallel.config.fixed.max-pool-size = 8
                                </configurationParameters>
                            </properties>
                            <argLine>${test.jvm} "-Djavafx.cachedir=${project.build.directory}/javafx-${surefire.forkNumber}"</argLine>
                        </configuration>
                    </execution>
                    <!-- goes through all screens, and draws the window in hundreds of states to target/pictures -->
                    <execution>
                        <id>pictures</id>
                        <phase>integration-test</phase>
                        <goals>
                            <goal>test</goal>
                        </goals>
                        <configuration>
                            <groups>pictures</groups>
                            <forkCount>2</forkCount>
                            <argLine>${test.jvm} "-Djavafx.cachedir=${project.build.directory}/javafx-${surefire.forkNumber}"</argLine>
                        </configuration>
                    </execution>
                    <!-- tests with real servers and whole programs; six classes run at once, because they mostly wait -->
                    <execution>
                        <id>real</id>
                        <phase>integration-test</phase>
                        <goals>
                            <goal>test</goal>
                        </goals>
                        <configuration>
                            <groups>real | slow</groups>
                            <argLine>${real.jvm} ${headless.jvm}</argLine>
                            <properties>
                                <configurationParameters>
                                    junit.jupiter.execution.parallel.enabled = true
                                    junit.jupiter.execution.parallel.mode.classes.default = concurrent
                                    junit.jupiter.execution.parallel.config.strategy = fixed
                                    junit.jupiter.execution.parallel.config.fixed.parallelism = 6
                                    junit.jupiter.execution.parallel.config.fixed.max-pool-size = 6
                                </configurationParameters>
                            </properties>
                        </configuration>
                    </execution>
                    <!-- tests that need a display; they start a virtual one -->
                    <execution>
                        <id>screen</id>
                        <phase>integration-test</phase>
                        <goals>
                            <goal>test</goal>
                        </goals>
                        <configuration>
                            <groups>screen</groups>
                            <forkCount>2</forkCount>
                            <argLine>${screen.jvm} "-Djavafx.cachedir=${project.build.directory}/javafx-${surefire.forkNumber}"</argLine>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <version>${jar.plugin.version}</version>
                <executions>
                    <!-- disabled, because packaging/image.sh creates the jar -->
                    <execution>
                        <id>default-jar</id>
                        <phase>none</phase>
                    </execution>
                </executions>
            </plugin>
            <!-- packaging/ copies the jars with this plugin -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <version>${dependency.plugin.version}</version>
            </plugin>
            <!-- packaging/ creates the software bill of materials with this plugin -->
            <plugin>
                <groupId>org.cyclonedx</groupId>
                <artifactId>cyclonedx-maven-plugin</artifactId>
                <version>${cyclonedx.plugin.version}</version>
                <configuration>
                    <schemaVersion>1.6</schemaVersion>
                    <outputFormat>json</outputFormat>
                    <outputDirectory>${project.build.directory}</outputDirectory>
                    <includeProvidedScope>false</includeProvidedScope>
                    <includeSystemScope>false</includeSystemScope>
                    <skipAttach>true</skipAttach>
                </configuration>
            </plugin>
            <!-- mvn compile exec:exec starts Reseat; -Dreseat.args passes arguments -->
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <version>${exec.plugin.version}</version>
                <configuration>
                    <executable>${java.home}/bin/java</executable>
                    <arguments>
                        <argument>--enable-native-access=javafx.graphics,org.xerial.sqlitejdbc,com.sun.jna,dev.reseat</argument>
                        <!-- as in packaging/java.args -->
                        <argument>--add-exports=com.microsoft.credentialstorage/com.microsoft.credentialstorage.implementation.windows=com.sun.jna</argument>
                        <argument>-Dreseat.args=${reseat.args}</argument>
                        <!-- output folder of the tour, which runs if there is no display -->
                        <argument>-Dreseat.tour=target/tour</argument>
                        <argument>-Dreseat.manual=${reseat.manual}</argument>
                        <argument>--module-path</argument>
                        <modulepath />
                        <argument>--module</argument>
                        <argument>dev.reseat/dev.reseat.app.Main</argument>
                    </arguments>
                </configuration>
                <executions>
                    <execution>
                        <id>manual</id>
                        <phase>process-resources</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <classpathScope>test</classpathScope>
                            <arguments combine.self="override">
                                <argument>-XX:TieredStopAtLevel=1</argument>
                                <argument>-classpath</argument>
                                <classpath />
                                <argument>packaging/Manual.java</argument>
                                <argument>${reseat.manual}</argument>
                            </arguments>
                        </configuration>
                    </execution>
                    <!-- prints the skipped tests, and the tools to install for them -->
                    <execution>
                        <id>skipped</id>
                        <phase>test</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <skip>${maven.test.skip}</skip>
                            <arguments combine.self="override">
                                <argument>-cp</argument>
                                <argument>${project.build.testOutputDirectory}</argument>
                                <argument>dev.reseat.servers.SkippedTests</argument>
                                <argument>${project.build.directory}/surefire-reports</argument>
                                <argument>${maven.build.timestamp}</argument>
                            </arguments>
                        </configuration>
                    </execution>
                    <execution>
                        <id>all-skipped</id>
                        <phase>verify</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <skip>${maven.test.skip}</skip>
                            <arguments combine.self="override">
                                <argument>-cp</argument>
                                <argument>${project.build.testOutputDirectory}</argument>
                                <argument>dev.reseat.servers.SkippedTests</argument>
                                <argument>${project.build.directory}/surefire-reports</argument>
                                <argument>${maven.build.timestamp}</argument>
                            </arguments>
                        </configuration>
                    </execution>
                    <!-- mvn -q test-compile exec:exec@benchmark -Dbench=Table -->
                    <execution>
                        <id>benchmark</id>
                        <configuration>
                            <classpathScope>test</classpathScope>
                            <arguments combine.self="override">
                                <argument>-Dglass.platform=Headless</argument>
                                <argument>-Dprism.order=sw</argument>
                                <argument>--enable-native-access=ALL-UNNAMED</argument>
                                <argument>-Dbench.only=${bench.only}</argument>
                                <argument>-classpath</argument>
                                <classpath />
                                <argument>dev.reseat.bench.${bench}Benchmark</argument>
                                <argument>${bench.mounts}</argument>
                            </arguments>
                        </configuration>
                    </execution>
                    <!-- mvn -q test-compile exec:exec@truth -Dtruth.args="2.7.2 1 100" -->
                    <execution>
                        <id>truth</id>
                        <configuration>
                            <classpathScope>test</classpathScope>
                            <arguments combine.self="override">
                                <!-- quick elections, so that a paused leader gets a successor -->
                                <argument>-Draft.multiplier=1</argument>
                                <argument>-classpath</argument>
                                <classpath />
                                <argument>dev.reseat.truth.Proof</argument>
                                <argument>${truth.args}</argument>
                            </arguments>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>com.diffplug.spotless</groupId>
                <artifactId>spotless-maven-plugin</artifactId>
                <version>${spotless.plugin.version}</version>
                <executions>
                    <!-- the first phase that mvn test doesn't reach; the long tests come later -->
                    <execution>
                        <id>format</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>check</goal>
                        </goals>
                    </execution>
                </executions>
                <configuration>
                    <java>
                        <googleJavaFormat>
                            <version>${googlejavaformat.version}</version>
                            <style>AOSP</style>
                            <reflowLongStrings>false</reflowLongStrings>
                            <formatJavadoc>false</formatJavadoc>
                        </googleJavaFormat>
                        <trimTrailingWhitespace />
                        <endWithNewline />
                    </java>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
