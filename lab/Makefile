# The lab: a module of its own. `make help` prints the targets. From the
# repository's root, `make lab` and `make test-lab` come here.

SHELL := bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help

include ../hack/go.mk

.PHONY: help
help: ## Print the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  %-18s %s\n", $$1, $$2 }' Makefile

.PHONY: build
build: command ## Build the command etcdlab into ../bin and the parts it runs into ../bin/lab
	../bin/etcdlab build

.PHONY: command
command:
	@echo 'building etcdlab'
	@$(GO_BUILD) -v -ldflags '-w -X $(VERSION_VARIABLE)=$(VERSION)' -o ../bin/etcdlab ./cmd/etcdlab $(PROGRESS)

# Listing the packages downloads just the modules that have them. If that fails, the build tries again and says why.
.PHONY: download
download:
	@$(GO) list -deps -tags kubernetes ./cmd/... tool >/dev/null 2>&1 || true

.PHONY: lab
lab: operator command ## Start the lab with the operator and watch it
	../bin/etcdlab up --operator-pod --operator-binary ../bin/cluster-etcd-operator

.PHONY: lint
lint: ## Check the sources of the lab's modules
	@test -z "$$(gofmt -l .)" || { echo 'not formatted:'; gofmt -l .; exit 1; } >&2
	$(GO) vet ./...
	$(GO) -C .. build -o bin/tools/staticcheck honnef.co/go/tools/cmd/staticcheck
	../bin/tools/staticcheck ./...

.PHONY: test
test: ## Run the tests that start nothing
	$(GO_TEST) -short $$($(GO) list ./... | grep -v /selftest$$) | $(REPORT)
	@# It reads the operator's sources, of which the test cache knows nothing.
	$(GO_TEST) -count=1 ./internal/scenarios/selftest | $(REPORT)

# One lab can run at a time, hence one scenario and one test package after the
# other. SEED plays the same choices again.
SEED ?= 1
FULL_SEEDS ?= 1 2 3
# `make test` plays the first of SHORT, and `make test-ci` the others. With more,
# .ci/run would exceed its hour on a new machine.
# REPEATED is played with every one of FULL_SEEDS, the others with SEED.
SHORT := replace-one dead-host restore
FURTHER := operator-killed rotate-signer replace-three-at-once learner-host-dies two-drains-no-deadlock two-voters-left-no-drain \
	broken-link new-host-reaches-only-the-leader new-address-waits short-fault-under-hold \
	operator-moves-off-a-dead-host operator-keeps-or-loses-the-lease
REPEATED := replace-one replace-created-first replace-three-at-once dead-host learner-host-dies operator-killed

.PHONY: operator
operator:
	$(MAKE) -C .. build

.PHONY: operator-only
operator-only:
	@$(MAKE) -C .. build-operator

.PHONY: demo
demo: ## Replace a machine under load, watch it, and judge what happened
	@echo '[1/3] the operator; the modules of the lab are downloaded meanwhile'
	@$(MAKE) --no-print-directory -j2 download operator-only
	@echo '[2/3] the lab: Kubernetes, etcd and the Machine controllers'
	@$(MAKE) --no-print-directory build
	@echo '[3/3] a replacement'
	../bin/etcdlab run --brief replace-created-first

.PHONY: test-lab test-lab-sources test-replacement test-lab-failures
test-lab: operator build test-lab-sources ## Check the sources, run the tests that start nothing, and play the short scenarios with the operator
	../bin/etcdlab run --seed $(SEED) $(SHORT)

test-lab-sources: lint test

test-replacement: operator build
	../bin/etcdlab run --brief --seed $(SEED) $(firstword $(SHORT))

test-lab-failures: operator build
	../bin/etcdlab run --seed $(SEED) $(filter-out $(firstword $(SHORT)),$(SHORT))

.PHONY: test-lab-further
test-lab-further: operator build ## Play further situations that the operator must carry through
	../bin/etcdlab run --seed $(SEED) $(FURTHER)

# The lab uses the oc that is on PATH, or else a stand-in.
.PHONY: test-oc test-manual programs
test-oc test-manual test-scenarios: export PATH := $(abspath ../bin/oc/bin):$(PATH)
programs:
	@../hack/conda.sh s3
	@../hack/conda.sh oc

test-oc: operator build programs
	../bin/etcdlab run --seed $(SEED) manual-inspect

test-manual: operator build programs
	../bin/etcdlab run --seed $(SEED) $$(../bin/etcdlab list --names | grep -e ^manual- -e -from-the-bucket)

.PHONY: test-live
test-live: ## Run the tests that bring up labs without the operator
	$(GO) test -count=1 -p 1 -timeout 30m ./...

# One that fails keeps no other from being played.
.PHONY: test-scenarios
test-scenarios: operator build programs ## Play every scenario with the operator, the first six with each of FULL_SEEDS
	failed=0; \
	for seed in $(FULL_SEEDS); do ../bin/etcdlab run --seed $$seed $(REPEATED) || failed=1; done; \
	others=$$(../bin/etcdlab list --names | grep -vxF "$$(printf '%s\n' $(REPEATED))"); \
	../bin/etcdlab run --seed $(SEED) $$others ../test/alerts/scenarios/{lost-hosts,full-database}.yaml || failed=1; \
	exit $$failed

.PHONY: simulate
simulate: ## Play scenarios or walks in virtual time; ARGS are those of etcdsim
	@echo 'building etcdsim'
	@$(GO_BUILD) -v -ldflags -w -o ../bin/etcdsim ./cmd/etcdsim $(PROGRESS)
	@cd .. && bin/etcdsim $(ARGS)

.PHONY: selftest
selftest: build ## Break the operator's rules, one at a time, and see that scenarios notice
	../bin/etcdlab selftest

# CAMPAIGN_SEED plays the same walks again; without, a new one is drawn and printed.
HOURS ?= 0.5
CAMPAIGN_SEED ?=

.PHONY: campaign
campaign: operator build ## Play random walks of faults and user actions for HOURS (default 0.5)
	../bin/etcdlab campaign --hours $(HOURS) $(if $(CAMPAIGN_SEED),--seed $(CAMPAIGN_SEED))

.PHONY: test-lab-full
test-lab-full: test-live test-scenarios ## Run all tests, and play every scenario
