# Both images are arguments: a release builds from its own, which are not public.
ARG BUILDER_IMAGE=docker.io/library/golang:1.27
ARG BASE_IMAGE=registry.access.redhat.com/ubi9/ubi-minimal:latest

FROM ${BUILDER_IMAGE} AS builder
ARG VERSION=unknown
# v1.0.0 makes binaries that run in FIPS mode.
ARG GOFIPS140=off
WORKDIR /src
COPY . .
# The binary must not depend on the C library of the image that built it. Its libraries are fully optimised.
RUN CGO_ENABLED=0 make build LIBRARY_FLAGS= VERSION="${VERSION}"

FROM ${BASE_IMAGE}
COPY --from=builder /src/bin/cluster-etcd-operator /src/bin/etcd-member /usr/bin/
COPY --from=builder /src/bin/cluster-etcd-operator-tests-ext.gz /usr/bin/
COPY manifests /manifests
# For whoever looks there. `render` has its own copy.
COPY bindata/etcd/bootstrap-pod.yaml /usr/share/bootkube/manifests/bootstrap-manifests/etcd-member-pod.yaml
# OpenShift's installer runs `/usr/bin/cluster-etcd-operator render` in this image, as root and without further options, hence
# no USER and no ENTRYPOINT. In the cluster each pod says as whom it runs.
CMD ["/usr/bin/cluster-etcd-operator"]
LABEL io.k8s.display-name="cluster-etcd-operator" \
      io.k8s.description="Keeps etcd's quorum while control-plane machines are replaced" \
      io.openshift.release.operator=true
