# How both Makefiles call Go. The build cache goes by the flags, so all targets use the same ones.
# docs/performance.md says what they save.

GO ?= go

# Kubernetes' modules are most of the first build. The image is built with LIBRARY_FLAGS empty.
LIBRARY_FLAGS ?= '-gcflags=k8s.io/...=-l -dwarf=false'
override GOFLAGS := $(or $(GOFLAGS),$(shell $(GO) env GOFLAGS 2>/dev/null)) -trimpath $(LIBRARY_FLAGS)
export GOFLAGS

# Most runs of the compiler end before they have used 300 MiB, so they need not collect garbage.
GO_BUILD := GOGC=off GOMEMLIMIT=2GiB $(GO) build
