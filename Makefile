# Every verb is one line; the scripts behind them find a JDK 25 and Maven, or fetch them.
JDK := deploy/local/with-jdk.sh
MVN := deploy/local/progress.sh ./mvnw -q
# Nodes and clients with both compilers, for tests that move gigabytes.
FULL_SPEED := -Dtern.fullSpeed=true -Dtern.test.jvm='--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Xmx1g'
.DEFAULT_GOAL := build
.PHONY: build check test nightly conformance fill scripts-rewrite cli-docs console console-pictures manifests simulate kills chaos membership mutations fuzz policies signatures upgrade recovery follower-return large-stream links log-archive space zone-return kubernetes kubernetes-pages image package library test-libraries warm run cluster bench viewer

build: ## Builds the jar of the server and of the command tern, without the gates.
	@$(JDK) deploy/local/build.sh

check: ## Runs every gate and the tests that need no cluster.
	@$(MVN) verify -pl '!chaos-tests' $(ARGS)

test: ## Runs every gate and every test; installs the client SDKs that the tests use.
	@chaos-tests/src/test/clients/install.sh && npm --prefix broker-server/console run --silent check && .ci/slowest ./mvnw verify -T 2 -Dtern.tests=beside

nightly: ## Runs the tests that "make test" leaves to the night: every fault once, and what guards limits that seldom change.
	@chaos-tests/src/test/clients/install.sh && .ci/slowest ./mvnw verify -pl chaos-tests -am -Dgroups=nightly

conformance: ## Runs every conformance case with both SDKs, on one node and on three; make test has each on one of them. With ACCESS=closed of a closed cluster.
	@chaos-tests/src/test/clients/install.sh && .ci/slowest ./mvnw verify -pl chaos-tests -am -Dtern.tests=beside -Dtern.skipOthers -Dtern.everyDeployment=true -Dtern.access=$(or $(ACCESS),open)

fill: ## Fills the memory of one node and of three with everything that clients can make grow: make fill SECONDS=600 HEAP=512m
	@$(MVN) verify -pl chaos-tests -am -Dtest='MemoryTest' -Dgroups=nightly -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance -Dtern.fill.cluster=true -Dtern.fill.seconds=$(or $(SECONDS),600) -Dtern.fill.heap=$(or $(HEAP),512m)

scripts-rewrite: ## Rewrites the expected parts of the scripts; review the diff.
	@$(MVN) test -pl storage/state-machine -am -Dtest='ScriptTest' -Dsurefire.failIfNoSpecifiedTests=false -Dscripts.rewrite=true

cli-docs: ## Rewrites docs/cli.md and docs/configuration.md from the commands.
	@$(MVN) test -pl broker-server/node -am -Dtest='CommandPagesTest' -Dsurefire.failIfNoSpecifiedTests=false -Dcli.rewrite=true

console: ## Formats the console's sources, and rewrites the files that a node serves of them; needs Node.js.
	@cd broker-server/console && { [ node_modules/.package-lock.json -nt package-lock.json ] || npm ci; } && npm run --silent format && npm run --silent types && npm run --silent build

console-pictures: ## Rewrites the pictures of docs/console.md from three nodes that serve a shop.
	@chaos-tests/src/test/clients/install.sh && $(MVN) verify -pl chaos-tests -am -Dtest='ConsoleTest#eachOnOneDeployment' -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance -Dconsole.files=tour -Dconsole.cases=pictures -Dconsole.slow=true && cp chaos-tests/target/console/manual/*.png docs/pictures

manifests: ## Rewrites deploy/kubernetes/install.yaml from the Helm chart.
	@$(MVN) test -pl deploy/helm -Dtest='InstallManifestTest' -Dmanifests.rewrite=true

simulate: ## Runs the whole cluster in one thread: make simulate SEEDS=100000 FIRST=1, or SEED=17, or TRACE=17
	@$(MVN) verify -pl chaos-tests -am -Dtest='ClusterSimulatorTest#promisesHold,StreamSimulatorTest#promisesHold,$(if $(SEED)$(TRACE),,HealingSimulatorTest#promisesHold)' -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance -Dsimulator.seeds=$(or $(SEEDS),10000) -Dsimulator.first=$(or $(FIRST),1) $(if $(SEED),-Dsimulator.seed=$(SEED)) $(if $(TRACE),-Dsimulator.trace=$(TRACE))

kills: ## Kills nodes under load: make kills KILLS=20
	@chaos-tests/src/test/clients/install.sh && $(MVN) verify -pl chaos-tests -am -Dtest='KillTest,FanOutTest' -Dgroups='!never' -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance -Dtern.chaos.kills=$(or $(KILLS),10) -Dtern.chaos.fanOutKills=$(or $(KILLS),10)

chaos: build ## Random faults on nodes in containers: make chaos SEED=1 SEEDS=10 MINUTES=30
	@$(JDK) chaos-tests/chaos.sh ChaosMain -Dchaos.seed=$(or $(SEED),1) -Dchaos.seeds=$(or $(SEEDS),10) -Dchaos.minutes=$(or $(MINUTES),600) $(ARGS)

membership: build ## Three nodes become six and three again, alone, with a node cut off, with kill -9 in each move: make membership SEED=1
	@$(JDK) chaos-tests/chaos.sh ChaosMain -Dchaos.each=true -Dchaos.seed=$(or $(SEED),1) -Dchaos.partitions=6 -Dchaos.nemeses=kill-leader,grow-and-shrink,grow-and-shrink-cut,grow-and-shrink-kills $(ARGS)

mutations: build ## Proves on containers that checkers can fail: nine planted bugs, each found.
	@$(JDK) chaos-tests/chaos.sh MutationMain $(ARGS)

fuzz: ## Runs every parser of the project under a fuzzer: make fuzz SECONDS=60 INPUTS=2000000 PARSERS="json imports"
	@$(JDK) chaos-tests/fuzz.sh $(or $(SECONDS),60) $(or $(INPUTS),-1) $(or $(SEED),1) $(PARSERS)

policies: ## Compares our verdicts with those of another evaluator: make policies CASES=200000 SEED=1
	@chaos-tests/src/test/clients/install.sh && $(MVN) verify -pl chaos-tests -am -Dtest='PolicyJudgeTest' -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance -Dtern.policies=$(or $(CASES),200000) -Dtern.policies.seed=$(or $(SEED),1)

signatures: ## Changes one byte of signed requests, twenty times each: make signatures REQUESTS=50000 SEED=1
	@$(MVN) test -pl broker-server/protocols -am -Dtest='RandomSignaturesTest' -Dsurefire.failIfNoSpecifiedTests=false -Dtern.signatures=$(or $(REQUESTS),50000) -Dtern.signatures.seed=$(or $(SEED),1)

upgrade: ## Upgrades three nodes from commit 90938bb5, rolls back, then enables authentication and encryption, under load.
	@jar=$$($(JDK) chaos-tests/first-release.sh) && previous=$$($(JDK) chaos-tests/first-release.sh 2b34d369) && $(MVN) verify -pl chaos-tests -am -Dtest='FirstReleaseTest,ServiceRollbackTest,PackagesTest#jar+archive+debianPackage' -Dgroups='!never' -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance -Dtern.firstJar="$$jar" -Dtern.previousJar="$$previous"

recovery: build ## Measures how long queues take no message after a fault: make recovery TIMES=100
	@$(JDK) chaos-tests/chaos.sh RecoveryMain -Dchaos.times=$(or $(TIMES),10) $(ARGS)

follower-return: ## A follower of a large backlog catches up while 10 MB a second are sent: make follower-return MEGABYTES=5000
	@$(MVN) verify -pl chaos-tests -am -Dtest='ReturningFollowerTest' -Dgroups=nightly -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance $(FULL_SPEED) -Dtern.backlog.megabytes=$(or $(MEGABYTES),5000)

large-stream: ## Measures a start, a follower's return and a second backup with a large stream; needs four times its size: make large-stream MEGABYTES=20000
	@$(MVN) verify -pl chaos-tests -am -Dtest='LargeStreamTest' -Dgroups=nightly -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance $(FULL_SPEED) -Dtern.stream.megabytes=$(or $(MEGABYTES),20000) $(ARGS)

links: ## Moves messages over each kind of link under faults, and outlasts a silent remote: make links MESSAGES=50000 SECONDS=600
	@$(MVN) verify -pl chaos-tests -am -Dtest='LinkFaultsTest,LinkOutageTest' -Dgroups=nightly -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance -Dtern.links.messages=$(or $(MESSAGES),50000) -Dtern.links.faults=6 -Dtern.links.outageSeconds=$(or $(SECONDS),600) $(ARGS)

log-archive: ## Measures the CPU time and the lag of the log archive, and a replay: make log-archive SECONDS=20
	@$(MVN) verify -pl chaos-tests -am -Dtest='LogArchiveCostTest' -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance $(FULL_SPEED) -Dtern.archive.seconds=$(or $(SECONDS),20) $(ARGS)

space: ## Removes a large backlog in each way, and waits for its disk space on three nodes: make space MEGABYTES=3000
	@$(MVN) verify -pl chaos-tests -am -Dtest='SpaceReturnTest' -Dgroups=nightly -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance $(FULL_SPEED) -Dtern.space.megabytes=$(or $(MEGABYTES),3000)

zone-return: build ## Measures calls a second while a zone is lost and comes back: make zone-return ARGS=-Dchaos.perSecond=400
	@$(JDK) chaos-tests/chaos.sh ZoneReturnMain -Dtern.jar=../broker-server/node/target/tern.jar -Dtern.jvmOptions=../broker-server/node/src/main/launch/jvm.options $(ARGS)

kubernetes: ## Installs and upgrades the chart on the Kubernetes of KUBECONFIG: make kubernetes IMAGE=registry.example.org/tern:0.1.0
	@$(if $(IMAGE),TERN_IMAGE=$(IMAGE)) $(if $(FIRST_IMAGE),TERN_FIRST_IMAGE=$(FIRST_IMAGE)) $(MVN) verify -pl chaos-tests -am -Dtest='KubernetesTest,UpgradePoliciesTest,ClosedReleaseTest,NetworkPolicyTest' -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance

kubernetes-pages: ## Runs the commands of the pages on the Kubernetes of KUBECONFIG, in the namespace tern: see docs/kubernetes.md.
	@$(MVN) verify -pl chaos-tests -am -Dtest='WalksTest#kubernetes*' -Dsurefire.failIfNoSpecifiedTests=false -Dtern.skipConformance -Dtern.pagesOnKubernetes=true

image: build ## Builds the image of a node on this machine's JDK: make image TAG=tern:local
	@deploy/image/build.sh $(or $(TAG),tern:local)

package: build ## Builds the archive, the Debian package, the single jar and the image file, with their checksums.
	@$(JDK) deploy/package/build.sh $(KINDS)

library: ## Writes the Java client to a folder that is a Maven repository: make library FOLDER=target/repository
	@deploy/local/library.sh "$(or $(FOLDER),target/repository)" $(ARGS)

test-libraries: build ## Installs the JUnit extension and the Testcontainers module in the local Maven repository, or with FOLDER=... in a folder.
	@deploy/local/test-libraries.sh "$(FOLDER)" $(ARGS)

warm: build ## Trains the JVM for this build, so that nodes of this checkout start warm: make warm TRAINING_SECONDS=40
	@$(JDK) deploy/local/progress.sh deploy/local/node-cache.sh || echo 'No AOT cache: nodes start cold.'

run: build ## Serves one durable node with data in ./data: make run ARGS="--port 9324"
	@$(JDK) deploy/local/serve.sh --welcome $(ARGS)

cluster: warm ## Serves three nodes in three zones on this machine.
	@$(JDK) deploy/local/cluster.sh $(ARGS)

bench: warm ## Measures one node, three nodes, ElasticMQ and RabbitMQ in one run: make bench ARGS="--quick"
	@MVN="$$PWD/mvnw" $(JDK) chaos-tests/load/bench.sh $(ARGS)

viewer: build ## Measures what somebody costs who looks at 100,000 queues: make viewer ARGS="--filled 10000"
	@$(JDK) python3 chaos-tests/load/viewer.py $(ARGS)
