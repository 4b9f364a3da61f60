# How both Makefiles call Go. The build cache goes by the flags, so all targets use the same ones.
# docs/performance.md says what they save.

GO ?= go

# Kubernetes' modules are most of the first build. The image is built with LIBRARY_FLAGS empty.
LIBRARY_FLAGS ?= '-gcflags=k8s.io/...=-l -dwarf=false'
export GOFLAGS := $(shell $(GO) env GOFLAGS) -trimpath $(LIBRARY_FLAGS)

# Most runs of the compiler end before they have used 300 MiB, so they need not collect garbage.
GO_BUILD := GOGC=off GOMEMLIMIT=2GiB $(GO) build
