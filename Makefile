# Every target is short; the scripts behind them find a JDK 25 and Maven, or fetch them.
JDK := deploy/local/with-jdk.sh
TEST := $(JDK) chaos-tests/test.sh
# $(call switches,RESUME's value,RECORD's value) gives the options of the test runner.
switches = $(if $(filter 1,$(1)),--resume) $(if $(filter 1,$(2)),--record)
# For chosen classes, whose output is what one wants to see.
SHOW := --jobs=1 -Dtern.test.verbose=true
# Nodes and clients with both compilers, for tests that move gigabytes.
FULL_SPEED := -Dtern.fullSpeed=true -XX:TieredStopAtLevel=4
# Whether NAME is a target of that file in chaos-tests, and the command that runs it.
has = $(filter $(NAME),$(shell sed -n 's/^\.PHONY://p' chaos-tests/$(1).mk))
run = $(MAKE) --no-print-directory -f Makefile -f chaos-tests/$(1).mk $(NAME)
.DEFAULT_GOAL := build
.PHONY: help build run cluster warm check lint test test-system test-slice next-slice suite test-all kubernetes scripts-rewrite cli-docs console manifests chaos soak bench measure image package release library test-libraries

##@ Build and run

help: ## Lists the targets.
	@awk -F ':.*## ' '/^##@ / { printf "\n%s\n", substr($$0, 5) } /^[a-z-]+:.*## / { printf "  %-17s %s\n", $$1, $$2 }' Makefile chaos-tests/suites.mk chaos-tests/measurements.mk

build: ## Builds the jar of the server and of the command tern, without the gates.
	@$(JDK) deploy/local/build.sh

run: build ## Serves one durable node with data in ./data: make run ARGS="--port 9324"
	@$(JDK) deploy/local/serve.sh --welcome $(ARGS)

cluster: warm ## Serves three nodes in three zones on this machine.
	@$(JDK) deploy/local/cluster.sh $(ARGS)

warm: build ## Trains the JVM for this build, so that nodes of this checkout start warm: make warm TRAINING_SECONDS=40
	@$(JDK) deploy/local/progress.sh deploy/local/node-cache.sh || echo 'No AOT cache: nodes start cold.'

##@ Test

check: ## Runs the Java gates and the tests that need no cluster.
	@$(TEST) --no-setup check $(ARGS)

lint: ## Checks scripts with ShellCheck and Ruff, and Java with Error Prone and NullAway.
	@chaos-tests/lint/scripts.sh
	@$(TEST) --no-setup lint -XX:TieredStopAtLevel=4 $(ARGS)

test: ## Runs the gates, the module tests, conformance and a case for each service; needs only what make run needs.
	@$(TEST) --no-setup test $(call switches,$(RESUME),$(RECORD)) $(ARGS)

test-system: ## Runs the console, other languages, the older SDK and the other end-to-end cases; installs what they need.
	@$(TEST) system $(call switches,$(RESUME),$(RECORD)) $(ARGS)

test-slice: ## Runs the current twenty minutes of the suites; RECORD=1 records the times of its classes.
	@$(TEST) slice $(call switches,$(RESUME),$(RECORD)) $(ARGS)

next-slice: ## Makes the next slice the current one; commit chaos-tests/slice.txt.
	@$(TEST) --no-setup --next-slice

suite: ## Runs a suite of longer tests, a class, or one of the runs below: make suite NAME=recovery, or NAME=HealTest
	@set -f; $(if $(call has,suites),$(call run,suites),$(TEST) $(NAME) $(call switches,$(RESUME),$(RECORD)) $(ARGS))

test-all: ## Runs every suite but kubernetes, and prints one table; RESUME=1 keeps the classes that have passed.
	@$(TEST) all $(call switches,$(RESUME),$(RECORD)) $(ARGS)

kubernetes: ## Tests the chart on a Kubernetes that it starts, or with IMAGE=registry.example.org/tern:TAG on that of KUBECONFIG.
	@$(if $(IMAGE),TERN_IMAGE=$(IMAGE)) $(if $(OLD_IMAGE),TERN_OLD_IMAGE=$(OLD_IMAGE)) $(JDK) chaos-tests/kubernetes/test.sh '$(NAME)' $(SHOW) $(ARGS)

##@ Rewrite generated files

scripts-rewrite: ## Rewrites the expected parts of the scripts; review the diff.
	@$(TEST) --no-setup 'script.ScriptTest#scripts' $(SHOW) -Dscripts.rewrite=true $(ARGS)

cli-docs: ## Rewrites docs/cli.md and docs/configuration.md from the commands.
	@$(TEST) --no-setup 'CommandPagesTest' $(SHOW) -Dcli.rewrite=true $(ARGS)

console: ## Formats the console's sources, and rewrites the files that a node serves of them; needs Node.js.
	@cd broker-server/console && { [ node_modules/.package-lock.json -nt package-lock.json ] || npm ci; } && npm run --silent format && npm run --silent types && npm run --silent build

manifests: ## Writes the POM's version into the Helm chart, and rewrites deploy/kubernetes/install.yaml.
	@$(TEST) --no-setup 'InstallManifestTest' $(SHOW) -Dmanifests.rewrite=true $(ARGS)

##@ Faults

# The optimizing compiler of the workloads would take a tenth of two cores from the nodes.
chaos: ## Random faults on nodes in containers: make chaos SEED=1 SEEDS=10 MINUTES=30
	@$(JDK) chaos-tests/chaos.sh ChaosMain -XX:TieredStopAtLevel=1 -Dchaos.seed=$(or $(SEED),1) -Dchaos.seeds=$(or $(SEEDS),10) -Dchaos.minutes=$(or $(MINUTES),600) $(ARGS)

soak: ## Every service on three secured nodes, with backups and faults; charts what one node uses: make soak MINUTES=90
	@$(JDK) chaos-tests/chaos.sh SoakMain -Xmx10g -Dchaos.seed=$(or $(SEED),1) -Dchaos.minutes=$(or $(MINUTES),90) $(ARGS)

##@ Measure

bench: warm ## Measures one node, three nodes, ElasticMQ and RabbitMQ in one run: make bench ARGS="--quick"
	@MVN="$$PWD/mvnw" $(JDK) chaos-tests/load/bench.sh $(ARGS)

measure: ## Runs one of the measurements below: make measure NAME=backlog
	@$(if $(call has,measurements),$(call run,measurements),echo 'NAME must be one of the measurements that make help lists.' >&2; exit 2)

##@ Package

image: build ## Builds the image of a node on this machine's JDK: make image TAG=tern:local
	@deploy/image/build.sh $(or $(TAG),tern:local)

package: build ## Builds the archive, the Debian package, the single jar and the image file, with their checksums.
	@$(JDK) deploy/package/build.sh $(KINDS)

release: ## Builds all files of a release from the last commit into dist/release, and checks them.
	@$(JDK) deploy/release/build.sh $(ARGS)

library: ## Writes the Java client to a folder that is a Maven repository: make library FOLDER=target/repository
	@deploy/local/library.sh "$(or $(FOLDER),target/repository)" $(ARGS)

test-libraries: build ## Installs the JUnit extension and the Testcontainers module in the local Maven repository, or with FOLDER=... in a folder.
	@deploy/local/test-libraries.sh "$(FOLDER)" $(ARGS)
