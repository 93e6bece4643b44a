# Measurements: make measure NAME=backlog MESSAGES=5000000
# The Makefile supplies the variables.

##@ Measurements for make measure NAME=...

.PHONY: viewer backlog many-queues broadcast destinations devices recovery follower-return zone-return large-stream log-archive space

viewer: build ## Measures what somebody costs who looks at 100,000 queues: ARGS="--filled 10000"
	@$(JDK) python3 chaos-tests/load/viewer.py $(ARGS)

backlog: ## Fills a small node with each kind of backlog, kills it and drains it: MESSAGES=5000000 HEAP=256m KINDS=fifo+delayed
	@$(TEST) --no-setup 'LargeBacklogTest$(if $(KINDS),#$(KINDS))' $(SHOW) $(FULL_SPEED) -Dtern.backlog.measures=true -Dtern.backlog.messages=$(or $(MESSAGES),5000000) -Dtern.backlog.heap=$(or $(HEAP),256m) $(ARGS)

many-queues: ## Gives queues old backlogs, and a twentieth as many FIFO queues receive attempts, on 256 MB: QUEUES=10000 MESSAGES=600 RECEIVES=10000
	@$(TEST) --no-setup 'ManyQueuesTest' $(SHOW) $(FULL_SPEED) -Dtern.many.queues=$(or $(QUEUES),10000) -Dtern.many.messages=$(or $(MESSAGES),600) -Dtern.many.receives=$(or $(RECEIVES),10000) $(ARGS)

broadcast: ## Publishes to a topic with many devices at a local gateway: DEVICES=1000000 CASES=kills+costs+outage
	@$(TEST) --no-setup 'WideTopicTest$(if $(CASES),#$(CASES))' $(SHOW) $(FULL_SPEED) -Dtern.broadcast.devices=$(or $(DEVICES),1000000) $(ARGS)

destinations: ## Measures deliveries to a web server, a push gateway and a mail relay that take their time: DELIVERIES=50000
	@$(TEST) --no-setup 'SlowDestinationsTest$(if $(CASES),#$(CASES))' $(SHOW) $(FULL_SPEED) -Dtern.destinations.deliveries=$(or $(DELIVERIES),30000) $(ARGS)

devices: ## Broadcasts to devices at mocks of APNs and FCM, and moves them to another node: DEVICES=100000 CASES=broadcast
	@$(TEST) --no-setup 'ManyDevicesTest$(if $(CASES),#$(CASES))' $(SHOW) $(FULL_SPEED) -Dtern.push.devices=$(or $(DEVICES),100000) $(ARGS)

recovery: ## Measures how long queues take no message after a fault: TIMES=3 FAULTS=hung-disk,pause
	@$(JDK) chaos-tests/chaos.sh RecoveryMain -Dchaos.times=$(or $(TIMES),10) -Dchaos.nemeses=$(FAULTS) $(ARGS)

follower-return: ## A follower of a large backlog catches up while 10 MB a second are sent: MEGABYTES=5000
	@$(TEST) --no-setup 'ReturningFollowerTest' $(SHOW) $(FULL_SPEED) -Dtern.backlog.megabytes=$(or $(MEGABYTES),5000) $(ARGS)

zone-return: ## Measures calls a second while a zone is lost and comes back: ARGS=-Dchaos.perSecond=400
	@$(JDK) chaos-tests/chaos.sh ZoneReturnMain $(ARGS)

large-stream: ## Measures a start, a follower's return and a second backup with a large stream; needs four times its size: MEGABYTES=20000
	@$(TEST) --no-setup 'LargeStreamTest' $(SHOW) $(FULL_SPEED) -Dtern.stream.megabytes=$(or $(MEGABYTES),20000) $(ARGS)

log-archive: ## Measures the CPU time and the lag of the log archive, and a replay: SECONDS=20
	@$(TEST) --no-setup 'LogArchiveCostTest' $(SHOW) $(FULL_SPEED) -Dtern.archive.seconds=$(or $(SECONDS),20) $(ARGS)

space: ## Removes a large backlog in each way, and waits for its disk space on three nodes: MEGABYTES=3000
	@$(TEST) --no-setup 'SpaceReturnTest' $(SHOW) $(FULL_SPEED) -Dtern.space.megabytes=$(or $(MEGABYTES),3000) $(ARGS)
