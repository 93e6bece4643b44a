# Test runs that take settings of their own: make suite NAME=simulate SEEDS=100000
# The Makefile supplies the variables.

##@ Runs for make suite NAME=...

.PHONY: conformance simulate random-raft fuzz policies signatures saturation fill links membership mutations kubernetes-pages console-pictures

conformance: ## Runs the conformance cases that are in no suite on both one node and three; ACCESS=closed requires authentication.
	@$(TEST) conformance -Dtern.everyDeployment=true -Dtern.access=$(or $(ACCESS),open) $(ARGS)

simulate: ## Runs the whole cluster in one thread: SEEDS=100000 FIRST=1, or SEED=17, or TRACE=17
	@$(TEST) --no-setup 'ClusterSimulatorTest#promisesHold,StreamSimulatorTest#promisesHold' $(SHOW) $(if $(SEED)$(TRACE),,'HealingSimulatorTest#promisesHold') -Dsimulator.seeds=$(or $(SEEDS),10000) -Dsimulator.first=$(or $(FIRST),1) $(if $(SEED),-Dsimulator.seed=$(SEED)) $(if $(TRACE),-Dsimulator.trace=$(TRACE)) $(ARGS)

random-raft: ## Runs real Ratis and RocksDB through seeded faults in one JVM: MINUTES=60 SEED=1000
	@$(TEST) --no-setup 'RandomRaftTest' $(SHOW) -Dtern.raft.minutes=$(or $(MINUTES),10) -Dtern.raft.seed=$(or $(SEED),1) $(ARGS)

fuzz: ## Runs every parser of the project under a fuzzer: SECONDS=60 INPUTS=2000000 PARSERS="json imports"
	@$(JDK) chaos-tests/fuzz.sh $(or $(SECONDS),60) $(or $(INPUTS),-1) $(or $(SEED),1) $(PARSERS)

policies: ## Compares our verdicts with those of another evaluator: CASES=200000 SEED=1
	@$(TEST) 'PolicyJudgeTest' $(SHOW) -Dtern.policies=$(or $(CASES),200000) -Dtern.policies.seed=$(or $(SEED),1) $(ARGS)

signatures: ## Changes one byte of signed requests, twenty times each: REQUESTS=50000 SEED=1
	@$(TEST) --no-setup 'RandomSignaturesTest' $(SHOW) -Dtern.signatures=$(or $(REQUESTS),50000) -Dtern.signatures.seed=$(or $(SEED),1) $(ARGS)

saturation: ## Saturates three nodes, and expects stable leaders; SLOW_MILLIS=400 delays each flush of all disks: MINUTES=10
	@$(TEST) 'SaturationTest#noNodeEndsAndLeadersStay' $(SHOW) $(FULL_SPEED) -Dtern.saturation.seconds=$$((60 * $(or $(MINUTES),10))) -Dtern.saturation.slowMillis=$(or $(SLOW_MILLIS),0) $(ARGS)

fill: ## Fills the memory of one node and of three with everything that clients can make grow: SECONDS=600 HEAP=512m
	@$(TEST) --no-setup 'MemoryTest' $(SHOW) -Dtern.fill.cluster=true -Dtern.fill.seconds=$(or $(SECONDS),600) -Dtern.fill.heap=$(or $(HEAP),512m) $(ARGS)

links: ## Moves messages over each kind of link under faults, and outlasts a silent remote: MESSAGES=50000 SECONDS=600
	@$(TEST) --no-setup 'LinkFaultsTest,LinkOutageTest' $(SHOW) -Dtern.links.messages=$(or $(MESSAGES),50000) -Dtern.links.faults=6 -Dtern.links.outageSeconds=$(or $(SECONDS),600) $(ARGS)

membership: ## Three nodes become six and three again, alone, with a node cut off, with kill -9 in each move: SEED=1
	@$(JDK) chaos-tests/chaos.sh ChaosMain -Dchaos.each=true -Dchaos.seed=$(or $(SEED),1) -Dchaos.nodes=3 -Dchaos.partitions=6 -Dchaos.nemeses=kill-leader,grow-and-shrink,grow-and-shrink-cut,grow-and-shrink-kills $(ARGS)

mutations: ## Proves on containers that checkers can fail: each planted bug must be found.
	@$(JDK) chaos-tests/chaos.sh MutationMain $(ARGS)

kubernetes-pages: ## Runs the commands of the pages on the Kubernetes of KUBECONFIG, in the namespace tern: see docs/operation/kubernetes.md.
	@$(TEST) --no-setup 'WalksTest#kubernetes*' $(SHOW) -Dtern.pagesOnKubernetes=true $(ARGS)

console-pictures: ## Rewrites the pictures of docs/operation/console.md from three nodes that serve a shop.
	@CONSOLE_CHART_SECONDS=150 $(TEST) 'ConsoleTest#eachOnOneDeployment' $(SHOW) -Dconsole.files=tour -Dconsole.cases=pictures -Dconsole.slow=true && cp chaos-tests/target/console/manual/*.png docs/pictures
