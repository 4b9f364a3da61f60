# Every target is documented by the text behind its `##`; `make help` prints it.

SHELL := bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.NOTPARALLEL:

include hack/go.mk

# The versions of etcd for `make test-next-etcd`. All other tests run the one that OpenShift ships.
NEXT_ETCD ?= v3.6.18 v3.7.5
# Time spent on each fuzz target by `make test-fuzz`.
FUZZTIME ?= 60s
# The model keeps every state that it has seen; without a limit the collector
# lets the heap double before it starts to work.
MODEL_MEMORY ?= 4GiB
# Walks in each world, and where they start: a fixed seed makes two runs of the
# same revision tell the same. 0 draws one, and a failure prints it.
WALKS ?= 300
WALK_SEED ?= 1

.PHONY: help
help: ## Print the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  %-20s %s\n", $$1, $$2 }' Makefile

# The extension of openshift-tests, which the image has compressed.
TESTS := cluster-etcd-operator-tests-ext
.PHONY: build
build: ## Build the operator into bin/
	@echo 'building the operator, etcd-member, the plugin and the test extension'
	@$(GO_BUILD) -v -ldflags '-X $(VERSION_VARIABLE)=$(VERSION)' -o bin/ ./cmd/... $(PROGRESS)
	@cd bin && if [[ $(TESTS) -nt $(TESTS).gz ]]; then gzip -n1 <$(TESTS) >.$(TESTS).gz && mv .$(TESTS).gz $(TESTS).gz; fi

# All that `make demo` needs of this module. It links faster without debug information.
.PHONY: build-operator
build-operator:
	@echo 'building the operator'
	@$(GO_BUILD) -v -ldflags '-w -X $(VERSION_VARIABLE)=$(VERSION)' -o bin/ ./cmd/cluster-etcd-operator $(PROGRESS)

.PHONY: sample
sample: ## Build the plugin, and explain a sample must-gather in which a Machine is stuck in Deleting
	@echo 'building the plugin'
	@$(GO_BUILD) -v -ldflags '-X $(VERSION_VARIABLE)=$(VERSION)' -o bin/ ./cmd/oc-etcd $(PROGRESS)
	@$(GO_BUILD) -v -o bin/tools/ ./test/explain/write $(PROGRESS)
	@rm -rf bin/sample && bin/tools/write S1 bin/sample
	bin/oc-etcd explain --from-dir bin/sample

# What `make image` builds, and with which tool. IMAGE_FLAGS can set the Dockerfile's BUILDER_IMAGE and BASE_IMAGE.
IMAGE ?= cluster-etcd-operator
IMAGE_BUILDER ?= $(firstword $(shell command -v podman buildah docker))
IMAGE_FLAGS ?=
.PHONY: image
image: ## Build the image IMAGE from the Dockerfile, with podman, buildah or docker
	$(or $(IMAGE_BUILDER),$(error install podman, buildah or docker)) build $(IMAGE_FLAGS) --build-arg VERSION=$(VERSION) -t $(IMAGE) .

# What `make dist` builds for, and the URL below which its archives will be published.
PLATFORMS ?= linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64
DIST_URL ?=
.PHONY: dist
dist: export VERSION := $(VERSION)
dist: export PLATFORMS := $(PLATFORMS)
dist: export DIST_URL := $(DIST_URL)
dist: ## Write archives of oc-etcd for PLATFORMS, checksums and a krew manifest into dist/ (minutes for each platform)
	@GO=$(GO) VERSION_VARIABLE=$(VERSION_VARIABLE) hack/dist.sh

.PHONY: release
release: ## Check, record, build and tag the release VERSION; see docs/dev/releasing.md
	@GO=$(GO) hack/release.sh '$(if $(filter command line,$(origin VERSION)),$(VERSION))'

# It is no dependency of the module, and no part of CI, because its database is on the internet.
GOVULNCHECK ?= golang.org/x/vuln/cmd/govulncheck@v1.11.0
.PHONY: vulncheck
vulncheck: ## Look for known vulnerabilities in the code that the binaries call, with govulncheck
	GOBIN='$(CURDIR)/bin/tools' $(GO) install $(GOVULNCHECK)
	bin/tools/govulncheck ./cmd/...

.PHONY: verify
verify: ## Run every static check, list all failures at the end
	@GO=$(GO) hack/verify.sh

.PHONY: lint
lint: ## Run the checks that look at source code only (gofmt, vet, staticcheck, shellcheck)
	@GO=$(GO) hack/verify.sh gofmt vet staticcheck shellcheck

.PHONY: update
update: ## Rewrite what verify compares: formatting, go.mod, vendor/, generated documents
	@GO=$(GO) hack/update.sh

.PHONY: test
test: ## Run the unit tests, the small worlds of the models, the simulated scenarios, and one replacement in the lab
	@hack/steps.sh test-unit simulate test-replacement

.PHONY: test-ci
test-ci: ## Run what CI runs besides verify and test: the enumeration, planted faults, race detector, integration, more of the lab
	@hack/steps.sh test-exhaustive test-planted-faults test-race test-integration test-lab-sources test-lab-failures

# The import rules read more than the test cache knows of. test-planted-faults sees that the model finds faults.
.PHONY: test-unit
test-unit: ## Run the unit tests, the import rules and the small worlds of the models
	$(GO_TEST) -skip '^TestFaultsAreFound$$' $$($(GO) list ./... | grep -v /test/architecture) | $(REPORT)
	$(GO_TEST) -count=1 ./test/architecture/... | $(REPORT)

# The enumeration and the models print what they covered, also from the cache.
.PHONY: test-exhaustive
test-exhaustive: ## Decide every world of the enumeration
	ALL_WORLDS=1 $(GO_TEST) -timeout 20m ./test/exhaustive/... | $(REPORT) -v

# What these tests look at is outside of what the test cache knows.
.PHONY: test-integration
test-integration: lab-parts s3-server ## Run clients and controllers against real etcd processes and a real API server
	$(GO_TEST) -tags integration -count=1 -p 1 -parallel 4 -timeout 30m ./test/integration/... | $(REPORT)

.PHONY: s3-server
s3-server: ## Install the S3 server of the tests into bin/s3, if micromamba is there
	@hack/conda.sh s3

.PHONY: test-minio
test-minio: ## Run the tests of off-site copies against MinIO, which micromamba installs into bin/minio
	@hack/conda.sh minio
	S3_SERVER=minio $(GO_TEST) -tags integration -count=1 -parallel 4 -timeout 20m ./test/integration/s3 | $(REPORT)

.PHONY: test-power-cuts
test-power-cuts: lab-parts ## Kill a restore, and cut its power, before each change on the disk (minutes; as root)
	POWER_CUTS=1 $(GO) test -tags integration -count=1 -v -timeout 30m -run BeforeEachChange ./test/integration/etcd

.PHONY: test-bit-flips
test-bit-flips: lab-parts ## Flip 200 random bits of a member's database and WAL, one at a time (20 minutes)
	BIT_FLIPS=200 $(GO) test -tags integration -count=1 -v -timeout 90m -run FlippedBit ./test/integration/etcd

.PHONY: test-remedies
test-remedies: lab-parts ## Break real members in many ways, and follow the remedies of explain (minutes)
	SLOW_REMEDIES=1 $(GO) test -tags integration -count=1 -v -timeout 30m -parallel 6 -run SlowRemedies ./test/integration/etcd

# etcd and Kubernetes are built in that mode too. The next target that needs them builds the ordinary ones again.
.PHONY: test-fips
test-fips: export GOFIPS140 := v1.0.0
test-fips: export CGO_ENABLED := 0
test-fips: ## Build everything for FIPS mode, check the binaries, and install, replace, rotate and restore with them
	$(MAKE) build lab-parts
	$(GO) test -vet=off -tags fips -count=1 ./test/fipstest
	bin/etcdlab run install replace-one rotate-signer restore

.PHONY: test-next-etcd
test-next-etcd: build lab-parts ## Run the tests with real etcd processes, and a replacement, on each version in NEXT_ETCD
	for version in $(NEXT_ETCD); do \
		bin/etcdlab build --etcd-version $$version; \
		TEST_ETCD_DIR=etcd-$$version $(GO) test -tags integration -count=1 -parallel 4 -timeout 30m ./test/integration/etcd; \
		bin/etcdlab run --brief --etcd-version $$version replace-one; \
	done

# The build only fills the cache, faster than `go test` would.
.PHONY: test-race
test-race: ## Run the unit tests of packages with goroutines or locks under the race detector
	packages=$$(GO=$(GO) hack/concurrent.sh ./pkg/... ./internal/... ./cmd/...); \
	$(GO_BUILD) -v -race $$packages $(PROGRESS); \
	$(GO_TEST) -race -short $$packages | $(REPORT)

.PHONY: test-planted-faults
test-planted-faults: ## See that the model finds each fault of earlier rules
	$(GO_TEST) -run '^TestFaultsAreFound$$' ./test/model/... | $(REPORT)

.PHONY: test-model
test-model: ## Explore sequences of moves with the model checker, default size
	ALL_WORLDS=1 WALKS=$(WALKS) WALK_SEED=$(WALK_SEED) GOMEMLIMIT=$(MODEL_MEMORY) \
		$(GO_TEST) $(if $(filter 0,$(WALK_SEED)),-count=1) -timeout 30m ./test/model/... | $(REPORT) -v
	ALL_WORLDS=1 $(GO_TEST) ./test/recovery/... | $(REPORT) -v

.PHONY: test-model-full
test-model-full: ## Explore the larger worlds with the model checker as well (a quarter of an hour)
	MODEL_FULL=1 GOMEMLIMIT=$(MODEL_MEMORY) $(GO) test -count=1 -v -timeout 12h -run '^TestModelFull$$' ./test/model/...
	MODEL_FULL=1 GOMEMLIMIT=$(MODEL_MEMORY) $(GO) test -count=1 -v -timeout 1h -run '^TestRecoveryFull$$' ./test/recovery/...

.PHONY: test-exhaustive-full
test-exhaustive-full: ## Enumerate the small worlds with none left out as alike another one (minutes)
	EXHAUSTIVE_FULL=1 $(GO) test -count=1 -v -timeout 2h ./test/exhaustive/...

.PHONY: test-fuzz
test-fuzz: ## Run every fuzz target for FUZZTIME (default 60s) each
	@GO=$(GO) FUZZTIME=$(FUZZTIME) hack/fuzz.sh

.PHONY: test-all
test-all: test test-ci test-model test-oc test-minio test-power-cuts test-bit-flips test-remedies test-next-etcd test-fips test-exhaustive-full test-model-full test-lab-full test-fuzz bench-real-size ## Run everything that tests, the local control plane included

.PHONY: mutate
mutate: ## Break the code in small ways and see that a test notices
	@GO=$(GO) hack/mutate.sh

.PHONY: bench
bench: ## Run the benchmarks
	$(GO) test -run '^$$' -bench . -benchmem ./pkg/... ./internal/...

DATABASE_MB ?= 2000
.PHONY: bench-real-size
bench-real-size: build lab-parts ## Replace a member and roll out beside DATABASE_MB (2000) of data, with plain etcd and with the operator
	$(GO_BUILD) -o bin/tools/ ./test/performance
	bin/tools/performance bin $(DATABASE_MB)

.PHONY: clean
clean: ## Remove what the build left in this folder
	rm -rf bin dist

# The local control plane is a module of its own.
.PHONY: lab-parts
lab-parts: ## Build the local control plane: API server, kubelet, etcd, Machine API controllers
	$(MAKE) -C lab build

.PHONY: tools
tools: lab-parts ## Build the etcd that tests run into bin/tools/
	mkdir -p bin/tools && ln -sf ../lab/etcd bin/tools/etcd

.PHONY: demo lab test-replacement test-lab-failures test-oc test-manual test-lab-sources test-lab test-lab-further test-lab-full selftest campaign simulate
simulate: ## Play the scenarios against the real operator in virtual time, with only Go; ARGS='--walks 100' plays random walks
demo: ## Replace a machine under load on the local control plane, watch it, and judge what happened
lab: ## Start the local control plane with the operator, and show it until Ctrl-C
test-replacement: ## Install a cluster on the local control plane, and replace one of its machines
test-lab-failures: ## Play a dead host and a restore on the local control plane
test-lab-sources: ## Lint the local control plane, and run those of its tests that start nothing
test-lab: ## Do the three above
test-lab-further: ## Play further replacements, drains and a CA rotation on the local control plane
test-oc: ## Run the manual's commands that only read with the real oc, which micromamba installs into bin/oc
test-manual: ## Run all commands of the manual that the lab can, with that oc (an hour)
test-lab-full: ## Play every scenario, six of them with three seeds, and test the local control plane itself
selftest: ## Break the operator's rules, one at a time, and see that the scenarios notice
campaign: ## Play random walks of faults on the local control plane for half an hour
demo lab test-replacement test-lab-failures test-oc test-manual test-lab-sources test-lab test-lab-further test-lab-full selftest campaign simulate:
	@$(MAKE) --no-print-directory -C lab $@
